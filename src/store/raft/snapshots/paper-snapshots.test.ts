import { describe, expect, it } from 'vitest';
import { commitUpTo } from '../log/log-changes.ts';
import { configurationOf } from '../membership/configuration.ts';
import type { RaftMessage, Snapshot, SnapshotReply, SnapshotRequest } from '../messages.ts';
import { RaftState } from '../state.ts';
import {
  acceptedAppend,
  appendRequest,
  logOf,
  rejectedAppend,
  voteRequest,
} from '../testing/messages.ts';
import { configOf, TestServer, type TestServerOptions } from '../testing/server.ts';
import { onSnapshotRequest } from './snapshots.ts';

const CONFIGURATION = configurationOf([1, 2, 3]);

function snapshotOf(index: number, term: number, ...parts: string[]): Snapshot {
  return { index, term, configuration: CONFIGURATION, parts: parts.length > 0 ? parts : ['state'] };
}

/** Part `number` of a snapshot in two parts, at index 5 of term 2. */
function part(number: number, fields: Partial<SnapshotRequest> = {}): SnapshotRequest {
  return {
    type: 'snapshotRequest',
    term: 3,
    index: 5,
    lastTerm: 2,
    configuration: CONFIGURATION,
    part: number,
    parts: 2,
    offset: 'part 0'.length * number,
    data: `part ${number}`,
    readRound: 0,
    ...fields,
  };
}

function snapshotReply(next: number, isInstalled = false, index = 5, term = 3): SnapshotReply {
  return { type: 'snapshotReply', term, index, isInstalled, part: next, readRound: 0 };
}

/** A leader of term 3. Its no-op and five older entries are committed and compacted. */
function makeLeader(options: TestServerOptions = {}): TestServer {
  const server = new TestServer({ entries: logOf(1, 1, 1, 2, 2), ...options }).lead();
  server.flush();
  server.sync();
  server.receive(2, acceptedAppend(3, 6));
  server.raft.compact(snapshotOf(6, 3, 'a', 'b'), 6);
  return server.clearEffects();
}

const parts = (server: TestServer, to = 3) =>
  server.sentTo(to).flatMap((each) => (each.type === 'snapshotRequest' ? [each.part] : []));

/** The leader sends a heartbeat, and server 3 replies that its log is empty. */
function answerHeartbeat(server: TestServer): void {
  server.clearEffects().wake();
  const readRound = roundOf(server.sentTo(3).at(-1));
  server.receive(3, { ...rejectedAppend(3, 0, 1, 6), readRound });
}

/**
 * Server 3 replies to the last part that it was sent, and asks for part `next`. Returns the reply,
 * so that it can arrive again.
 */
function answerPart(server: TestServer, next: number): SnapshotReply {
  const request = server.sentTo(3).findLast(({ type }) => type === 'snapshotRequest');
  const { index } = request as SnapshotRequest;
  const reply = { ...snapshotReply(next, false, index), readRound: roundOf(request) };
  server.clearEffects().receive(3, reply);
  return reply;
}

function roundOf(message: RaftMessage | undefined): number {
  return message !== undefined && 'readRound' in message ? message.readRound : 0;
}

