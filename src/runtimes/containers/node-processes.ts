import type { Clock } from '../../base/clock.ts';
import { HarnessError } from '../../base/errors.ts';
import { Hindrances } from '../../base/exits/hindrances.ts';
import { SIGKILL_EXIT_CODE } from '../../base/exits/judge-exit.ts';
import { LifeEvents, type Stopper } from '../../base/exits/life-events.ts';
import { poll } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import type { ContainerState, Containers } from './engine/containers.ts';
import type { ContainerEvent } from './engine/events.ts';
import { nodeContainer } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';

/**
 * Usually the engine reports an event within milliseconds, but a busy machine may take much longer.
 */
const REPORT_TIMEOUT_MS = 20_000;
const POLL_MS = 5;
/** SIGINT, SIGQUIT, SIGKILL and SIGTERM. */
const STOP_SIGNALS = [2, 3, 9, 15];

/** The exit of a node that no fault has stopped. */
export interface UnaskedExit {
  readonly node: NodeId;
  readonly code: number;
  /** When the engine reported it: on the cluster's clock, and on its own. */
  readonly atNs: number;
  readonly logMs: number;
}

/** One process of a node, from its start to its exit. */
export interface Life {
  readonly startNs: number;
  /** Earlier lines of the node's log are those of earlier processes. */
  readonly logSinceMs: number;
  /** False if it began with the cluster. */
  readonly isRestart: boolean;
  /** Whether it has accepted connections. */
  hasServed?: boolean;
  /** When it first answered. Many stores open their port before they read their disk. */
  answeredNs: number | null;
  isOver?: boolean;
  isOutOfMemory?: boolean;
  isStoppedFromOutside?: boolean;
  /** Set if no start follows its exit by itself. */
  staysDown?: 'until asked' | 'for good';
}

/** All that is known about whether a node runs, and why not. */
interface NodeRecord {
  state: ContainerState;
  starts: number;
  /** The fault that stops it or keeps it down. Null if it runs, or has exited by itself. */
  stoppedBy: Stopper | null;
  /** The current one, or else the last. */
  life: Life;
  /** How its last process ended, for whatever reason. */
  lastEnd: UnaskedExit | null;
  /** The last exit that was judged. */
  lastExit:
    | (Pick<UnaskedExit, 'code' | 'atNs'> & {
        readonly lastWords: string | undefined;
        readonly log: readonly string[];
      })
    | null;
  /** Whether a fault has changed its files, or has removed it from the members. */
  isDamaged?: boolean;
  isRemoved?: boolean;
  /** The last change that was asked for, and the judgement of its last exit. */
  turn: Promise<unknown>;
  judging?: Promise<void>;
}

/** Keeps the one record of each node. Every start, stop and pause goes through it. */
export class NodeProcesses {
  /** The services that run now, whether they are nodes or not. */
  readonly running: Set<string | undefined> = new Set();
  readonly events: LifeEvents = new LifeEvents();
  readonly hindrances: Hindrances;
  /** Judges and records an exit. Null while the cluster starts. */
  onExit: ((exit: UnaskedExit) => Promise<void>) | null = null;
  /**
   * Runs before `onExit`, because a machine that has just run short may be why the node has exited.
   */
  beforeJudging: (() => Promise<void>) | null = null;
  /** Runs before each restart, while the node is still down. */
  beforeStart: ((node: NodeId) => Promise<void>) | null = null;
  isClosed = false;
  readonly #clock: Pick<Clock, 'nowNs' | 'sleep'>;
  readonly #containers: Pick<Containers, 'control' | 'states'>;
  readonly #names: ClusterLayout['services'];
  readonly #byContainer: ReadonlyMap<string, NodeId>;
  readonly #records = new Map<NodeId, NodeRecord>();

