/**
 * The client API over HTTP and JSON, for people with curl and for clients that do not use frames.
 * All answers have the form `{"ok": true, "node", "value", "logIndex", "term"}` or `{"ok": false,
 * "node", "error", "definite", "message", "leader"?}`.
 *
 *     GET    /kv/<key>            a key without a value reads as null
 *     PUT    /kv/<key>            body: the value, any JSON
 *     DELETE /kv/<key>
 *     POST   /kv/<key>/cas        body: {"from": …, "to": …}
 *     POST   /kv/<key>/append     body: the value to add to the list
 *     POST   /sessions            opens a session; the value in the answer is its id
 *     GET    /status              role, term, indexes, clocks, links
 *     GET    /health
 *     POST   /admin/transfer      body: {"to": 2}, or none for the node with the most complete log
 *     POST   /admin/add-learner   body: {"node": 4}; gets the log but does not vote
 *     POST   /admin/promote       body: {"node": 4}; makes a learner a voter
 *     POST   /admin/remove        body: {"node": 3}; removes a voter or a learner
 *     POST   /admin/replace       body: {"node": 3, "by": 4}; replaces a voter by a learner
 *     POST   /admin/change        body: {"voters": [1, 4, 5]}; sets all voters at once
 *
 * An order is answered with 202 once it was started. GET /status shows whether it succeeded.
 *
 * A write in a session can be retried safely: send the headers `Splitbrain-Session` and
 * `Splitbrain-Seq`, the same for every attempt. A write without them is also applied at most once,
 * because no server repeats a request. But if there is no answer, the client cannot safely retry
 * it.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { messageOf } from '../../../../base/errors.ts';
import type { Command } from '../../../kv/command.ts';
import type {
  AdminOrder,
  AdminReply,
  ClientReply,
  ClientRequest,
  NodeId,
  Status,
} from '../../protocol.ts';
import { listen, type Port } from '../network/listen.ts';
import { makeRefusal, type RequestHandler } from '../network/parse-request.ts';
import { parseOrder } from './admin-routes.ts';
import { readJson, sendAdminReply, sendJson, sendReply } from './http-json.ts';
import { parseCommand, parseSession } from './http-routes.ts';

/**
 * A request without an answer from the server gets status 504 after this time. Its outcome is
 * unknown.
 */
const ANSWER_TIMEOUT_MS = 10_000;
const IN_FLIGHT_LIMIT = 1024;

/** The client's name if the `Splitbrain-Client` header is missing. */
const UNNAMED_CLIENT = 'http';

export interface HttpPortOptions {
  readonly id: NodeId;
  readonly onRequest: RequestHandler;
  readonly onBatchEnd: () => void;
  readonly beforeSend: () => void;
  readonly status: () => Status;
  readonly order: (order: AdminOrder) => AdminReply;
}

export class HttpPort {
  readonly #options: HttpPortOptions;
  readonly #server: Server;
  #inFlight = 0;

  constructor(options: HttpPortOptions) {
    this.#options = options;
    this.#server = createServer((request, response) => void this.#serve(request, response));
  }

  open(port: Port): Promise<number> {
    return listen(this.#server, port);
  }

  /**
   * Closes all connections, including those that wait for an answer. Resolves when none is left.
   */
  close(): Promise<void> {
    return new Promise((resolve) => {
      this.#server.close(() => resolve());
      this.#server.closeAllConnections();
    });
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { id } = this.#options;
    const url = request.url ?? '/';
    // `//` is not a valid URL, and nobody would catch an error thrown here.
    if (!URL.canParse(url, 'http://node'))
      return sendReply(response, makeRefusal(id, 'bad_request'));
    const path = new URL(url, 'http://node').pathname;
    if (request.method === 'GET' && path === '/health') {
      return sendJson(response, 200, { ok: true, node: id });
    }
    if (request.method === 'GET' && path === '/status') {
      return sendJson(response, 200, this.#options.status());
    }
    if (this.#inFlight >= IN_FLIGHT_LIMIT) return sendReply(response, makeRefusal(id, 'busy'));
    this.#inFlight += 1;
    try {
      const body = await readJson(request);
      const order = parseOrder(request.method, path, body);
      if (order !== null) return this.#order(order, response);
      const command = parseCommand(request.method ?? 'GET', path, body);
      await this.#run(command, request, response);
    } catch (error) {
      sendReply(response, toRefusal(id, error));
    } finally {
      this.#inFlight -= 1;
    }
  }

  #order(order: AdminOrder, response: ServerResponse): void {
    const reply = this.#options.order(order);
    this.#options.onBatchEnd();
    this.#options.beforeSend();
    sendAdminReply(response, reply);
  }

  async #run(command: Command, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const client = request.headers['splitbrain-client'];
    const clientHost = typeof client === 'string' ? client : UNNAMED_CLIENT;
    const reply = await this.#requestReply(clientHost, {
      ...parseSession(request.headers),
      command,
    });
    this.#options.beforeSend();
    if (reply !== null) return sendReply(response, reply);
    const message = `no answer within ${ANSWER_TIMEOUT_MS} ms; the outcome is unknown`;
    sendJson(response, 504, {
      ok: false,
      node: this.#options.id,
      error: 'timeout',
      definite: false,
      message,
    });
  }

  /** Null if the server does not answer in time. */
  #requestReply(clientHost: string, request: ClientRequest): Promise<ClientReply | null> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(null), ANSWER_TIMEOUT_MS);
      this.#options.onRequest(clientHost, request, (reply) => {
        clearTimeout(timer);
        resolve(reply);
      });
      this.#options.onBatchEnd();
    });
  }
}

function toRefusal(node: NodeId, error: unknown): ClientReply {
  const tooLarge = error instanceof RangeError;
  const message = messageOf(error);
  return makeRefusal(node, tooLarge ? 'too_large' : 'bad_request', message);
}
