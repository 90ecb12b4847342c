/** Corrects the roles that the events of Raft show, by the terms in messages. */
import type { NodeId } from '../../base/network.ts';
import type { NodeMessage, RoleChange } from './node-records.ts';

/** A pre-vote and its answer may name a term that nobody has begun. */
const PRE_VOTE = /pre.?vote/i;

/**
 * A refusal promises nothing, so it is no event of Raft. But a node that sends one with a later
 * term follows in that term, and may show nothing else for a long time.
 */
export function addStepDowns(
  roles: readonly RoleChange[],
  messages: readonly NodeMessage[],
): readonly RoleChange[] {
  const known = new Map<NodeId, RoleChange>();
  const added: RoleChange[] = [];
  let next = 0;
  for (const { atNs, from: node, body } of messages) {
    for (let change = roles[next]; change && change.atNs <= atNs; change = roles[++next]) {
      known.set(change.node, change);
    }
    const own = known.get(node);
    const isTelling = own?.role === 'leader' ? !PRE_VOTE.test(body) : /"success":false/i.test(body);
    if (own === undefined || own.role === null || !isTelling) continue;
    const term = readTerm(body);
    if (!(term > own.term)) continue;
    const change = { atNs, node, role: 'follower', term } as const;
    added.push(change);
    known.set(node, change);
  }
  return [...roles, ...added].sort((a, b) => a.atNs - b.atNs);
}

/**
 * A node may step down without a message when a higher term arrives, so its role is unknown from
 * then on. If it goes on in its old term, the role lasts until its last message of that term.
 */
export function addUnknownRoles(
  roles: readonly RoleChange[],
  messages: readonly NodeMessage[],
): readonly RoleChange[] {
  if (roles.length === 0) return roles;
  const events = messages
    .filter(({ body }) => !PRE_VOTE.test(body))
    .flatMap(({ atNs, from, to, body, arrivalsNs }) => {
      const term = readTerm(body);
      const arrivals = (arrivalsNs ?? []).map((atNs) => ({ atNs, node: to, term, isSent: false }));
      return [{ atNs, node: from, term, isSent: true }, ...arrivals];
    });
  const known = new Map<NodeId, RoleChange>();
  const ends = new Map<RoleChange, RoleChange>();
  for (const event of [...roles, ...events].sort((a, b) => a.atNs - b.atNs)) {
    const { atNs, node, term } = event;
    const own = known.get(node);
    if ('role' in event) known.set(node, event);
    else if (own?.role) {
      const isEnd = ends.has(own)
        ? event.isSent && term === own.term
        : !event.isSent && term > own.term;
      if (isEnd) ends.set(own, { atNs, node, role: null, term: own.term });
    }
  }
  return [...roles, ...ends.values()].sort((a, b) => a.atNs - b.atNs);
}

/** NaN if a message has no term outside of its entries. */
function readTerm(body: string): number {
  return Number(/^[^[]*?"term":(\d+)/i.exec(body)?.[1]);
}
