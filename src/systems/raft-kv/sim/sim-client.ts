import type { Clock } from '../../../base/clock.ts';
import { type ClientHost, type NodeId, nodeName } from '../../../base/network.ts';
import type { OfferedRequests } from '../../../base/offered-requests.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { SimNetwork } from '../../../runtimes/simulator/network.ts';
import type { OpenRequests } from '../../../runtimes/simulator/open-requests.ts';
import type { MessageFiles } from '../../../runtimes/simulator/records/message-files.ts';
import type { VirtualTime } from '../../../runtimes/simulator/virtual-time.ts';
import type { ClientReply } from '../../../store/server/protocol.ts';
import type { StoreClient, StoreReply, StoreRequest } from '../client/store-client.ts';
import { deepFreeze } from './freeze.ts';
import type { SimNode } from './sim-node.ts';
import type { SimulatedWire } from './wire.ts';

/** How long a client takes to notice that a connection was refused or lost. */
const CONNECTION_NS = 1_000_000;

/** What all clients of a cluster share. */
export interface ClientSurroundings {
  readonly virtualTime: VirtualTime;
  readonly network: SimNetwork;
  readonly simNodes: ReadonlyMap<NodeId, SimNode>;
  readonly open: OpenRequests;
  readonly offered: OfferedRequests;
  readonly wire: SimulatedWire | null;
  /** Null if no files are written. */
  readonly files: MessageFiles | null;
}

/** A client process in the simulator. */
export class SimClient implements StoreClient {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock;
  readonly #host: ClientHost;
  readonly #surroundings: ClientSurroundings;

  constructor(host: ClientHost, surroundings: ClientSurroundings) {
    this.nodes = [...surroundings.simNodes.keys()];
    this.clock = surroundings.virtualTime;
    this.#host = host;
    this.#surroundings = surroundings;
  }

  request(nodeId: NodeId, request: StoreRequest, timeoutMs: number): Promise<StoreReply> {
    const { simNodes, virtualTime } = this.#surroundings;
    const node = simNodes.get(nodeId);
    if (node === undefined) throw new RangeError(`there is no node ${nodeId}`);
    return virtualTime.wait((done) => {
      if (!node.isServing) {
        const refused = { ok: false, error: 'no_connection', definite: true } as const;
        virtualTime.after(CONNECTION_NS, () => done(refused));
        return;
      }
      this.#send(node, deepFreeze(request), timeoutMs, done);
    });
  }

  #send(
    node: SimNode,
    request: StoreRequest,
    timeoutMs: number,
    done: (reply: StoreReply) => void,
  ): void {
    const { virtualTime, network, open, offered, wire, files } = this.#surroundings;
    let isOpen = true;
    const end = (reply: StoreReply) => {
      isOpen = false;
      timeout.cancel();
      open.delete(node.id, onBroken);
      done(reply);
    };
    const timeout = virtualTime.after(timeoutMs * NS_PER_MS, () => end(inDoubt('timeout')));
    const onBroken = () => virtualTime.after(CONNECTION_NS, () => end(inDoubt('connection_lost')));
    open.add(node.id, onBroken);
    offered.add(this.#host, node.id);
    const sendReply = (reply: ClientReply) => {
      const received = wire?.reply(reply) ?? deepFreeze(reply);
      const sentNs = virtualTime.nowNs();
      network.send(node.id, this.#host, 'replies', () => {
        if (isOpen) files?.addAnswer(null, nodeName(node.id), sentNs);
        end(received);
      });
    };
    network.send(this.#host, node.id, 'requests', () => {
      const received = wire?.request(node.id, request) ?? request;
      if ('refusal' in received) sendReply(received.refusal);
      else node.request(this.#host, received, sendReply);
    });
  }
}

function inDoubt(error: string): StoreReply {
  return { ok: false, error, definite: false };
}
