import { TXN } from '../../../checker/core/history/steps.ts';
import {
  type Completion,
  type Generator,
  type Invocation,
  isRead,
  NOT_SUPPORTED,
  type Session,
  type Workload,
} from '../../../workloads/workload.ts';
import { UsageError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import { listNodesWithClients, type WithRoles } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster, ClusterSession, NodeId } from '../../contract/system.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import type { Patience } from './patience.ts';
import type { ReadBack } from './read-back.ts';
import type { RunRecorder } from './recorder.ts';
import type { Steering } from './steering.ts';

/** What all clients of a run share. */
export interface ClientContext extends WithRoles {
  readonly cluster: Cluster;
  readonly workload: Workload;
  readonly generator: Generator;
  readonly recorder: RunRecorder;
  readonly concurrency: number;
  readonly operationTimeoutMs: number;
  /** Replaces `operationTimeoutMs` while the store's clocks run fast. */
  readonly fastTimeoutMs?: number | undefined;
  /** Whether each client starts at a different node. Otherwise two clients share each node. */
  readonly spreadsClients?: boolean;
  readonly steering: Steering;
  readonly patience?: Patience | undefined;
  readonly readBack?: ReadBack | undefined;
  /** Whether the store promises order only within a session, which is one connection. */
  readonly hasSessions?: boolean | undefined;
}

/**
 * The longest pause before a final read, or before its next attempt. Pauses are random, because
 * nodes without a leader can block each other forever if they always start at the same moment.
 */
const MAX_PAUSE_MS = 200;

/**
 * One client. An operation that ends in `info` may still take effect later, so the client continues
 * as a new process with a new session. The new process number is the old one plus the concurrency.
 * Every second client uses only one node. The others start at one node and follow hints to the
 * leader.
 */
export class Client {
  readonly #context: ClientContext;
  readonly #index: number;
  readonly #random: Random;
  readonly #pauses: Random;
  readonly #home: NodeId;
  #pinnedTo: NodeId | null;
  /** The only node that the scenario allows at the moment. */
  #steeredTo: NodeId | null = null;
  /** The node that this client uses while `lendTo` runs. */
  #lentTo: NodeId | null = null;
  #process: number;
  /** The highest process number that this client has used. */
  #lastProcess: number;
  #isBusy = false;
  /** As in `SessionOptions`, for the operation in progress. */
  #keepsWaiting: () => boolean = () => false;
  #session: Session;
  /** The underlying session, without the workload's wrapper. */
  #store: ClusterSession | undefined;
  /** The sessions that may still have a connection. */
  readonly #connected: ClusterSession[] = [];
  readonly #lateAnswers: (readonly [process: number, Invocation, Completion])[] = [];
  #timeoutMs: number;

  constructor(context: ClientContext, index: number, random: Random) {
    const nodes = listNodesWithClients(context, context.cluster.nodes);
    this.#context = context;
    this.#index = index;
    this.#random = random;
    this.#pauses = random.fork('pauses');
    this.#home = nodes[(context.spreadsClients ? index : index >> 1) % nodes.length] ?? 1;
    this.#pinnedTo = index % 2 === 1 ? this.#home : null;
    this.#process = index;
    this.#lastProcess = index;
    this.#timeoutMs = context.fastTimeoutMs ?? context.operationTimeoutMs;
    this.#session = this.#openSession();
    context.patience?.enrol(this);
  }

