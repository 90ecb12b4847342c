import type { Json } from '../../../checker/core/history/event.ts';
import { Random } from '../../base/random.ts';
import type { ClusterConfig, NodeId } from '../../contract/system.ts';
import type { StoreDefinition } from '../../user-stores/common/definition.ts';
import { VirtualLinks } from './links.ts';
import type { VirtualMachine } from './machine.ts';
import { Replica } from './replica.ts';
import { SharedClock } from './shared-clock.ts';

export const LOG_SYNC = 'sync:log-#';
const SNAPSHOT_CALLS = ['sync:next', 'rename:next', 'remove:log-#'];
const CHANGES_PER_SNAPSHOT = 50;

/** A committed write. A delete has the value null. */
export type Change = {
  readonly key: string;
  readonly value: Json;
  /** From 1. */
  readonly position: number;
  readonly atMs: number;
};

/** How fast the replicas are. */
export interface ReplicationTimes {
  /** How far a follower stays behind. Default: until the next heartbeat */
  readonly lagMs?: number;
  /** How long a leader without a majority stays, in true time. Default: the election timeout */
  readonly failoverMs?: number;
}

/**
 * Elections and replication of the virtual store. It needs no consensus protocol, because all
 * replicas share one list of committed changes. Links, pauses and disks decide only who may add to
 * that list, and when the others learn of it. So it is correct by construction, and cheap.
 */
export class ReplicaSet {
  readonly config: ClusterConfig;
  readonly machine: VirtualMachine;
  readonly clock: SharedClock;
  readonly links: VirtualLinks;
  readonly replicas: readonly Replica[];
  readonly members: Set<Replica>;
  readonly changes: Change[] = [];
  leader: Replica | null = null;
  /** The data after all changes. */
  readonly #snapshot = new Map<string, Json>();
  readonly #lagMs: number;
  readonly #failoverMs: () => number;
  readonly #random: Random;
  /** The replicas that wait for their disk, and how many changes each has synced. */
  readonly #busy = new Set<Replica>();
  readonly #saved = new Map<Replica, number>();
  #term = 0;
  #lastMajorityMs = 0;

  constructor(
    config: ClusterConfig,
    { nodes, electionTimeoutMs }: StoreDefinition,
    machine: VirtualMachine,
    { lagMs = 0, failoverMs }: ReplicationTimes,
  ) {
    this.config = config;
    this.machine = machine;
    this.clock = new SharedClock(machine, config.speed);
    this.links = new VirtualLinks(machine);
    this.replicas = nodes.map((name, i) => new Replica(i + 1, name, machine));
    this.members = new Set(this.replicas);
    this.#lagMs = lagMs;
    this.#failoverMs = () => failoverMs ?? electionTimeoutMs / this.clock.speed;
    this.#random = new Random(config.seed);
  }

  /** Whether any node has started for a second time. */
  get hasRestarted(): boolean {
    return this.replicas.some(({ starts }) => starts > 1);
  }

  get(node: NodeId | string): Replica {
    const replica = this.replicas.find(
      (candidate) => candidate.node === node || candidate.name === node,
    );
    if (replica === undefined) throw new Error(`there is no node ${node}`);
    return replica;
  }

  /** One round of heartbeats, with the election and the replication that it causes. */
  beat(): void {
    const running = this.replicas.filter((replica) => replica.isAnswering);
    for (const from of running) {
      for (const to of this.replicas) {
        if (to !== from && this.links.signal(from.node, to.node, 'requests') && to.isAnswering)
          this.links.signal(to.node, from.node, 'replies');
      }
    }
    const nowMs = this.machine.nowMs();
    if (this.leader !== null && this.hasMajority(this.leader)) this.#lastMajorityMs = nowMs;
    else if (this.#term === 0 || nowMs - this.#lastMajorityMs >= this.#failoverMs()) {
      const able = running.filter((replica) => this.hasMajority(replica));
      this.elect((this.#term === 0 ? able : this.#random.shuffle(able))[0] ?? null);
    }
    for (const replica of running) {
      if (this.findLeader(replica) !== null) this.#follow(replica);
    }
  }

  elect(leader: Replica | null): void {
    if (this.leader?.isAnswering) this.leader.print(`became follower at term ${this.leader.term}`);
    this.leader = leader;
    if (leader === null) return;
    leader.term = ++this.#term;
    this.#lastMajorityMs = this.machine.nowMs();
    this.catchUp(leader);
    leader.print(`became leader at term ${leader.term}`);
  }

  hasMajority(replica: Replica): boolean {
    let votes = 0;
    for (const other of this.members) votes += Number(this.#reaches(replica, other));
    return this.members.has(replica) && 2 * votes > this.members.size;
  }

  /** The leader, if it can commit, and if this replica hears from it. */
  findLeader(replica: Replica): Replica | null {
    const { leader } = this;
    const isHeard = leader !== null && this.members.has(replica) && this.#reaches(leader, replica);
    return isHeard && this.hasMajority(leader) ? leader : null;
  }

  commit(key: string, value: Json): void {
    const change = { key, value, position: this.changes.length + 1, atMs: this.machine.nowMs() };
    this.changes.push(change);
    apply(this.#snapshot, change);
    if (this.leader !== null) this.catchUp(this.leader);
  }

  /** Gives a replica the changes that were committed until this time. */
  catchUp(replica: Replica, untilMs = Infinity): void {
    if (replica.applied === null) {
      replica.data = new Map(this.#snapshot);
      replica.applied = this.changes.length;
      replica.print('installed a snapshot');
    }
    for (; ; replica.applied += 1) {
      const change = this.changes[replica.applied];
      if (change === undefined || change.atMs > untilMs) return;
      apply(replica.data, change);
    }
  }

  /** For a flaw: all replicas lose all data. */
  forget(): void {
    for (const replica of this.replicas) this.catchUp(replica);
    for (const data of [this.#snapshot, ...this.replicas.map((replica) => replica.data)])
      data.clear();
  }

  #reaches(from: Replica, to: Replica): boolean {
    const isLinked = from === to || this.links.isOpen(from.node, to.node);
    return from.isAnswering && to.isAnswering && isLinked;
  }

  #follow(replica: Replica): void {
    if (replica.term < this.#term) {
      replica.term = this.#term;
      replica.print(`became follower at term ${replica.term}`);
    }
    const saved = this.#saved.get(replica) ?? 0;
    if (this.#busy.has(replica) || (replica.applied === saved && saved === this.changes.length))
      return;
    const dueMs = this.machine.nowMs() - this.#lagMs;
    const position = this.changes.length;
    const isSnapshotDue = position - saved >= CHANGES_PER_SNAPSHOT - (saved % CHANGES_PER_SNAPSHOT);
    this.#busy.add(replica);
    void replica.persist(LOG_SYNC, ...(isSnapshotDue ? SNAPSHOT_CALLS : [])).then((isAlive) => {
      this.#busy.delete(replica);
      if (!isAlive) return;
      this.#saved.set(replica, position);
      this.catchUp(replica, dueMs);
    });
  }
}

function apply(data: Map<string, Json>, { key, value }: Change): void {
  if (value === null) data.delete(key);
  else data.set(key, value);
}
