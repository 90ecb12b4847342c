import { type Endpoint, isNode, type Link, type NodeId } from '../../base/network.ts';
import type { NodeStatus } from '../../contract/system.ts';
import { listStreams } from '../../nemesis/targets/links.ts';
import type { VirtualMachine } from './machine.ts';

type Carries = 'requests' | 'replies';

const HEALTHY = { isBlocked: false, isHeld: false, latencyMs: 0, dropPercent: 0 };

/** The faults and the counters of one kind of message in one direction. */
type StreamState = typeof HEALTHY & Record<'offered' | 'received' | 'dropped' | 'resets', number>;

/** The links between all nodes and client hosts of a virtual cluster. */
export class VirtualLinks {
  readonly #machine: VirtualMachine;
  readonly #streams = new Map<Endpoint, Map<Endpoint, Record<Carries, StreamState>>>();

  constructor(machine: VirtualMachine) {
    this.#machine = machine;
  }

  get(from: Endpoint, to: Endpoint): Record<Carries, StreamState> {
    const known = this.#streams.get(from)?.get(to);
    if (known !== undefined) return known;
    const unused = { ...HEALTHY, offered: 0, received: 0, dropped: 0, resets: 0 };
    const streams = { requests: { ...unused }, replies: { ...unused } };
    this.#streams.set(from, (this.#streams.get(from) ?? new Map()).set(to, streams));
    return streams;
  }

  change(links: readonly Link[], faults: Partial<typeof HEALTHY>): void {
    for (const { from, to, carries } of listStreams(links))
      Object.assign(this.get(from, to)[carries], faults);
  }

  /**
   * Breaks the connections that carry these links, and returns their number. A connection is open
   * once its first request has arrived.
   */
  reset(links: readonly Link[]): number {
    const open = new Set<StreamState>();
    for (const { from, to, carries } of listStreams(links)) {
      const [caller, callee] = carries === 'requests' ? [from, to] : [to, from];
      const { requests } = this.get(caller, callee);
      for (const stream of [requests, this.get(callee, caller).replies]) stream.resets += 1;
      if (requests.received > 0) open.add(requests);
    }
    return open.size;
  }

  healAll(): void {
    for (const [from, targets] of this.#streams)
      for (const to of targets.keys()) this.change([{ from, to, carries: 'both' }], HEALTHY);
  }

  /** Whether a request and its reply would arrive now. */
  isOpen(from: NodeId, to: NodeId): boolean {
    return isPassable(this.get(from, to).requests) && isPassable(this.get(to, from).replies);
  }

  /** Counts a heartbeat, and returns whether it arrives. */
  signal(from: NodeId, to: NodeId, carries: Carries): boolean {
    const stream = this.get(from, to)[carries];
    stream.offered += 1;
    // As with TCP, a message arrives although its packets are dropped.
    stream.dropped += stream.dropPercent / 100;
    if (isPassable(stream)) stream.received += 1;
    return isPassable(stream);
  }

  /**
   * Resolves when a message has arrived.
   *
   * @throws Error when the cut ends that has dropped it, or when its connection is reset
   */
  async carry(from: Endpoint, to: Endpoint, carries: Carries, usualMs: number): Promise<void> {
    const stream = this.get(from, to)[carries];
    const { resets } = stream;
    await this.#machine.sleep(usualMs + stream.latencyMs);
    let isLost = false;
    await this.#machine.until(() => {
      const isReset = stream.resets > resets;
      isLost ||= stream.isBlocked || isReset;
      return isPassable(stream) || (isReset && !stream.isBlocked);
    });
    if (isLost) throw new Error('connection reset');
    stream.received += 1;
  }

  countTraffic(node: NodeId): Required<Pick<NodeStatus, 'links' | 'clients'>> {
    const others = [...this.#streams.keys()].filter((endpoint) => endpoint !== node);
    const links = others.filter(isNode).map((peer) => {
      const [out, back] = [this.get(node, peer), this.get(peer, node)];
      const counters = {
        requestsOffered: out.requests.offered,
        requestsReceived: back.requests.received,
        repliesOffered: out.replies.offered,
        repliesReceived: back.replies.received,
        packetsDropped: Math.floor(back.requests.dropped + back.replies.dropped),
      };
      return [peer, counters];
    });
    const hosts = others.filter((other) => !isNode(other));
    const clients = hosts.map((host) => [host, this.get(host, node).requests.received]);
    return { links: Object.fromEntries(links), clients: Object.fromEntries(clients) };
  }
}

function isPassable({ isBlocked, isHeld }: StreamState): boolean {
  return !isBlocked && !isHeld;
}
