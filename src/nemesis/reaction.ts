import { listReplicas, type WithRoles } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import type { Cluster, NodeId } from '../contract/system.ts';
import { type ClusterSnapshot, leaderChanged } from './cluster-snapshot.ts';
import type { ClientControl } from './scenario/clients.ts';

/** What is needed to tell whether a store has reacted to a fault. */
export interface ReactionContext extends WithRoles, Pick<ClientControl, 'measureService'> {
  readonly cluster: Pick<Cluster, 'clock' | 'nodes'>;
  readonly electionTimeoutMs: number;
}

/**
 * Decides whether a store has finished reacting to a fault. If the fault hit the leader, the store
 * must have elected a new leader and briefly accepted writes that the old leader missed. Otherwise,
 * every node must have had time to notice a missing leader. A store that does not report its leader
 * could be in a failover at any time, so it is never known to have reacted.
 */
export class Reaction {
  readonly #context: ReactionContext;
  readonly #before: ClusterSnapshot;
  readonly #hit: readonly NodeId[];
  readonly #startNs: number;
  #electedNs: number | null = null;
  #servedNs: number | null = null;

  /** Create it when the fault is in force. */
  constructor(before: ClusterSnapshot, hit: readonly NodeId[], context: ReactionContext) {
    this.#context = context;
    this.#before = before;
    this.#hit = hit;
    this.#startNs = context.cluster.clock.nowNs();
  }

  hasShown(now: ClusterSnapshot): boolean {
    const { cluster, measureService } = this.#context;
    const before = this.#before;
    const replicas = listReplicas(this.#context, cluster.nodes);
    // No node is left to take over.
    if (replicas.length === 1 || replicas.every((node) => now.status(node) === null)) {
      return this.#hasPassed(this.#startNs, 1);
    }
    if (before.leader === null) return false;
    if (!this.#hit.some((node) => before.leads(node))) return this.#hasPassed(this.#startNs, 2);
    if (leaderChanged(before, [now])) this.#electedNs ??= cluster.clock.nowNs();
    if (this.#electedNs === null) return false;
    if (measureService(this.#electedNs).written > 0) this.#servedNs ??= cluster.clock.nowNs();
    return this.#servedNs !== null && this.#hasPassed(this.#servedNs, 0.5);
  }

  #hasPassed(sinceNs: number, elections: number): boolean {
    const { cluster, electionTimeoutMs } = this.#context;
    return cluster.clock.nowNs() - sinceNs >= elections * electionTimeoutMs * NS_PER_MS;
  }
}
