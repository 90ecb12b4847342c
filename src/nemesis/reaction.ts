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
 * Whether a store has done all that a fault makes it do. If the fault has hit its leader, it has
 * elected another one, and has taken writes for a moment, which the old one has missed. Otherwise,
 * each node has had the time to miss its leader. A store that does not say who leads may be in the
 * middle of a failover at any time, so it is never known to have reacted.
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
    // Nobody is left who could take over.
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
