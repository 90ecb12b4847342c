import type { HistoryEvent } from '../../../checker/index.ts';
import { NS_PER_MS, NS_PER_S } from '../../base/time.ts';
import type { RoundRecord } from '../../nemesis/nemesis.ts';
import type { RunConfig } from '../plan/config.ts';
import type { PhaseRecord, VerdictFile } from '../records/results.ts';

/** A shortfall is reported if the clients reached less than this share of the requested rate. */
const SHORTFALL_SHARE = 0.75;

/** Faults and scenarios slow clients down on purpose, and the final reads have no target rate. */
const PACED_PHASES: readonly string[] = ['warm-up', 'healed'];

/** Shorter gaps between two answers are normal when few clients work. */
const MIN_GAP_NS = 1e9;

/**
 * Says by how much clients missed a requested rate, and why: each client waits for an answer before
 * its next operation, so the number of clients limits the rate. Null if they reached it, or if the
 * rate was drawn: then it is only an upper limit.
 */
export function rateShortfall(
  phases: readonly PhaseRecord[],
  { rate, drawn = [], concurrency }: Pick<RunConfig, 'rate' | 'drawn' | 'concurrency'>,
): string | null {
  // A slow start or restart makes one phase long, whatever the number of clients.
  const rates = phases
    .filter(({ name, startNs, endNs }) => PACED_PHASES.includes(name) && endNs > startNs)
    .map(
      (one) =>
        ((one.okReads + one.okWrites + one.fail + one.info) * NS_PER_S) / (one.endNs - one.startNs),
    );
  if (rates.length === 0 || drawn.includes('rate')) return null;
  const achieved = Math.round(Math.max(...rates));
  if (achieved >= SHORTFALL_SHARE * rate) return null;
  const why = `each of ${concurrency} clients waits for an answer before its next operation`;
  return `${achieved} operations per second instead of ${rate}: ${why}. Raise --concurrency.`;
}

/** In how many rounds the scenario happened, and what went wrong in most of the others. */
export function countRounds(rounds: readonly RoundRecord[]): VerdictFile['rounds'] {
  const times = new Map<string, number>();
  for (const { problem } of rounds) {
    if (problem !== null) times.set(problem, (times.get(problem) ?? 0) + 1);
  }
  const [mostCommon] = [...times].sort(([, a], [, b]) => b - a);
  return {
    total: rounds.length,
    happened: rounds.filter(({ problem }) => problem === null).length,
    ...(mostCommon === undefined ? {} : { problem: mostCommon[0] }),
  };
}

/**
 * How long clients got no answer, in ms: all gaps of at least a second between successful
 * operations.
 *
 * @param untilNs ignores what comes later, because the clients are silent on purpose
 */
export function withoutServiceMs(
  history: readonly HistoryEvent[],
  untilNs: number = Infinity,
): number {
  let [lastNs, sumNs] = [0, 0];
  for (const { process, type, time: atNs = 0 } of history) {
    if (process === 'nemesis' || type !== 'ok' || atNs >= untilNs) continue;
    if (atNs - lastNs >= MIN_GAP_NS) sumNs += atNs - lastNs;
    lastNs = atNs;
  }
  return Math.round(sumNs / NS_PER_MS);
}
