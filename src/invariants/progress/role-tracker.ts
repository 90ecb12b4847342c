import type { NodeId } from '../../base/network.ts';
import { isUnclear, type RaftRole, type TraceLine } from '../events.ts';

/** A node's role, as far as its events show. */
export interface KnownRole {
  /** Null after a start or an unclear message, until it shows one. */
  readonly role: RaftRole | null;
  readonly term: number;
  readonly isRestart?: true;
}

/** What the events so far show of one node. */
interface NodeRole extends KnownRole {
  readonly role: RaftRole;
  /** False after a restart whose event does not show the term on the node's disk. */
  readonly isTermCertain: boolean;
  /** The term of its last `term` event. */
  readonly promisedTerm: number;
}

/** Follows the roles and terms of nodes through the events of one source and one Raft group. */
export class RoleTracker {
  readonly #nodes = new Map<NodeId, NodeRole>();
  /** The nodes that have shown no role since then. */
  readonly #hidden = new Set<NodeId>();
  readonly #onChange: (node: NodeId, role: KnownRole) => void;

  /** @param onChange may be called several times for one moment; the last call counts */
  constructor(onChange: (node: NodeId, role: KnownRole) => void) {
    this.#onChange = onChange;
  }

  add(line: TraceLine): void {
    if (line.ev === 'unread' && line.mayBe.includes('election') && !this.#hidden.has(line.node)) {
      this.#hidden.add(line.node);
      this.#onChange(line.node, { role: null, term: line.term });
    }
    // A server that failed to start has no term, and a broken promise is no event of the node.
    if (line.incarnation === 0 || isUnclear(line) || line.ev === 'brokenPromise') return;
    const known = this.#nodes.get(line.node);
    const next = findNextRole(known, line);
    if (next === undefined) return;
    this.#nodes.set(line.node, next);
    // A term alone does not show a role.
    if (line.ev === 'term' && this.#hidden.has(line.node)) return;
    const { role, term } = next;
    const isRestart = line.ev === 'start' && known !== undefined;
    // Messages do not show when a program has read its state.
    if (line.ev === 'start' && line.source === 'messages') {
      this.#hidden.add(line.node);
      this.#onChange(line.node, { role: null, term, ...(isRestart && { isRestart }) });
      return;
    }
    const isNew = isRestart || role !== known?.role || term !== known.term;
    if (this.#hidden.delete(line.node) || isNew)
      this.#onChange(line.node, { role, term, ...(isRestart && { isRestart }) });
  }
}

function findNextRole(known: NodeRole | undefined, line: TraceLine): NodeRole | undefined {
  const { term, ev } = line;
  const isFromMessages = line.source === 'messages';
  const promisedTerm = ev === 'term' ? term : (known?.promisedTerm ?? 0);
  const enter = (role: RaftRole): NodeRole => ({ role, term, isTermCertain: true, promisedTerm });
  // These events of messages have only the term that the node has promised. It may be in a later
  // one.
  if (isFromMessages && (ev === 'start' || (ev === 'role' && line.role === 'follower'))) {
    const isTermCertain = ev !== 'start' && known?.isTermCertain === true;
    const shown = Math.max(term, known?.term ?? term);
    return { role: 'follower', term: shown, isTermCertain, promisedTerm };
  }
  if (ev === 'start') return enter('follower');
  if (known === undefined) return ev === 'role' ? enter(line.role) : undefined;
  // A thread may send a message of an earlier term late.
  const isLate = isFromMessages && known.isTermCertain && term < known.term;
  if (ev === 'role') return isLate ? known : enter(line.role);
  const hasFallen = ev === 'term' && term < known.promisedTerm;
  if (term > known.term || hasFallen || !known.isTermCertain) return enter('follower');
  return promisedTerm === known.promisedTerm ? known : { ...known, promisedTerm };
}