describe('§7 log compaction', () => {
  it('a snapshot replaces the entries that it covers, and the log continues after it', () => {
    const server = makeLeader();
    expect(server.raft).toMatchObject({ firstIndex: 7, lastIndex: 6, lastTerm: 3 });
    expect(server.raft.start('x')).toMatchObject({ index: 7, leads: true });
  });

  it('some entries in the snapshot may stay in the log, for followers that lag a little', () => {
    const server = new TestServer({ entries: logOf(1, 1), members: [1] });
    server.wake();
    server.sync();
    server.sync();
    server.raft.compact({ ...snapshotOf(3, 2), configuration: configurationOf([1]) }, 1);
    expect(server.raft.firstIndex).toBe(2);
  });

  it('a server that lost the term of its snapshot recovers it, without a vote', () => {
    const held = { term: 4, votedFor: 2, entries: [], snapshot: snapshotOf(6, 5) };
    expect(new TestServer(held).raft).toMatchObject({ term: 5, lastIndex: 6, lastTerm: 5 });
    const server = new TestServer(held);
    server.receive(3, voteRequest({ term: 5, lastLogIndex: 6, lastLogTerm: 5 }));
    server.sync();
    expect(server.sentTo(3)).toMatchObject([{ type: 'voteReply', term: 5, granted: true }]);
  });

  it('entries are compacted only if they are committed and in a snapshot', () => {
    const server = new TestServer({ entries: logOf(1, 1) });
    expect(() => server.raft.compact(snapshotOf(2, 1), 2)).toThrow('uncommitted entries');
    expect(() => makeLeader().raft.compact(snapshotOf(6, 3), 7)).toThrow(
      'entries after the snapshot',
    );
  });

  it('a server with an empty log compares candidates with its snapshot when it votes', () => {
    const server = new TestServer({ term: 3, snapshot: snapshotOf(5, 2) });
    server.receive(2, voteRequest({ term: 4, lastLogIndex: 9, lastLogTerm: 1 }));
    server.receive(3, voteRequest({ term: 4, lastLogIndex: 5, lastLogTerm: 2 }));
    expect(server.sentTo(2)).toMatchObject([{ granted: false }]);
    expect(server.sentTo(3)).toMatchObject([{ granted: true }]);
  });

  it('after a restart the snapshot is committed, and the entries after it are kept', () => {
    const entries = logOf(1, 1, 1, 2, 2, 3).slice(3);
    const server = new TestServer({ entries, snapshot: snapshotOf(5, 2), term: 3 });
    expect(server.raft).toMatchObject({ commitIndex: 5, firstIndex: 6, lastIndex: 6 });
  });

  it('after a restart a log that contradicts the snapshot is dropped', () => {
    const entries = logOf(1, 1, 1, 1, 1, 1, 1);
    const server = new TestServer({ entries, snapshot: snapshotOf(5, 2), term: 3 });
    expect(server.raft).toMatchObject({ commitIndex: 5, lastIndex: 5, lastTerm: 2 });
  });
});

