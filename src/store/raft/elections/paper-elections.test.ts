import { describe, expect, it } from 'vitest';
import { appendRequest, logOf, voteReply, voteRequest } from '../testing/messages.ts';
import { ELECTION_TIMEOUT_MS, HEARTBEAT_MS, TestServer } from '../testing/server.ts';

describe('§5.2 elections', () => {
  it('a server starts as a follower', () => {
    const server = new TestServer({ entries: logOf(1, 2), votedFor: 1 });
    expect(server.raft).toMatchObject({ role: 'follower', term: 2, leader: null });
  });

  it('a server remains a follower while it hears from a leader', () => {
    const server = new TestServer({ term: 1 });
    for (let beat = 0; beat < 20; beat++) {
      server.nowMs += ELECTION_TIMEOUT_MS - 1;
      server.step({ type: 'tick', nowMs: server.nowMs });
      server.receive(2, appendRequest({ term: 1 }));
    }
    expect(server.raft).toMatchObject({ role: 'follower', term: 1, leader: 2 });
  });

  it('granting a vote resets the election timeout', () => {
    const server = new TestServer({ term: 1 });
    server.nowMs = ELECTION_TIMEOUT_MS - 1;
    server.receive(2, voteRequest({ term: 2 }));
    expect(server.raft.wakeAtMs).toBe(server.nowMs + ELECTION_TIMEOUT_MS);
  });

  it('denying a vote does not reset the election timeout', () => {
    const server = new TestServer({ entries: logOf(1, 1) });
    server.nowMs = ELECTION_TIMEOUT_MS - 1;
    server.receive(2, voteRequest({ term: 2 }));
    expect(server.raft.wakeAtMs).toBe(ELECTION_TIMEOUT_MS);
  });

  it.each(['follower', 'candidate'] as const)(
    'a %s without a leader raises its term, votes for itself and asks all others for votes',
    (role) => {
      const server = new TestServer({ entries: logOf(1, 2), members: [1, 2, 3, 4, 5] });
      if (role === 'candidate') server.wake();
      const { term } = server.raft;
      server.clearEffects().wake();
      expect(server.raft).toMatchObject({ role: 'candidate', term: term + 1 });
      expect(server.effectsOf('persist').map((effect) => effect.hardState)).toEqual([
        { term: term + 1, votedFor: 1 },
      ]);
      const request = voteRequest({ term: term + 1, lastLogIndex: 2, lastLogTerm: 2 });
      expect(server.effectsOf('send').map(({ to, message }) => ({ to, message }))).toEqual(
        [2, 3, 4, 5].map((to) => ({ to, message: request })),
      );
    },
  );

  it.each([
    { size: 1, granted: 0, refused: 0, wins: true },
    { size: 3, granted: 1, refused: 0, wins: true },
    { size: 3, granted: 1, refused: 1, wins: true },
    { size: 3, granted: 0, refused: 2, wins: false },
    { size: 4, granted: 1, refused: 0, wins: false },
    { size: 4, granted: 2, refused: 1, wins: true },
    { size: 5, granted: 2, refused: 2, wins: true },
    { size: 5, granted: 1, refused: 3, wins: false },
    { size: 5, granted: 1, refused: 0, wins: false },
  ])(
    'of $size servers, $granted others vote for it and $refused do not: wins $wins',
    (election) => {
      const members = Array.from({ length: election.size }, (_, i) => i + 1);
      const server = new TestServer({ members });
      server.wake();
      server.sync();
      for (let i = 0; i < election.granted; i++) server.receive(2 + i, voteReply(1, true));
      for (let i = 0; i < election.refused; i++) {
        server.receive(2 + election.granted + i, voteReply(1, false));
      }
      expect(server.raft.role).toBe(election.wins ? 'leader' : 'candidate');
    },
  );

  it('a duplicate vote counts once', () => {
    const server = new TestServer({ members: [1, 2, 3, 4, 5] });
    server.wake();
    server.sync();
    for (let i = 0; i < 5; i++) server.receive(2, voteReply(1));
    expect(server.raft.role).toBe('candidate');
  });

  it('a vote from an earlier election does not count', () => {
    const server = new TestServer();
    server.wake();
    server.wake();
    server.sync();
    server.receive(2, voteReply(1));
    expect(server.raft).toMatchObject({ role: 'candidate', term: 2 });
  });

  it('a server votes for at most one candidate per term, first come, first served', () => {
    const server = new TestServer();
    server.receive(2, voteRequest({ term: 1 }));
    server.receive(3, voteRequest({ term: 1 }));
    server.receive(2, voteRequest({ term: 1 }));
    expect(server.sentTo(2)).toEqual([voteReply(1, true), voteReply(1, true)]);
    expect(server.sentTo(3)).toEqual([voteReply(1, false)]);
  });

  it('a server remembers its vote after a restart', () => {
    const server = new TestServer({ term: 1, votedFor: 2 });
    server.receive(3, voteRequest({ term: 1 }));
    server.receive(2, voteRequest({ term: 1 }));
    expect(server.sentTo(3)).toEqual([voteReply(1, false)]);
    expect(server.sentTo(2)).toEqual([voteReply(1, true)]);
  });

  it('a candidate does not vote for another candidate in its term', () => {
    const server = new TestServer();
    server.wake();
    server.receive(2, voteRequest({ term: 1 }));
    expect(server.sentTo(2).at(-1)).toEqual(voteReply(1, false));
  });

  it('a candidate that hears from a leader of its term becomes a follower', () => {
    const server = new TestServer();
    server.wake();
    server.receive(2, appendRequest({ term: 1 }));
    expect(server.raft).toMatchObject({ role: 'follower', term: 1, leader: 2 });
  });

  it('a candidate that hears from a leader of an older term remains a candidate', () => {
    const server = new TestServer({ term: 1 });
    server.wake();
    server.receive(2, appendRequest({ term: 1 }));
    expect(server.raft).toMatchObject({ role: 'candidate', term: 2, leader: null });
  });

  it('a new leader sends heartbeats at once, and again after each interval', () => {
    const server = new TestServer().lead();
    server.clearEffects().flush();
    for (const to of [2, 3]) expect(server.sentTo(to)).toMatchObject([{ type: 'appendRequest' }]);
    server.clearEffects().wake();
    for (const to of [2, 3]) expect(server.sentTo(to)).toMatchObject([{ type: 'appendRequest' }]);
    expect(server.raft.wakeAtMs).toBe(server.nowMs + HEARTBEAT_MS);
  });

  it('a leader never starts an election', () => {
    const server = new TestServer().lead();
    for (let beat = 0; beat < 50; beat++) server.wake();
    expect(server.raft).toMatchObject({ role: 'leader', term: 1 });
  });

  it('a leader that steps down waits a whole election timeout before it starts an election', () => {
    const server = new TestServer().lead();
    for (let beat = 0; beat < 50; beat++) server.wake();
    server.receive(2, voteReply(9, false));
    expect(server.raft.wakeAtMs).toBe(server.nowMs + ELECTION_TIMEOUT_MS);
  });

  it.each([0, 37, 99])('election timeouts are random times from a fixed interval (%i)', (drawn) => {
    const limits: number[] = [];
    const randomInt = (limit: number) => {
      limits.push(limit);
      return drawn;
    };
    const server = new TestServer({ randomInt });
    expect(server.raft.wakeAtMs).toBe(ELECTION_TIMEOUT_MS + drawn);
    server.wake();
    expect(server.raft.wakeAtMs).toBe(server.nowMs + ELECTION_TIMEOUT_MS + drawn);
    expect(limits).toEqual([ELECTION_TIMEOUT_MS, ELECTION_TIMEOUT_MS]);
  });

  it('a server stops if there are two leaders in one term', () => {
    const leader = new TestServer().lead();
    expect(() => leader.receive(2, appendRequest({ term: 1 }))).toThrow('two leaders in one term');
    const follower = new TestServer({ term: 1 });
    follower.receive(2, appendRequest({ term: 1 }));
    expect(() => follower.receive(3, appendRequest({ term: 1 }))).toThrow('two leaders');
  });
});
