import { describe, expect, it } from 'vitest';
import {
  acceptedAppend,
  appendRequest,
  logOf,
  voteReply,
  voteRequest,
} from './testing/messages.ts';
import { TestServer } from './testing/server.ts';

describe('Figure 2: persistent state is updated on stable storage before responding', () => {
  it('a granted vote waits until term and vote are on disk', () => {
    const server = new TestServer();
    server.receive(2, voteRequest({ term: 1 }));
    const writes = server.effectsOf('persist');
    expect(writes.at(-1)?.hardState).toEqual({ term: 1, votedFor: 2 });
    expect(server.effectsOf('send')).toMatchObject([{ to: 2, after: writes.at(-1)?.seq }]);
  });

  it('a repeated vote waits for the first write too', () => {
    const server = new TestServer();
    server.receive(2, voteRequest({ term: 1 }));
    const { seq } = server.effectsOf('persist').at(-1) ?? { seq: 0 };
    server.clearEffects().receive(2, voteRequest({ term: 1 }));
    expect(server.effectsOf('persist')).toEqual([]);
    expect(server.effectsOf('send')).toMatchObject([{ after: seq }]);
  });

  it('a denied vote waits until the new term is on disk', () => {
    const server = new TestServer({ entries: logOf(1) });
    server.receive(2, voteRequest({ term: 9 }));
    const { seq } = server.effectsOf('persist')[0] ?? { seq: 0 };
    expect(server.effectsOf('send')).toMatchObject([{ message: voteReply(9, false), after: seq }]);
  });

  it('a vote request waits until the candidate’s own vote is on disk', () => {
    const server = new TestServer();
    server.wake();
    const { seq } = server.effectsOf('persist')[0] ?? { seq: 0 };
    expect(seq).toBeGreaterThan(0);
    for (const each of server.effectsOf('send')) expect(each.after).toBe(seq);
  });

  it('a candidate counts its own vote only once it is on disk', () => {
    const server = new TestServer();
    server.wake();
    server.receive(2, voteReply(1));
    expect(server.raft.role).toBe('candidate');
    server.sync();
    expect(server.raft.role).toBe('leader');
  });

  it('a candidate’s own vote counts only in its term, even if it is written late', () => {
    const server = new TestServer({ members: [1] });
    server.wake();
    const { seq } = server.effectsOf('persist')[0] ?? { seq: 0 };
    server.wake();
    server.sync(seq);
    expect(server.raft.role).toBe('candidate');
    server.sync();
    expect(server.raft).toMatchObject({ role: 'leader', term: 2 });
  });

  it('an acknowledgement waits for the entries and for the truncation before them', () => {
    const server = new TestServer({ entries: logOf(1, 1), term: 2 });
    server.receive(2, appendRequest({ term: 2, entries: logOf(2, 2) }));
    const { seq } = server.effectsOf('persist').at(-1) ?? { seq: 0 };
    expect(server.effectsOf('send')).toMatchObject([{ message: acceptedAppend(2, 2), after: seq }]);
  });

  it('an acknowledgement of repeated entries waits for their first write', () => {
    const server = new TestServer();
    server.receive(2, appendRequest({ term: 1, entries: logOf(1, 1) }));
    const { seq } = server.effectsOf('persist').at(-1) ?? { seq: 0 };
    server.clearEffects().receive(2, appendRequest({ term: 1, entries: logOf(1, 1) }));
    expect(server.effectsOf('send')).toMatchObject([{ message: acceptedAppend(1, 2), after: seq }]);
  });

  it('a leader’s requests do not wait for the disk (thesis 10.2.1)', () => {
    const server = new TestServer().lead();
    server.clearEffects().flush();
    expect(server.effectsOf('send').map(({ after }) => after)).toEqual([0, 0]);
  });

  it('a leader counts itself only for entries on its own disk', () => {
    const server = new TestServer({ members: [1, 2, 3, 4, 5] }).lead();
    server.flush();
    for (const from of [2, 3]) server.receive(from, acceptedAppend(1, 1));
    expect(server.raft.commitIndex).toBe(0);
    server.sync();
    expect(server.raft.commitIndex).toBe(1);
  });

  it('a majority of followers commits an entry before it is on the leader’s disk', () => {
    const server = new TestServer().lead();
    server.flush();
    for (const from of [2, 3]) server.receive(from, acceptedAppend(1, 1));
    expect(server.raft.commitIndex).toBe(1);
  });

  it('a write of entries that were removed meanwhile makes nothing durable', () => {
    // Entries 1 to 3 of term 1 are being written when term 2 replaces entries 2 and 3.
    const server = new TestServer();
    server.receive(2, appendRequest({ term: 1, entries: logOf(1, 1, 1) }));
    const { seq } = server.effectsOf('persist').at(-1) ?? { seq: 0 };
    server.receive(3, appendRequest({ term: 2, entries: logOf(1, 2) }));
    server.clearEffects().sync(seq);
    expect(server.effectsOf('trace').map(({ event }) => event)).toEqual([
      { ev: 'durable', index: 1, durableTerm: 1 },
    ]);
    server.clearEffects().sync();
    expect(server.effectsOf('trace').map(({ event }) => event)).toEqual([
      { ev: 'durable', index: 2, durableTerm: 2 },
    ]);
  });

  it('a new leader does not count entries that are still being rewritten', () => {
    const server = new TestServer({ entries: logOf(1, 1, 1) });
    server.receive(3, appendRequest({ term: 2, entries: logOf(1, 2) }));
    server.lead();
    server.flush();
    expect(server.raft).toMatchObject({ role: 'leader', term: 3, lastIndex: 3 });
    server.receive(2, acceptedAppend(3, 3));
    expect(server.raft.commitIndex).toBe(0);
    server.sync();
    expect(server.raft.commitIndex).toBe(3);
  });

  it('recovered entries are durable', () => {
    const server = new TestServer({ entries: logOf(1, 1, 1) });
    server.wake();
    server.sync();
    expect(server.effectsOf('trace').at(-1)?.event).toEqual({
      ev: 'durable',
      index: 3,
      durableTerm: 2,
    });
  });

  it('a server does not start with a log that is ahead of its term', () => {
    expect(() => new TestServer({ entries: logOf(2), term: 1 })).toThrow('ahead of the term');
  });
});
