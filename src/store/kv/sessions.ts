import type { KvResult } from './command.ts';
import type { KvRules } from './rules.ts';
import { canonical, HashedMap, hashText, type SetHash } from './state-hash.ts';

/** The state of one session. Immutable, because a capture may still hold it. */
export interface Session {
  readonly lastSeq: number;
  /** The result of command `lastSeq`, in case the client repeats it. */
  readonly lastResult: KvResult | null;
  /** The replicated time of its last command, in ms since 1970. */
  readonly usedAt: number;
  /** The session expires if it is not used for this long; null: it never does. */
  readonly timeoutMs: number | null;
}

/**
 * Client sessions (§8; thesis 6.3). They store the last result of each client, so that a repeated
 * command is applied only once. They are part of the replicated state, like the keys. A client may
 * have only one command in progress. Its sequence numbers start at 1.
 *
 * A session expires if it is not used for its timeout. That is measured in replicated time: the
 * latest time that a leader has written into a log entry so far. No server uses its own clock, so
 * all servers expire a session at the same entry. If a leader's clock is slow, the time does not go
 * back. If it is fast, sessions expire early. That is safe: the client learns that its session is
 * unknown, and its command is not applied.
 */
export class Sessions {
  readonly #rules: KvRules;
  readonly #sessions: HashedMap<number, Session>;
  readonly #expiries = new SessionExpiries();
  #timeMs = 0;

  constructor(hash: SetHash, rules: KvRules) {
    this.#rules = rules;
    this.#sessions = new HashedMap(hash, (id, session) => hashText(serializeSession(id, session)));
  }

  /** The replicated time, in ms since 1970. */
  get timeMs(): number {
    return this.#timeMs;
  }

  get checksum(): number {
    return this.#sessions.checksum;
  }

  /** Advances the replicated time to that of a leader. Removes expired sessions once per minute. */
  advanceTime(atMs: number): void {
    const timeMs = this.#rules.replicatedTimeMs(this.#timeMs, atMs);
    if (timeMs === this.#timeMs) return;
    const isSweepDue = isNewMinute(this.#timeMs, timeMs);
    this.#timeMs = timeMs;
    if (!isSweepDue) return;
    for (const id of this.#expiries.upTo(timeMs)) {
      const session = this.#sessions.get(id);
      if (session !== undefined && this.#hasExpired(session)) this.#expire(id, session);
    }
  }

  /** Restores the replicated time from a snapshot. */
  restoreTime(timeMs: number): void {
    this.#timeMs = timeMs;
  }

  /** Opens a session. Its id is the log index of the `open` command. */
  open(id: number, timeoutMs: number | null): void {
    this.restore(id, { lastSeq: 0, lastResult: null, usedAt: this.#timeMs, timeoutMs });
  }

  /** Restores a session from a snapshot. */
  restore(id: number, session: Session): void {
    this.#expiries.move(id, computeExpiryMs(this.#sessions.get(id)), computeExpiryMs(session));
    this.#sessions.set(id, session);
  }

  /** All current sessions by id. They do not change until `release()`. */
  capture(): IterableIterator<[number, Session]> {
    return this.#sessions.capture();
  }

  release(): void {
    this.#sessions.release();
  }

  /**
   * Calls `apply` for a new command, and returns the stored result for a repeated one. Refuses
   * commands that are older than that, and those of unknown or expired sessions.
   */
  applyOnce(id: number, seq: number, apply: () => KvResult): KvResult {
    const rules = this.#rules;
    const session = this.#openSession(id);
    if (session === undefined) {
      return rules.refusesUnknownSession ? { ok: false, error: 'unknown_session' } : apply();
    }
    const { lastSeq, lastResult, timeoutMs } = session;
    if (rules.refusesSequence(seq, lastSeq)) return { ok: false, error: 'stale_sequence' };
    const isRepeated = rules.repeatsAnswer(seq, lastSeq) && lastResult !== null;
    const result = isRepeated ? rules.repeatedAnswer(lastResult) : apply();
    this.restore(id, { lastSeq: seq, lastResult: result, usedAt: this.#timeMs, timeoutMs });
    return result;
  }

  /** The session with this id, unless it is unknown or has expired. Removes an expired session. */
  #openSession(id: number): Session | undefined {
    const session = this.#sessions.get(id);
    if (session === undefined || !this.#hasExpired(session)) return session;
    this.#expire(id, session);
    return undefined;
  }

  #hasExpired(session: Session): boolean {
    return this.#rules.hasExpired(computeExpiryMs(session), this.#timeMs);
  }

  #expire(id: number, session: Session): void {
    this.#expiries.move(id, computeExpiryMs(session), null);
    this.#sessions.delete(id);
  }
}

/** When the session expires if it is not used again; null if it never does or does not exist. */
function computeExpiryMs(session: Session | undefined): number | null {
  if (session === undefined || session.timeoutMs === null) return null;
  return session.usedAt + session.timeoutMs;
}

function serializeSession(id: number, { lastSeq, lastResult, usedAt, timeoutMs }: Session): string {
  const answer = lastResult === null ? '' : answerText(lastResult);
  return `s ${id} ${lastSeq} ${usedAt} ${timeoutMs} ${answer}`;
}

/** Written by hand, because every server does this for every command. */
function answerText(result: KvResult): string {
  return result.ok ? `= ${canonical(result.value)}` : `! ${result.error}`;
}

const MINUTE_MS = 60_000;

/**
 * Groups sessions by the minute of replicated time in which they expire, so that expired sessions
 * are found without a search through all of them. Using a session moves it to another minute at
 * most once per minute. Snapshots do not contain this, because it follows from the sessions.
 */
export class SessionExpiries {
  readonly #idsByMinute = new Map<number, Set<number>>();

  /** Changes when a session expires. Null: never, or the session does not exist. */
  move(id: number, fromMs: number | null, toMs: number | null): void {
    const from = fromMs === null ? null : toMinute(fromMs);
    const to = toMs === null ? null : toMinute(toMs);
    if (from === to) return;
    if (from !== null) this.#remove(id, from);
    if (to === null) return;
    const ids = this.#idsByMinute.get(to);
    if (ids === undefined) this.#idsByMinute.set(to, new Set([id]));
    else ids.add(id);
  }

  /** The sessions that expire in the minute of `timeMs` or earlier. */
  upTo(timeMs: number): number[] {
    const last = toMinute(timeMs);
    return [...this.#idsByMinute].flatMap(([minute, ids]) => (minute <= last ? [...ids] : []));
  }

  #remove(id: number, minute: number): void {
    const ids = this.#idsByMinute.get(minute);
    ids?.delete(id);
    if (ids?.size === 0) this.#idsByMinute.delete(minute);
  }
}

/** Whether a new minute starts after `beforeMs` and not after `afterMs`. */
export function isNewMinute(beforeMs: number, afterMs: number): boolean {
  return toMinute(afterMs) > toMinute(beforeMs);
}

function toMinute(timeMs: number): number {
  return Math.floor(timeMs / MINUTE_MS);
}
