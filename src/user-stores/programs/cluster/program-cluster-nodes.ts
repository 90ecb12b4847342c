import type { Scheduler } from '../../../base/clock.ts';
import type { DiskProblem } from '../../../base/disk-problem.ts';
import { HarnessError } from '../../../base/errors.ts';
import { blameExit, blameSparedExit } from '../../../base/exits/exit-errors.ts';
import { Hindrances } from '../../../base/exits/hindrances.ts';
import { blamesDisk, judgeExit } from '../../../base/exits/judge-exit.ts';
import { LifeEvents } from '../../../base/exits/life-events.ts';
import { describeStartMoment } from '../../../base/failed-restart.ts';
import { type NodeId, nodeName } from '../../../base/network.ts';
import type { Random } from '../../../base/random.ts';
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { readLastWords } from '../../../base/uncaught.ts';
import type { ProcessEvent } from '../../../contract/node-files.ts';
import type { DiskMoment } from '../../../runtimes/simulator/ambush.ts';
import type { Message } from '../../common/maelstrom-messages.ts';
import {
  describeExit,
  type MachineEvents,
  type NodeMachine,
  type ProgramExit,
  readRefusalLine,
} from '../machine.ts';
import { setupRequests } from '../maelstrom/operations.ts';
import { listNodeNames, sortNodeNames } from '../program-definition.ts';
import { LogFile } from './log-file.ts';
import { NodeLog } from './node-log.ts';
import { ProgramNode } from './program-node.ts';
import type { ProgramWatch } from './raft-watch.ts';

/** How often a node that has exited looks whether its excuse has ended. */
const RETRY_NS = 100 * NS_PER_MS;

/** Where the programs run. */
export interface ProgramRuntime {
  readonly clock: Scheduler;
  readonly hasVirtualTime: boolean;
  /** The time in its records, in ms since 1970. The simulator begins then. */
  timeMs(): number;
  /** @param random for this machine alone */
  makeMachine(node: NodeId, random: Random, events: MachineEvents): NodeMachine;
  /** Called after all machines have been closed. */
  close(): void;
}

/** Which nodes run a program, and where their files go. */
export interface NodesConfig {
  readonly nodes: readonly NodeId[];
  readonly workload: string;
  /** Null to write no files. */
  readonly nodesFolder: string | null;
  readonly watch?: ProgramWatch | null;
  /** As in `splitbrain.yaml`. */
  readonly allowedExits?: readonly string[] | undefined;
}

/** What the nodes need from their cluster. */
interface NodesOwner {
  send(from: ProgramNode, message: Message): void;
  breakConnections(id: NodeId): void;
  crash(id: NodeId): Promise<void>;
  changedDisk(id: NodeId, moment: DiskMoment): void;
  record(name: string, event: ProcessEvent): void;
}

/** The nodes of a `ProgramCluster`: creates and restarts them, and decides what an exit means. */
export class ClusterNodes {
  /** Resolves when a program does something that ends the run. */
  readonly failure: Promise<Error>;
  /** What the simulator has refused to any program. */
  readonly refusals: Set<string> = new Set();
  /** The nodes whose files were damaged, and how each last ended by itself. They may stay down. */
  readonly damaged: Map<NodeId, string | null> = new Map();
  /** Only the exits that no fault has asked for. `processes.jsonl` has all events. */
  readonly exits: LifeEvents = new LifeEvents();
  readonly hindrances: Hindrances;
  /**
   * From the start of the cluster to its stop. Before that, a plain exit is a mistake in how it is
   * run.
   */
  isRunning = false;
  /**
   * Nodes that have exited, and start when their excuse ends. A fault that stops one takes it over.
   */
  readonly waiting: Set<NodeId> = new Set();
  readonly #config: NodesConfig;
  readonly #runtime: ProgramRuntime;
  readonly #owner: NodesOwner;
  readonly #programs = new Map<NodeId, ProgramNode>();
  readonly #logFiles: LogFile[] = [];
  /** Nodes whose disk has failed since they started. They may stop because of it. */
  readonly #disksFailed = new Set<NodeId>();
  /** Nodes whose disk is full or about to fail just now. */
  readonly #disksFailing = new Set<NodeId>();
  /** The latest restart of each node. */
  readonly #restarts = new Map<NodeId, Promise<void>>();
  #lastQuestion = 0;
  #firstFailure: Error | null = null;
  #fail: (error: Error) => void = () => {};

