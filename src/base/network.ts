/** Nodes are numbered from 1. */
export type NodeId = number;

/**
 * As the end of a link: all services of a cluster that are not nodes, and all that it may reach
 * beyond itself. Only in clusters that have `otherServices`.
 * @internal
 */
export const OTHER_SERVICES: NodeId = 0;

/** All that a node can be cut off from, besides clients. */
export function listLinkEnds({
  nodes,
  otherServices,
}: {
  readonly nodes: readonly NodeId[];
  readonly otherServices?: readonly string[] | undefined;
}): readonly NodeId[] {
  return otherServices === undefined ? nodes : [...nodes, OTHER_SERVICES];
}

/** The names of nodes 1, 2, and so on, if they have their own. Otherwise they are n1, n2, … */
export type NodeNames = readonly string[] | undefined;

/** What users call a node. */
export function nodeName(node: NodeId, names: NodeNames = []): string {
  return names[node - 1] ?? `n${node}`;
}

/**
 * Whether a node's name can name its log. A name that is a number could be another node's number.
 * @internal
 */
export function isFileName(name: string): boolean {
  return /^(?!\d+$)\w[\w.-]{0,200}$/.test(name);
}

/**
 * The file name of a node's log, such as `n0.log`. It has the node's number if the name is unfit.
 * @internal
 */
export function nameLogFile(node: NodeId, name: string): string {
  return `${isFileName(name) ? name : node}.log`;
}

/** A machine that clients run on, such as `c1`. Partitions can cut it off from nodes. @internal */
export type ClientHost = `c${number}`;
export type Endpoint = NodeId | ClientHost;

/** Whether `endpoint` is a node rather than a client host. */
export function isNode(endpoint: Endpoint): endpoint is NodeId {
  return typeof endpoint === 'number';
}

/**
 * One direction between two endpoints. A connection that a opens to b carries a's requests, and b's
 * replies on the way back. So `{from: a, to: b, carries: 'replies'}` is the way back of connections
 * that b opened.
 */
export interface Link {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly carries: 'requests' | 'replies' | 'both';
}

/** Clients share at most this many hosts. */
export const MAX_CLIENT_HOSTS = 10;

/** The host that client `i` (from 0) runs on. */
export function clientHostOf(i: number): ClientHost {
  return `c${(i % MAX_CLIENT_HOSTS) + 1}`;
}
