import { paired } from '../../../checker/core/history/operations.ts';
import { listAccesses } from '../../../checker/other-criteria/watches/accesses.ts';
import {
  checkWatches,
  type WatchResult,
} from '../../../checker/other-criteria/watches/check-watches.ts';
import { nodeName } from '../../base/network.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import type { Finding } from '../findings/finding.ts';
import { describePromise } from '../findings/promise.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { WatchesPart } from '../records/verdict-parts/checks.ts';

/** The watches of a run. */
export interface WatchFacts {
  readonly result: WatchResult;
  /** A watch that is silent, or does not open. */
  readonly stall: Finding | undefined;
}

/**
 * Undefined if the run had no watchers, or if its writes have no order that events could follow.
 */
export function checkRunWatches(
  { run: { config }, history, observations, watches = [] }: RunRecords,
  check: CheckSummary | null,
): WatchFacts | undefined {
  const isLinearizable = check?.verdict === 'valid' && describePromise(check).isLinearizability;
  if (findLast(observations, 'usage')?.methods.watch !== null || !isLinearizable) return undefined;
  const accesses = listAccesses(paired(history));
  if (typeof accesses === 'string') return undefined;
  const { nodeNames } = config.system;
  const silent = findLast(observations, 'silent watch');
  const failed = findLast(observations, 'failed watch');
  const mayBeTunnel = getTraits(config).isShared;
  return {
    result: checkWatches(accesses, watches, (node) => nodeName(node, nodeNames)),
    stall: failed
      ? { kind: 'failed watch', ...failed, nodeNames, mayBeTunnel }
      : silent && { kind: 'silent watch', ...silent, nodeNames, mayBeTunnel },
  };
}

export function summarizeWatches(watches: WatchFacts | undefined): WatchesPart {
  return watches ? { watches: watches.result } : {};
}
