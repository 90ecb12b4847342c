import { describe, expect, it } from 'vitest';
import { acknowledge, configurationsOf, makeLeader, settle } from '../testing/membership.ts';
import {
  acceptedAppend,
  appendRequest,
  logOf,
  rejectedAppend,
  voteReply,
  voteRequest,
} from '../testing/messages.ts';
import { ELECTION_TIMEOUT_MS, TestServer } from '../testing/server.ts';
import { configurationOf } from './configuration.ts';

const withLearner = { voters: [1, 2, 3], outgoing: [], learners: [4] };

describe('thesis 4.1: safety', () => {
  it('a server returns to the previous configuration when an entry is truncated', () => {
    const server = new TestServer({ term: 1 });
    const entries = [{ index: 1, term: 1, command: '', configuration: configurationOf([1, 4, 5]) }];
    server.receive(2, appendRequest({ term: 1, entries }));
    expect(server.raft.configuration.configuration.voters).toEqual([1, 4, 5]);
    server.receive(3, appendRequest({ term: 2, entries: [{ index: 1, term: 2, command: 'x' }] }));
    expect(server.raft.configuration).toEqual({
      index: 0,
      configuration: configurationOf([1, 2, 3]),
    });
    server.clearEffects().wake();
    expect([2, 3, 4].map((to) => server.sentTo(to).length)).toEqual([1, 1, 0]);
  });

  it('a server accepts entries from a leader that is not in its configuration', () => {
    const server = new TestServer();
    server.receive(9, appendRequest({ term: 1, entries: logOf(1) }));
    expect(server.raft).toMatchObject({ leader: 9, lastIndex: 1 });
  });

  it('a server votes for a candidate that is not in its configuration', () => {
    const server = new TestServer();
    server.receive(9, voteRequest({ term: 1 }));
    expect(server.sentTo(9)).toMatchObject([{ granted: true }]);
  });

  it('a learner votes when asked, because it may have become a voter without knowing', () => {
    const entries = [{ index: 1, term: 1, command: '', configuration: withLearner }];
    const server = new TestServer({ id: 4, entries });
    server.receive(1, voteRequest({ term: 2, lastLogIndex: 1, lastLogTerm: 1 }));
    expect(server.sentTo(1)).toMatchObject([{ granted: true }]);
  });

  it('a change starts only after the previous one is committed', () => {
    const server = makeLeader([4]);
    server.raft.changeMembership({ type: 'addLearner', node: 5 });
    expect(server.raft.changeMembership({ type: 'remove', node: 4 })).toBe('change_in_progress');
    settle(server, 2);
    expect(server.raft.changeMembership({ type: 'remove', node: 4 })).toBe('begun');
  });

  it('a change starts only after the joint configuration is left', () => {
    const server = makeLeader([4]);
    server.raft.changeMembership({ type: 'promote', node: 4 });
    settle(server, 2, 4);
    expect(configurationsOf(server)).toHaveLength(2);
    expect(server.raft.changeMembership({ type: 'remove', node: 3 })).toBe('change_in_progress');
    settle(server, 2, 4);
    expect(server.raft.changeMembership({ type: 'remove', node: 3 })).toBe('begun');
  });

  it('a change needs a committed entry of the leader’s own term (correction of 2015)', () => {
    const server = new TestServer({ entries: logOf(1) }).lead();
    expect(server.raft.changeMembership({ type: 'addLearner', node: 4 })).toBe('not_ready');
    settle(server, 2);
    expect(server.raft.changeMembership({ type: 'addLearner', node: 4 })).toBe('begun');
  });

  it('a server that is not the leader refuses changes', () => {
    const change = { type: 'addLearner', node: 4 } as const;
    expect(new TestServer().raft.changeMembership(change)).toBe('not_leader');
  });

  it('a leader refuses changes during a leadership transfer', () => {
    const server = makeLeader();
    server.raft.transfer(2);
    const change = { type: 'addLearner', node: 4 } as const;
    expect(server.raft.changeMembership(change)).toBe('handing_over');
  });

  it('a refused change writes nothing', () => {
    const server = makeLeader();
    expect(server.raft.changeMembership({ type: 'promote', node: 4 })).toBe('not_learner');
    server.flush();
    expect(server.effectsOf('persist')).toEqual([]);
  });
});

