import type { Socket } from 'node:net';
import { isNode } from '../../../base/network.ts';
import type { ClientHost, Endpoint, Link, NodeId } from '../../../contract/system.ts';
import type { LinkPart, Peer } from './agent/rules.ts';
import { PodRelay } from './clients/relay.ts';

const PARTS: readonly LinkPart[] = ['requests', 'replies'];

/** What links need to know about a node. */
export interface LinkedNode {
  readonly addresses: readonly string[];
  readonly isCrashed: boolean;
  connect(): Promise<Socket | null>;
}

/** `control` is the harness itself. No fault touches its links. */
type Origin = ClientHost | 'control';

/** Knows which links are cut. It cuts those of clients itself; agents cut those between nodes. */
export class PodLinks {
  readonly #nodes: ReadonlyMap<NodeId, LinkedNode>;
  readonly #relays: ReadonlyMap<NodeId, ReadonlyMap<Origin, PodRelay>>;
  readonly #cut = new Set<string>();

  constructor(nodes: ReadonlyMap<NodeId, LinkedNode>, hosts: readonly ClientHost[]) {
    const origins: readonly Origin[] = ['control', ...new Set(hosts)];
    const makeRelays = (node: LinkedNode) =>
      new Map(origins.map((origin) => [origin, new PodRelay(() => node.connect())]));
    this.#nodes = nodes;
    this.#relays = new Map([...nodes].map(([id, node]) => [id, makeRelays(node)]));
  }

  async listen(): Promise<void> {
    await Promise.all(this.#listRelays().map((relay) => relay.listen()));
  }

  /** The port on this machine that leads to a node. */
  getPort(from: Origin, to: NodeId): number {
    return this.#relays.get(to)?.get(from)?.port ?? 0;
  }

  /** Requests that reached a node, by client host. */
  countRequests(node: NodeId): Readonly<Record<string, number>> {
    const relays = [...(this.#relays.get(node) ?? [])].filter(([from]) => from !== 'control');
    return Object.fromEntries(relays.map(([from, { requests }]) => [from, requests]));
  }

  set(links: readonly Link[], change: 'cut' | 'heal'): void {
    for (const { from, to, carries } of links) {
      for (const part of carries === 'both' ? PARTS : [carries]) {
        const [client, node] = part === 'requests' ? [from, to] : [to, from];
        if (isNode(node) && !isNode(client)) this.#relays.get(node)?.get(client)?.[change](part);
        else this.#cut[change === 'cut' ? 'add' : 'delete'](nameStream(from, to, part));
      }
    }
  }

  healAll(): void {
    this.#cut.clear();
    for (const relay of this.#listRelays()) for (const part of PARTS) relay.heal(part);
  }

  /** Closes the connections of all clients to a node. */
  disconnect(node: NodeId): void {
    for (const relay of this.#relays.get(node)?.values() ?? []) relay.disconnect();
  }

  /** The other nodes at their current addresses. A crashed node is cut off from all of them. */
  listPeers(node: NodeId): readonly Peer[] {
    const others = [...this.#nodes].filter(([peer]) => peer !== node);
    return others.map(([peer, { addresses, isCrashed }]) => {
      const isDead = isCrashed || this.#nodes.get(node)?.isCrashed;
      const listLost = (from: NodeId, to: NodeId) =>
        PARTS.filter((part) => isDead || this.#cut.has(nameStream(from, to, part)));
      return {
        node: peer,
        addresses,
        lostTo: listLost(node, peer),
        lostFrom: listLost(peer, node),
      };
    });
  }

  close(): void {
    for (const relay of this.#listRelays()) relay.close();
  }

  #listRelays(): readonly PodRelay[] {
    return [...this.#relays.values()].flatMap((relays) => [...relays.values()]);
  }
}

function nameStream(from: Endpoint, to: Endpoint, part: LinkPart): string {
  return `${from}>${to} ${part}`;
}
