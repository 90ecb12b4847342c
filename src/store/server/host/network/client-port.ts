import { createServer, type Server as Listener, type Socket } from 'node:net';
import { MAX_REQUEST_BYTES } from '../../clients/request-check.ts';
import type { ClientReply, ClientRequest, NodeId } from '../../protocol.ts';
import {
  encodeJsonFrame,
  type Frame,
  FrameDecoder,
  FrameWriter,
  type Hello,
  parseHello,
} from './frames.ts';
import { listen, type Port } from './listen.ts';
import {
  MalformedRequest,
  makeRefusal,
  parseRequest,
  type RequestHandler,
} from './parse-request.ts';

/** Maximum number of unanswered requests on one connection. Further ones are refused as `busy`. */
const IN_FLIGHT_LIMIT = 1024;
const CONNECTION_LIMIT = 4096;

/** What the port for clients asks of its server. */
export interface ClientPortOptions {
  readonly id: NodeId;
  /** Calls back when it is time to send frames. */
  readonly sendLater: (send: () => void) => void;
  readonly onRequest: RequestHandler;
  /** Called after all requests that arrived together. */
  readonly onBatchEnd: () => void;
}

/**
 * The client API over frames, for clients that send many requests.
 *
 * The node speaks first, `{hello: 1, incarnation: 3}`, so that a client knows that it is connected
 * to a node, not just to a proxy. The client answers with the name of its machine, `{hello: 'c1'}`.
 * Then come requests, `{id, ...ClientRequest}`, and replies in any order, `{id, ...ClientReply}`.
 * The client chooses the ids.
 */
export class ClientPort {
  readonly #options: ClientPortOptions;
  readonly #sockets = new Set<Socket>();
  #listener: Listener | null = null;

  constructor(options: ClientPortOptions) {
    this.#options = options;
  }

  /**
   * Listens. Resolves with the port.
   *
   * @throws Error if the port is not available
   */
  open(port: Port, incarnation: number): Promise<number> {
    const hello = { hello: this.#options.id, incarnation };
    const listener = createServer({ noDelay: true }, (socket) => this.#accept(socket, hello));
    listener.maxConnections = CONNECTION_LIMIT;
    this.#listener = listener;
    return listen(listener, port);
  }

  close(): void {
    this.#listener?.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(socket: Socket, hello: Hello): void {
    const decoder = new FrameDecoder();
    const writer = new FrameWriter(socket, this.#options.sendLater);
    const connection = new ClientConnection(this.#options, writer);
    this.#sockets.add(socket);
    writer.write(hello);
    socket.on('data', (chunk) => {
      try {
        for (const frame of decoder.push(chunk)) connection.handleFrame(frame);
      } catch {
        socket.destroy();
      }
      this.#options.onBatchEnd();
    });
    socket.on('error', () => {});
    socket.on('close', () => this.#sockets.delete(socket));
  }
}

/** The connection of one client: its name and its number of unanswered requests. */
class ClientConnection {
  readonly #options: ClientPortOptions;
  readonly #writer: FrameWriter;
  #clientHost: string | null = null;
  #inFlight = 0;

  constructor(options: ClientPortOptions, writer: FrameWriter) {
    this.#options = options;
    this.#writer = writer;
  }

  /** @throws Error if the frame cannot be answered, because the hello or the id is missing */
  handleFrame({ value, bytes }: Frame): void {
    if (this.#clientHost === null) {
      const name = parseHello(value)?.hello;
      if (typeof name !== 'string') throw new Error("the first frame must be a client's hello");
      this.#clientHost = name;
      return;
    }
    const id = requestId(value);
    // A reply is a non-empty object, so its JSON can follow the id.
    const sendReply = (reply: ClientReply): void =>
      this.#writer.writeFrame(
        encodeJsonFrame(`{"id":${JSON.stringify(id)},${JSON.stringify(reply).slice(1)}`),
      );
    const node = this.#options.id;
    if (bytes > MAX_REQUEST_BYTES) return sendReply(makeRefusal(node, 'too_large'));
    if (this.#inFlight >= IN_FLIGHT_LIMIT) return sendReply(makeRefusal(node, 'busy'));
    try {
      this.#ask(this.#clientHost, parseRequest(value), sendReply);
    } catch (error) {
      if (!(error instanceof MalformedRequest)) throw error;
      sendReply(makeRefusal(node, 'bad_request', error.message));
    }
  }

  #ask(clientHost: string, request: ClientRequest, sendReply: (reply: ClientReply) => void): void {
    this.#inFlight += 1;
    this.#options.onRequest(clientHost, request, (reply) => {
      this.#inFlight -= 1;
      sendReply(reply);
    });
  }
}

function requestId(value: unknown): number | string {
  if (typeof value === 'object' && value !== null && 'id' in value) {
    if (typeof value.id === 'number' || typeof value.id === 'string') return value.id;
  }
  throw new Error('a request has no id');
}