  constructor(
    layout: ClusterLayout,
    containers: Pick<Containers, 'control' | 'states'>,
    clock: Pick<Clock, 'nowNs' | 'sleep'>,
    electionTimeoutMs?: number,
  ) {
    this.#containers = containers;
    this.#clock = clock;
    this.#names = layout.services;
    this.#byContainer = new Map(layout.nodes.map((node) => [nodeContainer(layout, node), node]));
    this.hindrances = new Hindrances(clock, layout.nodes, electionTimeoutMs);
    for (const node of layout.nodes) {
      const life = this.#beginLife(0);
      this.#records.set(node, {
        state: 'down',
        starts: 0,
        stoppedBy: null,
        life,
        lastEnd: null,
        lastExit: null,
        turn: Promise.resolve(),
      });
    }
  }

  /** Must be called for every event of the run's containers. */
  handle({ kind, container, service, exitCode, signal = 0, timeMs }: ContainerEvent): void {
    if (kind === 'start') this.running.add(service);
    if (kind === 'die') this.running.delete(service);
    const node = this.#byContainer.get(container);
    if (node === undefined) return;
    const record = this.get(node);
    const moment = { node, atNs: this.#clock.nowNs(), logMs: timeMs };
    switch (kind) {
      case 'start':
        record.state = 'running';
        record.starts += 1;
        record.stoppedBy = null;
        record.life = this.#beginLife(record.lastEnd?.logMs ?? 0);
        this.hindrances.end(node, 'down');
        this.events.add({ ...moment, event: 'start' });
        break;
      case 'pause':
        record.state = 'paused';
        this.hindrances.begin(node, 'paused');
        break;
      case 'unpause':
        if (record.state === 'paused') record.state = 'running';
        this.hindrances.end(node, 'paused');
        break;
      case 'kill':
        record.life.isStoppedFromOutside ||= !record.stoppedBy && STOP_SIGNALS.includes(signal);
        break;
      case 'oom':
        record.life.isOutOfMemory = true;
        break;
      case 'die':
        this.#endLife(record, { ...moment, code: exitCode });
    }
  }

  get(node: NodeId): NodeRecord {
    const record = this.#records.get(node);
    if (record === undefined) throw new HarnessError(`there is no node ${node}`);
    return record;
  }

  state(node: NodeId): ContainerState {
    return this.get(node).state;
  }

  /** Undefined until the process has exited once. */
  lastExitCode(node: NodeId): number | undefined {
    return this.get(node).lastEnd?.code;
  }

  /** How often the process was started. */
  starts(node: NodeId): number {
    return this.get(node).starts;
  }

  /**
   * Waits until Docker has reported the first start of each node. The compose tool may return
   * before that, and until then a node looks as if it had exited.
   */
  async waitForFirstStarts(): Promise<void> {
    for (const node of this.#records.keys()) await this.#until(node, () => this.starts(node) > 0);
  }

  /**
   * Keeps a node down until `start`. A `shutdown` has the stop signal and the grace period of its
   * service.
   *
   * @param whileDown runs before anybody can start it again. If it fails, the node stays down: what
   * it would find at its start is our doing, and must not be blamed on the store.
   */
  stop(node: NodeId, by: Stopper, whileDown?: () => Promise<void>): Promise<void> {
    const record = this.get(node);
    record.stoppedBy ??= by;
    return this.inTurn(node, async () => {
      // A start may have had its turn meanwhile.
      record.stoppedBy = by;
      this.hindrances.begin(node, 'down');
      if (record.state !== 'down') {
        await this.#containers.control(node, by === 'shutdown' ? 'stop' : 'kill');
        await this.#until(node, (state) => state === 'down');
      }
      await record.judging;
      if (record.life.staysDown === 'for good') return;
      try {
        await whileDown?.();
      } catch (error) {
        record.life.staysDown = 'for good';
        throw error;
      }
    });
  }

  /** Does nothing if the node runs, or if its exit has ended the run. */
  start(node: NodeId): Promise<void> {
    const record = this.get(node);
    return this.inTurn(node, async () => {
      await record.judging;
      const { state, starts, life } = record;
      if (state !== 'down' || life.staysDown === 'for good' || this.isClosed) return;
      await this.beforeStart?.(node);
      await this.#containers.control(node, 'start');
      // Waits for the start, not for the state `running`: the process may already have exited
      // again.
      await this.#until(node, () => record.starts > starts);
    });
  }

  async pause(node: NodeId): Promise<void> {
    const { state, life } = this.get(node);
    if (state !== 'running') return;
    await this.#containers.control(node, 'pause');
    await this.#until(node, (now) => now !== 'running' || life.isOver === true);
  }

  async resume(node: NodeId): Promise<void> {
    if (this.state(node) !== 'paused') return;
    await this.#containers.control(node, 'unpause');
    await this.#until(node, (state) => state !== 'paused');
  }

  /**
   * Keeps the changes to a node apart. Otherwise it could start on a disk that is being shut down.
   */
  inTurn<T>(node: NodeId, action: () => Promise<T>): Promise<T> {
    const record = this.get(node);
    const done = record.turn.then(action, action);
    record.turn = done;
    return done;
  }

  /**
   * Starts no more nodes, and resolves when all exits so far are judged, also those not yet
   * reported.
   */
  async close(): Promise<void> {
    this.isClosed = true;
    if (this.onExit === null) return;
    const states = await this.#containers.states().catch(() => null);
    const settle = async ([node, record]: [NodeId, NodeRecord]) => {
      const { life } = record;
      if (states?.get(node) === 'down') await this.#until(node, () => life.isOver === true);
      await record.judging;
    };
    await Promise.allSettled([...this.#records].map(settle));
    this.onExit = null;
  }

  /**
   * Starts no more nodes, and judges no more exits, because these would say nothing about the
   * store.
   */
  abandon(): void {
    this.isClosed = true;
    this.onExit = null;
  }

  async #judge(exit: UnaskedExit): Promise<void> {
    if (this.beforeJudging !== null) await this.beforeJudging();
    await this.onExit?.(exit);
  }

  #beginLife(logSinceMs: number): Life {
    const isRestart = this.onExit !== null;
    return { startNs: this.#clock.nowNs(), logSinceMs, isRestart, answeredNs: null };
  }

  #endLife(record: NodeRecord, end: UnaskedExit): void {
    const { node, code } = end;
    const { stoppedBy } = record;
    record.state = 'down';
    record.lastEnd = end;
    record.life.isOver = true;
    this.hindrances.end(node, 'paused');
    if (this.onExit !== null) this.hindrances.begin(node, 'away');
    // It may have exited just before it was killed, or have crashed while it shut down.
    const isAsked =
      stoppedBy === 'shutdown'
        ? code === 0 || STOP_SIGNALS.includes(code - 128)
        : code === SIGKILL_EXIT_CODE;
    if (stoppedBy !== null && isAsked) this.events.add({ ...end, event: stoppedBy });
    else if (this.onExit !== null) record.judging = this.#judge(end);
    else if (!this.isClosed) this.events.add({ ...end, event: 'exit' });
  }

  async #until(node: NodeId, isReached: (state: ContainerState) => boolean): Promise<void> {
    const polling = { time: this.#clock, limitMs: REPORT_TIMEOUT_MS, pauseMs: POLL_MS };
    if (await poll(() => isReached(this.state(node)), polling)) return;
    throw new HarnessError(`Docker did not report the new state of ${this.#names.get(node)}`);
  }
}
