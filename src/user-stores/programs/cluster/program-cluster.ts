import type { Scheduler, Skew } from '../../../base/clock.ts';
import type { DiskProblem } from '../../../base/disk-problem.ts';
import { ProgramError } from '../../../base/errors.ts';
import type { Hindrances } from '../../../base/exits/hindrances.ts';
import type { LifeEvents } from '../../../base/exits/life-events.ts';
import { clientHostOf, type NodeId } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import { maskKnownSecrets, maskMessage } from '../../../base/secrets/known-secrets.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { NodeActivity } from '../../../contract/node-activity.ts';
import type {
  AdminCommand,
  AdminCommandReply,
  Cluster,
  ClusterConfig,
  NodeDisk,
  Observation,
  RepeatedRequest,
  Session,
  SessionOptions,
} from '../../../contract/system.ts';
import { Ambush } from '../../../runtimes/simulator/ambush.ts';
import type { SimNetwork } from '../../../runtimes/simulator/network.ts';
import { NetworkedCluster } from '../../../runtimes/simulator/networked-cluster.ts';
import { Probes } from '../../../runtimes/simulator/probes.ts';
import { MessageFiles } from '../../../runtimes/simulator/records/message-files.ts';
import { noticeEvent } from '../../../systems/raft-moments.ts';
import type { Message } from '../../common/maelstrom-messages.ts';
import { RareMessages } from '../maelstrom/message-counts.ts';
import { findForwardedKey, usesKeys, usesLists } from '../maelstrom/operations.ts';
import { Router } from '../maelstrom/router.ts';
import { listNodeNames } from '../program-definition.ts';
import { CatchUpCounter } from './catch-up-counter.ts';
import {
  askRepeatedly,
  canDoWithoutLinks,
  makeProbeWrite,
  usesLinks,
  waitForFirstWrite,
} from './probes.ts';
import { ClusterNodes, type NodesConfig, type ProgramRuntime } from './program-cluster-nodes.ts';
import type { ProgramNode } from './program-node.ts';
import { ProgramObserver } from './program-observer.ts';
import { ProgramSession } from './program-session.ts';

export type { ProgramRuntime };

/** How to create a cluster of programs. */
export interface ProgramClusterConfig extends NodesConfig, Pick<ClusterConfig, 'seed'> {
  /** Whether the programs answer `leads`. */
  readonly tellsLeader: boolean;
  /** If it is long, the first leader may take longer than usual. */
  readonly electionTimeoutMs?: number;
  readonly latencyMs?: number | undefined;
  readonly listener?: MessageListener | undefined;
}

/** Sees the messages of a cluster, and changes nothing. */
export interface MessageListener {
  /**
   * Called when a message has left its node, and its events of Raft are known.
   *
   * @param id as in `messages.jsonl`; null unless it goes to a node
   */
  sent(from: NodeId, message: Message, id: number | null): void;
  /** Called when a client gets an answer, with its `id` in `answers.jsonl`. */
  answered(from: NodeId, message: Message, id: number): void;
}

const CONTROL_TIMEOUT_MS = 1000;
const MAX_REPEATED = 10_000;
const MAX_TEXT = 300;

/** A cluster of programs that speak Maelstrom's protocol. */
export class ProgramCluster extends NetworkedCluster implements Cluster {
  readonly clock: Scheduler;
  readonly nodes: readonly NodeId[];
  readonly failure: Promise<Error>;
  readonly lives: LifeEvents;
  activity: NodeActivity | undefined;
  protected override readonly hindrances: Hindrances;
  protected readonly probes: Probes;
  readonly #config: ProgramClusterConfig;
  readonly #runtime: ProgramRuntime;
  readonly #router: Router;
  readonly #programs: ClusterNodes;
  /** Null if no files are written. */
  readonly #messages: MessageFiles | null;
  readonly #observer: ProgramObserver;
  readonly #ambush: Ambush;
  readonly #rareMessages = new RareMessages();
  readonly #catchUps = new CatchUpCounter();
  readonly #repeated: RepeatedRequest[] = [];
  #isStopped = false;

