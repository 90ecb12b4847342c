import type { NodeId } from './network.ts';

/** Nodes that scenarios can name together, and how they differ from the others. */
export interface Role {
  readonly nodes: readonly NodeId[];
  /** Replaces the store's port. Null if these nodes listen on none. */
  readonly port?: number | null;
  /** False if no operation is sent to these nodes. */
  readonly clients?: boolean;
  /** False if these nodes keep no data, like a proxy. */
  readonly disk?: boolean;
  /**
   * False if these nodes have no copy of the store's data, like a coordinator. Default: as `disk`.
   */
  readonly replica?: boolean;
}

/** By name, such as `standbys`. A node can have several roles, or none. @internal */
export type Roles = Readonly<Record<string, Role>>;

/** A system, its definition, or the configuration of a run. */
export interface WithRoles {
  readonly roles?: Roles | undefined;
}

/** Words that have their own meaning in scenarios, so no role can have them as its name. */
export const RESERVED_NAME: RegExp = /^(leader|old-leader|follower|all|clients|[nc]\d+)$/;

/**
 * The `NodeStatus.role` of a node that is not a replica. The store's client is not asked about it.
 */
export const PROXY = 'proxy';

function listRoles({ roles = {} }: WithRoles, node: NodeId): readonly Role[] {
  return Object.values(roles).filter(({ nodes }) => nodes.includes(node));
}

/** The port on which a node listens. Null if it has none; then it has no clients either. */
export function getPort(store: WithRoles & { readonly port: number }, node: NodeId): number | null {
  const { port = store.port } =
    listRoles(store, node).find((role) => role.port !== undefined) ?? {};
  return port;
}

export function hasClients(store: WithRoles, node: NodeId): boolean {
  return listRoles(store, node).every(({ clients, port }) => clients !== false && port !== null);
}

export function listNodesWithClients(
  store: WithRoles,
  nodes: readonly NodeId[],
): readonly NodeId[] {
  return nodes.filter((node) => hasClients(store, node));
}

export function hasDisk(store: WithRoles, node: NodeId): boolean {
  return listRoles(store, node).every(({ disk }) => disk !== false);
}

/**
 * The nodes that hold the data. Only they can lead, and only they count for a majority. If none of
 * those that may hold it has a disk, they all keep it in memory.
 */
export function listReplicas(store: WithRoles, nodes: readonly NodeId[]): readonly NodeId[] {
  const isDeclared = (node: NodeId, value: boolean) =>
    listRoles(store, node).some(({ replica }) => replica === value);
  const possible = nodes.filter((node) => !isDeclared(node, false));
  const replicas = possible.filter((node) => hasDisk(store, node) || isDeclared(node, true));
  return replicas.length > 0 ? replicas : possible;
}

/**
 * Whether these nodes include a majority of the replicas that has no disk. A correct store may not
 * survive their kill.
 */
export function isVolatile(
  store: WithRoles,
  nodes: readonly NodeId[],
  killed: readonly NodeId[] = nodes,
): boolean {
  const replicas = listReplicas(store, nodes);
  return (
    2 * replicas.filter((node) => killed.includes(node) && !hasDisk(store, node)).length >
    replicas.length
  );
}
