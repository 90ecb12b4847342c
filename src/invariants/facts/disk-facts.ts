import type { NodeId } from '../../base/network.ts';
import type { TraceLine } from '../events.ts';

/**
 * The events in which one node reported that it had synced entries of one term, by increasing
 * index.
 */
type SyncSteps = { readonly index: number; readonly line: TraceLine }[];

/** Records when log entries reached the disk of each node. */
export class DiskFacts {
  /** By node, then by term. */
  readonly #synced = new Map<NodeId, Map<number, SyncSteps>>();
  /** The last event of each node about its disk. */
  readonly #lastReport = new Map<NodeId, TraceLine>();

  /** A node reported how much of its log is on its disk. */
  addReport(line: TraceLine): void {
    this.#lastReport.set(line.node, line);
  }

  /** From this event on, a node's disk has the entry of `term` at `index`. */
  addSync(term: number, index: number, line: TraceLine): void {
    const byTerm = this.#synced.get(line.node) ?? new Map<number, SyncSteps>();
    this.#synced.set(line.node, byTerm);
    const steps = byTerm.get(term) ?? [];
    byTerm.set(term, steps);
    if (index > (steps.at(-1)?.index ?? 0)) steps.push({ index, line });
  }

  /**
   * The first event after which a node had the entry of `term` at `index` on its disk; null if
   * there is none.
   */
  findSync(node: NodeId, term: number, index: number): TraceLine | null {
    return firstReaching(this.#synced.get(node)?.get(term) ?? [], index)?.line ?? null;
  }

  /** The last sync of an entry of `term` up to this time. */
  findLastSync(node: NodeId, term: number, time: number): SyncSteps[number] | undefined {
    return this.#synced
      .get(node)
      ?.get(term)
      ?.findLast(({ line }) => line.time <= time);
  }

  /**
   * The event that best explains why a node's disk did not have an entry in time: the later sync of
   * this entry, or else the last sync of an entry of the same term, or else the node's last report
   * about its disk.
   */
  whyMissing(node: NodeId, term: number, index: number): TraceLine | null {
    const lastOfTerm = this.#synced.get(node)?.get(term)?.at(-1)?.line;
    return this.findSync(node, term, index) ?? lastOfTerm ?? this.#lastReport.get(node) ?? null;
  }
}

/** The first step that reaches `index`, by binary search. */
function firstReaching(steps: SyncSteps, index: number): SyncSteps[number] | null {
  let low = 0;
  let high = steps.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((steps[middle]?.index ?? 0) >= index) high = middle;
    else low = middle + 1;
  }
  return steps[low] ?? null;
}