/** The entries that remove server 3 of three: the joint configuration and the final one. */
const REMOVAL = [
  { voters: [1, 2], outgoing: [1, 2, 3], learners: [] },
  { voters: [1, 2], outgoing: [], learners: [] },
].map((configuration, i) => ({ index: i + 1, term: 1, command: '', configuration }));

describe('thesis 4.2.2: a removed server after a restart', () => {
  it('starts no election if it knew that its removal was committed', () => {
    const before = new TestServer({ id: 3, term: 1 });
    before.receive(1, appendRequest({ term: 1, entries: REMOVAL, leaderCommit: 2 }));
    const [left] = before.effectsOf('persist').flatMap(({ hardState }) => hardState ?? []);
    expect(left).toEqual({ term: 1, votedFor: null, removedAtIndex: 2 });
    const after = new TestServer({ id: 3, entries: REMOVAL, removedAtIndex: 2, preVote: true });
    for (let timeouts = 0; timeouts < 3; timeouts++) after.wake();
    expect(after.effectsOf('send')).toEqual([]);
  });

  it('starts elections if it did not, because the change may need it', () => {
    const after = new TestServer({ id: 3, entries: REMOVAL });
    after.wake();
    after.sync();
    expect(after.sentTo(1)).toMatchObject([{ type: 'voteRequest' }]);
  });

  it('starts elections if it was a voter at any time since the last known commit', () => {
    const before = { voters: [1, 2], outgoing: [], learners: [3] };
    const joint = { voters: [1, 2, 3], outgoing: [], learners: [] };
    const without = { voters: [1, 2], outgoing: [], learners: [] };
    const entries = [before, joint, without].map((configuration, i) => {
      return { index: i + 1, term: 1, command: '', configuration };
    });
    const after = new TestServer({ id: 3, members: [1, 2], entries });
    after.receive(1, appendRequest({ term: 1, prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 1 }));
    after.wake();
    after.sync();
    expect(after.sentTo(1)).toContainEqual(expect.objectContaining({ type: 'voteRequest' }));
  });

  it('starts elections if it was added again later', () => {
    const back = { voters: [1, 2, 3], outgoing: [], learners: [] };
    const entries = [...REMOVAL, { index: 3, term: 1, command: '', configuration: back }];
    const after = new TestServer({ id: 3, entries, removedAtIndex: 2 });
    after.wake();
    after.sync();
    expect(after.sentTo(1)).toMatchObject([{ type: 'voteRequest' }]);
  });

  it('keeps the record of its removal when its term changes', () => {
    const after = new TestServer({ id: 3, entries: REMOVAL, removedAtIndex: 2 });
    after.receive(1, voteRequest({ term: 4, lastLogIndex: 2, lastLogTerm: 1 }));
    const notes = after.effectsOf('persist').map(({ hardState }) => hardState?.removedAtIndex);
    expect(notes).toEqual([2, 2]);
  });
});