describe('§7 a leader sends its snapshot to a follower that needs compacted entries:', () => {
  /** Server 3 has replied that its log is empty. */
  const makeLeaderWithEmptyFollower = () => {
    const server = makeLeader();
    server.wake();
    server.receive(3, rejectedAppend(3, 0, 1, 6));
    return server;
  };

  it('one part at a time, each after the reply to the one before', () => {
    const server = makeLeaderWithEmptyFollower();
    expect(server.sentTo(3)).toMatchObject([{ part: 0, offset: 0 }]);
    const reply = answerPart(server, 1);
    expect(server.sentTo(3)).toMatchObject([{ part: 1, offset: 'a'.length }]);
    server.clearEffects().receive(3, reply);
    expect(parts(server)).toEqual([]);
  });

  it('a part again, once the follower has replied to a later heartbeat but not to the part', () => {
    const server = makeLeaderWithEmptyFollower();
    const readRound = roundOf(server.sentTo(3).at(-1));
    server.clearEffects().receive(3, { ...rejectedAppend(3, 0, 1, 6), readRound });
    expect(parts(server)).toEqual([]);
    answerHeartbeat(server);
    expect(parts(server)).toEqual([0]);
  });

  it('nothing but heartbeats while the follower does not reply, and the next part when it does', () => {
    const server = makeLeaderWithEmptyFollower();
    for (let beats = 0; beats < 50; beats++) server.wake();
    expect(parts(server)).toEqual([0]);
    answerPart(server, 1);
    expect(parts(server)).toEqual([1]);
  });

  it('the next part at the first reply, even if the part was repeated because that reply was late', () => {
    const server = makeLeaderWithEmptyFollower();
    const readRound = roundOf(server.sentTo(3).at(-1));
    answerHeartbeat(server);
    server.clearEffects().receive(3, { ...snapshotReply(1, false, 6), readRound });
    expect(parts(server)).toEqual([1]);
  });

  it('a lost part again at once, even if late replies or a long silence came before', () => {
    const server = makeLeaderWithEmptyFollower();
    server.clearEffects();
    for (const matchIndex of [2, 3, 3, 3]) {
      server.receive(3, acceptedAppend(3, matchIndex));
      server.flush();
    }
    for (let beats = 0; beats < 50; beats++) server.wake();
    expect(parts(server)).toEqual([]);
    answerHeartbeat(server);
    expect(parts(server)).toEqual([0]);
  });

  it('again from the start, if the follower lost what it had', () => {
    const server = makeLeaderWithEmptyFollower();
    answerPart(server, 1);
    answerPart(server, 0);
    expect(parts(server)).toEqual([0]);
  });

  const takeNewerSnapshot = (server: TestServer, ...data: string[]) => {
    server.raft.start('x');
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(3, 7));
    server.raft.compact(snapshotOf(7, 3, ...data), 7);
  };

  /** Server 3 has the first of two parts. Meanwhile the leader takes a newer snapshot. */
  const makeLeaderWithNewerSnapshot = (options: TestServerOptions = {}) => {
    const server = makeLeader(options);
    server.wake();
    server.receive(3, rejectedAppend(3, 0, 1, 6));
    answerPart(server, 1);
    takeNewerSnapshot(server, 'c', 'd');
    return server;
  };

  it('the same snapshot to the end, even if there is a newer one', () => {
    const server = makeLeaderWithNewerSnapshot();
    answerHeartbeat(server);
    expect(server.sentTo(3).at(-1)).toMatchObject({ index: 6, part: 1, data: 'b' });
  });

  it('then the newer one, if the log no longer contains the entries in between', () => {
    const server = makeLeaderWithNewerSnapshot();
    server.clearEffects().receive(3, snapshotReply(2, true, 6));
    server.flush();
    expect(server.sentTo(3)).toMatchObject([{ index: 7, part: 0, data: 'c' }]);
  });

  it('then the entries in between, which stay in the log until then', () => {
    const server = makeLeaderWithNewerSnapshot({ maxLaggingLength: 10 });
    expect(server.raft.firstIndex).toBe(7);
    server.clearEffects().receive(3, snapshotReply(2, true, 6));
    server.flush();
    expect(server.sentTo(3)).toMatchObject([{ prevLogIndex: 6, entries: [{ index: 7 }] }]);
  });

  it('the newer one at once, if the follower lost what it had', () => {
    const server = makeLeaderWithNewerSnapshot();
    answerPart(server, 0);
    expect(server.sentTo(3)).toMatchObject([{ index: 7, part: 0 }]);
  });

  it('the newer one, if the first part of the older one was lost', () => {
    const server = makeLeaderWithEmptyFollower();
    takeNewerSnapshot(server, 'c', 'd');
    answerHeartbeat(server);
    expect(server.sentTo(3).at(-1)).toMatchObject({ index: 7, part: 0 });
  });

  /** Server 3 has two of three parts. Also returns its first reply. */
  const makeLeaderWithLastPart = () => {
    const server = makeLeader();
    takeNewerSnapshot(server, 'a', 'b', 'c');
    server.wake();
    server.receive(3, rejectedAppend(3, 0, 1, 7));
    const first = answerPart(server, 1);
    answerPart(server, 2);
    expect(parts(server)).toEqual([2]);
    return { server, first };
  };

  it('nothing, if a late reply to an earlier part arrives', () => {
    const { server, first } = makeLeaderWithLastPart();
    server.clearEffects().receive(3, first);
    expect(server.sentTo(3)).toEqual([]);
  });

  it('an earlier part, if the follower lost all parts and then received the first one again', () => {
    const { server } = makeLeaderWithLastPart();
    answerPart(server, 1);
    expect(parts(server)).toEqual([1]);
  });

  it('entries again, once the snapshot is installed', () => {
    const server = makeLeaderWithEmptyFollower();
    server.raft.start('x');
    server.receive(3, snapshotReply(2, true, 6));
    server.clearEffects().flush();
    expect(server.sentTo(3)).toMatchObject([{ prevLogIndex: 6, entries: [{ index: 7 }] }]);
  });
});

