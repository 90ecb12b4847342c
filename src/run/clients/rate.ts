import { NS_PER_S } from '../../base/time.ts';
import type { RunConfig } from '../plan/config.ts';
import type { PhaseRecord } from '../records/results.ts';

/** A shortfall is reported if the clients reached less than this share of the requested rate. */
const SHORTFALL_SHARE = 0.75;

/** Faults and scenarios slow clients down on purpose, and the final reads have no target rate. */
const PACED_PHASES: readonly string[] = ['warm-up', 'healed'];

/**
 * Says by how much clients missed a requested rate, and why: each client waits for an answer before its next
 * operation, so the number of clients limits the rate. Null if they reached it, or if the rate was drawn:
 * then it is only an upper limit.
 */
export function rateShortfall(
  phases: readonly PhaseRecord[],
  { rate, drawn = [], concurrency }: Pick<RunConfig, 'rate' | 'drawn' | 'concurrency'>,
): string | null {
  const paced = phases.filter(({ name }) => PACED_PHASES.includes(name));
  const sum = (of: (phase: PhaseRecord) => number) => paced.reduce((all, one) => all + of(one), 0);
  const operations = sum(({ okReads, okWrites, fail, info }) => okReads + okWrites + fail + info);
  const durationS = sum(({ startNs, endNs }) => endNs - startNs) / NS_PER_S;
  if (durationS === 0 || drawn.includes('rate')) return null;
  const achieved = Math.round(operations / durationS);
  if (achieved >= SHORTFALL_SHARE * rate) return null;
  const why = `each of ${concurrency} clients waits for an answer before its next operation`;
  return `${achieved} operations per second instead of ${rate}: ${why}. Raise --concurrency.`;
}
