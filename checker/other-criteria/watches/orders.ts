import { countLeading } from '../../count-leading.ts';
import type { Access, Accesses, Write } from './accesses.ts';
import { groupBy } from './lists.ts';
import { findMissing } from './missing.ts';
import type { Problem } from './problem.ts';
import { getKey, type Sequence, Sequences, type Succession } from './sequences.ts';
import {
  type DeliveredStream,
  type Delivery,
  groupByRequest,
  isEvent,
  selectCovered,
} from './streams.ts';
import { type WriteEdge, WriteGraph } from './write-graph.ts';
import { indexByEnd, type WriteIndex } from './write-index.ts';

/** Compares the order of events with what real time, cas, reads and other watchers show. */
export class OrderCheck {
  readonly #streams: readonly DeliveredStream[];
  readonly #index: WriteIndex;
  readonly #firstEvents: ReadonlyMap<Write, Delivery>;
  readonly #sequences: Sequences;
  readonly #reads: ReadonlyMap<string, readonly Access[]>;
  /**
   * The writes that have certainly happened, and by when: their answer, a read or an event shows
   * it.
   */
  readonly #doneAt = new Map<Write, number>();
  /** For some writes, one that a read shows to be later. */
  readonly #replacedBy = new Map<Write, Write>();

  constructor(
    { writes, reads }: Accesses,
    streams: readonly DeliveredStream[],
    index: WriteIndex,
    firstEvents: ReadonlyMap<Write, Delivery>,
  ) {
    this.#streams = streams;
    this.#index = index;
    this.#firstEvents = firstEvents;
    this.#sequences = new Sequences(streams, index);
    this.#reads = groupBy(reads, ({ key }) => key);
    for (const write of writes) if (!write.hasFailed) this.#prove(write, write.returnAt);
    for (const read of reads) this.#prove(index.findSourceOfRead(read), read.returnAt);
    // This comes before the events count, so that the order from reads has no cycle of its own.
    for (const [key, some] of this.#groupWrites())
      this.#orderByReads(some, this.#reads.get(key) ?? []);
    for (const [write, { time }] of firstEvents) this.#prove(write, time);
  }

  /** For each key, and then across the keys of the streams that promise one order. */
  *findProblems(): Iterable<Problem | null> {
    const writes = this.#groupWrites();
    const byKey = groupBy(
      this.#streams.flatMap((stream) => this.#sequences.listByKey(stream)),
      ({ items }) => getKey(items[0]),
    );
    for (const [key, some] of byKey)
      yield* this.#check(writes.get(key) ?? [], some, this.#reads.get(key) ?? []);
    for (const group of groupByRequest(this.#streams.filter(({ hasOneOrder }) => hasOneOrder))) {
      const across = group.flatMap((stream) => this.#sequences.listAcrossKeys(stream));
      yield* this.#check(selectCovered(writes, group[0].request), across, []);
    }
  }

  #groupWrites(): ReadonlyMap<string, readonly Write[]> {
    return groupBy(this.#doneAt.keys(), ({ key }) => key);
  }

  #prove(write: Write | undefined, time: number): void {
    if (write !== undefined && time < this.#getDoneAt(write)) this.#doneAt.set(write, time);
  }

  #getDoneAt(write: Write): number {
    return this.#doneAt.get(write) ?? Infinity;
  }

  /**
   * If a read begins after a write is done and returns another value, that value is the later one.
   */
  #orderByReads(writes: readonly Write[], reads: readonly Access[]): void {
    const readAt = new Map<Write, number>();
    for (const read of reads) {
      const source = this.#index.findSourceOfRead(read);
      if (source) readAt.set(source, Math.max(read.callAt, readAt.get(source) ?? -Infinity));
    }
    const sorted = [...readAt].sort(([, a], [, b]) => a - b);
    for (const write of writes) {
      const doneAt = this.#getDoneAt(write);
      const at = countLeading(sorted.length, (i) => (sorted[i]?.[1] ?? 0) <= doneAt);
      const [later] = sorted[sorted[at]?.[0] === write ? at + 1 : at] ?? [];
      if (later !== undefined) this.#replacedBy.set(write, later);
    }
  }

  /** @param reads none across keys */
  *#check(
    writes: readonly Write[],
    sequences: readonly Sequence[],
    reads: readonly Access[],
  ): Iterable<Problem | null> {
    const steps = sequences.flatMap((sequence) => this.#sequences.listSteps(sequence));
    const graph = this.#buildGraph(writes, steps);
    if (graph.hasCycle) {
      // If only a read disagrees with the events, that read says most.
      const withoutReads = this.#buildGraph(writes, steps, new Map());
      const read = withoutReads.hasCycle ? null : this.#findOldRead(withoutReads, writes, reads);
      yield read ?? this.#blameCycle(writes, steps);
      return;
    }
    yield this.#findOldRead(graph, writes, reads);
    const isChange = (write: Write) =>
      this.#firstEvents.get(write)?.stream.level === 'every' ||
      !this.#index.mayChangeNothing(write);
    for (const sequence of sequences)
      if (sequence.stream.level === 'every') yield findMissing(graph, sequence, isChange);
  }

  #buildGraph(
    writes: readonly Write[],
    steps: readonly Succession[],
    replacedBy = this.#replacedBy,
  ) {
    const edges = steps.map(({ earlier, wrong }): WriteEdge => [earlier.write, wrong.write]);
    for (const write of writes) {
      const source = this.#index.findSource({ key: write.key, value: write.from ?? null });
      if (source !== undefined) edges.push([source, write]);
      const later = replacedBy.get(write);
      if (later !== undefined) edges.push([write, later]);
    }
    return new WriteGraph(writes, this.#doneAt, edges);
  }

  /** Blames the first item with which there is no order. */
  #blameCycle(writes: readonly Write[], all: readonly Succession[]): Problem | null {
    const steps = all.toSorted((a, b) => a.wrong.time - b.wrong.time);
    const count = countLeading(
      steps.length,
      (i) => !this.#buildGraph(writes, steps.slice(0, i + 1)).hasCycle,
    );
    const graph = this.#buildGraph(writes, steps.slice(0, count));
    if (graph.hasCycle) {
      const [wrong] = graph
        .listUnordered()
        .flatMap((write) => this.#firstEvents.get(write) ?? [])
        .sort((a, b) => a.time - b.time);
      return wrong === undefined ? null : { rule: 'early', wrong };
    }
    const { earlier, wrong } = steps[count] as Succession;
    if (wrong.write !== earlier.write)
      return { rule: 'cycle', earlier, wrong, path: graph.findPath(wrong.write, earlier.write) };
    return isEvent(earlier) && isEvent(wrong)
      ? { rule: 'twice', earlier, wrong }
      : { rule: 'falls', earlier, wrong };
  }

  /**
   * A read must not return what the events show as replaced. The watchers would keep a value that
   * the store lacks.
   */
  #findOldRead(
    graph: WriteGraph,
    writes: readonly Write[],
    reads: readonly Access[],
  ): Problem | null {
    if (reads.length === 0) return null;
    const findSeenDoneAt = (write: Write) =>
      this.#firstEvents.has(write) ? this.#getDoneAt(write) : Infinity;
    const successors = graph.findLeastAfter(findSeenDoneAt);
    const seen = writes.filter((write) => this.#firstEvents.has(write));
    const findLastBefore = indexByEnd(seen, findSeenDoneAt);
    // Of several writes with the value that was read, only the times show that all were replaced.
    const findReplacement = (read: Access) => {
      const sources = this.#index.find(read);
      const successor = sources?.only && successors.get(sources.only);
      if (successor && findSeenDoneAt(successor) < read.callAt) return successor;
      const last = findLastBefore(read.callAt);
      return last && !sources?.search(last.callAt, read.returnAt).count ? last : undefined;
    };
    for (const read of reads) {
      const later = findReplacement(read);
      const wrong = later && this.#firstEvents.get(later);
      if (wrong !== undefined) return { rule: 'read', wrong, read };
    }
    return null;
  }
}
