import { describe, expect, it } from 'vitest';
import type { AppendRequest } from '../messages.ts';
import {
  acceptedAppend,
  appendRequest,
  logOf,
  rejectedAppend,
  voteReply,
} from '../testing/messages.ts';
import { TestServer } from '../testing/server.ts';

/** A leader of term 2 with a committed no-op at index 3. */
function makeLeader(members: readonly number[] = [1, 2, 3]): TestServer {
  const server = new TestServer({ entries: logOf(1, 1), members }).lead();
  server.flush();
  server.sync();
  for (const from of members.slice(1)) server.receive(from, acceptedAppend(2, 3));
  return server.clearEffects();
}

/** The round of heartbeats in the latest request. */
function roundOf(server: TestServer): number {
  return (server.sentTo(2).at(-1) as AppendRequest).readRound;
}

describe('§8 reads outside the log', () => {
  it('a server that knows of no leader refuses a read', () => {
    expect(new TestServer().raft.read(1)).toBe(false);
  });

  it('a leader serves a read once a majority has replied to its heartbeats', () => {
    const server = makeLeader([1, 2, 3, 4, 5]);
    expect(server.raft.read(7)).toBe(true);
    server.flush();
    for (const to of [2, 3, 4, 5]) expect(server.sentTo(to)).toHaveLength(1);
    server.receive(2, acceptedAppend(2, 3, roundOf(server)));
    expect(server.effectsOf('readReady')).toEqual([]);
    server.receive(3, acceptedAppend(2, 3, roundOf(server)));
    expect(server.effectsOf('readReady')).toEqual([
      { type: 'readReady', ids: [7], index: 3, term: 2 },
    ]);
  });

  it('a leader does not serve reads before it has committed an entry of its own term', () => {
    const server = new TestServer({ entries: logOf(1, 1) }).lead();
    server.raft.read(7);
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(2, 2, roundOf(server)));
    server.flush();
    expect(server.effectsOf('readReady')).toEqual([]);
    server.receive(2, acceptedAppend(2, 3, roundOf(server)));
    server.flush();
    server.receive(2, acceptedAppend(2, 3, roundOf(server)));
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [7], index: 3 }]);
  });

  it('a reply to a heartbeat that was sent before the read does not count', () => {
    const server = makeLeader();
    server.raft.read(7);
    server.flush();
    const earlier = roundOf(server);
    server.receive(2, acceptedAppend(2, 3, earlier));
    server.clearEffects().raft.read(8);
    server.flush();
    server.receive(3, acceptedAppend(2, 3, earlier));
    expect(server.effectsOf('readReady')).toEqual([]);
    server.receive(3, acceptedAppend(2, 3, roundOf(server)));
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [8] }]);
  });

  it('reads that arrive during a round share the next one', () => {
    const server = makeLeader();
    server.raft.read(1);
    server.flush();
    const first = roundOf(server);
    for (const id of [2, 3]) {
      server.raft.read(id);
      server.flush();
    }
    expect(roundOf(server)).toBe(first);
    server.receive(2, acceptedAppend(2, 3, first));
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [1] }]);
    server.flush();
    expect(roundOf(server)).toBe(first + 1);
    server.receive(2, acceptedAppend(2, 3, first + 1));
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [1] }, { ids: [2, 3] }]);
  });

  it('a read is served at the commit index at the start of its round', () => {
    const server = makeLeader();
    server.raft.read(7);
    server.flush();
    server.raft.start('x');
    const round = roundOf(server);
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(2, 4, round));
    expect(server.raft.commitIndex).toBe(4);
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [7], index: 3 }]);
  });

  it('a rejection confirms a read too, because it carries the current term', () => {
    const server = makeLeader();
    server.raft.read(7);
    server.flush();
    server.receive(2, { ...rejectedAppend(2, 0, 1, 2), readRound: roundOf(server) });
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [7] }]);
  });

  it('a round is repeated with the next heartbeat if its requests were lost', () => {
    const server = makeLeader();
    server.raft.read(7);
    server.flush();
    const round = roundOf(server);
    server.clearEffects().wake();
    expect(roundOf(server)).toBe(round);
  });

  it('a single server confirms its own reads', () => {
    const server = makeLeader([1]);
    server.raft.read(7);
    server.flush();
    expect(server.effectsOf('readReady')).toMatchObject([{ ids: [7] }]);
  });

  it('a leader that steps down refuses all reads that are not confirmed', () => {
    const server = makeLeader();
    server.raft.read(7);
    server.flush();
    server.raft.read(8);
    server.receive(3, voteReply(5, false));
    expect(server.effectsOf('readRefused')).toEqual([{ type: 'readRefused', ids: [7, 8] }]);
    server.receive(2, acceptedAppend(2, 3, 1));
    expect(server.effectsOf('readReady')).toEqual([]);
  });

  it('a reply to a round from an earlier term of the same leader does not count', () => {
    const server = makeLeader();
    server.raft.read(7);
    server.flush();
    const earlier = roundOf(server);
    server.receive(3, voteReply(5, false));
    server.lead();
    server.flush();
    server.sync();
    server.receive(2, acceptedAppend(6, 4, earlier));
    server.raft.read(8);
    server.flush();
    expect(server.effectsOf('readReady')).toEqual([]);
  });

  it('a follower does not confirm rounds from an old term', () => {
    // The leader may have restarted since, so the number of the round means nothing.
    const follower = new TestServer({ id: 2, term: 5 });
    follower.receive(1, appendRequest({ term: 3, readRound: 50 }));
    expect(follower.sentTo(1)).toMatchObject([{ term: 5, success: false, readRound: 0 }]);
  });
});
