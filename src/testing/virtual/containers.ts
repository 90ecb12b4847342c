import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SIGKILL_EXIT_CODE } from '../../base/exits/judge-exit.ts';
import type { NodeId } from '../../contract/system.ts';
import type { ContainerState, Containers } from '../../runtimes/containers/engine/containers.ts';
import type { ContainerEvent } from '../../runtimes/containers/engine/events.ts';
import type { Flaws, StopKind } from './flaws.ts';
import type { Replica } from './replica.ts';
import { LOG_SYNC, type ReplicaSet } from './replica-set.ts';

const COMMAND_MS = 50;
const BOOT_MS = 200;

type Report = (node: NodeId, kind: ContainerEvent['kind'], exitCode?: number) => void;

/** Starts and stops the replicas in place of Docker, and reports what Docker would. */
export class VirtualContainers
  implements Pick<Containers, 'control' | 'states' | 'readLog' | 'readExitMs'>
{
  /** Why each node is stopped next. */
  readonly stopKinds: Map<NodeId, StopKind> = new Map();
  readonly #set: ReplicaSet;
  readonly #flaws: Flaws;
  readonly #report: Report;

  constructor(set: ReplicaSet, flaws: Flaws, report: Report) {
    this.#set = set;
    this.#flaws = flaws;
    this.#report = report;
    for (const replica of set.replicas) {
      replica.onExit = (code) => {
        if (set.leader === replica) set.elect(null);
        report(replica.node, 'die', code);
      };
    }
  }

  async control(...[node, command]: Parameters<Containers['control']>): Promise<void> {
    const set = this.#set;
    const replica = set.get(node);
    await set.machine.sleep(COMMAND_MS);
    if (replica.state === 'down') {
      if (command === 'start') void this.#boot(replica);
    } else if (command === 'pause' || command === 'unpause') {
      replica.isPaused = command === 'pause';
      this.#report(node, command);
    } else if (command !== 'start') {
      this.#flaws.onStop?.({ replica, set, how: this.stopKinds.get(node) ?? 'crash' });
      replica.exit(command === 'kill' ? SIGKILL_EXIT_CODE : 0);
    }
  }

  async states(): Promise<ReadonlyMap<NodeId, ContainerState>> {
    return new Map(
      this.#set.replicas.map(({ node, state, isPaused }) => [
        node,
        state === 'down' ? state : isPaused ? 'paused' : 'running',
      ]),
    );
  }

  async readLog(node: NodeId, sinceMs = 0): Promise<readonly string[]> {
    return this.#set
      .get(node)
      .log.flatMap(({ date, line }) => (date.getTime() > sinceMs ? line : []));
  }

  /** Exits are reported at once, so the time of the report is right. */
  async readExitMs(): Promise<null> {
    return null;
  }

  saveLogs(): void {
    for (const { node, log } of this.#set.replicas) {
      const lines = log.map(
        ({ date, line }) => `${date.toISOString().replace('Z', '000000Z')} ${line}\n`,
      );
      writeFileSync(join(this.#set.config.nodesFolder, `${node}.log`), lines.join(''));
    }
  }

  async #boot(replica: Replica): Promise<void> {
    const set = this.#set;
    replica.state = 'starting';
    replica.starts += 1;
    replica.startedMs = set.machine.nowMs();
    replica.disk.hasFailedSync = false;
    this.#report(replica.node, 'start');
    if (!(await replica.survive(set.machine.sleep(BOOT_MS)))) return;
    replica.print(`starting release ${replica.release}`);
    if (replica.isCorrupted) return replica.exit(1, 'FATAL checksum mismatch');
    const isAlive = await replica.survive(Promise.resolve(this.#flaws.onStart?.({ replica, set })));
    if (isAlive && (await replica.persist(LOG_SYNC))) replica.state = 'serving';
  }
}
