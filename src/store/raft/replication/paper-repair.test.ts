import { describe, expect, it } from 'vitest';
import type { AppendRequest, RaftMessage } from '../messages.ts';
import { acceptedAppend, appendRequest, logOf, rejectedAppend } from '../testing/messages.ts';
import { TestServer } from '../testing/server.ts';

/** The reply of a follower with this log to an empty request. */
function answerOf(log: readonly number[], prevLogIndex: number, prevLogTerm: number): unknown {
  const follower = new TestServer({ entries: logOf(...log), term: 8 });
  follower.receive(2, appendRequest({ term: 8, prevLogIndex, prevLogTerm }));
  return follower.sentTo(2)[0];
}

/** A leader of term 8 with this log and a no-op after it. */
function leaderOf(log: readonly number[]): TestServer {
  const leader = new TestServer({ entries: logOf(...log), term: 7 }).lead();
  leader.flush();
  leader.sync();
  return leader.clearEffects();
}

/** The `prevLogIndex` with which the leader continues after a reply. */
function prevLogIndexAfter(leader: TestServer, answer: RaftMessage): number {
  leader.clearEffects().receive(2, answer);
  return (leader.sentTo(2)[0] as AppendRequest).prevLogIndex;
}

describe('§5.3 the consistency check', () => {
  it.each([
    { prevLogIndex: 0, prevLogTerm: 0, success: true, why: 'index 0 matches every log' },
    { prevLogIndex: 1, prevLogTerm: 1, success: true, why: 'index and term match' },
    { prevLogIndex: 3, prevLogTerm: 4, success: true, why: 'so do they at the end of the log' },
    { prevLogIndex: 3, prevLogTerm: 5, success: false, why: 'the terms differ' },
    { prevLogIndex: 4, prevLogTerm: 4, success: false, why: 'the log is too short' },
  ])('prev ($prevLogIndex, $prevLogTerm) passes: $success, because $why', (check) => {
    const answer = answerOf([1, 4, 4], check.prevLogIndex, check.prevLogTerm);
    expect(answer).toMatchObject({ success: check.success });
  });

  it('a follower removes a conflicting entry and all after it, and appends the new ones', () => {
    const follower = new TestServer({ entries: logOf(1, 1, 2, 2), term: 3 });
    const entries = logOf(1, 1, 3).slice(1);
    follower.receive(2, appendRequest({ term: 3, prevLogIndex: 1, prevLogTerm: 1, entries }));
    expect(follower.effectsOf('persist').map(({ truncateFrom }) => truncateFrom)).toEqual([
      3,
      null,
    ]);
    expect(follower.logTerms(logOf(1, 1, 2, 2))).toEqual([1, 1, 3]);
    expect(follower.sentTo(2)).toEqual([acceptedAppend(3, 3)]);
  });

  it('a follower keeps entries after the new ones if they do not conflict', () => {
    const follower = new TestServer({ entries: logOf(1, 1, 1, 1) });
    follower.receive(2, appendRequest({ term: 1, entries: logOf(1, 1) }));
    expect(follower.effectsOf('persist')).toEqual([]);
    expect(follower.raft.lastIndex).toBe(4);
  });

  it('a follower acknowledges the last matching entry, not the end of its log', () => {
    const follower = new TestServer({ entries: logOf(1, 2, 2, 2), term: 3 });
    follower.receive(2, appendRequest({ term: 3, prevLogIndex: 1, prevLogTerm: 1 }));
    expect(follower.sentTo(2)).toEqual([acceptedAppend(3, 1)]);
  });

  it('a follower commits at most up to the last matching entry', () => {
    const follower = new TestServer({ entries: logOf(1, 2, 2, 2), term: 3 });
    const request = { prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 4 };
    follower.receive(2, appendRequest({ term: 3, ...request }));
    expect(follower.raft.commitIndex).toBe(1);
  });

  it('a server stops if a request would remove a committed entry', () => {
    const follower = new TestServer({ entries: logOf(1, 1) });
    const at2 = { prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 };
    follower.receive(2, appendRequest({ term: 1, ...at2 }));
    const request = appendRequest({ term: 2, entries: logOf(2) });
    expect(() => follower.receive(3, request)).toThrow('a committed entry would be removed');
  });
});

describe('§5.3 fast backup: a follower’s rejection contains', () => {
  it('the index after the end of its log, if that is too short', () => {
    expect(answerOf([1, 4], 5, 6)).toEqual(rejectedAppend(8, 0, 3, 5));
    expect(answerOf([], 5, 6)).toEqual(rejectedAppend(8, 0, 1, 5));
  });

  it('the conflicting term and its first index', () => {
    expect(answerOf([1, 4, 4, 4, 5], 4, 6)).toEqual(rejectedAppend(8, 4, 2, 4));
    expect(answerOf([4, 4, 4, 4], 4, 6)).toEqual(rejectedAppend(8, 4, 1, 4));
  });

  it('the first index with a term that is too high for the leader, if there is one', () => {
    expect(answerOf([1, 2, 4, 5, 5, 6], 5, 3)).toEqual(rejectedAppend(8, 0, 3, 5));
    expect(answerOf([1, 2, 4, 5], 9, 3)).toEqual(rejectedAppend(8, 0, 3, 9));
  });
});

