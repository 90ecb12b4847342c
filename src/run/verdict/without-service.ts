import type { HistoryEvent } from '../../../checker/index.ts';
import { NS_PER_MS } from '../../base/time.ts';

/** Shorter gaps between two answers are normal when few clients work. */
const MIN_GAP_NS = 1e9;

/**
 * How long clients got no answer, in ms: all gaps of at least a second between successful operations.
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