  constructor(config: NodesConfig, runtime: ProgramRuntime, random: Random, owner: NodesOwner) {
    this.#config = config;
    this.#runtime = runtime;
    this.#owner = owner;
    this.hindrances = new Hindrances(runtime.clock, config.nodes);
    this.failure = new Promise((resolve) => {
      this.#fail = (error) => {
        this.#firstFailure ??= error;
        resolve(error);
      };
    });
    for (const id of config.nodes) {
      this.#programs.set(id, this.#makeProgram(id, random.fork(`node ${id}`)));
    }
  }

  get byId(): ReadonlyMap<NodeId, ProgramNode> {
    return this.#programs;
  }

  get all(): readonly ProgramNode[] {
    return [...this.#programs.values()];
  }

  get firstFailure(): Error | null {
    return this.#firstFailure;
  }

  get(id: NodeId): ProgramNode {
    const program = this.#programs.get(id);
    if (program === undefined) throw new RangeError(`there is no node ${id}`);
    return program;
  }

  async restart(id: NodeId): Promise<void> {
    if (this.get(id).machine.isUp) return;
    const restart = this.#restart(id, false);
    this.#restarts.set(id, restart);
    await restart;
  }

  setDiskProblem(id: NodeId, problem: DiskProblem): void {
    if (problem.isFull === true || problem.failsNextSync === true) {
      this.#disksFailing.add(id);
      this.#disksFailed.add(id);
    } else this.#disksFailing.delete(id);
    this.hindrances[problem.isStalled ? 'begin' : 'end'](id, 'stalled disk');
    this.get(id).machine.setDiskProblem?.(problem);
  }

  /** Repairs disks and clocks, and lets every node run again. */
  async heal(): Promise<void> {
    this.hindrances.joinAll();
    for (const program of this.#programs.values()) {
      this.setDiskProblem(program.id, {});
      this.hindrances.end(program.id, 'paused');
      program.machine.skew?.({ offsetMs: 0, rate: 1 });
      program.resume();
    }
    const restart = async (id: NodeId) => {
      // A start that began during the faults may still fail because of them.
      if (!this.get(id).isServing) await this.#restarts.get(id);
      await this.#restart(id, true);
    };
    await Promise.all(this.#config.nodes.map(restart));
  }

  /** As `Cluster.restartLogClock`. */
  restartLogClock(startNs: number): boolean {
    if (!this.#runtime.hasVirtualTime) return false;
    for (const file of this.#logFiles) file.countFrom(startNs);
    return this.#logFiles.length > 0;
  }

  /** Ends the run because a program broke the protocol. */
  reportMistake(id: NodeId, problem: string): void {
    this.#fail(new HarnessError(this.get(id).describe(problem)));
  }

  #makeProgram(id: NodeId, random: Random): ProgramNode {
    const { nodes, nodesFolder } = this.#config;
    const { clock } = this.#runtime;
    const nameOf = (node: NodeId) => nodeName(node, listNodeNames(nodes.length));
    const names = sortNodeNames(nodes.map(nameOf));
    const file = nodesFolder === null ? null : new LogFile(nodesFolder, id, nameOf(id));
    if (file !== null) this.#logFiles.push(file);
    const record = (event: ProcessEvent) => this.#owner.record(nameOf(id), event);
    return new ProgramNode({
      id,
      name: nameOf(id),
      names,
      setup: setupRequests(this.#config.workload, names),
      clock,
      log: new NodeLog(
        file,
        () => this.#runtime.timeMs(),
        (line) => this.#takeLine(id, line),
      ),
      onKill: (event) => {
        record(event);
        this.hindrances.begin(id, 'down');
      },
      onStart: (hasLostPower) => {
        record('start');
        this.waiting.delete(id);
        this.hindrances.end(id, 'down');
        this.hindrances.end(id, 'away');
        this.#config.watch?.started(id, hasLostPower);
      },
      makeMachine: (events) =>
        this.#runtime.makeMachine(id, random, {
          ...events,
          changedDisk: (moment) => this.#owner.changedDisk(id, moment),
          diskFailed: (call) => record(`failed ${call}`),
        }),
      onMessage: (message, atNs) => {
        const laterNs = atNs - clock.nowNs();
        if (laterNs <= 0) this.#owner.send(this.get(id), message);
        else clock.after(laterNs, () => this.#owner.send(this.get(id), message));
      },
      onReply: (reply) => {
        for (const program of this.#programs.values()) program.complete(reply);
      },
      nextQuestion: () => ++this.#lastQuestion,
      onMistake: (problem) => this.reportMistake(id, problem),
      onEnded: (exit, servedMs) => this.#onEnded(id, exit, servedMs),
    });
  }

  /**
   * @param isHealed whether all faults are over. Until then, a stalled disk or a partition may keep
   *   a node from answering
   */
  async #restart(id: NodeId, isHealed: boolean): Promise<void> {
    const program = this.get(id);
    if (program.machine.isUp) return;
    if (!this.#disksFailing.has(id)) this.#disksFailed.delete(id);
    const problem = await program.start();
    // If it is down, a fault has stopped it, or its end was reported.
    if (problem === null || !program.machine.isUp) return;
    if (isHealed && !this.damaged.has(id))
      this.#fail(program.makeRestartError(`${problem} when it was started again`));
    else await this.#owner.crash(id);
  }

  #onEnded(id: NodeId, exit: ProgramExit, servedMs: number | null): void {
    const program = this.get(id);
    this.#owner.record(program.name, 'exit');
    this.#owner.breakConnections(id);
    const when = program.starts === 1 ? null : describeStartMoment(servedMs);
    const known = program.readExit(exit);
    const atNs = this.#runtime.clock.nowNs();
    const lifetime = { startNs: atNs - (servedMs ?? 0) * NS_PER_MS, exitNs: atNs, heardNs: atNs };
    // Some peer is missing for most of a simulated run, so that would excuse almost any exit.
    const hindered = this.hindrances.find(id, lifetime, {
      voters: this.#config.nodes,
      servesWithMajority: true,
    });
    // A silent peer or disk gives a program no error to throw but its own timeout, and it needs no
    // peer to answer `init`.
    const mayHaveGivenUp = exit.hasExited && known.uncaught === null && servedMs !== null;
    const hasFailedDisk = this.#disksFailed.has(id);
    const hasWaitedForDisk = hindered.isKeptFromDisk && blamesDisk(known);
    const facts = {
      ...known,
      ...(mayHaveGivenUp && hindered),
      ...((hasFailedDisk || hasWaitedForDisk) && { isKeptFromDisk: true }),
      isStarting: when !== null,
      isDamaged: this.damaged.has(id),
      ...(this.isRunning && exit.code !== undefined && { allowedExits: this.#config.allowedExits }),
    };
    const judgement = judgeExit(facts);
    const { code } = exit;
    if (code !== undefined) {
      const lastWords = known.uncaught?.reason ?? readLastWords(known.log, code);
      const allowed = blameSparedExit({ node: id, name: program.name }, facts, when);
      this.exits.add({
        node: id,
        event: 'exit',
        atNs,
        code,
        judgement,
        lastWords,
        ...(allowed && { allowed }),
      });
    }
    if (judgement.kind !== 'excused') {
      // Without a code, the simulator has ended it at one of its limits.
      const isBlamed =
        known.uncaught === null ? this.isRunning && code !== undefined : servedMs !== null;
      if (judgement.kind === 'error' || (when === null && !isBlamed))
        this.reportMistake(id, describeExit(exit));
      else if (when === null)
        this.#fail(blameExit({ node: id, name: program.name }, facts, judgement, null));
      else this.#fail(program.makeRestartError(describeExit(exit, when), exit.hasExited));
      return;
    }
    if (judgement.why !== 'peers') this.hindrances.begin(id, 'away');
    if (judgement.why === 'damage') this.damaged.set(id, program.describeEnd(exit));
    // The fault that has made its disk fail starts it.
    else if (!hasFailedDisk) this.#restartWhen(id, hindered.isOver);
  }

  #restartWhen(id: NodeId, isExcuseOver: () => boolean): void {
    this.waiting.add(id);
    this.#runtime.clock.after(RETRY_NS, () => {
      if (!this.isRunning || !this.waiting.has(id)) return;
      if (isExcuseOver()) void this.restart(id);
      else this.#restartWhen(id, isExcuseOver);
    });
  }

  #takeLine(id: NodeId, line: string): boolean {
    const refusal = readRefusalLine(line);
    if (refusal !== undefined) this.refusals.add(refusal);
    const result = this.#config.watch?.printed(id, line) ?? false;
    if (typeof result !== 'string') return result;
    const problem = `${this.get(id).name} printed a wrong state line: ${maskKnownSecrets(result)}. The line is: ${maskKnownSecrets(line).slice(0, 300)}`;
    this.#fail(new HarnessError(problem));
    return false;
  }
}
