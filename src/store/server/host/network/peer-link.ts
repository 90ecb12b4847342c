import { connect, type Socket } from 'node:net';
import type { NodeId } from '../../../raft/messages.ts';
import { FrameDecoder, FrameWriter, type Hello } from './frames.ts';

/** Maximum number of messages that wait for a connection. The oldest is dropped first. */
const QUEUE_LIMIT = 256;
const MIN_BACK_OFF_MS = 10;
const CONNECT_TIMEOUT_MS = 1000;

/** Where a peer listens. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** What a link needs from the node. */
export interface LinkOwner {
  /** Maximum delay between two attempts to connect, in ms. */
  readonly backOffMaxMs: number;
  randomInt(limit: number): number;
  sendLater(send: () => void): void;
  onMessage(from: NodeId, value: unknown): void;
  /** Called after all messages that arrived together. */
  onBatchEnd(): void;
}

/**
 * This node's connection to one peer. It sends requests on it and receives the replies. While the
 * link is open, it reconnects after every failure. A connection counts as working only after the
 * peer has sent something, because a proxy accepts connections even if the node behind it is dead.
 */
export class PeerLink {
  readonly #peer: NodeId;
  readonly #address: Address;
  readonly #owner: LinkOwner;
  readonly #queue: Buffer[] = [];
  #hello: Hello | null = null;
  #socket: Socket | null = null;
  #writer: FrameWriter | null = null;
  #retry: NodeJS.Timeout | null = null;
  #failures = 0;
  /** Number of dropped messages. */
  dropped = 0;

  constructor(peer: NodeId, address: Address, owner: LinkOwner) {
    this.#peer = peer;
    this.#address = address;
    this.#owner = owner;
  }

  /** Connects, and reconnects after every failure. */
  open(hello: Hello): void {
    this.#hello = hello;
    this.#connect(hello);
  }

  /** Sends a frame now, or when there is a connection. */
  send(frame: Buffer): void {
    const writer = this.#writer;
    if (writer !== null && !writer.congested) {
      writer.writeFrame(frame);
      return;
    }
    this.#queue.push(frame);
    if (this.#queue.length > QUEUE_LIMIT) {
      this.#queue.shift();
      this.dropped += 1;
    }
  }

  close(): void {
    this.#hello = null;
    if (this.#retry !== null) clearTimeout(this.#retry);
    this.#socket?.destroy();
  }

  #connect(hello: Hello): void {
    const socket = connect({ ...this.#address, noDelay: true });
    const decoder = new FrameDecoder();
    const connecting = setTimeout(() => socket.destroy(), CONNECT_TIMEOUT_MS);
    this.#socket = socket;
    socket.on('connect', () => {
      clearTimeout(connecting);
      const writer = new FrameWriter(socket, (send) => this.#owner.sendLater(send));
      writer.write(hello);
      this.#writer = writer;
      this.#sendQueued();
    });
    socket.on('drain', () => this.#sendQueued());
    socket.on('data', (chunk) => this.#receive(socket, decoder, chunk));
    // The error does not matter: 'close' follows and starts the next attempt.
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(connecting);
      this.#writer = null;
      this.#socket = null;
      if (this.#hello !== null) this.#connectLater(this.#hello);
    });
  }

  #sendQueued(): void {
    const writer = this.#writer;
    if (writer === null) return;
    while (!writer.congested) {
      const frame = this.#queue.shift();
      if (frame === undefined) return;
      writer.writeFrame(frame);
    }
  }

  #receive(socket: Socket, decoder: FrameDecoder, chunk: Buffer): void {
    this.#failures = 0;
    try {
      for (const { value } of decoder.push(chunk)) this.#owner.onMessage(this.#peer, value);
    } catch {
      socket.destroy();
    }
    this.#owner.onBatchEnd();
  }

  #connectLater(hello: Hello): void {
    const ceilingMs = Math.min(this.#owner.backOffMaxMs, MIN_BACK_OFF_MS * 2 ** this.#failures);
    this.#failures += 1;
    const delayMs = ceilingMs / 2 + this.#owner.randomInt(Math.ceil(ceilingMs / 2) + 1);
    this.#retry = setTimeout(() => this.#connect(hello), Math.min(delayMs, ceilingMs));
  }
}
