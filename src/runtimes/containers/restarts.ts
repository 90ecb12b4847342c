import type { Harm } from '../../base/blame.ts';
import type { Clock } from '../../base/clock.ts';
import { advise, describeNode, type NodeFacts } from '../../base/diagnosis.ts';
import { blameExit, blameFailedRestart, blameSparedExit } from '../../base/exits/exit-errors.ts';
import type { Quorum } from '../../base/exits/hindrances.ts';
import { type ExitFacts, findExitHarm, judgeExit } from '../../base/exits/judge-exit.ts';
import { describeStartMoment, SETTLE_MS } from '../../base/failed-restart.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { findUncaught, readLastWords } from '../../base/uncaught.ts';
import { beginWait, poll } from '../../base/waits.ts';
import type { ClusterConfig, NodeId } from '../../contract/system.ts';
import type { Containers } from './engine/containers.ts';
import type { Life, NodeProcesses, UnaskedExit } from './node-processes.ts';

/** The default of `RestartsOptions.restartMs`. */
const RESTART_TIMEOUT_MS = 10_000;
/**
 * How long a node may need to open its port after all faults have healed: this, `restartMs`, or a
 * multiple of the cluster's first start.
 */
const MIN_RECOVERY_MS = 60_000;
const RECOVERY_STARTS = 3;
const POLL_MS = 50;
/** The pause before a node that has exited is started again. */
const RETRY_MS = 500;
/** A node keeps failing if it has exited during so many starts in a row. */
const FAILED_STARTS = 2;

/** What is needed to keep the nodes of a running cluster up. */
export interface RestartsOptions
  extends Pick<ExitFacts, 'hasListener' | 'allowedExits'>,
    Pick<ClusterConfig, 'isKnownExit'> {
  readonly clock: Pick<Clock, 'nowNs' | 'sleep'>;
  /** Service names by node. */
  readonly services: ReadonlyMap<NodeId, string>;
  /** Services that Docker would restart when they exit. */
  readonly restarting: ReadonlySet<string>;
  /** How long the whole cluster needed to start. */
  readonly firstStartMs: number;
  /** How long a fault waits for the first answer of a restarted node, if the user can set it. */
  readonly restartMs?: number | undefined;
  /** As `TraceFile.exitCodes`. */
  readonly tracedCodes?: readonly number[] | undefined;
  /** Default: a node may need each peer */
  readonly quorum?: Quorum;
  readonly processes: NodeProcesses;
  readonly containers: Pick<Containers, 'readLog' | 'readExitMs'>;
  ask(node: NodeId): Promise<{ readonly isServing: boolean; readonly isAnswering: boolean }>;
  /** Whether a fault has made a sync of the node's last process fail. */
  hasFailedSync(node: NodeId): Promise<boolean>;
  inspect(node: NodeId): NodeFacts;
  fail(error: Error): void;
}

/**
 * Starts nodes again: after a fault, and when the excuse for an exit has ended. An exit without an
 * excuse ends the run, and its node stays down, so that its files and its log are those of the
 * exit.
 */
export class Restarts {
  readonly #options: RestartsOptions;
  readonly #restartMs: number;
  /** For each node, which of its starts has last ended in a known exit. */
  readonly #knownExits = new Map<NodeId, number>();
  /**
   * For each node whose latest starts have all ended in an exit: when the first and the last did.
   */
  readonly #failedStartsNs = new Map<NodeId, number[]>();
  #healedNs = Infinity;

  constructor(options: RestartsOptions) {
    this.#options = options;
    this.#restartMs = options.restartMs ?? RESTART_TIMEOUT_MS;
    options.processes.onExit = (exit) => this.#judge(exit).catch(options.fail);
  }

