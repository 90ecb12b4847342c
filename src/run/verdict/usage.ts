/** What the records of a run say about its deletes, large values and watches. */
import { paired } from '../../../checker/history/operations.ts';
import { listAccesses } from '../../../checker/watches/accesses.ts';
import { checkWatches, type WatchResult } from '../../../checker/watches/check-watches.ts';
import { nodeName } from '../../base/network.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import type { Finding } from '../findings/finding.ts';
import { describePromise } from '../findings/promise.ts';
import { wasIdleEnough } from '../machine-watch.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { VerdictFile } from '../records/results.ts';

/** The watches of a run. */
export interface WatchFacts {
  readonly result: WatchResult;
  readonly silence: Extract<Finding, { readonly kind: 'silent watch' }> | undefined;
}

/** Undefined if the run had no watchers, or if its writes have no order that events could follow. */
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
  const machine = findLast(observations, 'machine');
  const isCertain = machine ? wasIdleEnough(machine) : getTraits(config).hasVirtualTime;
  return {
    result: checkWatches(accesses, watches, (node) => nodeName(node, nodeNames)),
    silence: silent && { kind: 'silent watch', ...silent, nodeNames, isCertain },
  };
}

/** What clients have used, and the methods that they could not use. */
export function summarizeUsage({
  history,
  observations,
}: RunRecords): Pick<VerdictFile, 'usage' | 'leftOut'> {
  const { methods = {}, maxValueBytes } = findLast(observations, 'usage') ?? {};
  const countDeletes = () =>
    history.filter(({ type, f, value }) => type === 'ok' && f === 'write' && value === null).length;
  const usage = {
    ...(methods.delete === null && { deletes: countDeletes() }),
    ...(maxValueBytes && { maxValueBytes }),
  };
  const broken = Object.entries(methods).flatMap(([name, problem]) =>
    problem ? [[name, problem]] : [],
  );
  return { ...(Object.keys(usage).length > 0 && { usage }), leftOut: Object.fromEntries(broken) };
}
