import { describe, expect, it } from 'vitest';
import type { AppendRequest } from '../messages.ts';
import { acceptedAppend, rejectedAppend } from '../testing/messages.ts';
import { HEARTBEAT_MS, TestServer, type TestServerOptions } from '../testing/server.ts';

/** A leader that sends one entry per request. Server 2 has its no-op at index 1. */
function makeLeader(options: TestServerOptions = {}): TestServer {
  const limits = { maxEntriesPerAppend: 1, maxInflightRequests: 3, ...options };
  const server = new TestServer(limits).lead();
  server.flush();
  server.sync();
  server.receive(2, acceptedAppend(1, 1));
  return server.clearEffects();
}

function propose(server: TestServer, ...commands: readonly string[]): void {
  for (const command of commands) server.raft.start(command);
  server.flush();
}

/** The indices of the entries in each request to a server. */
const sent = (server: TestServer, to = 2) =>
  server.sentTo(to).map((each) => (each as AppendRequest).entries.map(({ index }) => index));

describe('thesis 10.2.1: a leader sends requests without waiting for replies', () => {
  it('as many as the window allows', () => {
    const server = makeLeader();
    propose(server, 'a', 'b', 'c', 'd');
    expect(sent(server)).toEqual([[2], [3], [4]]);
    server.receive(2, acceptedAppend(1, 3));
    server.flush();
    expect(sent(server)).toEqual([[2], [3], [4], [5]]);
  });

  it('as many characters as the window allows', () => {
    const server = makeLeader({ maxInflightLength: 10 });
    propose(server, 'aaaaaa', 'bbbbbb', 'c');
    expect(sent(server)).toEqual([[2], [3]]);
    server.receive(2, acceptedAppend(1, 2));
    server.flush();
    expect(sent(server)).toEqual([[2], [3], [4]]);
  });

  it('but only one at a time until it knows where the logs match', () => {
    const server = makeLeader();
    propose(server, 'a', 'b');
    expect(sent(server, 3)).toEqual([]);
    server.receive(3, acceptedAppend(1, 1));
    server.flush();
    expect(sent(server, 3)).toEqual([[2], [3]]);
  });

  it('a reply to the last request acknowledges all earlier ones', () => {
    const server = makeLeader();
    propose(server, 'a', 'b', 'c');
    server.receive(2, acceptedAppend(1, 4));
    propose(server, 'd', 'e', 'f');
    expect(sent(server)).toEqual([[2], [3], [4], [5], [6], [7]]);
  });

  it('without a reply it continues after the last entry known to match', () => {
    const server = makeLeader();
    propose(server, 'a', 'b', 'c');
    server.receive(2, acceptedAppend(1, 2));
    server.clearEffects().nowMs += HEARTBEAT_MS;
    server.wake();
    server.flush();
    expect(sent(server)).toEqual([[3]]);
  });

  it('an empty heartbeat passes the consistency check even if it overtakes entries', () => {
    const server = makeLeader();
    server.wake();
    server.clearEffects();
    server.nowMs += HEARTBEAT_MS - 1;
    propose(server, 'a');
    server.clearEffects().wake();
    expect(server.sentTo(2)).toMatchObject([{ prevLogIndex: 1, entries: [] }]);
  });

  it('if a request is lost, the follower rejects the next ones and the leader repeats once', () => {
    const server = makeLeader();
    propose(server, 'a', 'b', 'c');
    server.clearEffects();
    for (const index of [2, 3]) server.receive(2, rejectedAppend(1, 0, 2, index));
    expect(sent(server)).toEqual([[2]]);
    server.receive(2, acceptedAppend(1, 2));
    server.flush();
    expect(sent(server)).toEqual([[2], [3], [4]]);
  });
});

describe('flow control', () => {
  it('a leader refuses commands while too many characters are uncommitted', () => {
    const server = makeLeader({ maxUncommittedLength: 10 });
    propose(server, 'aaaaa', 'bbbbb');
    expect(server.raft.start('c')).toEqual({ index: 0, term: 1, leads: false });
    server.sync();
    server.receive(2, acceptedAppend(1, 2));
    expect(server.raft.start('c')).toMatchObject({ leads: true, index: 4 });
  });

  it('truncated commands no longer count as uncommitted', () => {
    const server = makeLeader({ maxUncommittedLength: 10 });
    propose(server, 'aaaaaaaaaa');
    const entries = [{ index: 2, term: 2, command: '' }];
    const request = { type: 'appendRequest', term: 2, prevLogIndex: 1, prevLogTerm: 1 } as const;
    server.receive(3, { ...request, entries, leaderCommit: 2, readRound: 0 });
    server.lead();
    expect(server.raft.start('c').leads).toBe(true);
  });
});
