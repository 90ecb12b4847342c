import type { Command, Value } from '../../../kv/command.ts';
import {
  CLIENT_ERRORS,
  type ClientErrorCode,
  type ClientReply,
  type ClientRequest,
  type NodeId,
} from '../../protocol.ts';

/** Passes a client's request to the server. `reply` is called at most once. */
export type RequestHandler = (
  clientHost: string,
  request: ClientRequest,
  reply: (reply: ClientReply) => void,
) => void;

/** Creates a refusal by the node itself, without asking its server. */
export function makeRefusal(node: NodeId, error: ClientErrorCode, detail?: string): ClientReply {
  const { definite, message } = CLIENT_ERRORS[error];
  return { ok: false, node, error, definite, message: detail ?? message };
}

/** A request is invalid. The message explains why. */
export class MalformedRequest extends Error {
  override readonly name = 'MalformedRequest';
}

/**
 * Parses a client's request. Ignores unknown fields.
 *
 * @throws MalformedRequest with a description of what is expected
 */
export function parseRequest(json: unknown): ClientRequest {
  const fields = parseObject(json, 'request');
  const { session, seq } = fields;
  const command = parseCommand(fields.command);
  // Not written with spreads, for speed: every client request passes through here.
  if (session === undefined)
    return seq === undefined ? { command } : { seq: parseCount(seq, 'seq'), command };
  const named = parseCount(session, 'session');
  if (seq === undefined) return { session: named, command };
  return { session: named, seq: parseCount(seq, 'seq'), command };
}

function parseCommand(json: unknown): Command {
  const fields = parseObject(json, 'command');
  const { op } = fields;
  switch (op) {
    case 'open':
      return { op };
    case 'get':
    case 'delete':
      return { op, key: parseKey(fields.key) };
    case 'put':
    case 'append':
      return { op, key: parseKey(fields.key), value: parseValue(fields, 'value') };
    case 'cas':
      return {
        op,
        key: parseKey(fields.key),
        from: parseValue(fields, 'from'),
        to: parseValue(fields, 'to'),
      };
    default:
      throw new MalformedRequest('command.op must be open, get, put, cas, delete or append');
  }
}

function parseObject(json: unknown, name: string): Record<string, unknown> {
  if (typeof json === 'object' && json !== null && !Array.isArray(json)) {
    return json as Record<string, unknown>;
  }
  throw new MalformedRequest(`${name} must be a JSON object`);
}

/** Parses a session or a sequence number. */
export function parseCount(json: unknown, name: string): number {
  if (typeof json === 'number' && Number.isSafeInteger(json) && json >= 0) return json;
  throw new MalformedRequest(`${name} must be an integer, at least 0`);
}

function parseKey(json: unknown): string {
  if (typeof json === 'string' && json !== '') return json;
  throw new MalformedRequest('command.key must be a non-empty string');
}

function parseValue(fields: Record<string, unknown>, name: string): Value {
  const value = fields[name];
  if (value === undefined) throw new MalformedRequest(`command.${name} is missing`);
  // It comes from JSON.parse, so it is a JSON value.
  return value as Value;
}
