import type { Json } from '../../../checker/core/history/event.ts';
import type { WatchItem } from '../../../checker/other-criteria/watches/records.ts';
import { KEY_PREFIX } from '../../../workloads/keyed-generator.ts';
import { createWatch } from '../../../workloads/register/register.ts';
import type { Completion, WatchStream } from '../../../workloads/workload.ts';
import type { Random } from '../../base/random.ts';
import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import type { FailedWatch, SilentWatch } from '../findings/finding.ts';
import { Stop } from '../stop.ts';
import type { ClientContext } from './client.ts';
import { openAnyWatch } from './open-watch.ts';
import { type ReadOptions, readKeys, stretchMs } from './read-keys.ts';

/** The last value written to each key. It is distinct because the workload counts from 1. */
const MARKER = 0;
/** Each watcher gets every event, so at most this many nodes have a permanent watcher. */
const MAX_STAYING = 5;
const REOPEN_MS = [100, 1000] as const;
/** How long a roaming watcher keeps a watch open, and a slow watcher reads between pauses. */
const LISTEN_MS = [200, 4000] as const;
const SLOW_PAUSE_MS = [1000, 20_000] as const;
const LOOK_MS = 100;

/** How a watcher behaves. All but the roaming watcher resume after their own last position. */
type Habit = 'stays' | 'reads slowly' | 'roams';

/** What is known of a watch while it is open. */
interface OpenWatch {
  readonly watch: number;
  readonly node: NodeId | undefined;
  readonly habit: Habit;
  /** The keys whose marker has arrived. */
  readonly marked: Set<string>;
  position: Json;
  lastEventNs: number;
}

/**
 * The clients that watch all keys of a run: one at each of up to `MAX_STAYING` nodes, one that
 * reads slowly, and one that roams.
 */
export class Watchers {
  readonly #context: ClientContext;
  readonly #random: Random;
  readonly #nodes: readonly NodeId[];
  readonly #ready = new Set<OpenWatch>();
  /** The positions that watchers have seen, the latest last. */
  readonly #positions: Json[] = [];
  /** Whether each node that has a watcher served a watch before the first fault. */
  #isServedEverywhere = false;
  readonly #homes: readonly NodeId[];
  /** Once the markers are being written, no watcher pauses or leaves its watch. */
  #isEnding = false;
  #count = 0;

  constructor(context: ClientContext, random: Random) {
    this.#context = context;
    this.#random = random;
    this.#nodes = listNodesWithClients(context, context.cluster.nodes);
    this.#homes = random.shuffle(this.#nodes).slice(0, MAX_STAYING);
  }

  /** Watches until it is stopped. @throws UsageError if the client violates its contract */
  async run(parent: StopSignal): Promise<void> {
    const stop = new Stop(parent);
    const homes = this.#homes;
    const habits: readonly Habit[] = [
      ...homes.map(() => 'stays' as const),
      'reads slowly',
      'roams',
    ];
    const watchers = habits.map((habit, index) =>
      this.#keepWatching(index, habit, homes[index], stop).finally(() => stop.set()),
    );
    for (const result of await Promise.allSettled(watchers))
      if (result.status === 'rejected') throw result.reason;
  }

