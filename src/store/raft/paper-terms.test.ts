import { describe, expect, it } from 'vitest';
import type { RaftMessage } from './messages.ts';
import {
  acceptedAppend,
  appendRequest,
  logOf,
  voteReply,
  voteRequest,
} from './testing/messages.ts';
import { TestServer } from './testing/server.ts';

/** One message of each kind, all of term 5. */
const OF_TERM_5: readonly RaftMessage[] = [
  voteRequest({ term: 5 }),
  voteReply(5),
  appendRequest({ term: 5 }),
  acceptedAppend(5, 0),
];

describe('§5.1 terms', () => {
  it.each(OF_TERM_5)('a follower adopts a higher term from any message ($type)', (message) => {
    const server = new TestServer({ term: 1 });
    server.receive(2, message);
    expect(server.raft).toMatchObject({ term: 5, role: 'follower' });
    expect(server.effectsOf('persist')[0]?.hardState?.term).toBe(5);
  });

  it.each(OF_TERM_5)('a candidate that sees a higher term becomes a follower ($type)', (msg) => {
    const server = new TestServer({ term: 1 });
    server.wake();
    server.receive(2, msg);
    expect(server.raft).toMatchObject({ term: 5, role: 'follower' });
  });

  it.each(OF_TERM_5)('a leader that sees a higher term becomes a follower ($type)', (message) => {
    const server = new TestServer({ term: 1 }).lead();
    server.receive(2, message);
    expect(server.raft).toMatchObject({ term: 5, role: 'follower' });
    expect(server.effectsOf('leadershipLost')).toHaveLength(1);
  });

  it('a vote from an older term does not prevent a vote in a new one', () => {
    const server = new TestServer({ term: 1, votedFor: 3 });
    server.receive(2, voteRequest({ term: 2 }));
    expect(server.sentTo(2)).toEqual([voteReply(2, true)]);
    expect(server.effectsOf('persist').map((effect) => effect.hardState)).toEqual([
      { term: 2, votedFor: null },
      { term: 2, votedFor: 2 },
    ]);
  });

  it('a server denies its vote if the candidate’s term is old, and replies with its own', () => {
    const server = new TestServer({ term: 5 });
    server.receive(2, voteRequest({ term: 4, lastLogIndex: 9, lastLogTerm: 4 }));
    expect(server.sentTo(2)).toEqual([voteReply(5, false)]);
  });

  it('a server rejects AppendEntries with an old term and changes nothing', () => {
    const server = new TestServer({ entries: logOf(1, 5) });
    const deadlineMs = server.raft.wakeAtMs;
    server.nowMs = 10;
    server.receive(2, appendRequest({ term: 4, entries: logOf(4, 4, 4), leaderCommit: 3 }));
    expect(server.sentTo(2)).toMatchObject([{ type: 'appendReply', term: 5, success: false }]);
    expect(server.effectsOf('persist')).toEqual([]);
    expect(server.raft).toMatchObject({ lastIndex: 2, commitIndex: 0, leader: null });
    expect(server.raft.wakeAtMs).toBe(deadlineMs);
  });

  it('a message with the same term or an older one never changes the term', () => {
    const server = new TestServer({ term: 5 });
    for (const message of OF_TERM_5) server.receive(2, message);
    for (const message of OF_TERM_5) server.receive(2, { ...message, term: 3 });
    expect(server.raft.term).toBe(5);
  });
});
