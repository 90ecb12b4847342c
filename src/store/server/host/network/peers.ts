import { createServer, type Server as Listener, type Socket } from 'node:net';
import { isReply, type NodeId, type RaftMessage } from '../../../raft/messages.ts';
import { FrameDecoder, FrameWriter, type Hello, parseHello } from './frames.ts';
import { listen, type Port } from './listen.ts';
import { type Address, type LinkOwner, PeerLink } from './peer-link.ts';
import { RequestFrames } from './request-frames.ts';

/**
 * Maximum number of connections from peers. Each needs one, and a second one while it replaces the
 * first.
 */
const CONNECTION_LIMIT = 256;

/** What a server needs to exchange messages with its peers. */
export interface PeersOptions {
  readonly id: NodeId;
  /** The address of each peer. */
  readonly addresses: ReadonlyMap<NodeId, Address>;
  /** Raft's shortest election timeout. Reconnects are much more frequent. */
  readonly electionTimeoutMs: number;
  readonly randomInt: (limit: number) => number;
  /** Calls back when it is time to send frames. */
  readonly sendLater: (send: () => void) => void;
  readonly onMessage: (from: NodeId, message: RaftMessage) => void;
  /** Called after all messages that arrived together. */
  readonly onBatchEnd: () => void;
}

/**
 * The connections to the other nodes, one per direction: requests use the connection that this node
 * opened, replies the one on which the peer has last sent something. Nothing is sent twice and
 * messages that cannot be sent are dropped, because Raft repeats what matters.
 */
export class Peers {
  readonly #options: PeersOptions;
  readonly #links = new Map<NodeId, PeerLink>();
  /** Where the replies to each peer go. */
  readonly #incoming = new Map<NodeId, FrameWriter>();
  readonly #sockets = new Set<Socket>();
  readonly #requests = new RequestFrames();
  #listener: Listener | null = null;
  #repliesDropped = 0;

  constructor(options: PeersOptions) {
    this.#options = options;
    const owner: LinkOwner = {
      // Healing a partition closes its connections. They must be restored before an election
      // timeout.
      backOffMaxMs: Math.max(10, Math.min(100, options.electionTimeoutMs / 5)),
      randomInt: options.randomInt,
      sendLater: options.sendLater,
      onMessage: (from, value) => this.#deliver(from, value),
      onBatchEnd: options.onBatchEnd,
    };
    for (const [peer, address] of options.addresses) {
      this.#links.set(peer, new PeerLink(peer, address, owner));
    }
  }

  /** Number of messages dropped because there was no connection or it was too slow. */
  get dropped(): number {
    let sum = this.#repliesDropped;
    for (const link of this.#links.values()) sum += link.dropped;
    return sum;
  }

  /**
   * Listens and connects to the peers. Resolves with the port that it listens on.
   *
   * @throws Error if the port is not available
   */
  async open(port: Port, incarnation: number): Promise<number> {
    const hello = { hello: this.#options.id, incarnation };
    const listener = createServer({ noDelay: true }, (socket) => this.#accept(socket, hello));
    listener.maxConnections = CONNECTION_LIMIT;
    this.#listener = listener;
    const listensOn = await listen(listener, port);
    for (const link of this.#links.values()) link.open(hello);
    return listensOn;
  }

  /** Sends a message. Before `open`, a limited number of messages wait. */
  send(to: NodeId, message: RaftMessage): void {
    if (!isReply(message)) {
      this.#links.get(to)?.send(this.#requests.frameOf(message));
      return;
    }
    const writer = this.#incoming.get(to);
    if (writer === undefined || writer.congested) this.#repliesDropped += 1;
    else writer.write(message);
  }

  close(): void {
    this.#listener?.close();
    for (const link of this.#links.values()) link.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(socket: Socket, hello: Hello): void {
    const decoder = new FrameDecoder();
    const writer = new FrameWriter(socket, this.#options.sendLater);
    let peer: NodeId | null = null;
    this.#sockets.add(socket);
    // Shows the peer that it is connected to a node, not just to a proxy.
    writer.write(hello);
    socket.on('data', (chunk) => {
      try {
        for (const { value } of decoder.push(chunk)) {
          const isHello = peer === null;
          peer ??= this.#parsePeer(value);
          // The hello does not decide this: that of a dead connection may arrive after that of its
          // successor.
          this.#incoming.set(peer, writer);
          if (!isHello) this.#deliver(peer, value);
        }
      } catch {
        socket.destroy();
      }
      this.#options.onBatchEnd();
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      this.#sockets.delete(socket);
      if (peer !== null && this.#incoming.get(peer) === writer) this.#incoming.delete(peer);
    });
  }

  #parsePeer(value: unknown): NodeId {
    const id = parseHello(value)?.hello;
    if (typeof id === 'number' && this.#links.has(id)) return id;
    throw new Error("the first frame must be a peer's hello");
  }

  #deliver(from: NodeId, value: unknown): void {
    if (isRaftMessage(value)) this.#options.onMessage(from, value);
  }
}

/** The compiler checks that this list is complete. */
const MESSAGE_TYPES: Readonly<Record<RaftMessage['type'], true>> = {
  voteRequest: true,
  voteReply: true,
  preVoteRequest: true,
  preVoteReply: true,
  timeoutNow: true,
  readIndexRequest: true,
  readIndexReply: true,
  appendRequest: true,
  appendReply: true,
  snapshotRequest: true,
  snapshotReply: true,
};

/** Filters out hellos and messages that only newer versions know. */
function isRaftMessage(value: unknown): value is RaftMessage {
  if (typeof value !== 'object' || value === null || !('type' in value)) return false;
  return typeof value.type === 'string' && Object.hasOwn(MESSAGE_TYPES, value.type);
}