  /** Call it when the faults begin. */
  noteHealthyStore(): void {
    const served = new Set([...this.#ready].map(({ node }) => node));
    this.#isServedEverywhere = this.#homes.every((node) => served.has(node));
  }

  /**
   * Checks that the healed store opens and resumes watches: at each watched node if all of them
   * served a watch before the faults, otherwise at any node.
   */
  async findRefusal(options: ReadOptions, victim: NodeId | undefined): Promise<FailedWatch | null> {
    const omitVictim = (nodes: readonly NodeId[]) => nodes.filter((node) => node !== victim);
    const groups = this.#isServedEverywhere
      ? omitVictim(this.#homes).map((node) => [node])
      : [omitVictim(this.#nodes)];
    const starts = [null, ...this.#positions.slice(-1)];
    const failed = await Promise.all(
      groups.flatMap((nodes) =>
        starts.map((after) => openAnyWatch(this.#context, nodes, after, options)),
      ),
    );
    return failed.find((watch) => watch !== null) ?? null;
  }

  /**
   * Writes a marker to each key, and waits until each watch has them all or has ended. Call it
   * after the final reads, because a marker would hide a lost write.
   *
   * @param victim a damaged node, which may stay behind
   * @returns a watch that has gone without an event for `patienceMs`, and lacks a marker
   */
  async findSilent(options: ReadOptions, victim: NodeId | undefined): Promise<SilentWatch | null> {
    const {
      cluster: { clock },
      reads,
      patienceMs,
      durationMs,
      stop,
    } = options;
    this.#isEnding = true;
    const watches = [...this.#ready].filter(
      ({ node }) => victim === undefined || (node ?? victim) !== victim,
    );
    const markers = reads.map((read) => ({ ...read, f: 'write', value: MARKER }));
    const { answers } = await readKeys(null, { ...options, reads: markers });
    const keys = [...answers.keys()].flatMap(({ key }) => key ?? []);
    const writtenNs = clock.nowNs();
    for (const open of watches) {
      // A watch that only repeats old values must not keep the run going.
      const getSinceNs = () =>
        Math.min(Math.max(writtenNs, open.lastEventNs), writtenNs + durationMs * NS_PER_MS);
      const startNs = clock.nowNs();
      const getLimitMs = () =>
        (getSinceNs() - startNs) / NS_PER_MS + stretchMs(patienceMs, options);
      using _ = beginWait('a watch to show the last writes', clock, getLimitMs);
      while (this.#ready.has(open) && !stop.stopped) {
        const key = keys.find((candidate) => !open.marked.has(candidate));
        if (key === undefined) break;
        if (clock.nowNs() - getSinceNs() >= stretchMs(patienceMs, options) * NS_PER_MS)
          return {
            watch: open.watch,
            node: open.node,
            key,
            value: MARKER,
            waitedNs: clock.nowNs() - writtenNs,
          };
        await clock.sleep(LOOK_MS);
      }
    }
    return null;
  }

  /** @param home the node to watch. Default: a random node for each watch */
  async #keepWatching(
    index: number,
    habit: Habit,
    home: NodeId | undefined,
    stop: StopSignal,
  ): Promise<void> {
    const {
      cluster,
      workload,
      recorder,
      concurrency,
      operationTimeoutMs: timeoutMs,
    } = this.#context;
    const random = this.#random.fork(`watcher ${index}`);
    for (
      let after: Json = null;
      !stop.stopped;
      await this.#sleep(random.between(...REOPEN_MS), stop)
    ) {
      // For some stores, a new connection is a write.
      if (this.#context.steering.isIdle) continue;
      if (habit === 'roams') after = this.#drawPosition(random);
      const pinnedTo = home ?? random.pick(this.#nodes);
      if (this.#isInWayOfFill(pinnedTo)) {
        after = null;
        continue;
      }
      const store = cluster.session(index % concurrency, {
        pinnedTo,
        home: pinnedTo,
        timeoutMs,
        random,
      });
      try {
        const { stream, node }: Completion = await (
          workload.client?.(store, index) ?? store
        ).invoke(createWatch(KEY_PREFIX, after));
        if (stream === undefined) continue;
        const open: OpenWatch = {
          watch: ++this.#count,
          node,
          habit,
          marked: new Set(),
          position: after,
          lastEventNs: 0,
        };
        recorder.noteWatch(open.watch, {
          type: 'open',
          prefix: KEY_PREFIX,
          ...(after !== null && { after }),
          ...(node && { node }),
        });
        await this.#listen(open, stream, random, stop, () => this.#isInWayOfFill(pinnedTo));
        after = open.position;
      } finally {
        store.disconnect?.();
      }
    }
  }

  /**
   * Watches would slow down the nodes that fill the log. A node that clients avoid keeps its watch.
   */
  #isInWayOfFill(node: NodeId): boolean {
    const { steering } = this.#context;
    return steering.habits.fill === true && steering.nodeFor(0, node) !== null;
  }

  /** Draws mostly recent positions, because the store must send every event since the position. */
  #drawPosition(random: Random): Json {
    const { length } = this.#positions;
    const bits = 33 - Math.clz32(length);
    const { rewind = 2 ** Math.min(random.int(bits), random.int(bits)) } =
      this.#context.steering.habits;
    const reach = Math.min(length, rewind);
    return length === 0 ? null : (this.#positions[length - 1 - random.int(reach)] ?? null);
  }

  async #listen(
    open: OpenWatch,
    stream: WatchStream,
    random: Random,
    parent: StopSignal,
    mustLeave: () => boolean,
  ): Promise<void> {
    const {
      cluster: { clock },
      recorder,
    } = this.#context;
    const stop = new Stop(parent);
    const drawEndNs = () => clock.nowNs() + random.between(...LISTEN_MS) * NS_PER_MS;
    let untilNs = drawEndNs();
    const closing = this.#waitToLeave(open.habit === 'roams' ? untilNs : Infinity, stop).then(() =>
      stream.close(),
    );
    try {
      for (;;) {
        const item = await stream.next();
        recorder.noteWatch(open.watch, item);
        if (item.type === 'gap') open.position = null;
        if (item.type === 'gap' || item.type === 'end') return;
        this.#note(open, item);
        if (mustLeave()) return;
        if (open.habit !== 'reads slowly' || clock.nowNs() < untilNs) continue;
        for (let ms = random.between(...SLOW_PAUSE_MS); ms > 0 && !this.#isEnding; ms -= LOOK_MS)
          await this.#sleep(LOOK_MS, stop);
        untilNs = drawEndNs();
      }
    } finally {
      this.#ready.delete(open);
      stop.set();
      await closing;
    }
  }

  async #waitToLeave(untilNs: number, stop: StopSignal): Promise<void> {
    const { clock } = this.#context.cluster;
    await sleepUntil(clock, untilNs, stop);
    if (this.#isEnding) await sleepUntil(clock, Infinity, stop);
  }

  #note(open: OpenWatch, item: WatchItem): void {
    if (item.type === 'ready') this.#ready.add(open);
    if (item.type === 'progress') open.position = item.position;
    for (const { key, value, position = null } of item.type === 'events' ? item.events : []) {
      if (value === MARKER) open.marked.add(key);
      open.lastEventNs = this.#context.cluster.clock.nowNs();
      open.position = position;
      if (position !== null && open.habit === 'stays') this.#positions.push(position);
    }
  }

  #sleep(ms: number, stop: StopSignal): Promise<void> {
    const { clock } = this.#context.cluster;
    return sleepUntil(clock, clock.nowNs() + ms * NS_PER_MS, stop);
  }
}
