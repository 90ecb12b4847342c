import type { IncomingHttpHeaders } from 'node:http';
import type { Command } from '../../../kv/command.ts';
import { MalformedRequest, parseCount, parseRequest } from '../network/parse-request.ts';

const ROUTES =
  'GET|PUT|DELETE /kv/<key>, POST /kv/<key>/cas, POST /kv/<key>/append, POST /sessions, ' +
  'POST /admin/transfer|add-learner|promote|remove|replace|change, GET /status, GET /health';

export function parseCommand(method: string, path: string, body: unknown): Command {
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
      return { ...(typeof body === 'object' ? body : {}), op: 'cas', key };
    default:
      throw unknownRoute(action.split(' ')[0] ?? '', path);
  }
}

export function parseSession(headers: IncomingHttpHeaders): { session?: number; seq?: number } {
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
