import { isNode } from '../../base/network.ts';
import { hasDisk, listReplicas, type WithRoles } from '../../base/roles.ts';
import type { Endpoint, NodeId } from '../../contract/system.ts';
import type { Changes } from '../changes/changes.ts';
import type { FaultRecord } from '../fault-record.ts';
import { type FaultKind, getFaultType, isKill, selectKinds } from '../faults/list.ts';
import { between, listStreams } from '../targets/links.ts';

/** The kinds of fault whose nodes are simply absent while the fault is in force. */
const ABSENCES: readonly FaultKind[] = selectKinds(
  ({ group, leavesNodes }) => group === 'process' && leavesNodes,
);

/** Tracks the faults of a run to decide whether they leave a majority that must serve. */
export class HealthyMajority {
  readonly #nodes: readonly NodeId[];
  readonly #system: WithRoles;
  readonly #changes: Changes;
  /** The faults that have not ended, by id. The record is null while a fault is being injected. */
  readonly #open = new Map<string, FaultRecord | null>();
  /** A node may refuse to work after a failure of its disk, until it is restarted. */
  readonly #failedDisks = new Set<NodeId>();
  /** When each node was last started again, on the run's clock. */
  readonly #restartsNs = new Map<NodeId, number>();
  #mayNeedAll = false;

  constructor(nodes: readonly NodeId[], system: WithRoles, changes: Changes) {
    this.#nodes = nodes;
    this.#system = system;
    this.#changes = changes;
  }

  noteInjection(id: string): void {
    this.#open.set(id, null);
  }

  note(record: FaultRecord): void {
    const { id, nodes, endNs, strikes = [] } = record;
    if (!this.#open.has(id)) return;
    this.#open.set(id, record);
    if (endNs === null) return;
    this.#open.delete(id);
    const killed = isKill(record) ? [...nodes, ...strikes.flatMap((strike) => strike.nodes)] : [];
    // A replica without a disk has forgotten its votes, and may need all others to recover.
    const replicas = listReplicas(this.#system, this.#nodes);
    const hasForgotten = (node: NodeId) => replicas.includes(node) && !hasDisk(this.#system, node);
    const { failsDisks, leavesNodes, weakensMajority } = getFaultType(record);
    this.#mayNeedAll ||= weakensMajority || killed.some(hasForgotten);
    for (const node of killed) {
      this.#restartsNs.set(node, endNs);
      if (failsDisks) this.#failedDisks.add(node);
      else if (leavesNodes === 'down') this.#failedDisks.delete(node);
    }
  }

  /** On the run's clock. Undefined if no fault has restarted the node. */
  getRestartNs(node: NodeId): number | undefined {
    return this.#restartsNs.get(node);
  }

  /**
   * The nodes that no fault affects, if they include a majority of the replicas and all proxies,
   * and each other node is down, paused or wholly cut off from them. Otherwise null.
   */
  find(): readonly NodeId[] | null {
    if (this.#mayNeedAll || ![...this.#open.values()].every(isUnderstood)) return null;
    const { links } = this.#changes;
    const absent = [...this.#open.values()].flatMap((record) =>
      record && ABSENCES.includes(record.kind) ? record.nodes : [],
    );
    const running = this.#nodes.filter((node) => !absent.includes(node));
    const isCut = (a: NodeId, b: NodeId) =>
      a !== b && listStreams(between([[a], [b]])).every((stream) => links.isStopped(stream));
    const group = running
      .map((node) => running.filter((other) => !isCut(node, other)))
      .find((nodes) => this.#isMajority(nodes));
    if (group === undefined || group.length === this.#nodes.length) return null;
    const isOutside = (end: Endpoint) =>
      isNode(end) && this.#nodes.includes(end) && !group.includes(end);
    const isHealthy = (node: NodeId) =>
      !this.#failedDisks.has(node) &&
      running.filter(isOutside).every((other) => isCut(node, other));
    // This includes the links to clients and to other services.
    const isConnected = links
      .listAffected()
      .every(({ from, to }) => isOutside(from) || isOutside(to));
    return isConnected && group.every(isHealthy) ? group : null;
  }

  #isMajority(group: readonly NodeId[]): boolean {
    const replicas = listReplicas(this.#system, this.#nodes);
    const others = this.#nodes.filter((node) => !group.includes(node));
    return 2 * others.length < replicas.length && others.every((node) => replicas.includes(node));
  }
}

/** Whether `find` can tell what an open fault does to each node and link at the moment. */
function isUnderstood(record: FaultRecord | null): boolean {
  if (record === null) return false;
  const { group, isMomentary } = getFaultType(record);
  if (group === 'network' || isMomentary) return true;
  return ABSENCES.includes(record.kind) && record.healingNs === null;
}
