import { join } from 'node:path';
import { hasTransactions } from '../../../workloads/transactions/transactions.ts';
import type { Scheduler, Skew } from '../../base/clock.ts';
import type { DiskProblem } from '../../base/disk-problem.ts';
import { HarnessError, ProgramError } from '../../base/errors.ts';
import { describeStartMoment, mentionsFullDisk } from '../../base/failed-restart.ts';
import { clientHostOf, type NodeId, nodeName } from '../../base/network.ts';
import { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type {
  Cluster,
  ClusterConfig,
  Observation,
  Order,
  OrderReply,
  Session,
  SessionOptions,
} from '../../contract/system.ts';
import { Ambush } from '../../simulator/ambush.ts';
import {
  describeExit,
  type Machine,
  type MachineEvents,
  type ProgramExit,
} from '../../simulator/machine.ts';
import type { SimNetwork } from '../../simulator/network.ts';
import { NetworkedCluster } from '../../simulator/networked-cluster.ts';
import { noticeEvent } from '../raft-moments.ts';
import { RareMessages } from './message-counts.ts';
import { BoundedFile, NodeLog } from './node-log.ts';
import { setupRequests, usesKeys } from './operations.ts';
import { usesLinks, waitForFirstWrite } from './probes.ts';
import { listNodeNames, sortNodeNames } from './program-definition.ts';
import { ProgramNode } from './program-node.ts';
import { ProgramObserver } from './program-observer.ts';
import { ProgramSession } from './program-session.ts';
import type { ProgramWatch } from './raft-watch.ts';
import { Router } from './router.ts';

/** Where the programs run. */
export interface ProgramRuntime {
  readonly clock: Scheduler;
  /** The time in its logs, in ms since 1970. The simulator begins then. */
  timeMs(): number;
  /** @param random for this machine alone */
  makeMachine(node: NodeId, random: Random, events: MachineEvents): Machine;
  /** Called after all machines have been closed. */
  close(): void;
}

export interface ProgramClusterConfig extends Pick<ClusterConfig, 'seed' | 'nodes'> {
  readonly workload: string;
  /** Null to write no files. */
  readonly nodesFolder: string | null;
  /** Whether the programs answer `leads`. */
  readonly tellsLeader: boolean;
  /** If it is long, the first leader may take longer than usual. */
  readonly electionTimeoutMs?: number;
  readonly latencyMs?: number | undefined;
  readonly watch?: ProgramWatch | null;
}

const CONTROL_TIMEOUT_MS = 1000;
const MESSAGES_FILE = 'messages.jsonl';
const MESSAGES_BYTES = 32 * 1024 * 1024;

/** A cluster of programs that speak Maelstrom's protocol. */
export class ProgramCluster extends NetworkedCluster implements Cluster {
  readonly clock: Scheduler;
  readonly nodes: readonly NodeId[];
  readonly failure: Promise<Error>;
  readonly #config: ProgramClusterConfig;
  readonly #runtime: ProgramRuntime;
  readonly #router: Router;
  readonly #programs = new Map<NodeId, ProgramNode>();
  /** All messages between nodes; null if no files are written. */
  readonly #messages: BoundedFile | null;
  readonly #observer: ProgramObserver;
  readonly #ambush: Ambush;
  readonly #rareMessages = new RareMessages();
  /** Nodes whose disk has failed since they started. They may stop because of it. */
  readonly #disksFailed = new Set<NodeId>();
  /** Nodes whose disk is full or about to fail just now. */
  readonly #disksFailing = new Set<NodeId>();
  /** The latest restart of each node. */
  readonly #restarts = new Map<NodeId, Promise<void>>();
  #lastQuestion = 0;
  #firstFailure: Error | null = null;
  #fail: (error: Error) => void = () => {};
  #isStopped = false;

  constructor(config: ProgramClusterConfig, runtime: ProgramRuntime) {
    super();
    const random = new Random(config.seed).fork('cluster');
    this.#config = config;
    this.#runtime = runtime;
    this.clock = runtime.clock;
    this.nodes = config.nodes;
    this.failure = new Promise((resolve) => {
      this.#fail = (error) => {
        this.#firstFailure ??= error;
        resolve(error);
      };
    });
    const { nodesFolder } = config;
    this.#messages =
      nodesFolder === null
        ? null
        : new BoundedFile(join(nodesFolder, MESSAGES_FILE), MESSAGES_BYTES, true);
    for (const id of config.nodes) {
      this.#programs.set(id, this.#makeProgram(id, random.fork(`node ${id}`)));
    }
    this.#ambush = new Ambush(random.fork('ambush'), runtime.clock, {
      crash: (id, losesUnsynced, mayBeStarting) => this.#strike(id, losesUnsynced, mayBeStarting),
      restart: (id) => void this.restart(id),
      reconnect: (from, to, afterMs) => this.network.reconnect(from, to, afterMs),
    });
    config.watch?.listen?.((id, record) => noticeEvent(this.#ambush, id, record));
    // Most rare messages of a Raft belong to elections, and its events show better moments in them.
    const rare = config.watch ? 'part' : 'rareMessage';
    this.#router = new Router({
      clock: runtime.clock,
      random,
      latencyMs: config.latencyMs,
      nodes: new Map([...this.#programs.values()].map((program) => [program.name, program])),
      onMistake: (id, problem) => this.#onMistake(id, problem),
      onSent: ({ from, to, body, text }) => {
        this.#messages?.write(
          `{"time":${runtime.timeMs() * NS_PER_MS},"from":"${from.name}","to":"${to.name}","body":${text}}\n`,
        );
        const onArrival = config.watch?.sent(from.id, to.id, body);
        if (this.#rareMessages.add(body.type)) this.#ambush.noticed(from.id, rare);
        return onArrival;
      },
    });
    this.#observer = new ProgramObserver(
      this.#programs,
      this.#router.counts,
      config.tellsLeader,
      (id) => config.watch?.findTerm?.(id),
    );
  }

  protected get network(): SimNetwork {
    return this.#router.network;
  }

  /** Whether any node has written to its disk. */
  get hasWritten(): boolean {
    return [...this.#programs.values()].some(({ machine }) => machine.hasWritten);
  }

  /** The types of the messages that the nodes have sent each other. */
  get messageTypes(): readonly string[] {
    return this.#rareMessages.types;
  }

  /** What the programs call a node. */
  nameOf(id: NodeId): string {
    return nodeName(id, listNodeNames(this.nodes.length));
  }

  async start(): Promise<void> {
    const programs = [...this.#programs.values()];
    const problems = await Promise.all(programs.map((program) => program.start()));
    const found = problems.findIndex((problem) => problem !== null);
    const problem =
      found < 0
        ? await this.#waitUntilReady(programs)
        : programs[found]?.describe(problems[found] ?? '');
    // If a program ended, that says more about the reason.
    const reason = this.#firstFailure?.message ?? problem ?? null;
    if (reason !== null) throw new ProgramError(reason);
  }

  async stop(): Promise<void> {
    if (this.#isStopped) return;
    this.#isStopped = true;
    await Promise.all([...this.#programs.values()].map((program) => program.close()));
    this.#messages?.close();
    this.#runtime.close();
    this.#config.watch?.close();
  }

  session(i: number, { home, pinnedTo, timeoutMs }: SessionOptions): Session {
    const client = this.#router.nextClient();
    return new ProgramSession({
      workload: this.#config.workload,
      names: listNodeNames(this.nodes.length),
      home: pinnedTo ?? home,
      isPinned: pinnedTo !== undefined,
      request: (id, body) => {
        return this.#router.request(client, clientHostOf(i), this.#program(id), body, timeoutMs);
      },
    });
  }

  async crash(id: NodeId): Promise<void> {
    this.#ambush.leave(id);
    const killed = this.#program(id).kill();
    this.#router.breakConnections(id);
    await killed;
  }

  async powerCut(id: NodeId): Promise<void> {
    this.#ambush.leave(id);
    const cut = this.#program(id).powerCut();
    this.#router.breakConnections(id);
    await cut;
  }

  async restart(id: NodeId): Promise<void> {
    if (this.#program(id).machine.isUp) return;
    const restart = this.#restart(id, false);
    this.#restarts.set(id, restart);
    await restart;
  }

  async pause(id: NodeId): Promise<void> {
    this.#program(id).pause();
  }

  async resume(id: NodeId): Promise<void> {
    this.#program(id).resume();
  }

  async setDiskProblem(id: NodeId, problem: DiskProblem): Promise<void> {
    if (problem.isFull === true || problem.failsNextSync === true) {
      this.#disksFailing.add(id);
      this.#disksFailed.add(id);
    } else this.#disksFailing.delete(id);
    this.#program(id).machine.setDiskProblem?.(problem);
  }

  async skew(id: NodeId, skew: Skew): Promise<void> {
    this.#program(id).machine.skew?.(skew);
  }

  async ambush(nodes: readonly NodeId[]): Promise<void> {
    this.#ambush.begin(nodes);
  }

  async endAmbush(): Promise<readonly NodeId[]> {
    return this.#ambush.end();
  }

  async heal(): Promise<void> {
    this.network.heal();
    this.#disksFailing.clear();
    for (const program of this.#programs.values()) {
      program.machine.setDiskProblem?.({});
      program.machine.skew?.({ offsetMs: 0, rate: 1 });
      program.resume();
    }
    const restart = async (id: NodeId) => {
      // A start that began during the faults may still fail because of them.
      if (!this.#program(id).isServing) await this.#restarts.get(id);
      await this.#restart(id, true);
    };
    await Promise.all(this.nodes.map(restart));
  }

  /** Asks the node that shall lead, because the programs need not know more than who leads. */
  async order(_: NodeId, order: Order): Promise<OrderReply | null> {
    if (order.type !== 'transfer' || order.to === null) {
      return { ok: false, error: 'these nodes cannot do it' };
    }
    const program = this.#program(order.to);
    if (!program.isServing || program.isPaused) return null;
    const reply = await program.ask({ type: 'lead' }, CONTROL_TIMEOUT_MS);
    if (reply === null || reply.type === 'lead_ok') return reply && { ok: true };
    return { ok: false, error: String(reply.text ?? 'refused') };
  }

  async observe(hasTraffic = false): Promise<readonly Observation[]> {
    return await this.#observer.observe(() => this.clock.nowNs(), hasTraffic);
  }

  /** Whether it matters if messages between the programs are lost. */
  async usesLinks(): Promise<boolean> {
    return await usesLinks([...this.#programs.values()], this.#config.workload, this.#router);
  }

  /** Whether the programs answer this question, so that faults can be aimed at the leader. */
  async canTellLeader(): Promise<boolean> {
    const [program] = this.#programs.values();
    const reply = await program?.ask({ type: 'leads' }, CONTROL_TIMEOUT_MS);
    return typeof reply?.value === 'boolean';
  }

  /** Whether a program can be told to lead. Only for programs that tell who leads. */
  async canTransferLeadership(): Promise<boolean> {
    const [program] = this.#programs.values();
    return (await program?.ask({ type: 'lead' }, CONTROL_TIMEOUT_MS))?.type === 'lead_ok';
  }

  /** A key-value store is ready when it accepts a write. Nobody can tell for others. */
  async #waitUntilReady(programs: readonly ProgramNode[]): Promise<string | null> {
    const { workload, electionTimeoutMs } = this.#config;
    const hasWrites = usesKeys(workload) || hasTransactions(workload);
    return hasWrites
      ? await waitForFirstWrite(programs, workload, this.clock, electionTimeoutMs)
      : null;
  }

  /** Stops a node in the middle of its work. False if it is not up. */
  #strike(id: NodeId, losesUnsynced: boolean, mayBeStarting: boolean): boolean {
    const program = this.#program(id);
    if (!(mayBeStarting ? program.machine.isUp : program.isServing)) return false;
    const hasPower = program.machine.powerCut !== undefined;
    void (losesUnsynced && hasPower ? program.powerCut() : program.kill());
    this.#router.breakConnections(id);
    return true;
  }

  #makeProgram(id: NodeId, random: Random): ProgramNode {
    const { nodesFolder } = this.#config;
    const names = sortNodeNames(this.nodes.map((node) => this.nameOf(node)));
    return new ProgramNode({
      id,
      name: this.nameOf(id),
      names,
      setup: setupRequests(this.#config.workload, names),
      clock: this.clock,
      log: new NodeLog(
        nodesFolder && join(nodesFolder, `${id}.log`),
        () => this.#runtime.timeMs(),
        (line) => this.#takeLine(id, line),
      ),
      onStart: (hasLostPower) => this.#config.watch?.started(id, hasLostPower),
      makeMachine: (events) => this.#runtime.makeMachine(id, random, events),
      onMessage: (message, atNs) => {
        const laterNs = atNs - this.clock.nowNs();
        if (laterNs <= 0) this.#router.send(this.#program(id), message);
        else this.clock.after(laterNs, () => this.#router.send(this.#program(id), message));
      },
      onReply: (reply) => {
        for (const program of this.#programs.values()) program.complete(reply);
      },
      nextQuestion: () => ++this.#lastQuestion,
      onMistake: (problem) => this.#onMistake(id, problem),
      onEnded: (exit, servedMs) => this.#onEnded(id, exit, servedMs),
    });
  }

  /**
   * @param isHealed whether all faults are over. Until then, a stalled disk or a partition may keep
   *   a node from answering
   */
  async #restart(id: NodeId, isHealed: boolean): Promise<void> {
    const program = this.#program(id);
    if (program.machine.isUp) return;
    if (!this.#disksFailing.has(id)) this.#disksFailed.delete(id);
    const problem = await program.start();
    // If it is down, a fault has stopped it, or its end was reported.
    if (problem === null || !program.machine.isUp) return;
    if (isHealed) this.#fail(program.makeRestartError(`${problem} when it was started again`));
    else await this.crash(id);
  }

  #onEnded(id: NodeId, exit: ProgramExit, servedMs: number | null): void {
    const program = this.#program(id);
    this.#router.breakConnections(id);
    if (this.#disksFailed.has(id)) return;
    const isReal = program.machine.setDiskProblem === undefined;
    const isMachine = exit.mayBeMachine || (isReal && mentionsFullDisk(program.describeLog()));
    const when = program.starts === 1 || isMachine ? null : describeStartMoment(servedMs);
    if (when === null) this.#onMistake(id, describeExit(exit));
    else this.#fail(program.makeRestartError(describeExit(exit, when)));
  }

  #takeLine(id: NodeId, line: string): boolean {
    const result = this.#config.watch?.printed(id, line) ?? false;
    if (typeof result !== 'string') return result;
    const problem = `${this.nameOf(id)} printed a wrong state line: ${result}. The line is: ${line.slice(0, 300)}`;
    this.#fail(new HarnessError(problem));
    return false;
  }

  #onMistake(id: NodeId, problem: string): void {
    this.#fail(new HarnessError(this.#program(id).describe(problem)));
  }

  #program(id: NodeId): ProgramNode {
    const program = this.#programs.get(id);
    if (program === undefined) throw new RangeError(`there is no node ${id}`);
    return program;
  }
}