describe('§7, Figure 13: a follower that is sent a snapshot', () => {
  it('rejects one with an old term', () => {
    const server = new TestServer({ term: 4 });
    server.receive(2, part(0));
    expect(server.sentTo(2)).toMatchObject([{ term: 4, isInstalled: false }]);
    expect(server.effectsOf('install')).toEqual([]);
  });

  it('collects the parts in order and installs the snapshot after the last one', () => {
    const server = new TestServer();
    server.receive(2, part(0));
    expect(server.sentTo(2)).toEqual([snapshotReply(1)]);
    server.receive(2, part(1));
    const snapshot = {
      index: 5,
      term: 2,
      configuration: CONFIGURATION,
      parts: ['part 0', 'part 1'],
    };
    expect(server.effectsOf('install')).toMatchObject([{ snapshot, keepsSuffix: false }]);
    expect(server.raft).toMatchObject({ commitIndex: 5, lastIndex: 5, lastTerm: 2, leader: 2 });
  });

  it('reports it as installed once it is on disk', () => {
    const server = new TestServer();
    for (const number of [0, 1]) server.receive(2, part(number));
    const [{ seq } = { seq: -1 }] = server.effectsOf('install');
    const answer = server.effectsOf('send').at(-1);
    expect(answer).toMatchObject({ message: snapshotReply(2, true), after: seq });
  });

  it('ignores a part with the wrong offset', () => {
    const server = new TestServer();
    server.receive(2, part(0));
    server.receive(2, part(1, { offset: 5 }));
    expect(server.sentTo(2)).toEqual([snapshotReply(1), snapshotReply(1)]);
    expect(server.effectsOf('install')).toEqual([]);
  });

  it('replies with the next part that it needs if one is missing or duplicate', () => {
    const server = new TestServer();
    server.receive(2, part(1));
    server.receive(2, part(0));
    server.receive(2, part(0));
    expect(server.sentTo(2)).toEqual([snapshotReply(0), snapshotReply(1), snapshotReply(1)]);
  });

  it.each([
    { of: 'a snapshot with a later index', other: { index: 6 } },
    { of: 'a snapshot with another last term', other: { lastTerm: 3 } },
    { of: 'a snapshot from another leader', other: { term: 4 } },
  ])('does not mix in parts of $of', ({ other }) => {
    const server = new TestServer();
    server.receive(2, part(0));
    server.receive(2, part(1, other));
    expect(server.effectsOf('install')).toEqual([]);
  });

  it('drops the parts once log entries have made the snapshot unnecessary', () => {
    const state = new RaftState(configOf({ id: 1 }), {
      hardState: { term: 3, votedFor: null },
      entries: logOf(1, 1, 1, 2, 2, 2),
    });
    onSnapshotRequest(state, 2, part(0));
    commitUpTo(state, 4);
    expect(state.incomingSnapshot).toMatchObject({ index: 5, parts: ['part 0'] });
    commitUpTo(state, 5);
    expect(state.incomingSnapshot).toBeNull();
  });

  it('ignores a late part of an older snapshot', () => {
    const server = new TestServer();
    server.receive(2, part(0));
    server.receive(2, part(0, { index: 4 }));
    server.receive(2, part(1));
    expect(server.effectsOf('install')).toHaveLength(1);
  });

  it('keeps the entries after the snapshot if its log contains the last entry in it', () => {
    const server = new TestServer({ entries: logOf(1, 1, 1, 2, 2, 2), term: 3 });
    for (const number of [0, 1]) server.receive(2, part(number));
    expect(server.effectsOf('install')).toMatchObject([{ keepsSuffix: true }]);
    expect(server.raft).toMatchObject({ firstIndex: 6, lastIndex: 6, commitIndex: 5 });
  });

  it('drops its whole log if that contradicts the snapshot', () => {
    const server = new TestServer({ entries: logOf(1, 1, 1, 1, 1, 1, 1), term: 3 });
    for (const number of [0, 1]) server.receive(2, part(number));
    expect(server.effectsOf('install')).toMatchObject([{ keepsSuffix: false }]);
    expect(server.raft).toMatchObject({ firstIndex: 6, lastIndex: 5 });
  });

  it('does not install it if its own commit index is higher', () => {
    const server = new TestServer({ entries: logOf(1, 1, 1, 2, 2, 2), term: 3 });
    const all = { prevLogIndex: 6, prevLogTerm: 2, leaderCommit: 6 };
    server.receive(2, appendRequest({ term: 3, ...all }));
    server.clearEffects().receive(2, part(0));
    expect(server.effectsOf('install')).toEqual([]);
    expect(server.sentTo(2)).toEqual([snapshotReply(2, true)]);
    expect(server.raft.commitIndex).toBe(6);
  });

  it('ignores the entries in a late request that its snapshot covers', () => {
    const server = new TestServer({ term: 3, snapshot: snapshotOf(5, 2) });
    const entries = logOf(1, 1, 1, 2, 2, 3).slice(2);
    server.receive(2, appendRequest({ term: 3, prevLogIndex: 2, prevLogTerm: 1, entries }));
    expect(server.logTerms()).toEqual([3]);
    expect(server.sentTo(2)).toEqual([acceptedAppend(3, 6)]);
  });
});
