import { connect, type Socket } from 'node:net';
import {
  FrameDecoder,
  FrameWriter,
  type Hello,
  parseHello,
} from '../../../store/server/host/network/frames.ts';
import type { ClientReply } from '../../../store/server/protocol.ts';
import type { StoreRequest } from '../client/store-client.ts';

/** An idle connection is closed after this time, because its client process may have ended. */
const IDLE_TIMEOUT_MS = 30_000;

/** How one request ended. */
export type RequestOutcome =
  | { readonly kind: 'reply'; readonly reply: ClientReply }
  /** The request was never sent, because the node did not say hello. */
  | { readonly kind: 'no_connection' }
  /** The request was sent, but the connection was lost before an answer came. */
  | { readonly kind: 'connection_lost' }
  /** The request was sent, but no answer came in time. */
  | { readonly kind: 'timeout' };

/** A request that has no reply yet. */
interface Waiting {
  readonly request: StoreRequest;
  isSent: boolean;
  readonly finish: (outcome: RequestOutcome) => void;
}

/**
 * One client process's connection to one node, through the proxy of its client host. Nothing is
 * sent before the node has said hello, because the proxy accepts connections even if the node is
 * dead.
 */
export class NodeConnection {
  readonly #socket: Socket;
  readonly #writer: FrameWriter;
  readonly #decoder = new FrameDecoder();
  readonly #waiting = new Map<number, Waiting>();
  readonly #hello: Hello;
  readonly #onSent: () => void;
  #nextId = 0;
  #isReady = false;
  #isClosed = false;

  /**
   * @param port on this machine's loopback
   * @param clientHost the name by which the client introduces itself
   * @param onSent called for every request that is sent
   */
  constructor(port: number, clientHost: string, onSent: () => void) {
    this.#hello = { hello: clientHost };
    this.#onSent = onSent;
    const socket = connect({ host: '127.0.0.1', port, noDelay: true });
    this.#socket = socket;
    this.#writer = new FrameWriter(socket, process.nextTick);
    socket.setTimeout(IDLE_TIMEOUT_MS, () => {
      if (this.#waiting.size === 0) socket.destroy();
    });
    socket.on('data', (chunk) => this.#receive(chunk));
    socket.on('error', () => {});
    socket.on('close', () => this.#onClose());
    // The node closed its side, so no more answers can come.
    socket.on('end', () => socket.destroy());
    // An open connection must not keep the harness alive.
    socket.unref();
  }

  get isClosed(): boolean {
    return this.#isClosed || this.#socket.destroyed;
  }

  request(request: StoreRequest, timeoutMs: number): Promise<RequestOutcome> {
    return new Promise((resolve) => {
      const id = this.#nextId++;
      const timer = setTimeout(() => {
        finish(waiting.isSent ? { kind: 'timeout' } : { kind: 'no_connection' });
      }, timeoutMs);
      const finish = (outcome: RequestOutcome): void => {
        clearTimeout(timer);
        this.#waiting.delete(id);
        resolve(outcome);
      };
      const waiting: Waiting = { request, isSent: false, finish };
      this.#waiting.set(id, waiting);
      if (this.#isReady) this.#send(id, waiting);
    });
  }

  close(): void {
    this.#socket.destroy();
  }

  #send(id: number, waiting: Waiting): void {
    waiting.isSent = true;
    this.#onSent();
    this.#writer.write({ id, ...waiting.request });
  }

  #receive(chunk: Buffer): void {
    try {
      for (const { value } of this.#decoder.push(chunk)) this.#take(value);
    } catch {
      this.#socket.destroy();
    }
  }

  #take(value: unknown): void {
    if (!this.#isReady) {
      if (parseHello(value) === null) throw new Error('the first frame is not a hello');
      this.#isReady = true;
      this.#writer.write(this.#hello);
      for (const [id, waiting] of this.#waiting) this.#send(id, waiting);
      return;
    }
    if (typeof value !== 'object' || value === null || !('id' in value)) return;
    const { id, ...reply } = value;
    // If the request is unknown, it has timed out.
    this.#waiting.get(id as number)?.finish({ kind: 'reply', reply: reply as ClientReply });
  }

  #onClose(): void {
    this.#isClosed = true;
    for (const { isSent, finish } of [...this.#waiting.values()]) {
      finish({ kind: isSent ? 'connection_lost' : 'no_connection' });
    }
  }
}
