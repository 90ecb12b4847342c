import { isNode, type NodeNames, nodeName } from '../../base/network.ts';
import type { ClientHost, Endpoint, Link, NodeId } from '../../contract/system.ts';

/** The requests or the replies in one direction: the smallest thing that can be cut. */
export interface LinkStream extends Link {
  readonly carries: 'requests' | 'replies';
}

/** Names a stream: `1>2 requests`. */
export function streamName(stream: LinkStream): string {
  return `${endpointName(stream.from, [])}>${endpointName(stream.to, [])} ${stream.carries}`;
}

/** `n3` for a node, `c1` for a client host. */
export function endpointName(endpoint: Endpoint, names: NodeNames): string {
  return isNode(endpoint) ? nodeName(endpoint, names) : endpoint;
}

const LIST = new Intl.ListFormat('en-GB');

/** `n1, n2 and n3`. */
export function endpointNames(endpoints: readonly Endpoint[], names: NodeNames): string {
  return LIST.format(endpoints.map((each) => endpointName(each, names)));
}

/**
 * The streams of `links`, each once. Clients connect to nodes, never the other way round. So a
 * client sends no replies, and receives no requests.
 */
export function listStreams(links: readonly Link[]): readonly LinkStream[] {
  const byName = new Map<string, LinkStream>();
  for (const { from, to, carries } of links) {
    for (const part of carries === 'both' ? (['requests', 'replies'] as const) : [carries]) {
      if (!exists(from, to, part)) continue;
      const stream = { from, to, carries: part };
      byName.set(streamName(stream), stream);
    }
  }
  return [...byName.values()];
}

function exists(from: Endpoint, to: Endpoint, carries: LinkStream['carries']): boolean {
  if (from === to) return false;
  if (isNode(from)) return isNode(to) || carries === 'replies';
  return isNode(to) && carries === 'requests';
}

/** For each client host, the nodes from which it can get no answer. */
export type CutClients = Partial<Record<ClientHost, readonly NodeId[]>>;

/**
 * The nodes that each client host loses if these links are cut. Undefined if no link involves a
 * client.
 */
export function findCutClients(links: readonly Link[]): CutClients | undefined {
  const cut: CutClients = {};
  for (const { from, to, carries } of listStreams(links)) {
    const [host, node] = carries === 'requests' ? [from, to] : [to, from];
    if (!isNode(host) && isNode(node)) cut[host] = [...new Set([...(cut[host] ?? []), node])];
  }
  return Object.keys(cut).length === 0 ? undefined : cut;
}

/** Everything that any of `from` sends to any of `to`. */
export function oneWay(from: readonly Endpoint[], to: readonly Endpoint[]): readonly Link[] {
  return from.flatMap((a) => to.map((b): Link => ({ from: a, to: b, carries: 'both' })));
}

/** Everything that passes between one group and another, both ways. */
export function between(groups: readonly (readonly Endpoint[])[]): readonly Link[] {
  return groups.flatMap((group, i) =>
    groups.filter((_, j) => j !== i).flatMap((other) => oneWay(group, other)),
  );
}

/** The links between each of `nodes` and every other node in `all`, in both directions. */
export function aroundEach(nodes: readonly NodeId[], all: readonly NodeId[]): readonly Link[] {
  return nodes.flatMap((node) => {
    const others = all.filter((other) => other !== node);
    return [...oneWay([node], others), ...oneWay(others, [node])];
  });
}