  /** Resolves when the node answers, has exited, or is slow. */
  async restart(node: NodeId): Promise<void> {
    const { processes, clock } = this.#options;
    await processes.start(node);
    const { life } = processes.get(node);
    const isSettled = async () => {
      if (processes.isClosed) return true;
      await this.#ask(node);
      return life.answeredNs !== null || life.isOver === true;
    };
    await poll(isSettled, { time: clock, limitMs: this.#restartMs, pauseMs: POLL_MS });
  }

  /** After all faults have healed: starts the nodes that are down. */
  async restartAll(): Promise<void> {
    const { processes, services, clock } = this.#options;
    this.#healedNs = clock.nowNs();
    const down = [...services.keys()].filter((node) => processes.state(node) === 'down');
    await Promise.all(down.map((node) => this.restart(node)));
  }

  /** As `Cluster.hasFailingStarts`. */
  get hasFailingStarts(): boolean {
    return [...this.#failedStartsNs.keys()].some((node) => this.#measureFailingMs(node) > 0);
  }

  /** For how long a node has kept failing to start, with no fault in force. */
  #measureFailingMs(node: NodeId): number {
    const { processes, clock } = this.#options;
    const { life, isDamaged } = processes.get(node);
    const nowNs = clock.nowNs();
    const isUp = !life.isOver && nowNs - (life.answeredNs ?? nowNs) >= SETTLE_MS * NS_PER_MS;
    if (isUp || isDamaged) this.#failedStartsNs.delete(node);
    const exitsNs = this.#failedStartsNs.get(node) ?? [];
    if (exitsNs.length < FAILED_STARTS) return 0;
    const sinceNs = Math.max(exitsNs[0] ?? nowNs, processes.hindrances.calmSinceNs);
    return Math.max(0, nowNs - sinceNs) / NS_PER_MS;
  }

  /**
   * After `restartAll`: waits for the nodes that are still starting, and reports those that never
   * serve.
   */
  async waitForAll(stop: { readonly stopped: boolean }): Promise<void> {
    const { services, processes, clock, inspect, fail } = this.#options;
    const limitMs = this.#recoveryMs;
    using wait = beginWait('nodes to start again', clock, limitMs);
    const awaitNode = async (node: NodeId) => {
      const record = processes.get(node);
      const isDue = ({ isOver, isRestart, hasServed, staysDown }: Life) =>
        isOver ? !staysDown : isRestart && !hasServed;
      const isDone = () => record.isDamaged || !isDue(record.life) || stop.stopped;
      const look = async () => {
        if (isDone()) return true;
        wait.note(describeNode(inspect(node)));
        await this.#ask(node);
        return isDone();
      };
      const leftMs = limitMs - this.#measureFailingMs(node);
      if (!(await poll(look, { time: clock, limitMs: leftMs, pauseMs: POLL_MS })))
        fail(await this.#blameLateNode(node));
    };
    await Promise.all([...services.keys()].map(awaitNode));
  }

  /**
   * As `Cluster.retryStart`. Other nodes that have failed start too, because this one may need
   * them.
   */
  async retry(node: NodeId, stop: { readonly stopped: boolean }): Promise<boolean> {
    const { processes, services, clock } = this.#options;
    await processes.stop(node, 'crash');
    this.#failedStartsNs.clear();
    for (const id of services.keys()) {
      const { life } = processes.get(id);
      life.staysDown &&= 'until asked';
    }
    await this.restartAll();
    const isDecided = async () => {
      await this.#ask(node);
      const { isOver, answeredNs, staysDown } = processes.get(node).life;
      return (
        staysDown !== undefined ||
        (!isOver && clock.nowNs() - (answeredNs ?? Infinity) >= SETTLE_MS * NS_PER_MS)
      );
    };
    const goal = `another start of ${services.get(node)}`;
    const isInTime = await poll(isDecided, {
      time: clock,
      goal,
      limitMs: this.#recoveryMs,
      isOver: () => stop.stopped,
      pauseMs: POLL_MS,
    });
    const { isOver, staysDown, hasServed = false } = processes.get(node).life;
    return isInTime ? staysDown === undefined : hasServed && !isOver;
  }

  get #recoveryMs(): number {
    return Math.max(MIN_RECOVERY_MS, this.#restartMs, RECOVERY_STARTS * this.#options.firstStartMs);
  }

  /** Must be called whenever a node is seen to accept connections. */
  noteServing(node: NodeId): void {
    const { processes, clock } = this.#options;
    const { life } = processes.get(node);
    // Until then, `restart` asks the node itself, and others may know only the ports of its earlier
    // process.
    if (clock.nowNs() - life.startNs >= this.#restartMs * NS_PER_MS) this.#noteAnswer(node, life);
  }

  async #ask(node: NodeId): Promise<void> {
    const { life } = this.#options.processes.get(node);
    const { isServing, isAnswering } = await this.#options.ask(node);
    life.hasServed ||= isServing;
    if (isAnswering) this.#noteAnswer(node, life);
  }

  #noteAnswer(node: NodeId, life: Life): void {
    if (life.isOver) return;
    life.hasServed = true;
    life.answeredNs ??= this.#options.clock.nowNs();
    this.#options.processes.hindrances.end(node, 'away');
  }

  async #judge(exit: UnaskedExit): Promise<void> {
    const { processes, services, fail } = this.#options;
    const { node, code } = exit;
    const record = processes.get(node);
    const { life, stoppedBy, starts } = record;
    const { facts, when, exitNs } = await this.#gatherFacts(exit);
    // A node that was asked to shut down may exit with any code, but must not crash.
    if (stoppedBy === 'shutdown' && findExitHarm(facts) === 'stall')
      return processes.events.add({ ...exit, event: stoppedBy });
    const earlierNs = this.#failedStartsNs.get(node) ?? [];
    if (when === null) this.#failedStartsNs.delete(node);
    else this.#failedStartsNs.set(node, [...earlierNs.slice(0, FAILED_STARTS - 1), exitNs]);
    // Neither a peer that is not ready nor a restart policy explains that for ever.
    const isOverdue = this.#measureFailingMs(node) >= this.#recoveryMs;
    const judgement = judgeExit(
      isOverdue ? { ...facts, isKeptFromPeers: false, isRetried: false } : facts,
    );
    const lastWords = readLastWords(facts.log, code);
    record.lastExit = { code, lastWords, log: facts.log, atNs: exitNs };
    const event = { ...exit, event: 'exit', atNs: exitNs, judgement, lastWords } as const;
    const who = { node, name: services.get(node) ?? '' };
    if (judgement.kind !== 'excused') {
      const error =
        isOverdue && judgement.kind === 'finding'
          ? this.#blameExits(node, facts, findExitHarm(facts))
          : blameExit(who, facts, judgement, when);
      // If the start after a known exit fails too, only a fresh cluster helps.
      const staysDown = when !== null && this.#knownExits.get(node) === starts - 1;
      if (judgement.kind === 'finding' && !staysDown && this.#options.isKnownExit?.(error)) {
        this.#knownExits.set(node, starts);
        const known = { kind: 'excused', why: 'allowed', isKnown: true } as const;
        processes.events.add({ ...event, judgement: known, allowed: error });
        return this.#restartSoon(node, () => true);
      }
      const isCrash = judgement.kind === 'finding' && findExitHarm(facts) !== 'stall';
      life.staysDown = 'for good';
      processes.events.add({ ...event, ...(isCrash && { crash: error }) });
      return fail(error);
    }
    const allowed = blameSparedExit(who, facts, when);
    processes.events.add({ ...event, ...(allowed && { allowed }) });
    const { why } = judgement;
    if (why === 'damage' || why === 'trace') {
      life.staysDown = 'until asked';
      return;
    }
    // Otherwise nodes that keep exiting could excuse each other for ever.
    if (why === 'peers' && life.startNs >= this.#healedNs) processes.hindrances.end(node, 'away');
    const isWaiting = why === 'peers' || why === 'disk';
    this.#restartSoon(node, () => !isWaiting || facts.isOver());
  }

  #restartSoon(node: NodeId, isExcuseOver: () => boolean): void {
    const { processes, fail } = this.#options;
    this.#restartWhen(node, isExcuseOver).catch((error) => {
      if (!processes.isClosed) fail(error);
    });
  }

  async #gatherFacts({ node, code, atNs: heardNs, logMs }: UnaskedExit) {
    const { processes, containers, services, restarting, quorum } = this.#options;
    const { hasListener, allowedExits, tracedCodes } = this.#options;
    const { life, isDamaged, isRemoved } = processes.get(node);
    const { startNs, answeredNs, isRestart } = life;
    const [log, exitMs, hasFailedSync] = await Promise.all([
      containers.readLog(node, life.logSinceMs),
      containers.readExitMs(node),
      this.#options.hasFailedSync(node),
    ]);
    // A busy engine needs seconds to report an exit.
    const exitNs = Math.max(startNs, heardNs - Math.round((logMs - (exitMs ?? logMs)) * NS_PER_MS));
    const servedMs = answeredNs === null ? null : Math.max(0, exitNs - answeredNs) / NS_PER_MS;
    const when = isRestart ? describeStartMoment(servedMs) : null;
    const isStarting = when !== null;
    const lifetime = { startNs, exitNs, heardNs };
    const hindered = processes.hindrances.find(node, lifetime, isStarting ? undefined : quorum);
    const facts = {
      code,
      log,
      uncaught: findUncaught(log, code),
      isStarting,
      isRetried: isRestart && !life.hasServed && restarting.has(services.get(node) ?? ''),
      isOutOfMemory: life.isOutOfMemory,
      isStoppedFromOutside: life.isStoppedFromOutside,
      isTraced: tracedCodes?.includes(code),
      hasListener,
      isDamaged,
      isRemoved,
      allowedExits,
      ...hindered,
      ...(hasFailedSync && { isKeptFromDisk: true }),
    };
    return { facts, when, exitNs };
  }

  /** Gives up if a fault takes the node over, because that fault starts it when it ends. */
  async #restartWhen(node: NodeId, isExcuseOver: () => boolean): Promise<void> {
    const { processes, clock } = this.#options;
    const record = processes.get(node);
    const { life } = record;
    await clock.sleep(RETRY_MS);
    const isOver = () => record.life !== life || record.stoppedBy !== null || processes.isClosed;
    const isDue = () => isExcuseOver() || clock.nowNs() >= this.#healedNs;
    await poll(isDue, { time: clock, isOver, pauseMs: POLL_MS });
    if (!isOver()) await this.restart(node);
  }

  #blameExits(node: NodeId, { code, log }: Pick<ExitFacts, 'code' | 'log'>, harm?: Harm): Error {
    const what = `${this.#options.services.get(node)} kept exiting with code ${code} ${this.#describeWait()}`;
    return blameFailedRestart(node, { what, code, hasExited: true, ...(harm && { harm }) }, log);
  }

  #describeWait(): string {
    return `for ${Math.round(this.#recoveryMs / 1000)} s after all faults had healed`;
  }

  async #blameLateNode(node: NodeId): Promise<Error> {
    const { processes, containers, services, restartMs, inspect } = this.#options;
    const { life, lastExit } = processes.get(node);
    const name = services.get(node);
    const when = this.#describeWait();
    const keepsExiting =
      this.#measureFailingMs(node) > 0 || (lastExit?.atNs ?? 0) >= this.#healedNs;
    if (lastExit !== null && keepsExiting) return this.#blameExits(node, lastExit);
    // Only a store of the user's has this timeout.
    const advice = restartMs === undefined ? '' : advise(inspect(node), 'restart').trim();
    const end = { what: `${name} did not open its port ${when}`, hasExited: false, advice };
    return blameFailedRestart(node, end, await containers.readLog(node, life.logSinceMs));
  }
}