describe('thesis 4.2.1: catching up new servers', () => {
  /** A leader with learner 4, which has not replied yet. */
  const makeLeaderWithSilentLearner = () => {
    const server = makeLeader();
    server.raft.changeMembership({ type: 'addLearner', node: 4 });
    settle(server, 2, 3);
    return server;
  };
  const promote = (server: TestServer) =>
    server.raft.changeMembership({ type: 'promote', node: 4 });

  it('a learner is added and removed without a joint configuration', () => {
    const server = makeLeader();
    server.raft.changeMembership({ type: 'addLearner', node: 4 });
    settle(server, 2, 3, 4);
    server.raft.changeMembership({ type: 'remove', node: 4 });
    settle(server, 2, 3);
    expect(configurationsOf(server)).toEqual(['1,2,3 + 4', '1,2,3']);
  });

  it('a round ends when the learner has what the leader had at its start', () => {
    const server = makeLeaderWithSilentLearner();
    server.raft.start('x');
    // The new command is not part of this round.
    server.receive(4, acceptedAppend(1, 2));
    expect(promote(server)).toBe('begun');
  });

  it('if a round takes longer than an election timeout, the next one decides', () => {
    const server = makeLeaderWithSilentLearner();
    server.nowMs += ELECTION_TIMEOUT_MS;
    acknowledge(server, 2, 4);
    expect(promote(server)).toBe('not_caught_up');
    acknowledge(server, 4);
    expect(promote(server)).toBe('begun');
  });

  it('the voters do not change if no majority of the new ones responds', () => {
    const server = makeLeader([], { members: [1, 2, 3, 4, 5] });
    server.nowMs += ELECTION_TIMEOUT_MS;
    acknowledge(server, 2, 3);
    const to = (...voters: number[]) => server.raft.changeMembership({ type: 'setVoters', voters });
    expect(to(1, 4, 5)).toBe('unreachable');
    expect(to(4, 5)).toBe('unreachable');
    expect(to(1, 2, 4, 5)).toBe('unreachable');
    expect(configurationsOf(server)).toEqual([]);
    expect(to(1, 2, 4)).toBe('begun');
  });

  it('learners are added and removed even if no server responds', () => {
    const server = makeLeader([4]);
    server.nowMs += ELECTION_TIMEOUT_MS;
    expect(server.raft.changeMembership({ type: 'remove', node: 4 })).toBe('begun');
  });

  it('a learner that stops responding does not become a voter', () => {
    const server = makeLeaderWithSilentLearner();
    acknowledge(server, 4);
    server.nowMs += ELECTION_TIMEOUT_MS;
    server.flush();
    expect(promote(server)).toBe('not_caught_up');
  });

  it('a learner that needs compacted entries receives a snapshot', () => {
    const server = makeLeader();
    const configuration = configurationOf([1, 2, 3]);
    server.raft.compact({ index: 1, term: 1, configuration, parts: ['x'] }, 1);
    server.raft.changeMembership({ type: 'addLearner', node: 4 });
    server.flush();
    server.receive(4, rejectedAppend(1, 0, 1, 1));
    expect(server.sentTo(4).at(-1)).toMatchObject({ type: 'snapshotRequest', configuration });
  });
});

describe('thesis 4.2.2: removing the current leader', () => {
  /**
   * The leader of two servers removes itself. C-old,new is committed, but C-new is only in its own
   * log.
   */
  const makeLeavingLeader = () => {
    const server = makeLeader([], { members: [1, 2] });
    expect(server.raft.changeMembership({ type: 'remove', node: 1 })).toBe('begun');
    settle(server, 2);
    server.flush();
    server.sync();
    expect(configurationsOf(server)).toEqual(['1,2 -> 2', '2']);
    return server;
  };

  it('a removed server still starts elections until C-new is committed', () => {
    const server = makeLeavingLeader();
    server.receive(2, voteRequest({ term: 2 }));
    expect(server.raft.role).toBe('follower');
    server.wake();
    expect(server.raft.role).toBe('candidate');
    server.sync();
    // It does not count its own vote.
    expect(server.raft.role).toBe('candidate');
    server.receive(2, voteReply(3));
    expect(server.raft.role).toBe('leader');
  });

  it('the leader asks its successor to start an election at once (3.10)', () => {
    const server = makeLeavingLeader();
    server.clearEffects();
    acknowledge(server, 2);
    expect(server.raft.role).toBe('follower');
    expect(server.sentTo(2)).toContainEqual({ type: 'timeoutNow', term: 1 });
  });

  it('a leader that is replaced by a learner steps down too', () => {
    const server = makeLeader([4]);
    server.raft.changeMembership({ type: 'replace', node: 1, by: 4 });
    settle(server, 2, 3, 4);
    settle(server, 2, 3, 4);
    expect(server.raft).toMatchObject({ role: 'follower', leader: null });
  });
});

