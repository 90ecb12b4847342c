import { describe, expect, it } from 'vitest';
import {
  acceptedAppend,
  appendRequest,
  logOf,
  preVoteReply,
  preVoteRequest,
  voteReply,
  voteRequest,
} from '../testing/messages.ts';
import { ELECTION_TIMEOUT_MS, TestServer } from '../testing/server.ts';

describe('thesis 9.6: pre-vote', () => {
  const makeServer = () => new TestServer({ entries: logOf(1, 2), preVote: true });

  it('a server without a leader asks first, and changes neither term nor vote', () => {
    const server = makeServer();
    server.wake();
    expect(server.raft).toMatchObject({ role: 'follower', term: 2 });
    expect(server.effectsOf('persist')).toEqual([]);
    const request = preVoteRequest({ term: 2, lastLogIndex: 2, lastLogTerm: 2 });
    for (const to of [2, 3]) expect(server.sentTo(to)).toEqual([request]);
  });

  it('a server raises its term only once a majority would vote for it', () => {
    const server = makeServer();
    server.wake();
    server.receive(2, preVoteReply(2, false));
    expect(server.raft.term).toBe(2);
    server.receive(3, preVoteReply(2));
    expect(server.raft).toMatchObject({ role: 'candidate', term: 3 });
    expect(server.sentTo(2).at(-1)).toMatchObject({ type: 'voteRequest', term: 3 });
  });

  it('a single server needs no pre-votes', () => {
    const server = new TestServer({ members: [1], preVote: true });
    server.wake();
    server.sync();
    expect(server.raft).toMatchObject({ role: 'leader', term: 1 });
  });

  it('a reply to an earlier request does not count', () => {
    const server = makeServer();
    server.wake();
    server.receive(2, preVoteReply(2, true, 1));
    expect(server.raft.role).toBe('follower');
  });

  it('a reply with a higher term ends the pre-vote', () => {
    const server = makeServer();
    server.wake();
    server.receive(2, preVoteReply(7, false, 2));
    server.receive(3, preVoteReply(2));
    expect(server.raft).toMatchObject({ role: 'follower', term: 7 });
  });

  it('a request from a leader ends the pre-vote', () => {
    const server = makeServer();
    server.wake();
    server.receive(2, appendRequest({ term: 2, prevLogIndex: 2, prevLogTerm: 2 }));
    server.receive(3, preVoteReply(2));
    expect(server.raft).toMatchObject({ role: 'follower', term: 2, leader: 2 });
  });

  it('a candidate in a pre-vote can still win its current election', () => {
    const server = makeServer();
    server.wake();
    server.receive(2, preVoteReply(2));
    server.wake();
    server.sync();
    server.receive(3, voteReply(3));
    expect(server.raft).toMatchObject({ role: 'leader', term: 3 });
  });

  it.each([
    {
      why: 'the log is behind',
      request: { term: 2, lastLogIndex: 9, lastLogTerm: 1 },
    },
    {
      why: 'the term is old',
      request: { term: 1, lastLogIndex: 9, lastLogTerm: 2 },
    },
  ])('a server denies a pre-vote if $why', ({ request }) => {
    const voter = makeServer();
    voter.nowMs = ELECTION_TIMEOUT_MS;
    voter.receive(2, preVoteRequest(request));
    expect(voter.sentTo(2)).toEqual([preVoteReply(2, false, request.term)]);
  });

  it('a server that has heard from a leader within an election timeout denies a pre-vote', () => {
    const voter = makeServer();
    voter.receive(3, appendRequest({ term: 2, prevLogIndex: 2, prevLogTerm: 2 }));
    const request = preVoteRequest({ term: 2, lastLogIndex: 2, lastLogTerm: 2 });
    for (const [waitMs, granted] of [
      [ELECTION_TIMEOUT_MS - 1, false],
      [ELECTION_TIMEOUT_MS, true],
    ] as const) {
      voter.clearEffects().nowMs = waitMs;
      voter.receive(2, request);
      expect(voter.sentTo(2)).toEqual([preVoteReply(2, granted)]);
    }
  });

  it('a server that grants a pre-vote changes neither term nor vote', () => {
    const voter = makeServer();
    voter.receive(2, preVoteRequest({ term: 8, lastLogIndex: 2, lastLogTerm: 2 }));
    expect(voter.sentTo(2)).toEqual([preVoteReply(2, true, 8)]);
    expect(voter.effectsOf('persist')).toEqual([]);
    voter.receive(3, voteRequest({ term: 3, lastLogIndex: 2, lastLogTerm: 2 }));
    expect(voter.sentTo(3)).toEqual([voteReply(3)]);
  });

  it('a leader denies a pre-vote', () => {
    const leader = new TestServer({ preVote: false }).lead();
    leader.receive(2, preVoteRequest({ term: 9, lastLogIndex: 9, lastLogTerm: 9 }));
    expect(leader.sentTo(2).at(-1)).toEqual(preVoteReply(1, false, 9));
    expect(leader.raft.role).toBe('leader');
  });
});

