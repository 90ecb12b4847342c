import { plural } from '../../checker/plural.ts';
import { isListed, isNewBug, listOpenDoubts, summarizeDoubt } from '../report/night/briefing.ts';
import { describeProgress, describeSettings } from '../report/night/fix-wording.ts';
import { describeNeed, findWeakestClaim, hasMissedViolation } from '../report/night/headline.ts';
import type { BugRow, ErrorRow, NightPage } from '../report/night/night-page-data.ts';
import { describeQuiet, tallyText } from '../report/night/tally.ts';
import { findRecoveryProblem } from '../run/findings/finding.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import type { Verdict } from '../run/records/results.ts';

/** A sentence names so many bugs. */
const MAX_NAMES = 3;

/** What the verdict of a night depends on. */
export interface NightFacts
  extends Pick<NightPage, 'claims' | 'onlyClaim' | 'plantedBug' | 'bugs' | 'doubts'> {
  readonly errors: readonly ErrorRow[];
  readonly isOver: boolean;
  /** What earlier nights have lost, if that may hide an open bug. Default: nothing */
  readonly losses?: readonly string[];
  /** Whether it has begun any run. */
  readonly hasRun: boolean;
  /** Tonight's runs of the claims that should hold, and those of them with a violation. */
  readonly promisedRuns: number;
  readonly spoiledRuns: number;
  /** Why the night itself failed, such as a full disk; null if it did not. */
  readonly failure: string | null;
}

/**
 * The verdict of a night. It is valid only if every claim has its evidence, each violation that is
 * expected was found tonight, and every bug or doubt is listed as known, or has had enough passes.
 */
export function verdictOf(facts: NightFacts): Pick<NightPage, 'verdict' | 'sentence' | 'summary'> {
  const { claims, isOver, failure } = facts;
  const [doubt] = listOpenDoubts(facts);
  const because = (verdict: Verdict, reason: string) => {
    const also = doubt && verdict !== 'inconclusive' ? `; in doubt: ${doubt.name}` : '';
    const suffix = failure === null ? '' : `; then the night failed: ${failure}`;
    const scope = facts.onlyClaim === undefined ? '' : `only '${facts.onlyClaim}' was tested; `;
    return wordVerdict(verdict, scope + reason + also + suffix);
  };
  const unlisted = facts.bugs.filter((bug) => !isListed(bug));
  const open = unlisted.filter(({ state }) => state === 'open');
  if (open.length > 0) {
    const isRefuted =
      open.some(({ examples }) => findRecoveryProblem(examples[0].what) === null) ||
      claims.some(({ state, isViolationExpected }) => state === 'refuted' && !isViolationExpected);
    return because('violation', describeOpen(open) + (isRefuted ? '' : '; no answer was wrong'));
  }
  if (failure !== null) return wordVerdict('error', failure);
  const missed = isOver ? describeMissed(facts) : null;
  if (missed !== null && !facts.hasRun) {
    return because('error', 'the budget is too short for a single run. Raise --budget');
  }
  if (missed !== null && !hasMissedViolation(facts)) {
    return because('error', 'the budget left no time for the self-check. Raise --budget');
  }
  if (missed !== null) {
    return because('error', `the self-check failed: ${missed}, so this night may have missed bugs`);
  }
  // An error that did not happen again says nothing.
  const errors = facts.errors.filter(({ status }) => status === 'certain');
  if (errors.length > 0) return because('error', describeErrors(errors));
  if (doubt !== undefined) return because('inconclusive', summarizeDoubt(doubt));
  const tally = tallyText(claims);
  if (!isOver) return because('inconclusive', `the night is not finished; ${tally}`);
  const unverified = unlisted.find(({ state, isQuiet }) => state === 'not reproduced' && !isQuiet);
  if (unverified !== undefined) {
    return because('inconclusive', `${unverified.name} is ${describeProgress(unverified)}`);
  }
  const [loss] = facts.losses ?? [];
  if (loss !== undefined) return because('inconclusive', loss);
  const weak = findWeakestClaim(claims);
  if (weak !== undefined) {
    return because('inconclusive', `'${weak.name}' ${describeNeed(weak)} (${weak.missing})`);
  }
  const fixed = facts.bugs.filter(({ state }) => state === 'fixed');
  const untested = facts.bugs.filter(({ state }) => state === 'untested');
  const { spoiledRuns, promisedRuns } = facts;
  const parts = [
    tally,
    spoiledRuns > 0 &&
      `known bugs occurred in ${spoiledRuns.toLocaleString('en')} of ${plural(promisedRuns, 'run')}`,
    fixed.length > 0 && `fixed: ${listNames(fixed)}`,
    ...unlisted.filter(({ isQuiet }) => isQuiet).map(describeQuiet),
    untested.length > 0 && `no claim tests ${listNames(untested)} any more`,
  ];
  return because('valid', parts.filter(Boolean).join('; '));
}

function describeOpen(bugs: readonly BugRow[]): string {
  const [found, old] = [bugs.filter(isNewBug), bugs.filter((bug) => !isNewBug(bug))];
  const news =
    found.length === 0 ? 'no new bug' : `${plural(found.length, 'new bug')}: ${listNames(found)}`;
  return old.length === 0 ? news : `${news}; still open: ${listNames(old)}`;
}

function listNames(bugs: readonly BugRow[]): string {
  const names = bugs.slice(0, MAX_NAMES).map((bug) => bug.name + describeSettings(bug));
  return names.join(', ') + (bugs.length > MAX_NAMES ? ` and ${bugs.length - MAX_NAMES} more` : '');
}

/** The violation that the night had to find, and did not; null if it found all. */
function describeMissed({ claims, plantedBug }: NightFacts): string | null {
  const [missed] = claims
    .filter((claim) => claim.isViolationExpected && claim.state !== 'refuted')
    .sort((a, b) => b.runs - a.runs);
  if (missed !== undefined) {
    return `the expected violation of '${missed.name}' was not found in ${plural(missed.runs, 'run')}`;
  }
  if (plantedBug === null || plantedBug.isFound) return null;
  return `the bug that splitbrain plants in its clients was not found in ${plural(plantedBug.runs, 'run')}`;
}

/** The new errors, or how many known ones there are. */
function describeErrors(errors: readonly ErrorRow[]): string {
  const found = errors.filter(({ isNew }) => isNew);
  const [first] = found;
  const known = errors.length - found.length;
  if (first === undefined) return `no new failure, but ${plural(known, 'known one')}`;
  const what = found.length === 1 ? 'new failure' : `${found.length} new failures, the first`;
  const rest = known === 0 ? '' : `; ${plural(known, 'known one')}`;
  return `${what} in '${first.claim}': ${first.what}${rest}`;
}
