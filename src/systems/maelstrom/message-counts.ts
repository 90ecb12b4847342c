import type { Endpoint, NodeId } from '../../base/network.ts';
import type { TrafficCounters } from '../../contract/system.ts';

type Carried = 'requests' | 'replies';

/** How many messages each endpoint has sent to each other one, and how many have arrived. */
export class MessageCounts {
  readonly #counts = new Map<string, number>();

  offered(from: Endpoint, to: Endpoint, carries: Carried): void {
    this.#add(`${from}>${to} ${carries} offered`);
  }

  received(from: Endpoint, to: Endpoint, carries: Carried): void {
    this.#add(`${from}>${to} ${carries} received`);
  }

  /** Whether any node has sent something to another one. */
  get hasLinkTraffic(): boolean {
    return [...this.#counts.keys()].some((name) => /^\d+>\d/.test(name));
  }

  /** What a node has sent to each other one, and received from it. */
  links(node: NodeId, nodes: readonly NodeId[]): Readonly<Record<string, TrafficCounters>> {
    const peers = nodes.filter((peer) => peer !== node);
    return Object.fromEntries(
      peers.map((peer) => [
        peer,
        {
          requestsOffered: this.#get(`${node}>${peer} requests offered`),
          requestsReceived: this.#get(`${peer}>${node} requests received`),
          repliesOffered: this.#get(`${node}>${peer} replies offered`),
          repliesReceived: this.#get(`${peer}>${node} replies received`),
        },
      ]),
    );
  }

  /** The requests of clients to a node, by client host. */
  fromClients(node: NodeId, what: 'offered' | 'received'): Readonly<Record<string, number>> {
    const ending = `>${node} requests ${what}`;
    return Object.fromEntries(
      [...this.#counts]
        .filter(([name]) => name.startsWith('c') && name.endsWith(ending))
        .map(([name, count]) => [name.slice(0, -ending.length), count]),
    );
  }

  #add(name: string): void {
    this.#counts.set(name, this.#get(name) + 1);
  }

  #get(name: string): number {
    return this.#counts.get(name) ?? 0;
  }
}

/** Fewer messages are too small a sample to call any type rare. */
const MIN_MESSAGES = 200;
/** A type of message is rare if its share is below 1 in this number. */
const RARE_ONE_IN = 50;
/** How often an ambush hits a node that sends one, in percent. */
const AMBUSH_PERCENT = 30;

/** Finds out which messages nodes hardly ever send each other, such as those of an election. */
export class RareMessages {
  readonly #counts = new Map<string, number>();
  #total = 0;

  /** @returns how often an ambush hits the sender of this message, in percent */
  rateRarity(type: string): number {
    const count = (this.#counts.get(type) ?? 0) + 1;
    this.#counts.set(type, count);
    this.#total += 1;
    return this.#total >= MIN_MESSAGES && count * RARE_ONE_IN < this.#total ? AMBUSH_PERCENT : 0;
  }
}
