import type { AdminOrder } from '../../protocol.ts';
import { MalformedRequest } from '../network/parse-request.ts';

/** The expected body of each order. */
const BODIES = {
  transfer: '{"to": <node>}, or nothing',
  'add-learner': '{"node": <node>}',
  promote: '{"node": <node>}',
  remove: '{"node": <node>}',
  replace: '{"node": <voter>, "by": <learner>}',
  change: '{"voters": [<node>, …]}',
} as const;

type Action = keyof typeof BODIES;

/**
 * Parses an order from its path and body.
 *
 * @returns null if the path does not belong to an order
 * @throws MalformedRequest if the body is not valid for the order
 */
export function parseOrder(
  method: string | undefined,
  path: string,
  body: unknown,
): AdminOrder | null {
  const action = path.startsWith('/admin/') ? path.slice('/admin/'.length) : '';
  if (method !== 'POST' || !isAction(action)) return null;
  const fields = toFields(body);
  const has = (...names: readonly string[]) => fields !== null && names.every((n) => n in fields);
  const node = (name: string) => parseNode(fields?.[name], name);
  switch (action) {
    case 'transfer':
      if (body === undefined || body === null) return { type: action, to: null };
      if (has('to')) return { type: action, to: node('to') };
      break;
    case 'add-learner':
      if (has('node')) return { type: 'addLearner', node: node('node') };
      break;
    case 'promote':
    case 'remove':
      if (has('node')) return { type: action, node: node('node') };
      break;
    case 'replace':
      if (has('node', 'by')) return { type: action, node: node('node'), by: node('by') };
      break;
    case 'change':
      if (Array.isArray(fields?.voters)) {
        const voters = fields.voters.map((each, i) => parseNode(each, `voters[${i}]`));
        return { type: 'setVoters', voters };
      }
  }
  throw new MalformedRequest(`the body must be ${BODIES[action]}`);
}

function parseNode(json: unknown, name: string): number {
  if (typeof json === 'number' && Number.isSafeInteger(json) && json >= 1) return json;
  throw new MalformedRequest(`${name} must be a node's number, an integer from 1`);
}

/** Encodes an order as path and body, for `parseOrder`. */
export function encodeOrder(order: AdminOrder): { readonly path: string; readonly body: unknown } {
  switch (order.type) {
    case 'transfer':
      return { path: toPath('transfer'), body: order.to === null ? null : { to: order.to } };
    case 'addLearner':
      return { path: toPath('add-learner'), body: { node: order.node } };
    case 'promote':
    case 'remove':
      return { path: toPath(order.type), body: { node: order.node } };
    case 'replace':
      return { path: toPath('replace'), body: { node: order.node, by: order.by } };
    case 'setVoters':
      return { path: toPath('change'), body: { voters: order.voters } };
  }
}

function toPath(action: Action): string {
  return `/admin/${action}`;
}

function isAction(text: string): text is Action {
  return Object.hasOwn(BODIES, text);
}

function toFields(body: unknown): Readonly<Record<string, unknown>> | null {
  return typeof body === 'object' && body !== null ? (body as Record<string, unknown>) : null;
}