describe('thesis 4.2.3: servers that hear from a leader ignore other candidates', () => {
  const follower = () => {
    const server = new TestServer({ term: 1, leaderStickiness: true });
    server.receive(2, appendRequest({ term: 1 }));
    return server.clearEffects();
  };

  it('for an election timeout they neither vote nor adopt the candidate’s term', () => {
    const server = follower();
    server.nowMs = ELECTION_TIMEOUT_MS - 1;
    server.receive(3, voteRequest({ term: 9 }));
    expect(server.raft).toMatchObject({ term: 1, leader: 2 });
    expect(server.sentTo(3)).toEqual([voteReply(1, false)]);
  });

  it('after an election timeout they vote again', () => {
    const server = follower();
    server.nowMs = ELECTION_TIMEOUT_MS;
    server.receive(3, voteRequest({ term: 9 }));
    expect(server.sentTo(3)).toEqual([voteReply(9)]);
  });

  it('a higher term from another message does not end that time', () => {
    const server = follower();
    server.receive(3, preVoteReply(5, false));
    server.receive(3, voteRequest({ term: 6 }));
    expect(server.raft.term).toBe(5);
    expect(server.sentTo(3)).toEqual([voteReply(5, false)]);
  });

  it('a leader ignores candidates too', () => {
    const leader = new TestServer({ leaderStickiness: true }).lead();
    leader.receive(3, voteRequest({ term: 9 }));
    expect(leader.raft).toMatchObject({ role: 'leader', term: 1 });
  });

  it('but not a candidate in a leadership transfer (3.10)', () => {
    const server = follower();
    server.receive(3, voteRequest({ term: 2, isTransfer: true }));
    expect(server.sentTo(3)).toEqual([voteReply(2)]);
  });
});

describe('thesis 6.2: a leader without a majority steps down', () => {
  const leader = () => {
    const server = new TestServer({ checkQuorum: true, members: [1, 2, 3, 4, 5] }).lead();
    server.flush();
    return server.clearEffects();
  };
  const passTimeout = (server: TestServer) => {
    const untilMs = server.nowMs + ELECTION_TIMEOUT_MS;
    while (server.nowMs < untilMs && server.raft.role === 'leader') server.wake();
  };

  it('after an election timeout without replies, and keeps its term', () => {
    const server = leader();
    server.raft.read(7);
    while (server.raft.role === 'leader') server.wake();
    expect([server.raft.role, server.raft.term, server.raft.leader]).toEqual(['follower', 1, null]);
    expect(server.effectsOf('leadershipLost')).toHaveLength(1);
    expect(server.effectsOf('readRefused')).toMatchObject([{ ids: [7] }]);
  });

  it.each([
    { answering: [2], leads: false },
    { answering: [2, 3], leads: true },
  ])(
    'with replies from $answering of four others it remains leader: $leads',
    ({ answering, leads }) => {
      const server = leader();
      for (let timeout = 0; timeout < 3 && server.raft.role === 'leader'; timeout++) {
        for (const from of answering) server.receive(from, acceptedAppend(1, 0));
        passTimeout(server);
      }
      expect(server.raft.role).toBe(leads ? 'leader' : 'follower');
    },
  );

  it('and waits a whole election timeout before it starts an election', () => {
    const server = leader();
    while (server.raft.role === 'leader') server.wake();
    expect(server.raft.wakeAtMs).toBe(server.nowMs + ELECTION_TIMEOUT_MS);
  });

  it('but a single server is its own majority', () => {
    const server = new TestServer({ checkQuorum: true, members: [1] });
    server.wake();
    server.sync();
    for (let beat = 0; beat < 20; beat++) server.wake();
    expect(server.raft.role).toBe('leader');
  });
});
