import { describeInconclusive } from '../report/night/inconclusive.ts';
import type { ClaimRow, FailureRow, NightPage } from '../report/night/night-page-data.ts';
import { findRecoveryProblem } from '../run/findings/finding.ts';
import { type JunitCase, junitXml } from '../run/records/junit.ts';

/**
 * A night as JUnit XML, for CI systems: a case for each claim, and one for the night itself. A
 * claim that lacks evidence is skipped. Outages and failed restarts have a case of their own, and
 * so have inconclusive runs.
 */
export function formatNightJunit(page: NightPage): string {
  const { system, verdict, sentence, claims } = page;
  const open = page.failures.filter(({ status }) => status !== 'fixed');
  const ofRecovery = open.filter(({ what }) => findRecoveryProblem(what) !== null);
  const failures = open.filter((failure) => !ofRecovery.includes(failure));
  const className = `splitbrain.${system}`;
  const claimCases = claims.map((claim): JunitCase => {
    const { name, isViolationExpected } = claim;
    const outcome = judgeClaimCase(claim, failures);
    return {
      className,
      name: isViolationExpected ? `${name}: violated, as expected` : name,
      ...(outcome === undefined ? {} : { outcome }),
    };
  });
  const recovery = toJunitProblem(ofRecovery);
  const doubt = describeInconclusive(page);
  const night: JunitCase = { className, name: 'the night' };
  const error = { kind: 'error', type: 'error', message: sentence, details: sentence } as const;
  return junitXml(`splitbrain nightly: ${system}`, [
    ...claimCases,
    ...(recovery ? [{ className, name: 'recovers from faults', outcome: recovery }] : []),
    ...(doubt ? [{ className, name: doubt, outcome: 'skipped' as const }] : []),
    verdict === 'error' ? { ...night, outcome: error } : night,
  ]);
}

function judgeClaimCase(
  { name, state, isViolationExpected }: ClaimRow,
  failures: readonly FailureRow[],
): JunitCase['outcome'] {
  const isShown = state === (isViolationExpected ? 'refuted' : 'upheld');
  return (
    toJunitProblem(failures.filter(({ claim }) => claim === name)) ??
    (isShown ? undefined : 'skipped')
  );
}

function toJunitProblem(found: readonly FailureRow[]): JunitCase['outcome'] {
  const [first] = found;
  if (first === undefined) return undefined;
  const problem = { message: first.sentence, details: found.map(describeFailureRow).join('\n\n') };
  return first.verdict === 'violation'
    ? { kind: 'failure', ...problem }
    : { kind: 'error', type: 'error', ...problem };
}

function describeFailureRow({ sentence, failed, runs, command }: FailureRow): string {
  return `${sentence}\nfailed in ${failed} of ${runs} runs; to repeat one, run: ${command}`;
}