  constructor(config: ProgramClusterConfig, runtime: ProgramRuntime) {
    super();
    const random = new Random(config.seed).fork('cluster');
    this.#config = config;
    this.#runtime = runtime;
    this.clock = runtime.clock;
    this.nodes = config.nodes;
    const { nodesFolder } = config;
    this.#messages =
      nodesFolder === null
        ? null
        : new MessageFiles(nodesFolder, () => Math.round(runtime.timeMs() * NS_PER_MS));
    this.#programs = new ClusterNodes(config, runtime, random, {
      send: (from, message) => {
        const id = this.#router.send(from, message);
        config.listener?.sent(from.id, message, id);
      },
      breakConnections: (id) => this.#router.breakConnections(id),
      crash: (id) => this.crash(id),
      record: (name, event) => this.#messages?.addProcessEvent(name, event),
      changedDisk: (id, moment) =>
        this.#ambush.noticedDisk(id, moment, !this.#programs.get(id).isServing),
    });
    this.failure = this.#programs.failure;
    this.lives = this.#programs.exits;
    this.hindrances = this.#programs.hindrances;
    this.probes = new Probes(this.#programs.all.some(({ machine }) => machine.diskState));
    this.#ambush = new Ambush(random.fork('ambush'), runtime.clock, {
      crash: (id, losesUnsynced) => {
        if (!this.#programs.get(id).machine.isUp) return false;
        void this.#kill(id, losesUnsynced);
        return true;
      },
      restart: (id) => void this.restart(id),
      reconnect: (from, to, afterMs) => this.network.reconnect(from, to, afterMs),
    });
    config.watch?.listen?.(
      (id, record) => {
        noticeEvent(this.#ambush, id, record);
        if (['role', 'term', 'gap'].includes(record.ev)) this.#observer.forget(id);
      },
      (situation, isReached) => this.probes.note(situation, isReached),
    );
    this.#router = this.#createRouter(config, runtime, random);
    this.#observer = new ProgramObserver(
      this.#programs.byId,
      this.#router.counts,
      config.tellsLeader,
      {
        showsLeader: config.watch?.showsLeader === true,
        findLeads: (id) => config.watch?.findLeads?.(id) ?? null,
        isSendingSnapshot: (id) => config.watch?.isSendingSnapshot?.(id) === true,
        findTerm: (id) => config.watch?.findTerm?.(id),
        findShown: (id) => this.#catchUps.describe(id, config.watch?.findLastIndex?.(id)),
      },
    );
  }

  #createRouter(config: ProgramClusterConfig, runtime: ProgramRuntime, random: Random): Router {
    // Most rare messages of a Raft belong to elections, and its events show better moments in them.
    const rare = config.watch ? 'part' : 'rareMessage';
    return new Router({
      clock: runtime.clock,
      random,
      latencyMs: config.latencyMs,
      nodes: new Map(this.#programs.all.map((program) => [program.name, program])),
      onMistake: (id, problem) => this.#programs.reportMistake(id, problem),
      files: this.#messages,
      onAnswer: (from, answer, id, sentNs) => {
        // In real time, the history has a later moment, so nobody could find the answer in it.
        if (runtime.hasVirtualTime) this.#messages?.addAnswer(id, this.nameOf(from), sentNs);
        config.listener?.answered(from, answer, id);
      },
      onSent: ({ from, to, body, text, id }) => {
        // Without Raft's events, any message may be the first of a new role.
        if (!config.watch) this.#observer.forget(from.id);
        const onArrival = config.watch?.sent(from.id, to.id, body, id);
        if (this.#rareMessages.add(body.type)) this.#ambush.noticed(from.id, rare);
        let arrivals = 0;
        return () => {
          onArrival?.();
          this.#catchUps.note(to.id, body);
          if (++arrivals === 1) return;
          const key = findForwardedKey(body);
          if (key === null || this.#repeated.length >= MAX_REPEATED) return;
          const atNs = runtime.clock.nowNs();
          this.#repeated.push({
            atNs,
            from: from.id,
            to: to.id,
            key,
            text: maskMessage(text).slice(0, MAX_TEXT),
          });
        };
      },
    });
  }

  protected get network(): SimNetwork {
    return this.#router.network;
  }

  /** The files of the first node that has any. */
  get files(): readonly string[] {
    return (
      this.#programs.all.map(({ machine }) => machine.files).find((all) => all.length > 0) ?? []
    );
  }

  /** The types of the messages that the nodes have sent each other. */
  get messageTypes(): readonly string[] {
    return this.#rareMessages.types;
  }

  listRefusals(): readonly string[] {
    return [...this.#programs.refusals];
  }

  /** What the programs call a node. */
  nameOf(id: NodeId): string {
    return this.#programs.get(id).name;
  }

  async start(): Promise<void> {
    const programs = this.#programs.all;
    const problems = await Promise.all(programs.map((program) => program.start()));
    const found = problems.findIndex((problem) => problem !== null);
    const problem =
      found < 0
        ? await this.#waitUntilReady(programs)
        : programs[found]?.describe(problems[found] ?? '');
    // If a program ended, that says more about the reason.
    const cause = this.#programs.firstFailure;
    const reason = cause?.message ?? problem ?? null;
    if (reason !== null) throw new ProgramError(reason, { cause });
    this.#programs.isRunning = true;
  }

  async stop(): Promise<void> {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#programs.isRunning = false;
    await Promise.all(this.#programs.all.map((program) => program.close()));
    // No program can write any more, and the runtime has not removed their folders yet.
    const { files, hasLinkTraffic } = this;
    this.activity = {
      ...(files.length > 0 && { files }),
      ...(hasLinkTraffic && { hasMessages: true }),
    };
    this.#messages?.close();
    this.#runtime.close();
    this.flushTraces();
  }

  restartLogClock(startNs: number): boolean {
    return this.#programs.restartLogClock(startNs);
  }

  flushTraces(): void {
    this.#config.watch?.flush();
  }

  listRepeatedRequests(): readonly RepeatedRequest[] {
    return this.#repeated;
  }

  session(i: number, { home, pinnedTo, timeoutMs, keepsWaiting }: SessionOptions): Session {
    const client = this.#router.nextClient();
    return new ProgramSession({
      workload: this.#config.workload,
      names: listNodeNames(this.nodes.length),
      home: pinnedTo ?? home,
      isPinned: pinnedTo !== undefined,
      request: (id, body) => {
        return this.#router.request(
          client,
          clientHostOf(i),
          this.#programs.get(id),
          body,
          timeoutMs,
          keepsWaiting,
        );
      },
    });
  }

  async crash(id: NodeId): Promise<void> {
    this.#ambush.leave(id);
    await this.#kill(id, false);
  }

  async powerCut(id: NodeId): Promise<void> {
    this.#ambush.leave(id);
    await this.#kill(id, true);
  }

  async shutDown(id: NodeId): Promise<'exited' | 'killed'> {
    this.#ambush.leave(id);
    const end = await this.#programs.get(id).shutDown();
    this.#router.breakConnections(id);
    return end;
  }

  #kill(id: NodeId, losesPower: boolean): Promise<void> {
    const program = this.#programs.get(id);
    this.#programs.waiting.delete(id);
    const disk = losesPower && program.machine.diskState;
    if (disk) this.probes.notePowerCut(disk, program.machine.isUp && !program.isServing);
    const killed = disk ? program.powerCut() : program.kill();
    this.#router.breakConnections(id);
    return killed;
  }

  restart(id: NodeId): Promise<void> {
    return this.#programs.restart(id);
  }

  async pause(id: NodeId): Promise<void> {
    this.#programs.get(id).pause();
    this.hindrances.begin(id, 'paused');
  }

  async resume(id: NodeId): Promise<void> {
    this.#programs.get(id).resume();
    this.hindrances.end(id, 'paused');
  }

  async setDiskProblem(id: NodeId, problem: DiskProblem): Promise<void> {
    this.#programs.setDiskProblem(id, problem);
  }

  getDisk(id: NodeId): NodeDisk | undefined {
    const { disk } = this.#programs.get(id).machine;
    const change = (done: Promise<void>) => {
      this.#programs.damaged.set(id, null);
      return done;
    };
    return (
      disk && {
        readFiles: () => disk.readFiles(),
        writeFile: (path, bytes) => change(disk.writeFile(path, bytes)),
        wipe: () => change(disk.wipe()),
      }
    );
  }

  describeExit(id: NodeId): string | null {
    return this.#programs.damaged.get(id) ?? null;
  }

  async skew(id: NodeId, skew: Skew): Promise<void> {
    this.#programs.get(id).machine.skew?.(skew);
  }

  async ambush(nodes: readonly NodeId[]): Promise<void> {
    this.#ambush.begin(nodes);
  }

  async endAmbush(): Promise<readonly NodeId[]> {
    return this.#ambush.end();
  }

  heal(): Promise<void> {
    this.network.heal();
    return this.#programs.heal();
  }

  /** Asks the node that shall lead, because the programs need not know more than who leads. */
  async order(_: NodeId, order: AdminCommand): Promise<AdminCommandReply | null> {
    if (order.type !== 'transfer' || order.to === null) {
      return { ok: false, error: 'these nodes cannot do it' };
    }
    const program = this.#programs.get(order.to);
    if (!program.isServing || program.isPaused) return null;
    const reply = await program.ask({ type: 'lead' }, CONTROL_TIMEOUT_MS);
    if (reply === null || reply.type === 'lead_ok') return reply && { ok: true };
    return { ok: false, error: maskKnownSecrets(String(reply.text ?? 'refused')) };
  }

  async observe(hasTraffic = false): Promise<readonly Observation[]> {
    return await this.#observer.observe(() => this.clock.nowNs(), hasTraffic);
  }

  /** Lets several clients write through each node at once. */
  async writeTogether(): Promise<void> {
    const programs = this.#programs.all.slice(0, 3);
    const { request } = makeProbeWrite(this.#config.workload);
    const write = (program: ProgramNode, i: number) =>
      this.#router.request(
        this.#router.nextClient(),
        clientHostOf(i),
        program,
        request,
        CONTROL_TIMEOUT_MS,
      );
    await Promise.all([...programs, ...programs, ...programs].map(write));
  }

  /** Whether a program has sent another one a message so far. */
  get hasLinkTraffic(): boolean {
    return this.#router.counts.hasLinkTraffic;
  }

  areNodesSilent(): boolean {
    if (this.hasLinkTraffic || this.#programs.refusals.size > 0) return false;
    if (this.#runtime.hasVirtualTime) return true;
    // Processes that agree without a message or a service have another way to reach each other.
    return (
      canDoWithoutLinks(this.#config.workload, this.#router) &&
      !this.#programs.all.some(({ machine }) => machine.hasSockets)
    );
  }

  /** Whether it matters if messages between the programs are lost. */
  async usesLinks(): Promise<boolean> {
    return await usesLinks(this.#programs.all, this.#config.workload, this.#router);
  }

  /** Whether the programs answer this question, so that faults can be aimed at the leader. */
  async canTellLeader(): Promise<boolean> {
    const reply = await askRepeatedly(this.#programs.all[0], { type: 'leads' });
    return typeof reply?.value === 'boolean';
  }

  /** Whether a program can be told to lead. Only for programs that tell who leads. */
  async canTransferLeadership(): Promise<boolean> {
    return (await askRepeatedly(this.#programs.all[0], { type: 'lead' }))?.type === 'lead_ok';
  }

  /** A key-value store is ready when it accepts a write. Nobody can tell for others. */
  async #waitUntilReady(programs: readonly ProgramNode[]): Promise<string | null> {
    const { workload, electionTimeoutMs } = this.#config;
    const hasWrites = usesKeys(workload) || usesLists(workload);
    return hasWrites
      ? await waitForFirstWrite(programs, workload, this.clock, electionTimeoutMs)
      : null;
  }
}
