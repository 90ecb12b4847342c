import type { IncomingMessage, ServerResponse } from 'node:http';
import { MAX_REQUEST_BYTES } from '../../clients/request-check.ts';
import type { AdminErrorCode, AdminReply, ClientErrorCode, ClientReply } from '../../protocol.ts';
import { MalformedRequest } from '../network/parse-request.ts';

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

/** The status is 202, because the order was only started. */
export function sendAdminReply(response: ServerResponse, reply: AdminReply): void {
  sendJson(response, reply.ok ? 202 : ADMIN_STATUS_CODES[reply.error], reply);
}

export function sendReply(response: ServerResponse, reply: ClientReply): void {
  sendJson(response, reply.ok ? 200 : STATUS_CODES[reply.error], reply);
}

export function sendJson(response: ServerResponse, statusCode: number, value: unknown): void {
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
export async function readJson(request: IncomingMessage): Promise<unknown> {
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
