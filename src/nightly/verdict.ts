import { plural } from '../../checker/plural.ts';
import type { ClaimRow, FailureRow, NightPage } from '../report/night/night-page-data.ts';
import { tallyText } from '../report/night/tally.ts';
import { FAILED_RESTART, OUTAGE, UNCAUGHT } from '../run/findings/finding.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import type { Verdict } from '../run/records/results.ts';
import { refutesClaim } from './tally.ts';

/** What the verdict of a night depends on. */
export interface NightFacts {
  readonly claims: readonly ClaimRow[];
  readonly failures: readonly FailureRow[];
  readonly isOver: boolean;
  /** Why the night itself failed, such as a full disk; null if it did not. */
  readonly failure: string | null;
}

/**
 * The verdict of a night. It is valid only if every claim has its evidence, and each violation that
 * is expected was found tonight.
 */
export function verdictOf(facts: NightFacts): Pick<NightPage, 'verdict' | 'sentence' | 'summary'> {
  const { claims, failures, isOver, failure } = facts;
  const because = (verdict: Verdict, reason: string) => {
    const suffix = failure === null ? '' : `; then the night failed: ${failure}`;
    return wordVerdict(verdict, reason + suffix);
  };
  const open = failures.filter(({ status }) => status !== 'fixed');
  const violations = open.filter(({ verdict }) => verdict === 'violation');
  const refuting = violations.filter(refutesClaim);
  if (refuting.length > 0) {
    const others = violations.filter((one) => !refutesClaim(one));
    const also = others.length === 0 ? '' : `; also ${describeRecovery(others)}`;
    return because('violation', textOf(refuting) + also);
  }
  if (violations.length > 0) {
    const isRefuted = claims.some(
      (claim) => !claim.isViolationExpected && claim.state === 'refuted',
    );
    const rest = isRefuted ? '' : ', but no claim was refuted';
    return because('violation', `${describeRecovery(violations)}${rest}: ${textOf(violations)}`);
  }
  if (failure !== null) return wordVerdict('error', failure);
  const missed = claims.find((claim) => claim.isViolationExpected && claim.state !== 'refuted');
  if (isOver && missed !== undefined) {
    const runs = plural(missed.runs, 'run');
    const consequence = 'so this night may have missed other violations';
    return because(
      'error',
      `the expected violation of '${missed.name}' was not found in ${runs}, ${consequence}`,
    );
  }
  // An error that did not happen again says nothing.
  const errors = open.filter(({ status }) => status === 'certain');
  if (errors.length > 0) return because('error', textOf(errors));
  const weak = claims.find((claim) => !claim.isViolationExpected && claim.state !== 'upheld');
  const tally = tallyText(claims);
  if (!isOver) return because('inconclusive', `the night is not finished; ${tally}`);
  if (weak !== undefined) {
    return because('inconclusive', `${tally}; '${weak.name}' lacks evidence (${weak.missing})`);
  }
  return because('valid', tally);
}

function describeRecovery(failures: readonly FailureRow[]): string {
  const has = (kind: string) => failures.some(({ what }) => what === kind);
  return [
    ...(has(UNCAUGHT) ? ['a node had an uncaught exception'] : []),
    ...(has(FAILED_RESTART) ? ['a node could not start again'] : []),
    ...(has(OUTAGE) ? ['the store had an outage'] : []),
  ].join(' and ');
}

/** The new failures, or how many known ones there are. */
function textOf(failures: readonly FailureRow[]): string {
  const found = failures.filter(({ isNew }) => isNew);
  const [first] = found;
  const known = failures.length - found.length;
  if (first === undefined) return `no new failure, but ${plural(known, 'known one')}`;
  const what = found.length === 1 ? 'new failure' : `${found.length} new failures, the first`;
  const rest = known === 0 ? '' : `; ${plural(known, 'known one')}`;
  return `${what} in '${first.claim}': ${first.what}${rest}`;
}
