import { describe, expect, it } from 'vitest';
import type { AppendReply, AppendRequest, RaftMessage } from '../../../store/raft/messages.ts';
import { LeasePromise } from './lease-promise.ts';

const LEADER = 1;
const CANDIDATE = 2;

const heartbeat: AppendRequest = {
  type: 'appendRequest',
  term: 4,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  readRound: 7,
};
const answer: AppendReply = {
  type: 'appendReply',
  term: 4,
  success: true,
  matchIndex: 0,
  rejectedIndex: 0,
  conflictTerm: 0,
  conflictIndex: 0,
  readRound: 7,
};
const vote: RaftMessage = { type: 'voteReply', term: 5, granted: true };

/**
 * A node that heard its leader at 1000 ms and answered at 1050 ms. Others may rely on it for 200
 * ms.
 */
function promised(): LeasePromise {
  const promise = new LeasePromise(200);
  promise.arrived(LEADER, heartbeat, 1000);
  promise.sent(LEADER, answer, 1050);
  return promise;
}

describe('a node that answered a heartbeat', () => {
  it('votes for nobody else until an election timeout after the heartbeat', () => {
    expect(promised().sent(CANDIDATE, vote, 1199)).toBe(
      'voted for n2 in term 5, 1 ms before its promise to n1, the leader of term 4, had ended',
    );
    expect(promised().sent(CANDIDATE, vote, 1200)).toBeNull();
  });

  it('may refuse its vote, and vote for its leader again', () => {
    expect(promised().sent(CANDIDATE, { ...vote, granted: false }, 1100)).toBeNull();
    expect(promised().sent(LEADER, vote, 1100)).toBeNull();
  });

  it('votes for the successor that the leader has chosen, even if others ask meanwhile', () => {
    const promise = promised();
    const request = { type: 'voteRequest', lastLogIndex: 0, lastLogTerm: 0 } as const;
    promise.arrived(CANDIDATE, { ...request, term: 5, isTransfer: true }, 1060);
    promise.arrived(3, { ...request, term: 5, isTransfer: true }, 1065);
    promise.arrived(3, { ...request, term: 6, isTransfer: true }, 1070);
    expect(promise.sent(CANDIDATE, vote, 1100)).toBeNull();
    expect(promise.sent(CANDIDATE, { ...vote, term: 7 }, 1100)).toMatch(/^voted for n2/);
  });

  it('is not bound by what an earlier leader sent, and still bound to the present one', () => {
    const promise = promised();
    promise.arrived(3, { ...heartbeat, term: 3 }, 1180);
    promise.sent(3, { ...answer, term: 3 }, 1190);
    expect(promise.sent(CANDIDATE, vote, 1200)).toBeNull();
    promise.arrived(LEADER, { ...heartbeat, readRound: 8 }, 1200);
    promise.arrived(3, { ...heartbeat, term: 3 }, 1210);
    promise.sent(LEADER, { ...answer, readRound: 8 }, 1220);
    expect(promise.sent(CANDIDATE, vote, 1300)).toMatch(/^voted for n2/);
  });

  it('has promised nothing if its answer was never sent', () => {
    const promise = new LeasePromise(200);
    promise.arrived(LEADER, heartbeat, 1000);
    expect(promise.sent(CANDIDATE, vote, 1100)).toBeNull();
  });
});
