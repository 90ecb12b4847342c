import { countLeading } from '../engines/count-leading.ts';
import type { Access, Accesses, Write } from './accesses.ts';
import type { WriteIndex } from './match-events.ts';
import type { Problem } from './problem.ts';
import { type Matched, type Sequence, Sequences } from './sequences.ts';
import { type Delivery, groupBy, groupByRequest, type Stream, selectCovered } from './streams.ts';
import { type Edge, WriteGraph } from './write-graph.ts';

/** Two events that follow each other. */
interface Step {
  readonly earlier: Matched;
  readonly wrong: Matched;
}

/** Compares the order of events with what real time, cas, reads and other watchers show. */
export class OrderCheck {
  readonly #accesses: Accesses;
  readonly #index: WriteIndex;
  readonly #firstEvents: ReadonlyMap<Write, Delivery>;
  /** The writes that have certainly happened and that an event can name, and by when they had. */
  readonly #doneAt = new Map<Write, number>();
  /** The deletes that come after a write. Another may have found nothing to delete, and needs no event. */
  readonly #effective = new Set<Write>();

  constructor(accesses: Accesses, index: WriteIndex, firstEvents: ReadonlyMap<Write, Delivery>) {
    this.#accesses = accesses;
    this.#index = index;
    this.#firstEvents = firstEvents;
    for (const write of accesses.writes) {
      const isNamed = write.position !== undefined || index.find(write)?.only === write;
      if (isNamed && write.returnAt < Infinity) this.#doneAt.set(write, write.returnAt);
    }
    for (const [write, { time }] of firstEvents) this.#prove(write, time);
    for (const read of accesses.reads) this.#prove(index.findSource(read), read.returnAt);
  }

  /** For each key, and then across the keys of the streams that promise one order. */
  *findProblems(streams: readonly Stream[]): Iterable<Problem | null> {
    const sequences = new Sequences(streams);
    const writes = groupBy(this.#doneAt.keys(), ({ key }) => key);
    const reads = groupBy(this.#accesses.reads, ({ key }) => key);
    const byKey = groupBy(
      streams.flatMap((one) => sequences.listByKey(one)),
      ({ events }) => events[0].key,
    );
    for (const [key, some] of writes)
      yield* this.#check(some, byKey.get(key) ?? [], reads.get(key) ?? []);
    for (const group of groupByRequest(streams.filter(({ hasOneOrder }) => hasOneOrder))) {
      const across = group.flatMap((one) => sequences.listAcrossKeys(one));
      yield* this.#check(selectCovered(writes, group[0].request), across, null);
    }
  }

  /** A write with an unknown outcome has happened once somebody has seen it. */
  #prove(write: Write | undefined, time: number): void {
    if (write?.returnAt === Infinity)
      this.#doneAt.set(write, Math.min(time, this.#getDoneAt(write)));
  }

  #getDoneAt(write: Write): number {
    return this.#doneAt.get(write) ?? Infinity;
  }

  /** @param reads null across keys */
  *#check(
    writes: readonly Write[],
    sequences: readonly Sequence[],
    reads: readonly Access[] | null,
  ): Iterable<Problem | null> {
    const steps = sequences.flatMap(({ events }) =>
      events.slice(1).map((wrong, at) => ({ wrong, earlier: events[at] as Matched })),
    );
    const graph = this.#buildGraph(writes, steps);
    if (graph.hasCycle) {
      yield this.#blameCycle(writes, steps);
      return;
    }
    if (reads !== null) {
      for (const write of graph.listWithPredecessor())
        if (write.value === null) this.#effective.add(write);
      yield this.#findContradiction(graph, writes, reads);
    }
    for (const one of sequences)
      if (one.stream.level === 'every') yield this.#findMissing(graph, one);
  }

  #buildGraph(writes: readonly Write[], steps: readonly Step[]): WriteGraph {
    const swaps = writes.flatMap((write): Edge[] => {
      const source = this.#index.findSource({ key: write.key, value: write.from ?? null });
      return source === undefined ? [] : [[source, write]];
    });
    const seen = steps.map(({ earlier, wrong }): Edge => [earlier.write, wrong.write]);
    return new WriteGraph(writes, this.#doneAt, [...swaps, ...seen]);
  }

  /** Blames the first event with which there is no order. */
  #blameCycle(writes: readonly Write[], all: readonly Step[]): Problem | null {
    const steps = all.toSorted((a, b) => a.wrong.time - b.wrong.time);
    const count = countLeading(
      steps.length,
      (i) => !this.#buildGraph(writes, steps.slice(0, i + 1)).hasCycle,
    );
    const graph = this.#buildGraph(writes, steps.slice(0, count));
    if (graph.hasCycle) {
      const unknown = graph.listUnordered().filter(({ returnAt }) => returnAt === Infinity);
      const [wrong] = unknown
        .flatMap((write) => this.#firstEvents.get(write) ?? [])
        .sort((a, b) => a.time - b.time);
      return wrong === undefined ? null : { rule: 'early', wrong };
    }
    const step = steps[count] as Step;
    if (step.wrong.write === step.earlier.write) return { rule: 'twice', ...step };
    return { rule: 'cycle', ...step, path: graph.findPath(step.wrong.write, step.earlier.write) };
  }

  #findMissing(graph: WriteGraph, { events, sinceAt }: Sequence): Problem | null {
    const last = events.at(-1) as Matched;
    const shown = new Set(events.map(({ write }) => write));
    const needsEvent = (write: Write) =>
      write.value !== null || this.#effective.has(write) || this.#firstEvents.has(write);
    const missed = graph
      .listBetween(events[0].write, sinceAt, last.write)
      .find((write) => !shown.has(write) && needsEvent(write));
    if (missed === undefined) return null;
    const later = new Set(graph.listBetween(missed, Infinity, last.write));
    const wrong = events.find(({ write, stream }) => stream === last.stream && later.has(write));
    return { rule: 'missing', wrong: wrong ?? last, missed };
  }

  /** A read must not return what the events show as replaced. The watchers would keep a value that the store lacks. */
  #findContradiction(
    graph: WriteGraph,
    writes: readonly Write[],
    reads: readonly Access[],
  ): Problem | null {
    const findSeenDoneAt = (write: Write) =>
      this.#firstEvents.has(write) ? this.#getDoneAt(write) : Infinity;
    const successors = graph.findLeastAfter(findSeenDoneAt);
    const first = writes.reduce((a, b) => (findSeenDoneAt(b) < findSeenDoneAt(a) ? b : a));
    for (const read of reads) {
      const source = this.#index.findSource(read);
      const isInitial = read.value === null && !this.#index.find(read)?.count;
      const later = isInitial ? first : source && successors.get(source);
      const wrong =
        later && findSeenDoneAt(later) < read.callAt ? this.#firstEvents.get(later) : undefined;
      if (wrong !== undefined) return { rule: 'read', wrong, read };
    }
    return null;
  }
}
