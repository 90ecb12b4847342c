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
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type Server,
  type ServerResponse,
} from 'node:http';
import { messageOf } from '../../../../base/errors.ts';
import type { Command } from '../../../kv/command.ts';
import { MAX_REQUEST_BYTES } from '../../clients/request-check.ts';
import type {
  AdminErrorCode,
  AdminOrder,
  AdminReply,
  ClientErrorCode,
  ClientReply,
  ClientRequest,
  NodeId,
  Status,
} from '../../protocol.ts';
import { listen, type Port } from '../network/listen.ts';
import {
  MalformedRequest,
  makeRefusal,
  parseCount,
  parseRequest,
  type RequestHandler,
} from '../network/parse-request.ts';
import { parseOrder } from './admin-routes.ts';

/**
 * A request without an answer from the server gets status 504 after this time. Its outcome is
 * unknown.
 */
const ANSWER_TIMEOUT_MS = 10_000;
const IN_FLIGHT_LIMIT = 1024;

/** The client's name if the `Splitbrain-Client` header is missing. */
const UNNAMED_CLIENT = 'http';

const ROUTES =
  'GET|PUT|DELETE /kv/<key>, POST /kv/<key>/cas, POST /kv/<key>/append, POST /sessions, ' +
  'POST /admin/transfer|add-learner|promote|remove|replace|change, GET /status, GET /health';

/** The HTTP status code of each refusal. */
const STATUS_CODES: Readonly<Record<ClientErrorCode, number>> = {
  bad_request: 400,
  mismatch: 412,
  stale_sequence: 409,
  superseded: 409,
  unknown_session: 409,
  too_large: 413,
  // Not 421 (misdirected request): fetch would silently retry it on the same node.
  not_leader: 503,
  busy: 503,
  leadership_lost: 503,
};

const ADMIN_STATUS_CODES: Readonly<Record<AdminErrorCode, number>> = {
  not_leader: 503,
  unknown_target: 400,
  unknown_node: 400,
  not_voter: 409,
  transfer_in_progress: 409,
  handing_over: 503,
  change_in_progress: 409,
  not_ready: 503,
  not_caught_up: 409,
  unreachable: 409,
  already_voter: 409,
  already_learner: 409,
  not_learner: 409,
  not_member: 409,
  last_voter: 409,
  unchanged: 409,
};

/** What the HTTP port asks of its server. */
export interface HttpPortOptions {
  readonly id: NodeId;
  readonly onRequest: RequestHandler;
  readonly onBatchEnd: () => void;
  readonly beforeSend: () => void;
  readonly status: () => Status;
  readonly order: (order: AdminOrder) => AdminReply;
}

/** Serves the HTTP API of one node. */
export class HttpPort {
  readonly #options: HttpPortOptions;
  readonly #server: Server;
  #inFlight = 0;

  constructor(options: HttpPortOptions) {
    this.#options = options;
    this.#server = createServer((request, response) => void this.#serve(request, response));
  }

  /**
   * Listens. Resolves with the port.
   *
   * @throws Error if the port is not available
   */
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

/**
 * Parses the command from method, path and body.
 *
 * @throws MalformedRequest if there is no such command
 */
function parseCommand(method: string, path: string, body: unknown): Command {
  const [folder, key, action, ...more] = path.slice(1).split('/').map(decodePart);
  if (method === 'POST' && path === '/sessions') return { op: 'open' };
  if (folder !== 'kv' || key === undefined || more.length > 0) throw unknownRoute(method, path);
  return parseRequest({ command: toCommand(`${method} ${action ?? ''}`, key, body, path) }).command;
}

function toCommand(action: string, key: string, body: unknown, path: string): object {
  switch (action) {
    case 'GET ':
      return { op: 'get', key };
    case 'PUT ':
      return { op: 'put', key, value: body };
    case 'DELETE ':
      return { op: 'delete', key };
    case 'POST append':
      return { op: 'append', key, value: body };
    case 'POST cas':
      return { ...(typeof body === 'object' && body), op: 'cas', key };
    default:
      throw unknownRoute(action.split(' ')[0] ?? '', path);
  }
}

/**
 * Parses the session and sequence number from the headers, if there are any.
 *
 * @throws MalformedRequest if one of them is missing or invalid
 */
function parseSession(headers: IncomingHttpHeaders): { session?: number; seq?: number } {
  const session = headers['splitbrain-session'];
  const seq = headers['splitbrain-seq'];
  if (session === undefined && seq === undefined) return {};
  if (session === undefined || seq === undefined) {
    throw new MalformedRequest('Splitbrain-Session and Splitbrain-Seq must be used together');
  }
  return {
    session: parseCount(Number(session), 'Splitbrain-Session'),
    seq: parseCount(Number(seq), 'Splitbrain-Seq'),
  };
}

function decodePart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw new MalformedRequest(`'${part}' is not valid URL encoding`);
  }
}

function unknownRoute(method: string, path: string): MalformedRequest {
  return new MalformedRequest(`${method} ${path} does not exist; available: ${ROUTES}`);
}

/** Sends the answer to an order. The status is 202, because the order was only started. */
function sendAdminReply(response: ServerResponse, reply: AdminReply): void {
  sendJson(response, reply.ok ? 202 : ADMIN_STATUS_CODES[reply.error], reply);
}

/** Sends a server's reply with the matching status code. */
function sendReply(response: ServerResponse, reply: ClientReply): void {
  sendJson(response, reply.ok ? 200 : STATUS_CODES[reply.error], reply);
}

function sendJson(response: ServerResponse, statusCode: number, value: unknown): void {
  const body = `${JSON.stringify(value)}\n`;
  response.writeHead(statusCode, {
    'content-type': 'application/json; charset=utf-8',
    'content-length': Buffer.byteLength(body),
  });
  response.end(body);
}

/**
 * Reads the body as JSON; undefined if it is empty.
 *
 * @throws RangeError if it is over the size limit
 * @throws MalformedRequest if it is not valid JSON
 */
async function readJson(request: IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    // Read to the end: the client would see an early answer as a broken connection.
    if (bytes <= MAX_REQUEST_BYTES) chunks.push(chunk);
  }
  if (bytes > MAX_REQUEST_BYTES) {
    throw new RangeError(`the body has ${bytes} bytes; the limit is ${MAX_REQUEST_BYTES}`);
  }
  const text = Buffer.concat(chunks).toString('utf8');
  if (text.trim() === '') return undefined;
  try {
    return JSON.parse(text);
  } catch {
    throw new MalformedRequest(`the body is not valid JSON; a string needs quotes: '"text"'`);
  }
}
