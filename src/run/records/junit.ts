import { promiseOf } from '../findings/check-summary.ts';
import { findRecoveryProblem } from '../findings/finding.ts';
import { type JunitCase, junitXml } from './junit-xml.ts';
import type { VerdictFile } from './results.ts';

/** A run as JUnit XML, for CI systems: one case for the verdict and one for each kind of fault. */
export function junitOf(file: VerdictFile): string {
  const { runId, effects } = file;
  const faults = Object.entries(effects).map(([kind, { injected, effective }]): JunitCase => {
    const one = { className: 'splitbrain.faults', name: `${kind} had an effect` };
    const message = `none of ${injected} faults of kind '${kind}' had an effect`;
    return effective === 0 ? { ...one, outcome: { kind: 'error', message } } : one;
  });
  return junitXml(`splitbrain ${runId}`, [verdictCase(file), ...faults]);
}

function verdictCase({
  verdict,
  sentence,
  reasons,
  findings,
  check,
  wallDurationMs,
}: VerdictFile): JunitCase {
  const seconds = (wallDurationMs ?? 0) / 1000;
  const promise = check?.guarantee ?? promiseOf(check);
  const name = findRecoveryProblem(findings?.[0]?.key) === null ? promise : 'recovers from faults';
  const one = { className: 'splitbrain', name, seconds };
  if (verdict === 'valid') return one;
  const problem = { message: sentence, details: reasons.join('\n') };
  return {
    ...one,
    outcome:
      verdict === 'violation'
        ? { kind: 'failure', ...problem }
        : { kind: 'error', type: verdict, ...problem },
  };
}
