import type { Clock } from '../../base/clock.ts';
import { advise, type NodeFacts } from '../../base/diagnosis.ts';
import { HarnessError } from '../../base/errors.ts';
import { describeStartMoment, mentionsFullDisk } from '../../base/failed-restart.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { blameUncaught, findLastWords, findUncaught } from '../../base/uncaught.ts';
import type { NodeId } from '../../contract/system.ts';
import { blameFailedRestart, describeLogEnd } from '../remote/log-end.ts';
import type { Exit, NodeProcesses } from './node-processes.ts';

/** The default of `RestartsOptions.restartMs`. */
const RESTART_TIMEOUT_MS = 10_000;
/**
 * How long a node may need to open its port after all faults have healed: this, `restartMs`, or a
 * multiple of the cluster's first start.
 */
const MIN_RECOVERY_MS = 60_000;
const RECOVERY_STARTS = 3;
const POLL_MS = 50;
/** The pause before a service with a restart policy is started again. */
const RETRY_MS = 500;
/** A signal can interrupt a call until the listener has received it. No real disk allows that. */
const INTERRUPTED = /\bEINTR\b|interrupted system call/i;

/** What is needed to restart nodes as Docker's restart policy would. */
export interface RestartsOptions {
  readonly clock: Pick<Clock, 'nowNs' | 'sleep'>;
  /** Service names by node. */
  readonly services: ReadonlyMap<NodeId, string>;
  /**
   * Services that Docker would restart when they exit. Some exit until their peers are reachable.
   */
  readonly restarting: ReadonlySet<string>;
  /** How long the whole cluster needed to start. */
  readonly firstStartMs: number;
  /** How long a fault waits for the first answer of a restarted node, if the user can set it. */
  readonly restartMs?: number | undefined;
  readonly processes: Pick<NodeProcesses, 'start' | 'state'>;
  ask(node: NodeId): Promise<{ readonly isServing: boolean; readonly isAnswering: boolean }>;
  /** Whether a fault is in force that may keep any node from starting, such as a partition. */
  hasExcuse(): boolean;
  /** Whether the nodes' crash points are watched. */
  readonly hasListener?: boolean;
  inspect(node: NodeId): NodeFacts;
  readLog(node: NodeId): Promise<readonly string[]>;
  fail(error: Error): void;
}

/** The latest restart of a node. */
interface Restart {
  /** Whether all faults had healed, so that the node has no excuse. */
  readonly isHealed: boolean;
  readonly startNs: number;
  /** When it first accepted connections; null if it has not yet. */
  servingNs: number | null;
  /** When it first answered. Many stores open their port before they read their disk. */
  answeredNs: number | null;
  exitCode: number | null;
}

/**
 * Starts nodes again after faults, and decides who is to blame when one exits. A node may refuse to
 * start while it cannot reach its peers. It then stays down, and gets another try when all faults
 * have healed.
 */
export class Restarts {
  readonly #options: RestartsOptions;
  readonly #restartMs: number;
  readonly #restarts = new Map<NodeId, Restart>();
  /** The nodes whose files were damaged, and how each last ended by itself. They may stay down. */
  readonly damaged: Map<NodeId, string | null> = new Map();

  constructor(options: RestartsOptions) {
    this.#options = options;
    this.#restartMs = options.restartMs ?? RESTART_TIMEOUT_MS;
  }

  /** Resolves when the node answers, has exited, or is slow. */
  async restart(node: NodeId, isHealed: boolean): Promise<void> {
    await this.#start(node, isHealed);
    await this.#follow(node, 'isAnswering', this.#restartMs, { stopped: false });
  }

