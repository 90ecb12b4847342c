/** Words the verdict of a night, as a sentence and as a headline. It decides nothing. */

import { plural } from '../../../checker/plural.ts';
import type { Subject } from '../../contract/night-terms.ts';
import { findRecoveryProblem } from '../../run/findings/finding.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import { capitalize, count, countNoun } from '../format.ts';
import { isNewBug, selectBlocking, summarizeDoubt } from './briefing.ts';
import { countSurvived } from './classics.ts';
import { describeTimeLeft } from './figures.ts';
import { describeProgress, describeSettings } from './fix-wording.ts';
import type { BugRow, ClaimRow, NightPage } from './night-page-data.ts';
import { describeQuiet, tallyText } from './tally.ts';

/** A sentence names so many bugs. */
const MAX_NAMES = 3;
const BROKEN = 'The test did not work';

/** A night's verdict, and the facts that its words can draw on. */
interface Outcome
  extends Pick<
    NightPage,
    'verdict' | 'blockers' | 'claims' | 'onlyClaim' | 'plantedBug' | 'bugs' | 'doubts' | 'errors'
  > {
  /** What earlier nights have lost, in phrases. */
  readonly losses: readonly string[];
  /** Whether it has begun any run. */
  readonly hasRun: boolean;
  /** Tonight's runs of the claims that should hold, and those of them with a violation. */
  readonly promisedRuns: number;
  readonly spoiledRuns: number;
  /** Why the night itself failed, such as a full disk; null if it did not. */
  readonly failure: string | null;
}

/** The same in a few words, and in a phrase. */
type Words = readonly [headline: string, reason: string];

/** The words for each thing that a night may wait for. */
const BLOCKERS: Record<Subject['type'], (outcome: Outcome, name: string) => Words> = {
  failure: ({ failure }) => [BROKEN, `${failure}`],
  'self-check': wordSelfCheck,
  error: wordErrors,
  doubt: (outcome) => {
    const doubts = selectBlocking(outcome.doubts, 'doubt', outcome);
    return [
      countNoun(doubts.length, 'possible bug'),
      doubts.slice(0, 1).map(summarizeDoubt).join(),
    ];
  },
  night: ({ claims }) => ['Not finished yet', `the night is not finished; ${tallyText(claims)}`],
  bug: (outcome) => {
    const [bug] = selectBlocking(outcome.bugs, 'bug', outcome) as [BugRow];
    return ['Needs more runs to verify a fix', `${bug.name} is ${describeProgress(bug)}`];
  },
  'lost records': ({ losses }) => ['Records of earlier nights are lost', `${losses[0]}`],
  claim: ({ claims }, name) => {
    const claim = claims.find((row) => row.name === name) as ClaimRow;
    const need = describeNeed(claim);
    const headline = claim.lacks ? capitalize(need) : 'A claim is in doubt';
    return [headline, `'${name}' ${need}${claim.missing === null ? '' : ` (${claim.missing})`}`];
  },
};

export function wordOutcome(
  outcome: Outcome,
): Pick<NightPage, 'sentence' | 'summary' | 'headline'> {
  const { verdict, blockers, onlyClaim, failure } = outcome;
  const [first] = verdict === 'violation' ? [] : blockers;
  const [headline, reason] = first
    ? BLOCKERS[first.type](outcome, first.name)
    : (verdict === 'violation' ? wordBugs : wordPass)(outcome);
  const [doubt] = selectBlocking(outcome.doubts, 'doubt', outcome);
  const parts = [
    onlyClaim !== undefined && `only '${onlyClaim}' was tested`,
    reason,
    doubt && verdict !== 'inconclusive' && `in doubt: ${doubt.name}`,
    failure !== null && `then the night failed: ${failure}`,
  ];
  const whole = first?.type === 'failure' ? reason : parts.filter(Boolean).join('; ');
  const { sentence, summary } = wordVerdict(verdict, whole);
  return { sentence, summary, headline: headline + mentionQuiet(outcome) };
}

/** The bugs that have gone quiet without a verified fix. */
function listQuiet({ bugs }: Outcome): readonly BugRow[] {
  return bugs.filter(({ isQuiet, isAccepted }) => isQuiet && !isAccepted);
}

