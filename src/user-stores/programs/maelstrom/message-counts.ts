import { type Endpoint, isNode, type NodeId } from '../../../base/network.ts';
import type { TrafficCounters } from '../../../contract/system.ts';

type Carried = 'requests' | 'replies';
type Stage = 'offered' | 'received';

type Counters = Record<Carried, Record<Stage, number>>;

/** How many messages each endpoint has sent to each other one, and how many have arrived. */
export class MessageCounts {
  /** By receiver, then by sender. */
  readonly #counts = new Map<Endpoint, Map<Endpoint, Counters>>();
  /** The results of `fromClients`. Nodes are observed more often than clients reach them. */
  readonly #fromClients: Record<Stage, Map<Endpoint, Readonly<Record<string, number>>>> = {
    offered: new Map(),
    received: new Map(),
  };

  offered(from: Endpoint, to: Endpoint, carries: Carried): void {
    this.#add(from, to, carries, 'offered');
  }

  received(from: Endpoint, to: Endpoint, carries: Carried): void {
    this.#add(from, to, carries, 'received');
  }

  /** Whether any node has sent something to another one. */
  get hasLinkTraffic(): boolean {
    return [...this.#counts].some(
      ([to, senders]) => isNode(to) && [...senders.keys()].some(isNode),
    );
  }

  /** What a node has sent to each other one, and received from it. */
  links(node: NodeId, nodes: readonly NodeId[]): Readonly<Record<string, TrafficCounters>> {
    const peers = nodes.filter((peer) => peer !== node);
    return Object.fromEntries(
      peers.map((peer) => [
        peer,
        {
          requestsOffered: this.#get(node, peer, 'requests', 'offered'),
          requestsReceived: this.#get(peer, node, 'requests', 'received'),
          repliesOffered: this.#get(node, peer, 'replies', 'offered'),
          repliesReceived: this.#get(peer, node, 'replies', 'received'),
        },
      ]),
    );
  }

  /** The requests of clients to a node, by client host. */
  fromClients(node: NodeId, stage: Stage): Readonly<Record<string, number>> {
    const known = this.#fromClients[stage].get(node);
    if (known !== undefined) return known;
    const counts: Record<string, number> = {};
    for (const [from, { requests }] of this.#counts.get(node) ?? []) {
      if (!isNode(from) && requests[stage] > 0) counts[from] = requests[stage];
    }
    this.#fromClients[stage].set(node, counts);
    return counts;
  }

  #add(from: Endpoint, to: Endpoint, carries: Carried, stage: Stage): void {
    const counters = this.#counts.get(to)?.get(from) ?? this.#addCounters(from, to);
    counters[carries][stage] += 1;
    if (!isNode(from)) this.#fromClients[stage].delete(to);
  }

  #addCounters(from: Endpoint, to: Endpoint): Counters {
    const counters = {
      requests: { offered: 0, received: 0 },
      replies: { offered: 0, received: 0 },
    };
    const senders = this.#counts.get(to) ?? new Map<Endpoint, Counters>();
    this.#counts.set(to, senders.set(from, counters));
    return counters;
  }

  #get(from: Endpoint, to: Endpoint, carries: Carried, stage: Stage): number {
    return this.#counts.get(to)?.get(from)?.[carries][stage] ?? 0;
  }
}

/** Fewer messages are too small a sample to call any type rare. */
const MIN_MESSAGES = 200;
/** A type of message is rare if its share is below 1 in this number. */
const RARE_ONE_IN = 50;

/** Finds out which messages nodes hardly ever send each other, such as those of an election. */
export class RareMessages {
  readonly #counts = new Map<string, number>();
  #total = 0;

  /** The types of all messages so far. */
  get types(): readonly string[] {
    return [...this.#counts.keys()].sort();
  }

  /** @returns whether messages of this type are rare */
  add(type: string): boolean {
    const count = (this.#counts.get(type) ?? 0) + 1;
    this.#counts.set(type, count);
    this.#total += 1;
    return this.#total >= MIN_MESSAGES && count * RARE_ONE_IN < this.#total;
  }
}
