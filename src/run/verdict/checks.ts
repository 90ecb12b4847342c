import type { ChecksPart, StreamPart } from '../records/verdict-parts/checks.ts';
import type { RunFacts } from './judge.ts';

/** Keeps the results of checking the traces, the nodes' states and the history. */
export function summarizeChecks({ invariants, convergence, check }: RunFacts): ChecksPart {
  return {
    invariants,
    convergence: {
      reached: convergence?.reached ?? null,
      detail: convergence?.detail ?? 'the run ended before this was checked',
    },
    check,
  };
}

/** Keeps the result of the check during the run, if there was one. */
export function summarizeStream({ stream }: RunFacts): StreamPart {
  return stream !== null ? { stream } : {};
}