function mentionQuiet(outcome: Outcome): string {
  const [quiet, ...others] = listQuiet(outcome);
  const more = others.length > 0 ? `, and ${countNoun(others.length, 'more bug')} may remain` : '';
  return quiet ? `; ${describeQuiet(quiet)}${more}` : '';
}

function wordBugs({ bugs, claims }: Outcome): Words {
  const failing = bugs.filter(({ isFailing }) => isFailing);
  const [found, old] = [failing.filter(isNewBug), failing.filter((bug) => !isNewBug(bug))];
  const isRefuted =
    failing.some(({ examples }) => findRecoveryProblem(examples[0].what) === null) ||
    claims.some(({ state, isViolationExpected }) => state === 'refuted' && !isViolationExpected);
  const parts = [
    found.length === 0 ? 'no new bug' : `${plural(found.length, 'new bug')}: ${listNames(found)}`,
    old.length > 0 && `still open: ${listNames(old)}`,
    !isRefuted && 'no answer was wrong',
  ];
  const headline =
    found.length === 0
      ? `${countNoun(old.length, 'bug is', 'bugs are')} still open`
      : countNoun(found.length, 'new bug') + (old.length > 0 ? `, ${old.length} still open` : '');
  return [headline, parts.filter(Boolean).join('; ')];
}

function wordPass(outcome: Outcome): Words {
  const { claims, bugs, onlyClaim, spoiledRuns, promisedRuns } = outcome;
  const fixed = bugs.filter(({ state }) => state === 'fixed');
  const untested = bugs.filter(({ state }) => state === 'untested');
  const parts = [
    tallyText(claims),
    `survived ${countSurvived(...claims) || '0 classics'}`,
    spoiledRuns > 0 &&
      `known bugs occurred in ${count(spoiledRuns)} of ${plural(promisedRuns, 'run')}`,
    fixed.length > 0 && `fixed: ${listNames(fixed)}`,
    ...listQuiet(outcome).map(describeQuiet),
    untested.length > 0 && `no claim tests ${listNames(untested)} any more`,
  ];
  const headline =
    onlyClaim === undefined ? 'Passed' : `Only '${onlyClaim}' was tested, and passed`;
  return [headline, parts.filter(Boolean).join('; ')];
}

function listNames(bugs: readonly BugRow[]): string {
  const names = bugs.slice(0, MAX_NAMES).map((bug) => bug.name + describeSettings(bug));
  return names.join(', ') + (bugs.length > MAX_NAMES ? ` and ${bugs.length - MAX_NAMES} more` : '');
}

/** Names the self-check that has had the most runs. */
function wordSelfCheck(outcome: Outcome): Words {
  if (!outcome.hasRun) return [BROKEN, 'the budget is too short for a single run. Raise --budget'];
  const [claim] = selectBlocking(outcome.claims, 'self-check', outcome).toSorted(
    (a, b) => b.runs - a.runs,
  );
  const runs = (claim ?? outcome.plantedBug)?.runs;
  if (!runs) return [BROKEN, 'the budget left no time for the self-check. Raise --budget'];
  const what = claim
    ? `the expected violation of '${claim.name}'`
    : 'the bug that splitbrain plants in its clients';
  return [
    'The self-check failed',
    `the self-check failed: ${what} was not found in ${plural(runs, 'run')}, so this night may have missed bugs`,
  ];
}

/** The new errors, or how many known ones there are. */
function wordErrors({ errors }: Outcome): Words {
  const certain = errors.filter(({ status }) => status === 'certain');
  const found = certain.filter(({ isNew }) => isNew);
  const [first] = found;
  const known = certain.length - found.length;
  if (first === undefined) return [BROKEN, `no new failure, but ${plural(known, 'known one')}`];
  const what = found.length === 1 ? 'new failure' : `${found.length} new failures, the first`;
  const rest = known === 0 ? '' : `; ${plural(known, 'known one')}`;
  return [BROKEN, `${what} in '${first.claim}': ${first.what}${rest}`];
}

/** `needs about 12 more minutes`, or without an estimate `needs more crash faults`. */
function describeNeed({ leftMs, lacks, runs }: ClaimRow): string {
  if (leftMs !== undefined) return `needs ${describeTimeLeft(leftMs)}`;
  if (lacks === undefined) return 'is in doubt';
  return `needs more ${runs === 0 ? 'runs' : lacks}`;
}
