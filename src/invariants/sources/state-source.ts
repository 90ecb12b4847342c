import type { NodeId } from '../../base/network.ts';
import type { TraceSource } from '../../contract/trace-check.ts';
import { findLogEnd, type RaftEvent, type RaftRole, type TraceRecord } from '../events.ts';
import { isRecord, simplifyName } from './message-fields.ts';

/** What a node says about itself. A missing field is unknown. */
export interface RaftState {
  readonly term: number;
  readonly votedFor?: NodeId | null;
  readonly role?: RaftRole;
  readonly lastIndex?: number;
  readonly lastTerm?: number;
  readonly commitIndex?: number;
  readonly commitTerm?: number;
  readonly lastApplied?: number;
  readonly stateHash?: string;
}

const STATE_LINE = /\braft-state (\{.*\})\s*$/;
const NUMBERS = ['term', 'lastIndex', 'lastTerm', 'commitIndex', 'commitTerm', 'lastApplied'];
const NAMES = [...NUMBERS, 'votedFor', 'role', 'stateHash'];
const ROLES: readonly string[] = ['follower', 'candidate', 'leader'];

/**
 * Reads a line such as `raft-state {"term":3,"votedFor":"n1"}`.
 *
 * @param findNode by its name, or by the number in its name
 * @returns null for any other line; a string that says what is wrong with a state line
 */
export function parseStateLine(
  line: string,
  findNode: (name: string | number) => NodeId | undefined,
): RaftState | string | null {
  const json = line.includes('raft-state') ? STATE_LINE.exec(line)?.[1] : undefined;
  if (json === undefined) return null;
  try {
    return readState(JSON.parse(json), findNode);
  } catch {
    return 'it is not JSON';
  }
}

/**
 * Reads the Raft state that a node has printed.
 *
 * @returns a string that says what is wrong with the object, if something is
 */
export function readState(
  given: unknown,
  findNode: (name: string | number) => NodeId | undefined,
): RaftState | string {
  if (!isRecord(given)) return 'it is not an object';
  const state: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(given)) {
    const name = NAMES.find((known) => simplifyName(known) === simplifyName(key));
    if (name === undefined) return `'${key}' is none of ${NAMES.join(', ')}`;
    if (value === undefined) continue;
    if (NUMBERS.includes(name) && !Number.isSafeInteger(value))
      return `${key} is not a whole number`;
    state[name] = name === 'stateHash' ? JSON.stringify(value) : value;
  }
  const { term, role, votedFor } = state;
  if (typeof term !== 'number') return 'it has no term';
  if (role !== undefined) {
    state.role = String(role)
      .toLowerCase()
      .replace(/^pre.?candidate$/, 'follower');
    if (!ROLES.includes(String(state.role))) return `role is none of ${ROLES.join(', ')}`;
  }
  if (votedFor === '' || votedFor === -1) state.votedFor = null;
  else if (votedFor !== undefined && votedFor !== null) {
    state.votedFor = findNode(typeof votedFor === 'number' ? votedFor : String(votedFor));
    if (state.votedFor === undefined)
      return `votedFor is ${JSON.stringify(votedFor)}, which is no node`;
  }
  const hasOneOfTwo = (state.lastIndex === undefined) !== (state.lastTerm === undefined);
  return hasOneOfTwo ? 'it needs both lastIndex and lastTerm, or neither' : { ...state, term };
}

/** Turns the states that one node reports into the events between them. */
export class StateSource {
  readonly #source: TraceSource;
  readonly #emit: (record: TraceRecord) => void;
  #incarnation = 0;
  #last: RaftState | null = null;
  #isStarting = false;
  #hasLostPower: boolean | undefined;
  /**
   * The last term in which `votedFor` was changed or cleared, so that it no longer shows the vote.
   */
  #overwrittenTerm: number | null = null;

  constructor(source: TraceSource, emit: (record: TraceRecord) => void) {
    this.#source = source;
    this.#emit = emit;
  }

  /** A new process begins, so its next state is what it found on its disk. */
  started(hasLostPower?: boolean): void {
    // The process before may have ended without a line.
    this.#hasLostPower = (this.#isStarting && this.#hasLostPower) || hasLostPower;
    this.#incarnation += 1;
    this.#isStarting = true;
  }

  report(state: RaftState): void {
    const { term, votedFor, role, commitIndex, commitTerm, lastApplied, stateHash } = state;
    const base = { source: this.#source, incarnation: this.#incarnation, term };
    const add = (event: RaftEvent) => this.#emit({ ...base, ...event });
    const last = this.#isStarting ? null : this.#last;
    const inTerm = last?.term === term ? last : null;
    const log = toLogFields(state);
    if (this.#isStarting) {
      const hasVote = votedFor !== undefined && this.#overwrittenTerm !== term;
      const power = this.#hasLostPower === undefined ? {} : { hasLostPower: this.#hasLostPower };
      add({ ev: 'start', ...(hasVote && { votedFor }), ...log, ...power });
    }
    if (inTerm === null) add({ ev: 'term' });
    if (votedFor !== undefined && votedFor !== inTerm?.votedFor) {
      if (typeof inTerm?.votedFor === 'number') this.#overwrittenTerm = term;
      const isCarried = this.#last?.term !== term && this.#last?.votedFor === votedFor;
      if (votedFor !== null)
        add({ ev: 'vote', voteTerm: term, votedFor, ...(isCarried && { isCarried }) });
    }
    if (
      role !== undefined &&
      role !== (role === 'follower' ? (last?.role ?? role) : inTerm?.role)
    ) {
      // A new leader may have appended an entry of its own term already.
      const hasOwnEntry = role === 'leader' && state.lastTerm === term;
      const before = inTerm?.role === 'candidate' ? toLogFields(inTerm) : null;
      add({ ev: 'role', role, ...(hasOwnEntry ? before : log) });
    }
    if (
      log !== null &&
      (log.lastIndex !== last?.lastIndex || log.lastTerm !== last.lastTerm || inTerm === null)
    ) {
      add({ ev: 'log', ...log });
    }
    if (commitIndex !== undefined && commitIndex > Math.max(0, last?.commitIndex ?? 0)) {
      add({
        ev: 'commit',
        index: commitIndex,
        ...(commitTerm !== undefined && { entryTerm: commitTerm }),
      });
    }
    if (lastApplied !== undefined && stateHash !== undefined && lastApplied !== last?.lastApplied) {
      add({ ev: 'apply', index: lastApplied, stateHash });
    }
    this.#isStarting = false;
    this.#last = { ...(inTerm ?? (last?.role && { role: last.role })), ...state };
  }
}

function toLogFields(state: RaftState): { lastIndex: number; lastTerm: number } | null {
  const end = findLogEnd(state);
  return end && { lastIndex: end.index, lastTerm: end.term };
}