describe('§5.3 fast backup: after a rejection, a leader continues', () => {
  const log = [4, 4, 5, 5, 5, 6];

  it('after the end of the follower’s log, if that is too short', () => {
    expect(prevLogIndexAfter(leaderOf(log), rejectedAppend(8, 0, 3, 6))).toBe(2);
    expect(prevLogIndexAfter(leaderOf(log), rejectedAppend(8, 0, 1, 6))).toBe(0);
  });

  it('after its own last entry of the conflicting term, if it has one', () => {
    expect(prevLogIndexAfter(leaderOf(log), rejectedAppend(8, 4, 1, 6))).toBe(2);
    expect(prevLogIndexAfter(leaderOf(log), rejectedAppend(8, 5, 3, 6))).toBe(5);
  });

  it('before the follower’s first entry of the conflicting term, if it has none', () => {
    expect(prevLogIndexAfter(leaderOf(log), rejectedAppend(8, 3, 2, 6))).toBe(1);
    expect(prevLogIndexAfter(leaderOf(log), rejectedAppend(8, 7, 5, 6))).toBe(4);
  });

  it('at least one entry earlier, even if the hint is of no use', () => {
    const leader = leaderOf(log);
    expect(prevLogIndexAfter(leader, rejectedAppend(8, 0, 99, 6))).toBe(5);
    expect(prevLogIndexAfter(leader, rejectedAppend(8, 0, 99, 5))).toBe(4);
  });

  it('never before the last entry known to match, even if a rejection is late', () => {
    const leader = leaderOf(log);
    for (const index of [4, 1]) leader.receive(2, acceptedAppend(8, index));
    leader.clearEffects();
    for (const late of [
      rejectedAppend(8, 0, 1, 4),
      rejectedAppend(8, 4, 1, 2),
      rejectedAppend(8, 3, 2, 3),
    ]) {
      leader.receive(2, late);
    }
    expect(leader.sentTo(2)).toEqual([]);
    expect(prevLogIndexAfter(leader, rejectedAppend(8, 0, 1, 5))).toBe(4);
    leader.receive(2, acceptedAppend(8, 7));
    expect(leader.raft.commitIndex).toBe(7);
  });

  it('with its next heartbeat, if the follower has lost entries that it acknowledged', () => {
    const leader = leaderOf(log);
    leader.receive(2, acceptedAppend(8, 4));
    expect(prevLogIndexAfter(leader, rejectedAppend(8, 0, 1, 5))).toBe(4);
    leader.clearEffects().receive(2, rejectedAppend(8, 0, 1, 4));
    expect(leader.sentTo(2)).toEqual([]);
  });

  it('only once, if several requests in a row are rejected', () => {
    const leader = leaderOf(log);
    expect(prevLogIndexAfter(leader, rejectedAppend(8, 0, 3, 6))).toBe(2);
    leader.clearEffects().receive(2, rejectedAppend(8, 0, 3, 6));
    expect(leader.sentTo(2)).toEqual([]);
  });

  it('unchanged, if the rejected request was from an older term', () => {
    const leader = leaderOf(log);
    const follower = new TestServer({ id: 2, term: 8 });
    follower.receive(1, appendRequest({ term: 6, prevLogIndex: 1, prevLogTerm: 4 }));
    const answer = follower.sentTo(1)[0] ?? rejectedAppend(8, 0, 1, 6);
    leader.receive(2, answer);
    expect(leader.sentTo(2)).toEqual([]);
  });
});

describe('§5.3 Figure 7: a leader makes every follower’s log equal to its own', () => {
  const leaderLog = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  it.each([
    { follower: 'a', log: [1, 1, 1, 4, 4, 5, 5, 6, 6], refusals: 1 },
    { follower: 'b', log: [1, 1, 1, 4], refusals: 1 },
    { follower: 'c', log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], refusals: 0 },
    { follower: 'd', log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], refusals: 0 },
    { follower: 'e', log: [1, 1, 1, 4, 4, 4, 4], refusals: 2 },
    { follower: 'f', log: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], refusals: 2 },
  ])('follower $follower, after $refusals rejections', ({ log, refusals }) => {
    const leader = new TestServer({ entries: logOf(...leaderLog), term: 7 }).lead();
    const follower = new TestServer({ id: 2, entries: logOf(...log), term: 7 });
    leader.flush();
    let refusedTimes = 0;
    for (let toSend = leader.sentTo(2).slice(1); toSend.length > 0; toSend = leader.sentTo(2)) {
      leader.clearEffects();
      const before = follower.effectsOf('send').length;
      for (const request of toSend) follower.receive(1, request);
      for (const { message } of follower.effectsOf('send').slice(before)) {
        if (message.type === 'appendReply' && !message.success) refusedTimes++;
        leader.receive(2, message);
      }
    }
    expect(follower.logTerms(logOf(...log))).toEqual([...leaderLog, 8]);
    expect(refusedTimes).toBe(refusals);
  });
});
