import { describe, expect, it } from 'vitest';
import type { ReadIndexReply } from '../messages.ts';
import { acceptedAppend, appendRequest, logOf, voteReply } from '../testing/messages.ts';
import { HEARTBEAT_MS, TestServer } from '../testing/server.ts';

/** Server 2 of three. It follows server 1 in term 1. */
function makeFollower(incarnation = 0): TestServer {
  const server = new TestServer({ id: 2, entries: logOf(1, 1), incarnation });
  server.receive(1, appendRequest({ term: 1, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 1 }));
  return server.clearEffects();
}

/** The ids of its read index requests. */
function requestIds(server: TestServer): number[] {
  return server
    .sentTo(1)
    .flatMap((message) => (message.type === 'readIndexRequest' ? [message.id] : []));
}

function readIndexReply(id: number, index: number | null, term = 1): ReadIndexReply {
  return { type: 'readIndexReply', term, id, index };
}

describe('thesis 6.4: a follower serves reads at the leader’s read index', () => {
  it('it waits for the index that the leader returns, not for its own', () => {
    const server = makeFollower();
    expect(server.raft.read(7)).toBe(true);
    server.flush();
    const [id] = requestIds(server) as [number];
    server.receive(1, readIndexReply(id, 5));
    expect(server.effectsOf('readReady')).toEqual([
      { type: 'readReady', ids: [7], index: 5, term: 1 },
    ]);
  });

  it('without a leader it refuses reads', () => {
    expect(new TestServer().raft.read(7)).toBe(false);
  });

  it('reads that arrive before the leader replies share the next request', () => {
    const server = makeFollower();
    server.raft.read(1);
    server.flush();
    for (const id of [2, 3]) server.raft.read(id);
    server.flush();
    const [first] = requestIds(server) as [number];
    expect(requestIds(server)).toEqual([first]);
    server.receive(1, readIndexReply(first, 2));
    server.flush();
    expect(requestIds(server)).toEqual([first, first + 1]);
    server.receive(1, readIndexReply(first + 1, 3));
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [1] }, { ids: [2, 3] }]);
  });

  it('it repeats a lost request while it receives a snapshot, as with entries', () => {
    const server = makeFollower();
    server.raft.read(1);
    server.flush();
    const [id] = requestIds(server) as [number];
    server.nowMs += HEARTBEAT_MS;
    const configuration = { voters: [1, 2, 3], outgoing: [], learners: [] };
    const request = { type: 'snapshotRequest', term: 1, index: 9, lastTerm: 1 } as const;
    const part = { part: 0, parts: 2, offset: 0, data: 'x', readRound: 0 };
    server.receive(1, { ...request, ...part, configuration });
    expect(requestIds(server)).toEqual([id, id]);
  });

  it('a reply to an earlier request does not count', () => {
    const server = makeFollower();
    server.raft.read(1);
    server.flush();
    const [first] = requestIds(server) as [number];
    server.receive(1, readIndexReply(first, 2));
    server.clearEffects().raft.read(2);
    server.flush();
    server.receive(1, readIndexReply(first, 2));
    expect(server.effectsOf('readReady')).toEqual([]);
  });

  it('request ids are unique across restarts', () => {
    const [first, two] = [1, 2].map((incarnation) => {
      const server = makeFollower(incarnation);
      server.raft.read(7);
      server.flush();
      return requestIds(server)[0];
    });
    expect(first).not.toBe(two);
  });

  it('it repeats an unanswered request at most once per heartbeat interval', () => {
    const server = makeFollower();
    server.raft.read(7);
    server.flush();
    const beat = appendRequest({ term: 1, prevLogIndex: 2, prevLogTerm: 1 });
    server.receive(1, beat);
    expect(requestIds(server)).toHaveLength(1);
    server.nowMs += HEARTBEAT_MS;
    server.receive(1, beat);
    const [first, second, ...more] = requestIds(server);
    expect(second).toBe(first);
    expect(more).toEqual([]);
  });

  it.each([
    [
      'the server that it asked is not the leader',
      (server: TestServer, id: number) => {
        server.receive(1, readIndexReply(id, null));
      },
    ],
    [
      'it sees a higher term',
      (server: TestServer) => {
        server.receive(3, voteReply(4, false));
      },
    ],
    [
      'it no longer hears from its leader',
      (server: TestServer) => {
        server.wake();
      },
    ],
  ] as const)('it refuses its reads when %s', (_why, happens) => {
    const server = makeFollower();
    server.raft.read(7);
    server.flush();
    server.raft.read(8);
    const [id] = requestIds(server) as [number];
    happens(server, id);
    server.flush();
    const ids = server.effectsOf('readRefused').flatMap((effect) => effect.ids);
    expect(ids).toContain(7);
    expect(server.effectsOf('readReady')).toEqual([]);
  });
});

describe('thesis 6.4: a leader answers read index requests', () => {
  const makeLeader = () => {
    const server = new TestServer({ entries: logOf(1, 1) }).lead();
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(2, 3));
    return server.clearEffects();
  };

  it('once a majority has replied to heartbeats that it sent after the request', () => {
    const server = makeLeader();
    server.receive(3, { type: 'readIndexRequest', term: 2, id: 9 });
    server.flush();
    expect(server.sentTo(3)).toMatchObject([{ type: 'appendRequest' }]);
    const [request] = server.sentTo(2);
    const round = request?.type === 'appendRequest' ? request.readRound : 0;
    server.receive(2, acceptedAppend(2, 3, round));
    expect(server.sentTo(3).at(-1)).toEqual(readIndexReply(9, 3, 2));
    expect(server.effectsOf('readReady')).toEqual([]);
  });

  it.each([
    ['is not the leader', () => new TestServer({ term: 2 }), 2],
    ['receives a request with an old term', makeLeader, 1],
  ])('with null if it %s', (_why, make, term) => {
    const server = make();
    server.receive(3, { type: 'readIndexRequest', term, id: 9 });
    expect(server.sentTo(3)).toEqual([readIndexReply(9, null, 2)]);
  });
});