describe('thesis 4.2.3: disruptive servers', () => {
  const DISRUPTION = { preVote: true, leaderStickiness: true, checkQuorum: true };

  it('a server that does not know of its removal cannot disrupt the others', () => {
    const removed = new TestServer({ id: 3, ...DISRUPTION });
    for (let i = 0; i < 3; i++) removed.wake();
    expect(removed.raft).toMatchObject({ term: 0, role: 'follower' });
    const [request] = removed.sentTo(1);
    const server = makeLeader([], { ...DISRUPTION, preVote: false });
    if (request !== undefined) server.receive(3, request);
    expect(server.raft).toMatchObject({ role: 'leader', term: 1 });
    expect(server.sentTo(3)).toMatchObject([{ type: 'preVoteReply', granted: false }]);
  });

  it('a server that knows of its removal sends nothing', () => {
    const server = new TestServer({ id: 3, ...DISRUPTION });
    const configuration = configurationOf([1, 2]);
    const entries = [{ index: 1, term: 1, command: '', configuration }];
    server.receive(1, appendRequest({ term: 1, entries, leaderCommit: 1 }));
    server.clearEffects();
    for (let i = 0; i < 3; i++) server.wake();
    expect(server.effectsOf('send')).toEqual([]);
  });

  it('check-quorum does not count removed servers (6.2)', () => {
    const server = makeLeader([], { checkQuorum: true });
    server.raft.changeMembership({ type: 'remove', node: 3 });
    settle(server, 2, 3);
    settle(server, 2, 3);
    for (let beats = 0; beats < 20 && server.raft.role === 'leader'; beats++) {
      server.wake();
      server.receive(3, acceptedAppend(1, 1));
    }
    expect(server.raft.role).not.toBe('leader');
  });
});

describe('thesis 4.3: arbitrary changes by joint consensus', () => {
  it('one change can replace the whole cluster', () => {
    const server = makeLeader([4, 5, 6]);
    server.raft.changeMembership({ type: 'setVoters', voters: [4, 5, 6] });
    settle(server, 2, 4, 5);
    expect(configurationsOf(server)).toEqual(['1,2,3 -> 4,5,6', '4,5,6']);
  });

  it('learners that are not part of a change remain learners', () => {
    const server = makeLeader([4, 5]);
    server.raft.changeMembership({ type: 'replace', node: 2, by: 4 });
    settle(server, 2, 3, 4);
    expect(configurationsOf(server)).toEqual(['1,2,3 -> 1,3,4 + 5', '1,3,4 + 5']);
  });

  it('a single server can add a second voter and remove it again', () => {
    const server = makeLeader([2], { members: [1] });
    server.raft.changeMembership({ type: 'promote', node: 2 });
    settle(server, 2);
    settle(server, 2);
    server.raft.changeMembership({ type: 'remove', node: 2 });
    settle(server, 2);
    settle(server);
    expect(configurationsOf(server)).toEqual(['1 -> 1,2', '1,2', '1,2 -> 1', '1']);
    expect(server.raft.commitIndex).toBe(server.raft.lastIndex);
  });
});

describe('thesis 3.10: leadership is transferred to voters only', () => {
  it('not to a learner that is named', () => {
    expect(makeLeader([4]).raft.transfer(4)).toBe('not_voter');
  });

  it('not to a learner with the longest log', () => {
    const server = makeLeader([4]);
    server.raft.start('x');
    settle(server, 4);
    server.raft.transfer(null);
    server.flush();
    expect(server.sentTo(4)).not.toContainEqual({ type: 'timeoutNow', term: 1 });
    acknowledge(server, 2);
    expect(server.sentTo(2)).toContainEqual({ type: 'timeoutNow', term: 1 });
  });

  it('a learner ignores TimeoutNow', () => {
    const entries = [{ index: 1, term: 1, command: '', configuration: withLearner }];
    const server = new TestServer({ id: 4, entries });
    server.receive(1, { type: 'timeoutNow', term: 1 });
    expect(server.raft.role).toBe('follower');
  });
});
