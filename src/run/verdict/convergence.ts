import type { Json } from '../../../checker/core/history/event.ts';
import { plural } from '../../../checker/plural.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { Cluster, NodeId, NodeStatus } from '../../contract/system.ts';
import type { CatchUps } from '../../nemesis/catch-ups.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';

const POLL_NS = 100_000_000;

/** Whether all nodes reached the same state after the faults were over. */
export interface Convergence {
  readonly reached: boolean;
  /** Whether two nodes have different states after the same entries, or a `disagreement`. */
  readonly diverged: boolean;
  /** The two nodes that diverged. Missing in runs of older versions. */
  readonly nodes?: readonly NodeId[];
  /** Set if all nodes report their states, but some have applied fewer entries. */
  readonly hasLaggards?: true;
  readonly detail: string;
  readonly disagreement?: Disagreement;
  /** Set if no node answered a read for `lastedMs` after the final transfers of leadership. */
  readonly stuck?: { readonly lastedMs: number; readonly errors: string };
  /** Set if a node answered no read for a whole wait, although it had served in the same role. */
  readonly unrecovered?: UnrecoveredNode | undefined;
}

/** A node that never served again. */
export interface UnrecoveredNode {
  readonly node: NodeId;
  readonly lastedMs: number;
  /** The node's last error. */
  readonly error: string | undefined;
}

/** Nodes kept giving different answers to the final reads. */
export interface Disagreement {
  /** How many keys the nodes disagree about. `key` is the first of them. */
  readonly keys: number;
  readonly key: string;
  /**
   * The last answers of two nodes for that key. `isLeader`: it was made the leader for that read.
   */
  readonly answers: readonly {
    readonly node: NodeId;
    readonly isLeader: boolean;
    readonly value: Json;
  }[];
  readonly lastedMs: number;
}

/** The result of reading each key through any node. */
export interface FinalReads {
  /** How many keys the store gave no answer for. */
  readonly unreadKeys: number;
  /** How many keys it answered only after all clients but one had stopped. Default: none */
  readonly delayedKeys?: number;
  /** Set if time ran out while answers still came: how many of the keys were read. */
  readonly late?: { readonly read: number; readonly keys: number };
}

/** Whose states are compared, and for how long. */
interface ConvergenceWait {
  readonly cluster: Cluster;
  /** On the cluster's clock. Default: now */
  readonly sinceNs?: number;
  /** Counts from `sinceNs`, or from the last progress of a node that is catching up. */
  readonly patienceMs: number;
  readonly progress?: Pick<CatchUps, 'note' | 'countFrom'> | undefined;
  /** As in `ReadOptions`. A hurried wait ends after one poll. */
  readonly isHurried?: (() => boolean) | undefined;
  readonly stop: StopSignal;
  readonly names?: NodeNames;
  /** Default: all nodes */
  readonly replicas?: readonly NodeId[];
}

/** Waits until all replicas vote, have applied the same entries and have the same state. */
export async function awaitConvergence(options: ConvergenceWait): Promise<Convergence> {
  const { cluster, patienceMs, progress, stop, names, replicas } = options;
  const { clock } = cluster;
  const startNs = clock.nowNs();
  const { sinceNs = startNs } = options;
  const findEndNs = () => (progress?.countFrom(sinceNs) ?? sinceNs) + patienceMs * NS_PER_MS;
  using wait = beginWait('the nodes to converge', clock, () => (findEndNs() - startNs) / NS_PER_MS);
  for (;;) {
    const seen = await cluster.observe(false, true);
    progress?.note(seen);
    const statuses = seen
      .filter(({ node }) => replicas?.includes(node) ?? true)
      .map(({ status }) => status);
    const result = compare(statuses, names);
    if (result.reached || result.diverged) return result;
    if (stop.stopped || options.isHurried?.() || clock.nowNs() >= findEndNs()) return result;
    wait.note(result.detail);
    await sleepUntil(clock, Math.min(findEndNs(), clock.nowNs() + POLL_NS), stop);
  }
}

function compare(statuses: readonly (NodeStatus | null)[], names: NodeNames): Convergence {
  const name = ({ node }: NodeStatus) => nodeName(node, names);
  // A node that hangs may accept connections and still not report its state.
  const up = statuses.flatMap((status) => (status?.stateHash === undefined ? [] : status));
  const hashes = new Map<number | undefined, NodeStatus>();
  for (const status of up) {
    const other = hashes.get(status.appliedIndex);
    if (other !== undefined && other.stateHash !== status.stateHash) {
      const detail =
        `nodes ${name(other)} and ${name(status)} both applied ${status.appliedIndex} entries ` +
        `but have different states (hashes ${other.stateHash} and ${status.stateHash})`;
      return { reached: false, diverged: true, nodes: [other.node, status.node], detail };
    }
    hashes.set(status.appliedIndex, status);
  }
  const silent = statuses.length - up.length;
  if (silent > 0) {
    return {
      reached: false,
      diverged: false,
      detail: `${plural(silent, 'node does', 'nodes do')} not answer`,
    };
  }
  const [first] = hashes.values();
  if (hashes.size === 1 && first !== undefined) {
    const problem = membershipProblem(up, names);
    if (problem !== null) return { reached: false, diverged: false, detail: problem };
    const detail = `all nodes applied ${first.appliedIndex} entries and have the same state`;
    return { reached: true, diverged: false, detail: `${detail} (hash ${first.stateHash})` };
  }
  const applied = up.map((status) => `${name(status)}: ${status.appliedIndex}`).join(', ');
  const detail = `applied entries differ: ${applied}`;
  return { reached: false, diverged: false, hasLaggards: true, detail };
}

/** Null if all nodes vote and no membership change is in progress. */
function membershipProblem(statuses: readonly NodeStatus[], names: NodeNames): string | null {
  for (const { configuration } of statuses) {
    if (configuration === undefined) continue;
    const { voters, outgoing, isCommitted, index } = configuration;
    const others = statuses.filter(({ node }) => !voters.includes(node)).map(({ node }) => node);
    if (others.length > 0) {
      const nodes = others.map((node) => nodeName(node, names)).join(' ');
      return `${nodes} cannot vote${index === undefined ? '' : ` since log entry ${index}`}`;
    }
    if (outgoing.length > 0 || !isCommitted) return 'a membership change is still in progress';
  }
  return null;
}
