import { describe, expect, it } from 'vitest';
import type { AppendRequest, Entry } from '../messages.ts';
import { acceptedAppend, appendRequest, logOf } from '../testing/messages.ts';
import { TestServer, type TestServerOptions } from '../testing/server.ts';

/** A leader whose no-op at index 1 is on its own disk, and on the way to the others. */
function makeLeader(options: TestServerOptions = {}): TestServer {
  const server = new TestServer(options).lead();
  server.flush();
  server.sync();
  return server.clearEffects();
}

function entry(index: number, term: number, command: string): Entry {
  return { index, term, command };
}

describe('§5.3 log replication', () => {
  it('a leader appends a command to its log and sends it to all others', () => {
    const server = makeLeader();
    for (const from of [2, 3]) server.receive(from, acceptedAppend(1, 1));
    expect(server.raft.start('x')).toEqual({ index: 2, term: 1, leads: true });
    server.clearEffects().flush();
    expect(server.effectsOf('persist').flatMap(({ entries }) => entries)).toEqual([
      entry(2, 1, 'x'),
    ]);
    const request = { prevLogIndex: 1, prevLogTerm: 1, entries: [entry(2, 1, 'x')] };
    for (const to of [2, 3]) expect(server.sentTo(to)).toMatchObject([request]);
  });

  it('a server that is not the leader refuses commands', () => {
    const server = new TestServer({ term: 3 });
    expect(server.raft.start('x')).toEqual({ index: 0, term: 3, leads: false });
    server.wake();
    expect(server.raft.start('x')).toMatchObject({ leads: false });
    expect(server.effectsOf('persist').flatMap(({ entries }) => entries)).toEqual([]);
  });

  it('commands are sent together, up to a limit', () => {
    const server = makeLeader({ maxEntriesPerAppend: 2 });
    server.receive(2, acceptedAppend(1, 1));
    for (const command of ['a', 'b', 'c']) server.raft.start(command);
    server.clearEffects().flush();
    const commands = () =>
      server.sentTo(2).map((each) => (each as AppendRequest).entries.map((e) => e.command));
    expect(commands()).toEqual([['a', 'b']]);
    server.receive(2, acceptedAppend(1, 3));
    server.flush();
    expect(commands()).toEqual([['a', 'b'], ['c']]);
  });

  it('long commands are sent in smaller groups, and very long ones alone', () => {
    const server = makeLeader({ maxCommandLengthPerAppend: 10 });
    server.receive(2, acceptedAppend(1, 1));
    for (const length of [4, 6, 1, 50, 3]) server.raft.start('x'.repeat(length));
    for (const index of [3, 4, 5]) {
      server.clearEffects().flush();
      const [request] = server.sentTo(2) as AppendRequest[];
      expect(request?.entries.at(-1)?.index).toBe(index);
      server.receive(2, acceptedAppend(1, index));
    }
    server.clearEffects().flush();
    expect(server.sentTo(2)).toMatchObject([{ prevLogIndex: 5, entries: [{ index: 6 }] }]);
  });

  it.each([
    { size: 1, acks: 0, commits: true },
    { size: 3, acks: 0, commits: false },
    { size: 3, acks: 1, commits: true },
    { size: 4, acks: 1, commits: false },
    { size: 4, acks: 2, commits: true },
    { size: 5, acks: 1, commits: false },
    { size: 5, acks: 2, commits: true },
  ])('with $acks of $size servers acknowledging, an entry is committed: $commits', (cluster) => {
    const members = Array.from({ length: cluster.size }, (_, i) => i + 1);
    const server = makeLeader({ members });
    for (let i = 0; i < cluster.acks; i++) server.receive(2 + i, acceptedAppend(1, 1));
    expect(server.raft.commitIndex).toBe(cluster.commits ? 1 : 0);
  });

  it('a duplicate acknowledgement counts once', () => {
    const server = makeLeader({ members: [1, 2, 3, 4, 5] });
    for (let i = 0; i < 3; i++) server.receive(2, acceptedAppend(1, 1));
    expect(server.raft.commitIndex).toBe(0);
  });

  it('a committed entry commits all entries before it, including those of earlier leaders', () => {
    const server = makeLeader({ entries: logOf(1, 1, 2) });
    server.receive(2, acceptedAppend(3, 4));
    expect(server.effectsOf('apply').flatMap(({ entries }) => entries)).toEqual([
      ...logOf(1, 1, 2),
      entry(4, 3, ''),
    ]);
    server.clearEffects().receive(3, acceptedAppend(3, 4));
    expect(server.effectsOf('apply')).toEqual([]);
  });

  it('requests and heartbeats carry the leader’s commit index', () => {
    const server = makeLeader();
    server.receive(2, acceptedAppend(1, 1));
    server.clearEffects().wake();
    expect(server.sentTo(3)).toMatchObject([{ leaderCommit: 1 }]);
    expect(server.sentTo(2)).toMatchObject([{ leaderCommit: 1, entries: [] }]);
  });

  it('a follower applies entries once it learns that they are committed', () => {
    const server = new TestServer();
    server.receive(2, appendRequest({ term: 1, entries: logOf(1, 1) }));
    expect(server.effectsOf('apply')).toEqual([]);
    const heartbeat = { prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 1 };
    server.receive(2, appendRequest({ term: 1, ...heartbeat }));
    server.receive(2, appendRequest({ term: 1, ...heartbeat, leaderCommit: 2 }));
    expect(server.effectsOf('apply').map(({ entries }) => entries)).toEqual([
      logOf(1),
      logOf(1, 1).slice(1),
    ]);
  });

  it('a leader repeats a request until it gets a reply', () => {
    const server = makeLeader();
    for (let i = 0; i < 3; i++) {
      server.clearEffects().wake();
      expect(server.sentTo(2)).toMatchObject([{ prevLogIndex: 0, entries: [entry(1, 1, '')] }]);
    }
  });

  it('a duplicate request changes nothing', () => {
    const server = new TestServer();
    const request = appendRequest({ term: 1, entries: logOf(1, 1), leaderCommit: 1 });
    server.receive(2, request);
    const first = server.sentTo(2);
    server.clearEffects().receive(2, request);
    expect(server.sentTo(2)).toEqual(first);
    expect([...server.effectsOf('persist'), ...server.effectsOf('apply')]).toEqual([]);
  });

  it('a late request does not remove newer entries', () => {
    const server = new TestServer();
    server.receive(2, appendRequest({ term: 1, entries: logOf(1, 1, 1), leaderCommit: 3 }));
    server
      .clearEffects()
      .receive(2, appendRequest({ term: 1, entries: logOf(1), leaderCommit: 0 }));
    expect(server.raft).toMatchObject({ lastIndex: 3, commitIndex: 3 });
    expect(server.effectsOf('persist')).toEqual([]);
    expect(server.sentTo(2)).toEqual([acceptedAppend(1, 1)]);
  });

  it('a late acknowledgement does not lower the match index', () => {
    const server = makeLeader();
    for (const command of ['a', 'b', 'c']) server.raft.start(command);
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(1, 4));
    server.receive(2, acceptedAppend(1, 1));
    server.clearEffects().wake();
    expect(server.raft.commitIndex).toBe(4);
    expect(server.sentTo(2)).toMatchObject([{ prevLogIndex: 4, entries: [] }]);
  });

  it('an acknowledgement from an earlier term of the same leader does not count', () => {
    const server = makeLeader();
    server.receive(2, { ...acceptedAppend(2, 0), success: false });
    server.lead();
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(1, 2));
    expect(server.raft).toMatchObject({ role: 'leader', term: 3, commitIndex: 0 });
  });
});
