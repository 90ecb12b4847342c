import type { FaultTimes } from '../../base/fault-times.ts';
import { describeKind } from '../../run/findings/kind-traits.ts';
import type { NodeRecords } from '../records/node-records.ts';

/** A fault, or a kill by an ambush. */
type Injected = FaultTimes & { readonly kind: string; readonly nodes: readonly number[] };

/**
 * Gives a fault the end that every page and text shows: the moment from which it no longer does
 * anything. Its record lasts longer: that of a crash or a failed disk until its nodes answer, which
 * they may never do, and that of a leadership transfer for all of its planned time.
 */
export function trimFault<F extends Injected>(fault: F, { processes }: NodeRecords): F {
  const { kind, nodes, startNs, inForceNs, healingNs, endNs } = fault;
  const { isMomentary, leavesNodes, failsDisks } = describeKind(kind);
  if (isMomentary) {
    const doneNs = inForceNs ?? healingNs ?? endNs;
    return { ...fault, healingNs: doneNs, endNs: doneNs };
  }
  const endsWithStart = leavesNodes === 'down' || failsDisks;
  if (!endsWithStart || startNs === null || nodes.length === 0) return fault;
  const findStart = (node: number) =>
    processes.find(
      (process) =>
        process.node === node &&
        process.event === 'start' &&
        process.atNs >= (healingNs ?? Infinity),
    )?.atNs ?? Infinity;
  const startedNs = Math.max(...nodes.map(findStart));
  return startedNs < (endNs ?? Infinity) ? { ...fault, endNs: startedNs } : fault;
}
