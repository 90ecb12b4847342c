import { describe, expect, it } from 'vitest';
import { acceptedAppend, appendRequest, voteReply } from '../testing/messages.ts';
import { ELECTION_TIMEOUT_MS, TestServer } from '../testing/server.ts';

/** A leader of term 1 with a committed no-op, which server 2 has. */
function makeLeader(): TestServer {
  const server = new TestServer({ leaderStickiness: true }).lead();
  server.flush();
  server.sync();
  server.receive(2, acceptedAppend(1, 1));
  return server.clearEffects();
}

const NOW = { type: 'timeoutNow', term: 1 };

describe('thesis 3.10: leadership transfer', () => {
  it('a server that is not the leader refuses a transfer', () => {
    expect(new TestServer().raft.transfer(2)).toBe('not_leader');
  });

  it.each([1, 9])('a leader refuses a transfer to server %i', (to) => {
    expect(makeLeader().raft.transfer(to)).toBe('unknown_target');
  });

  it('a target with the whole log is asked to start an election at once', () => {
    const server = makeLeader();
    expect(server.raft.transfer(2)).toBe('begun');
    server.flush();
    expect(server.sentTo(2)).toContainEqual(NOW);
    expect(server.raft.transfer(2)).toBe('transfer_in_progress');
  });

  it('a target that lags receives the missing entries first', () => {
    const server = makeLeader();
    server.raft.transfer(3);
    server.flush();
    expect(server.sentTo(3)).not.toContainEqual(NOW);
    server.receive(3, acceptedAppend(1, 1));
    expect(server.sentTo(3)).toContainEqual(NOW);
  });

  it('without a named target, the leader chooses the most up-to-date voter that responds', () => {
    const server = makeLeader();
    server.raft.transfer(null);
    server.flush();
    expect(server.sentTo(2)).toContainEqual(NOW);
    expect(server.sentTo(3)).not.toContainEqual(NOW);
  });

  it('the leader refuses commands during the transfer', () => {
    const server = makeLeader();
    server.raft.transfer(2);
    expect(server.raft.start('x').leads).toBe(false);
  });

  it('the leader repeats TimeoutNow with each heartbeat, and gives up after a timeout', () => {
    const server = makeLeader();
    server.raft.transfer(2);
    const untilMs = server.nowMs + ELECTION_TIMEOUT_MS;
    server.wake();
    server.clearEffects().wake();
    expect(server.sentTo(2)).toContainEqual(NOW);
    while (server.nowMs < untilMs) server.wake();
    server.clearEffects().wake();
    expect(server.sentTo(2)).not.toContainEqual(NOW);
    expect(server.raft.start('x')).toMatchObject({ leads: true, index: 2 });
  });

  it('the target starts an election without a pre-vote and marks it as a transfer', () => {
    const target = new TestServer({ id: 2, term: 1, preVote: true, leaderStickiness: true });
    target.receive(1, appendRequest({ term: 1 }));
    target.clearEffects().receive(1, { type: 'timeoutNow', term: 1 });
    expect(target.raft).toMatchObject({ role: 'candidate', term: 2 });
    expect(target.sentTo(3)).toMatchObject([{ type: 'voteRequest', term: 2, isTransfer: true }]);
  });

  it('a server ignores TimeoutNow from an older term', () => {
    const target = new TestServer({ id: 2, term: 5 });
    target.receive(1, { type: 'timeoutNow', term: 4 });
    expect(target.raft).toMatchObject({ role: 'follower', term: 5 });
  });

  it('an election after a timeout is not marked as a transfer', () => {
    const server = new TestServer();
    server.wake();
    expect(server.sentTo(2)).toMatchObject([{ type: 'voteRequest', isTransfer: false }]);
  });

  it('a leader knows whether a transfer made it the leader', () => {
    const server = new TestServer({ id: 2, term: 1, members: [1, 2, 3] });
    server.receive(1, { type: 'timeoutNow', term: 1 });
    expect(server.raft).toMatchObject({ role: 'candidate', electedByTransfer: false });
    server.sync();
    server.receive(3, voteReply(2));
    expect(server.raft).toMatchObject({ role: 'leader', term: 2, electedByTransfer: true });
    server.receive(3, voteReply(3, false));
    expect(server.raft).toMatchObject({ role: 'follower', electedByTransfer: false });
    server.lead();
    expect(server.raft).toMatchObject({ role: 'leader', term: 4, electedByTransfer: false });
  });

  it('the old leader votes for its successor', () => {
    const server = makeLeader();
    server.raft.transfer(2);
    server.flush();
    const request = { type: 'voteRequest', term: 2, lastLogIndex: 1, lastLogTerm: 1 } as const;
    server.receive(2, { ...request, isTransfer: true });
    expect(server.raft).toMatchObject({ role: 'follower', term: 2 });
    expect(server.sentTo(2)).toContainEqual(voteReply(2));
  });
});