  /** As in `Waiter`. Null for a scout, because scouts do not run the normal workload. */
  get job(): string | null {
    const { steering } = this.#context;
    const node = steering.nodeFor(this.#index, this.#pinnedTo);
    if (node === null || this.#index >= steering.workers) return null;
    return `${steering.workOf(this.#index)} ${node}`;
  }

  get isPinned(): boolean {
    return this.#pinnedTo !== null;
  }

  /** Opens the connection for the first operation. Undefined if the session has none to open. */
  connect(): Promise<void> | undefined {
    return this.#store?.connect?.();
  }

  /**
   * Continues as a new process that uses only this node.
   *
   * @param timeoutMs for each operation from now on. Default: as before
   */
  pinTo(node: NodeId, timeoutMs: number = this.#timeoutMs): void {
    this.#pinnedTo = node;
    this.#timeoutMs = timeoutMs;
    this.#beginProcess();
  }

  /**
   * Does some work as a new process that uses only this node. The usual process then continues on
   * its own connection, because its locks and its session may depend on that connection.
   *
   * @param node null: the usual process does the work
   */
  async lendTo<T>(node: NodeId | null, work: () => Promise<T>): Promise<T> {
    if (node === null) return await work();
    this.#followClock();
    const usual = [this.#process, this.#session, this.#store] as const;
    const connections = this.#connected.length;
    this.#lentTo = node;
    this.#beginProcess();
    try {
      return await work();
    } finally {
      for (const store of this.#connected.splice(connections)) store.disconnect?.();
      this.#lentTo = null;
      [this.#process, this.#session, this.#store] = usual;
    }
  }

  /** Closes all connections of this client's processes. Call `pinTo` before the next operation. */
  disconnect(): void {
    for (const store of this.#connected.splice(0)) store.disconnect?.();
  }

  /**
   * Records the values that dequeues and drains returned after their timeouts, each answer as a
   * separate operation. The client may have acknowledged these values, in which case the queue
   * never delivers them again.
   */
  recordLateAnswers(): void {
    const { recorder, generator } = this.#context;
    for (const [process, asked, answer] of this.#lateAnswers.splice(0)) {
      const operation = asked.f === 'drain' ? { ...asked, 'final?': false as const } : asked;
      recorder.invoke(process, operation);
      recorder.complete(process, operation, answer);
      generator.completed(operation, answer);
    }
  }

  /** Does an operation once, after applying the scenario's current steering to this client. */
  doOnce(operation: Invocation): Promise<Completion> {
    this.#followSteering();
    return this.#do(operation);
  }

  /**
   * Does one operation after another until `getEndNs()` on the cluster's clock. That deadline may
   * move.
   */
  async work(getEndNs: () => number, stop: StopSignal): Promise<void> {
    const { cluster, generator, steering, readBack } = this.#context;
    const hasTime = () => !stop.stopped && cluster.clock.nowNs() < getEndNs();
    const mayRead = (node: NodeId | null) => hasTime() && steering.mayRead(this.#index, node);
    while (await steering.waitForNext(this.#random, getEndNs(), stop)) {
      if (this.#index >= steering.workers || this.#isBusy || !this.#followSteering()) continue;
      await (readBack?.employ(this, mayRead) ??
        this.#do(generator.next(this.#process, steering.workOf(this.#index)), hasTime));
    }
  }

  get isBusy(): boolean {
    return this.#isBusy || this.#lentTo !== null;
  }

  /**
   * Does one operation at this node, as a scout.
   *
   * @param read the read to do. Default: one of the workload's writes
   * @returns the operation's key, if the operation succeeded
   */
  async visit(node: NodeId, read?: Invocation): Promise<string | undefined> {
    this.#steerTo(node);
    const operation = read ?? this.#context.generator.next(this.#process, 'writes');
    return (await this.#do(operation)).type === 'ok' ? operation.key : undefined;
  }

  /** Does one of the workload's writes. False if it did not succeed. */
  async write(): Promise<boolean> {
    this.#followSteering();
    return (await this.#do(this.#context.generator.next(this.#process, 'writes'))).type === 'ok';
  }

  /** Writes numbers that are never overwritten, if the workload supports that. */
  async keep(numbers: readonly number[], stop: StopSignal): Promise<void> {
    for (const number of numbers) {
      const write = stop.stopped ? null : this.#context.generator.keep?.(number);
      if (write) await this.#do(write);
    }
  }

  #steerTo(node: NodeId | null): void {
    if (node === this.#steeredTo) return;
    this.#steeredTo = node;
    this.#beginProcess();
  }

  /** Restores the normal operation timeout once the store's clocks are back at normal speed. */
  #followClock(): void {
    const { cluster, operationTimeoutMs } = this.#context;
    if (this.#timeoutMs >= operationTimeoutMs || !cluster.fastClock?.hasEnded) return;
    this.#timeoutMs = operationTimeoutMs;
    this.#beginProcess();
  }

  /** Switches to the node that the scenario demands. False if the client must pause. */
  #followSteering(): boolean {
    if (this.#lentTo !== null) return true;
    this.#followClock();
    const node = this.#context.steering.nodeFor(this.#index, this.#pinnedTo);
    if (node === null) return false;
    const isSteered = node !== undefined && this.#pinnedTo === null;
    this.#steerTo(isSteered ? node : null);
    return true;
  }

  /**
   * Repeats an operation until it succeeds or time runs out. Each attempt is a new operation in the
   * history. Returns null if there was no time for any attempt.
   */
  async doUntilOk(
    operation: Invocation,
    untilNs: number,
    stop: StopSignal,
  ): Promise<Completion | null> {
    const { clock } = this.#context.cluster;
    // The scenario's orders may have ended since the last operation.
    this.#followSteering();
    let last: Completion | null = null;
    while (!stop.stopped && clock.nowNs() < untilNs) {
      last = await this.#do(operation);
      if (last.type === 'ok') break;
      await this.pause(stop);
    }
    return last;
  }

  /** Waits for a short random time, to get out of step with the other clients. */
  async pause(stop: StopSignal): Promise<void> {
    const { clock } = this.#context.cluster;
    const pauseMs = this.#pauses.between(1, MAX_PAUSE_MS);
    await sleepUntil(clock, clock.nowNs() + pauseMs * NS_PER_MS, stop);
  }

  /** @param hasTime whether there is still time to wait for a late answer. Default: never */
  async #do(operation: Invocation, hasTime = () => false): Promise<Completion> {
    const { recorder, generator, workload, readBack, patience } = this.#context;
    recorder.invoke(this.#process, operation);
    this.#isBusy = true;
    this.#keepsWaiting = () => {
      // A read changes nothing, so its late answer is not worth waiting for.
      if (!hasTime() || isRead(operation, workload.reads) || !patience?.keepsWaiting(this))
        return false;
      generator.retireKeyOf?.(operation);
      return true;
    };
    const outcome = await this.#session.invoke(operation);
    this.#isBusy = false;
    patience?.release(this);
    if (outcome.error === NOT_SUPPORTED) refuseUnsupported(workload, operation);
    recorder.complete(this.#process, operation, outcome);
    generator.completed(operation, outcome);
    readBack?.noteAnswer(operation, outcome);
    if (outcome.lateAnswer !== undefined) this.#awaitLateAnswer(operation, outcome.lateAnswer);
    if (outcome.type === 'info') this.#beginProcess();
    else if (this.#context.hasSessions && this.#mayReconnect(operation, outcome)) this.#renumber();
    return outcome;
  }

  /**
   * Reserves a process number for the late answer, because a process that has timed out must not do
   * another operation.
   */
  #awaitLateAnswer(operation: Invocation, late: Promise<Completion | null>): void {
    this.#renumber();
    const process = this.#process;
    void late.then((answer) => {
      if (answer?.type !== 'ok' || answer.value === null) return;
      this.#lateAnswers.push([process, operation, answer]);
    });
  }

  /**
   * After an error, a client reconnects or tries the next node, unless its only node refused a
   * single operation.
   */
  #mayReconnect({ f }: Invocation, { type, error, isRefused }: Completion): boolean {
    if (type !== 'fail') return false;
    return isRefused ? !this.isPinned || f === TXN : error !== 'mismatch';
  }

  #renumber(): void {
    this.#lastProcess += this.#context.concurrency;
    this.#process = this.#lastProcess;
  }

  #beginProcess(): void {
    this.#renumber();
    this.#session = this.#openSession();
  }

  #openSession(): Session {
    const { cluster, workload } = this.#context;
    const only = this.#lentTo ?? this.#steeredTo ?? this.#pinnedTo;
    const store = cluster.session(this.#index, {
      ...(only !== null && { pinnedTo: only }),
      home: this.#home,
      timeoutMs: this.#timeoutMs,
      keepsWaiting: () => this.#keepsWaiting(),
      random: this.#random.fork(`process ${this.#process}`),
    });
    this.#store = store;
    if (store.disconnect !== undefined) this.#connected.push(store);
    return workload.client?.(store, this.#process) ?? store;
  }
}

/** @throws UsageError if the workload cannot do without what the store does not support */
function refuseUnsupported({ name, needs, guarantee }: Workload, { f }: Invocation): void {
  if (guarantee !== undefined && needs === undefined) {
    throw new UsageError(`--workload: the nodes do not know '${f}', which '${name}' needs.`);
  }
  if (needs === undefined) return;
  const method = needs === 'enqueue' ? f : needs;
  throw new UsageError(
    `--workload: the client has no method '${method}', which the workload '${name}' needs.`,
  );
}
