import { describe, expect, it } from 'vitest';
import { acceptedAppend, logOf, voteReply, voteRequest } from './testing/messages.ts';
import { TestServer } from './testing/server.ts';

describe('§5.4.1 the election restriction', () => {
  it('a vote request contains the index and term of the candidate’s last entry', () => {
    const server = new TestServer({ entries: logOf(1, 2, 4) });
    server.wake();
    expect(server.sentTo(2)).toEqual([voteRequest({ term: 5, lastLogIndex: 3, lastLogTerm: 4 })]);
  });

  it.each([
    { voter: [1], index: 1, term: 1, granted: true, why: 'the logs are equal' },
    { voter: [1], index: 2, term: 1, granted: true, why: 'the candidate’s log is longer' },
    { voter: [1, 1], index: 1, term: 1, granted: false, why: 'the voter’s log is longer' },
    { voter: [1], index: 1, term: 2, granted: true, why: 'the candidate’s last term is later' },
    { voter: [1, 1, 1], index: 1, term: 2, granted: true, why: 'a later last term beats length' },
    { voter: [2], index: 1, term: 1, granted: false, why: 'the voter’s last term is later' },
    { voter: [2], index: 9, term: 1, granted: false, why: 'length does not beat a later term' },
    { voter: [1, 2], index: 1, term: 2, granted: false, why: 'the voter’s log is longer' },
    { voter: [], index: 0, term: 0, granted: true, why: 'both logs are empty' },
    { voter: [1], index: 0, term: 0, granted: false, why: 'the candidate’s log is empty' },
  ])('a vote is granted: $granted, because $why', ({ voter, index, term, granted }) => {
    const server = new TestServer({ entries: logOf(...voter), term: 2 });
    server.receive(2, voteRequest({ term: 3, lastLogIndex: index, lastLogTerm: term }));
    expect(server.sentTo(2)).toEqual([voteReply(3, granted)]);
  });

  it('a voter adopts the candidate’s higher term even if it denies its vote', () => {
    const server = new TestServer({ entries: logOf(2) });
    server.receive(2, voteRequest({ term: 7 }));
    expect(server.raft.term).toBe(7);
  });
});

describe('§5.4.2 committing entries from previous terms', () => {
  it('a leader counts replicas only for entries of its own term', () => {
    const server = new TestServer({ entries: logOf(1, 2), rules: { appendsNoOp: false } }).lead();
    server.flush();
    server.sync();
    for (const from of [2, 3]) server.receive(from, acceptedAppend(3, 2));
    expect(server.raft.commitIndex).toBe(0);
    server.raft.start('own');
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(3, 3));
    expect(server.raft.commitIndex).toBe(3);
  });

  it('older entries wait until an entry of the current term is on a majority', () => {
    const server = new TestServer({ entries: logOf(1, 2), members: [1, 2, 3, 4, 5] }).lead();
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(3, 3));
    for (const from of [3, 4]) server.receive(from, acceptedAppend(3, 2));
    expect(server.raft.commitIndex).toBe(0);
    server.receive(3, acceptedAppend(3, 3));
    expect(server.raft.commitIndex).toBe(3);
  });

  it('Figure 8: the leader of term 4 does not commit an entry of term 2 on a majority', () => {
    // S1 led term 2 and appended entry 2 there. S5 led term 3 and appended another entry 2.
    const s1 = new TestServer({ entries: logOf(1, 2), term: 3, members: [1, 2, 3, 4, 5] }).lead();
    s1.flush();
    s1.sync();
    // (c): S2 and S3 have the entry of term 2, but not yet that of term 4.
    for (const from of [2, 3]) s1.receive(from, acceptedAppend(4, 2));
    expect(s1.raft).toMatchObject({ term: 4, commitIndex: 0 });
    // (d): So S5 can still win with the votes of S2, S3 and S4, and overwrite the entry.
    const s2 = new TestServer({ id: 2, entries: logOf(1, 2), term: 4, members: [1, 2, 3, 4, 5] });
    s2.receive(5, voteRequest({ term: 5, lastLogIndex: 2, lastLogTerm: 3 }));
    expect(s2.sentTo(5)).toEqual([voteReply(5, true)]);
    // (e): Once the entry of term 4 is on a majority, both are committed and S5 cannot win any
    // more.
    for (const from of [2, 3]) s1.receive(from, acceptedAppend(4, 3));
    expect(s1.raft.commitIndex).toBe(3);
    const s3 = new TestServer({ id: 3, entries: logOf(1, 2, 4), members: [1, 2, 3, 4, 5] });
    s3.receive(5, voteRequest({ term: 5, lastLogIndex: 2, lastLogTerm: 3 }));
    expect(s3.sentTo(5)).toEqual([voteReply(5, false)]);
  });
});

describe('§8 a new leader', () => {
  it('appends a no-op at the start of its term', () => {
    const server = new TestServer({ entries: logOf(1, 1) }).lead();
    expect(server.effectsOf('persist').flatMap(({ entries }) => entries)).toEqual([
      { index: 3, term: 2, command: '' },
    ]);
  });
});