  /**
   * After all faults have healed: waits for the nodes that are still starting, and reports those
   * that never serve.
   */
  async waitForAll(stop: { readonly stopped: boolean }): Promise<void> {
    const { firstStartMs, restartMs, services, inspect, readLog, fail } = this.#options;
    const limitMs = Math.max(MIN_RECOVERY_MS, this.#restartMs, RECOVERY_STARTS * firstStartMs);
    const wait = async ([node, { isHealed }]: [NodeId, Restart]) => {
      if (!isHealed) await this.#start(node, true);
      if ((await this.#follow(node, 'isServing', limitMs, stop)) !== 'late') return;
      const exitCode = this.#restarts.get(node)?.exitCode ?? null;
      const what =
        exitCode === null ? 'did not open its port' : `kept exiting with code ${exitCode}`;
      const when = `for ${Math.round(limitMs / 1000)} s after all faults had healed`;
      // Only a store of the user's has this timeout.
      const fix =
        exitCode === null && restartMs !== undefined ? advise(inspect(node), 'restart') : '';
      const end = {
        what: `${services.get(node)} ${what} ${when}`,
        hasExited: exitCode !== null,
        advice: fix.trim(),
      };
      fail(blameFailedRestart(node, end, await readLog(node)));
    };
    const isDue = (node: NodeId) => this.#isStarting(node) && !this.damaged.has(node);
    await Promise.all([...this.#restarts].filter(([node]) => isDue(node)).map(wait));
  }

  /** Must be called whenever a node is seen to accept connections. */
  noteServing(node: NodeId): void {
    const restart = this.#restarts.get(node);
    const nowNs = this.#options.clock.nowNs();
    // Until then, `restart` asks the node itself, and others may know only the ports of its earlier
    // process.
    if (restart === undefined || nowNs - restart.startNs < this.#restartMs * NS_PER_MS) return;
    restart.servingNs ??= nowNs;
    restart.answeredNs ??= nowNs;
  }

  /** Must be called for each node that exits although nobody stopped it. */
  async onExit(exit: Exit): Promise<void> {
    const { node, exitCode } = exit;
    const { clock, services, readLog, fail } = this.#options;
    if (this.damaged.has(node) && !isKilledByMachine(exit)) {
      const words = findLastWords(await readLog(node), exitCode);
      this.damaged.set(node, `it exited with code ${exitCode}${words}`);
      return;
    }
    const restart = this.#restarts.get(node);
    const answeredNs = restart?.answeredNs ?? null;
    const when =
      restart === undefined || isKilledByMachine(exit)
        ? null
        : describeStartMoment(
            answeredNs === null ? null : (clock.nowNs() - answeredNs) / NS_PER_MS,
          );
    if (restart !== undefined && when !== null) {
      restart.exitCode = exitCode;
      if (this.#isRetried(node) || (!restart.isHealed && !this.#canReachPeers(node))) return;
    }
    const name = services.get(node) ?? '';
    const lines = await readLog(node);
    const log = describeLogEnd(lines);
    if (this.#options.hasListener && INTERRUPTED.test(log)) {
      const why =
        "splitbrain's listener for crash points lets a signal do that to a call to the disk";
      return fail(new HarnessError(`${name} exited after an interrupted call, and ${why}. ${log}`));
    }
    if (when === null) return fail(blameExit(exit, name, lines));
    const end = { what: `${name} exited with code ${exitCode} ${when}`, hasExited: true };
    fail(blameFailedRestart(node, end, lines));
  }

  async #start(node: NodeId, isHealed: boolean, exitCode: number | null = null): Promise<void> {
    const { processes, clock } = this.#options;
    if (processes.state(node) !== 'down') return;
    this.#restarts.set(node, {
      isHealed,
      startNs: clock.nowNs(),
      servingNs: null,
      answeredNs: null,
      exitCode,
    });
    await processes.start(node);
  }

  async #follow(
    node: NodeId,
    need: 'isServing' | 'isAnswering',
    limitMs: number,
    stop: { readonly stopped: boolean },
  ): Promise<'over' | 'late'> {
    const { clock, processes, ask } = this.#options;
    const endNs = clock.nowNs() + limitMs * NS_PER_MS;
    while (clock.nowNs() < endNs) {
      const answer = await ask(node);
      const restart = this.#restarts.get(node);
      if (restart === undefined) return 'over';
      if (answer.isServing) restart.servingNs ??= clock.nowNs();
      if (answer.isAnswering) restart.answeredNs ??= clock.nowNs();
      if (answer[need] || stop.stopped) return 'over';
      const isDown = processes.state(node) === 'down';
      if (isDown && !this.#isRetried(node)) return 'over';
      await clock.sleep(isDown ? RETRY_MS : POLL_MS);
      if (isDown) await this.#start(node, restart.isHealed, restart.exitCode);
    }
    return 'late';
  }

  #isStarting(node: NodeId): boolean {
    return this.#restarts.get(node)?.servingNs === null;
  }

  #isRetried(node: NodeId): boolean {
    const { restarting, services } = this.#options;
    return this.#isStarting(node) && restarting.has(services.get(node) ?? '');
  }

  #canReachPeers(node: NodeId): boolean {
    const { services, processes, hasExcuse } = this.#options;
    const isUp = (peer: NodeId) => processes.state(peer) === 'running' && !this.#isStarting(peer);
    return (
      !hasExcuse() &&
      [...services.keys()].every((peer) => peer === node || isUp(peer) || this.damaged.has(peer))
    );
  }
}

export const SIGKILL_EXIT_CODE: number = 137;

/** Whether the kernel or somebody else killed the node, which says nothing about the store. */
function isKilledByMachine({ exitCode, isOutOfMemory }: Exit): boolean {
  return isOutOfMemory || exitCode === SIGKILL_EXIT_CODE;
}

/** The error for a node that exited although nobody stopped it. */
function blameExit(exit: Exit, name: string, lines: readonly string[]): Error {
  const { node, exitCode, isOutOfMemory } = exit;
  const log = describeLogEnd(lines);
  if (isOutOfMemory) {
    return new HarnessError(
      `${name} ran out of memory and was killed. Raise its memory limit. ${log}`,
    );
  }
  // This run kills nodes too, but does not report them as unexpected exits.
  if (exitCode === SIGKILL_EXIT_CODE) {
    return new HarnessError(
      `${name} was killed from outside, most likely because this machine ran out of memory. ${log}`,
    );
  }
  const uncaught = lines.some(mentionsFullDisk) ? null : findUncaught(lines, exitCode);
  return (
    (uncaught && blameUncaught(node, name, uncaught)) ??
    new HarnessError(`${name} exited unexpectedly with code ${exitCode}. ${log}`)
  );
}
