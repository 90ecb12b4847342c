import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isNewMinute, SessionExpiries } from './sessions.ts';
import { KvStore } from './store.ts';

const MINUTE = 60_000;
const START = 1_700_000_000_000;
const appendOne = { op: 'append', key: 'x', value: 1 } as const;
const UNKNOWN = { ok: false, error: 'unknown_session' };

/** A store whose commands carry the leader's time. */
class Replica {
  readonly store: KvStore;
  #index: number;

  constructor(store = new KvStore(), index = 0) {
    this.store = store;
    this.#index = index;
  }

  /** Opens a session with a timeout of ten minutes. */
  open(at: number): number {
    this.#index += 1;
    const command = { op: 'open' } as const;
    this.store.apply(this.#index, { command, at, timeoutMs: 10 * MINUTE });
    return this.#index;
  }

  append(session: number, seq: number, at: number): unknown {
    this.#index += 1;
    return this.store.apply(this.#index, { session, seq, command: appendOne, at });
  }

  /** A server that was restored from a snapshot of this one. */
  copied(): Replica {
    const capture = this.store.capture();
    return new Replica(KvStore.restore(capture.next(1_000) ?? []), this.#index);
  }
}

describe('thesis 6.3: sessions expire by the replicated time', () => {
  it('a session that was not used for its timeout is unknown', () => {
    const replica = new Replica();
    const session = replica.open(START);
    expect(replica.append(session, 1, START + 10 * MINUTE)).toMatchObject({ ok: true });
    expect(replica.append(session, 2, START + 20 * MINUTE + 1)).toEqual(UNKNOWN);
    expect(replica.store.get('x')).toEqual([1]);
  });

  it('repeating a command keeps a session alive and does not apply the command again', () => {
    const replica = new Replica();
    const session = replica.open(START);
    for (let minute = 0; minute < 60; minute += 9) {
      const result = replica.append(session, 1, START + minute * MINUTE);
      expect(result).toMatchObject({ ok: true });
    }
    expect(replica.store.get('x')).toEqual([1]);
  });

  it('an expired session stays expired for a leader with a slow clock', () => {
    const replica = new Replica();
    const session = replica.open(START);
    replica.open(START + 11 * MINUTE);
    expect(replica.append(session, 1, START)).toEqual(UNKNOWN);
  });

  it('the replicated time does not go back with a leader’s clock', () => {
    const replica = new Replica();
    replica.open(START + 20 * MINUTE);
    const later = replica.open(START);
    expect(replica.append(later, 1, START + 29 * MINUTE)).toMatchObject({ ok: true });
    expect(replica.append(later, 2, START + 40 * MINUTE)).toEqual(UNKNOWN);
  });

  it('unused sessions are removed at the same entry on every server', () => {
    const first = new Replica();
    const other = new Replica();
    const left = [first, other].map((replica) => {
      for (let i = 0; i < 5; i++) replica.open(START + i);
      replica.open(START + 12 * MINUTE);
      return replica.copied().store.stateHash;
    });
    const only = new Replica(new KvStore(), 5);
    only.open(START + 12 * MINUTE);
    expect(left).toEqual([only.store.stateHash, only.store.stateHash]);
  });

  it('sessions that expire during a capture are still in it', () => {
    const replica = new Replica();
    const session = replica.open(START);
    replica.append(session, 1, START);
    const { stateHash } = replica.store;
    const capture = replica.store.capture();
    replica.open(START + 12 * MINUTE);
    expect(replica.append(session, 2, START + 12 * MINUTE)).toEqual(UNKNOWN);
    const before = KvStore.restore(capture.next(1_000) ?? []);
    expect(before.stateHash).toBe(stateHash);
    capture.release();
    expect(replica.append(session, 2, START + 12 * MINUTE)).toEqual(UNKNOWN);
  });

  it('a snapshot contains the replicated time and when each session was last used', () => {
    const replica = new Replica();
    const session = replica.open(START);
    replica.open(START + 9 * MINUTE);
    const copy = replica.copied();
    for (const other of [replica, copy]) {
      expect(other.append(session, 1, START)).toMatchObject({ ok: true });
      expect(other.append(session, 2, START + 19 * MINUTE)).toMatchObject({ ok: true });
      expect(other.append(session, 3, START + 30 * MINUTE)).toEqual(UNKNOWN);
    }
    expect(copy.store.stateHash).toBe(replica.store.stateHash);
  });

  it('commands need no time, and sessions need no timeout', () => {
    const store = new KvStore();
    store.apply(1, { command: { op: 'open' } });
    store.apply(2, { command: { op: 'open' }, at: START, timeoutMs: MINUTE });
    store.apply(3, { command: appendOne, at: START + 99 * MINUTE });
    const ask = (session: number) => store.apply(4, { session, seq: 1, command: appendOne });
    expect([ask(1), ask(2)]).toMatchObject([{ ok: true }, UNKNOWN]);
  });
});

const SEED = 20_260_107;

describe('session expiry by minute', () => {
  it('finds only the sessions that have expired', () => {
    const expiries = new SessionExpiries();
    for (let id = 1; id <= 1000; id++) expiries.move(id, null, START + id * MINUTE);
    expiries.move(1, START + MINUTE, START + 500 * MINUTE);
    expiries.move(2, START + 2 * MINUTE, null);
    expiries.move(3, START + 3 * MINUTE, START + 3 * MINUTE + 1);
    expect(expiries.upTo(START + 5 * MINUTE)).toEqual([3, 4, 5]);
    for (const id of [3, 4, 5]) expiries.move(id, START + id * MINUTE, null);
    expect(expiries.upTo(START + 5 * MINUTE)).toEqual([]);
  });

  it('detects when a new minute starts', () => {
    expect(isNewMinute(0, MINUTE - 1)).toBe(false);
    expect(isNewMinute(MINUTE - 1, MINUTE)).toBe(true);
    expect(isNewMinute(MINUTE, MINUTE)).toBe(false);
  });
});

/** Commands for a store: how much time passes, and whether a session is opened or used. */
const steps = fc.array(
  fc.record({
    afterMs: fc.oneof(fc.nat({ max: 5_000 }), fc.nat({ max: 3 * MINUTE })),
    timeoutMs: fc.constantFrom(0, 30_000, 2 * MINUTE, 10 * MINUTE),
    uses: fc.option(fc.nat()),
  }),
  { maxLength: 40 },
);

/** A naive version: looks at all sessions every minute. */
class Naive {
  readonly sessions = new Map<number, { usedAt: number; timeoutMs: number }>();
  #timeMs = 0;

  advanceTime(timeMs: number): void {
    const isMinute = Math.floor(timeMs / MINUTE) > Math.floor(this.#timeMs / MINUTE);
    this.#timeMs = timeMs;
    if (!isMinute) return;
    for (const id of this.sessions.keys()) this.endIfOver(id);
  }

  endIfOver(id: number): void {
    const { usedAt, timeoutMs } = this.sessions.get(id) ?? { usedAt: 0, timeoutMs: 0 };
    if (usedAt + timeoutMs < this.#timeMs) this.sessions.delete(id);
  }
}

function sessionsIn(store: KvStore): number[] {
  const capture = store.capture();
  const lines = (capture.next(1_000) ?? []).map((line) => JSON.parse(line));
  capture.release();
  return lines.flatMap(({ session }) => session ?? []).sort((a, b) => a - b);
}

describe(`the sessions of a store (seed ${SEED})`, () => {
  it('expire exactly as in a search through all of them, also after a snapshot', () => {
    const property = fc.property(steps, fc.nat({ max: 40 }), (all, restoredAt) => {
      let store = new KvStore();
      const naive = new Naive();
      let at = START;
      for (const [i, { afterMs, timeoutMs, uses }] of all.entries()) {
        const index = i + 1;
        at += afterMs;
        naive.advanceTime(at);
        const session = uses === null ? index : (uses % index) + 1;
        if (uses === null) {
          naive.sessions.set(index, { usedAt: at, timeoutMs });
          store.apply(index, { command: { op: 'open' }, at, timeoutMs });
        } else {
          naive.endIfOver(session);
          const used = naive.sessions.get(session);
          if (used !== undefined) naive.sessions.set(session, { ...used, usedAt: at });
          store.apply(index, { session, seq: index, command: { op: 'get', key: 'x' }, at });
        }
        if (i === restoredAt) {
          const capture = store.capture();
          store = KvStore.restore(capture.next(1_000) ?? []);
        }
        expect(sessionsIn(store)).toEqual([...naive.sessions.keys()].sort((a, b) => a - b));
      }
    });
    fc.assert(property, { seed: SEED, numRuns: 150 });
  });
});
