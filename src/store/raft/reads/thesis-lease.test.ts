import { describe, expect, it } from 'vitest';
import type { AppendRequest } from '../messages.ts';
import { RULES } from '../rules.ts';
import {
  acceptedAppend,
  appendRequest,
  logOf,
  voteReply,
  voteRequest,
} from '../testing/messages.ts';
import { ELECTION_TIMEOUT_MS, TestServer, type TestServerOptions } from '../testing/server.ts';

const DRIFT_PPM = 100_000;
const LEASE_MS = RULES.leaseMs(ELECTION_TIMEOUT_MS, DRIFT_PPM);
const LEASE = { leaderStickiness: true, lease: { maxClockDriftPpm: DRIFT_PPM } } as const;

/**
 * A leader of term 2 with a committed no-op at index 3. Its first round of heartbeats is
 * unanswered.
 */
function makeLeader(options: TestServerOptions = {}): TestServer {
  const server = new TestServer({ entries: logOf(1, 1), ...LEASE, ...options }).lead();
  server.flush();
  server.sync();
  server.receive(2, acceptedAppend(2, 3));
  return server.clearEffects();
}

const roundOf = (server: TestServer) => (server.sentTo(2).at(-1) as AppendRequest).readRound;

/**
 * Sends heartbeats and receives a reply `answerAfterMs` later. Returns when the heartbeats were
 * sent.
 */
function beat(server: TestServer, answerAfterMs = 0): number {
  server.wake();
  const sentMs = server.nowMs;
  const round = roundOf(server);
  server.nowMs += answerAfterMs;
  server.receive(2, acceptedAppend(2, 3, round));
  server.clearEffects();
  return sentMs;
}

/** Whether the leader serves a new read without contacting the others. */
function servesAtOnce(server: TestServer): boolean {
  server.clearEffects().raft.read(7);
  server.flush();
  return server.effectsOf('readReady').length > 0;
}

describe('thesis 6.4.1: lease reads', () => {
  it('with a lease, a leader serves reads at once and records that in the trace', () => {
    const server = makeLeader();
    beat(server);
    expect(servesAtOnce(server)).toBe(true);
    expect(server.effectsOf('readReady')).toEqual([
      { type: 'readReady', ids: [7], index: 3, term: 2 },
    ]);
    expect(server.effectsOf('trace')).toEqual([
      { type: 'trace', event: { ev: 'lease', index: 3 } },
    ]);
    expect(server.effectsOf('send')).toEqual([]);
  });

  it('without a reply there is no lease, so the leader starts a round of heartbeats', () => {
    const server = makeLeader();
    expect(servesAtOnce(server)).toBe(false);
    expect(server.sentTo(2)).toHaveLength(1);
  });

  it('the lease starts when the heartbeats were sent, not when the reply arrives', () => {
    for (const [sinceSentMs, serves] of [
      [LEASE_MS - 1, true],
      [LEASE_MS, false],
    ] as const) {
      const server = makeLeader();
      const sentMs = beat(server, 40);
      server.nowMs = sentMs + sinceSentMs;
      expect(servesAtOnce(server)).toBe(serves);
    }
  });

  it('the lease is shorter than an election timeout, even in the worst case of clock drift', () => {
    // The worst case: the leader's clock is the slowest possible, and the voter's the fastest.
    const trueLeaseMs = LEASE_MS / (1 - DRIFT_PPM / 1e6);
    const trueTimeoutMs = ELECTION_TIMEOUT_MS / (1 + DRIFT_PPM / 1e6);
    expect(trueLeaseMs).toBeLessThanOrEqual(trueTimeoutMs + 1e-9);
    expect(RULES.leaseMs(100, 0)).toBe(100);
  });

  it('the lease needs a majority: two replies out of five servers', () => {
    const server = makeLeader({ members: [1, 2, 3, 4, 5] });
    server.receive(3, acceptedAppend(2, 3));
    beat(server);
    expect(servesAtOnce(server)).toBe(false);
    server.receive(3, acceptedAppend(2, 3, roundOf(server)));
    expect(servesAtOnce(server)).toBe(true);
  });

  it('a reply to an older round does not extend the lease', () => {
    const server = makeLeader();
    server.wake();
    const round = roundOf(server);
    const sentMs = server.nowMs;
    server.wake();
    server.wake();
    server.receive(2, acceptedAppend(2, 3, round));
    server.nowMs = sentMs + LEASE_MS;
    expect(servesAtOnce(server)).toBe(false);
  });

  it('a leader has no lease before it has committed an entry of its own term', () => {
    const server = new TestServer({ entries: logOf(1, 1), ...LEASE }).lead();
    server.flush();
    server.wake();
    server.receive(2, acceptedAppend(2, 2, roundOf(server)));
    expect(servesAtOnce(server)).toBe(false);
  });

  it('a transfer ends the lease for the whole term, even if it fails', () => {
    const server = makeLeader();
    beat(server);
    server.raft.transfer(2);
    expect(servesAtOnce(server)).toBe(false);
    const givenUpMs = server.nowMs + ELECTION_TIMEOUT_MS;
    while (server.nowMs < givenUpMs) beat(server);
    expect(server.raft.start('x').leads).toBe(true);
    beat(server);
    expect(servesAtOnce(server)).toBe(false);
  });

  it('a leader that is elected again starts without a lease', () => {
    const server = makeLeader();
    beat(server);
    server.receive(3, voteReply(5, false));
    server.lead();
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(6, 4));
    expect(servesAtOnce(server)).toBe(false);
  });

  it('a restarted voter ignores candidates for an election timeout', () => {
    const voter = new TestServer({ id: 2, entries: logOf(1), ...LEASE });
    voter.nowMs = ELECTION_TIMEOUT_MS - 1;
    voter.receive(3, voteRequest({ term: 9, lastLogIndex: 9, lastLogTerm: 8 }));
    expect(voter.sentTo(3)).toEqual([voteReply(1, false)]);
    voter.clearEffects().nowMs = ELECTION_TIMEOUT_MS;
    voter.receive(3, voteRequest({ term: 9, lastLogIndex: 9, lastLogTerm: 8 }));
    expect(voter.sentTo(3)).toEqual([voteReply(9)]);
  });

  it('a new server votes at once', () => {
    const voter = new TestServer({ id: 2, ...LEASE });
    voter.receive(3, voteRequest({ term: 1 }));
    expect(voter.sentTo(3)).toEqual([voteReply(1)]);
  });

  it('a lease without leader stickiness is refused', () => {
    const disloyal = { ...LEASE, leaderStickiness: false };
    expect(() => new TestServer(disloyal)).toThrow('a lease requires leaderStickiness');
  });

  it('a leader with a lease answers read index requests at once', () => {
    const server = makeLeader();
    beat(server);
    server.receive(3, { type: 'readIndexRequest', term: 2, id: 11 });
    server.flush();
    expect(server.sentTo(3)).toEqual([{ type: 'readIndexReply', term: 2, id: 11, index: 3 }]);
    expect(server.effectsOf('readReady')).toEqual([]);
  });

  it('a voter ignores candidates after each request of a leader, even in a new term', () => {
    const voter = new TestServer({ id: 2, term: 1, ...LEASE });
    voter.nowMs = 5 * ELECTION_TIMEOUT_MS;
    voter.receive(1, appendRequest({ term: 1 }));
    voter.receive(3, voteRequest({ term: 2 }));
    expect(voter.sentTo(3)).toEqual([voteReply(1, false)]);
  });
});
