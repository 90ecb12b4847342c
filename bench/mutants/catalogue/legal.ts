import type { LegalVariation } from '../mutant.ts';

/** Safe changes of the algorithm, and mutants that other rules make harmless. */
export const LEGAL: readonly LegalVariation[] = [
  {
    id: 'N1',
    change: 'The read index is the commit index at the end of the round of heartbeats.',
    why: 'a later state is still a state of the time between question and answer',
    rules: () => ({ raft: { readIndex: (_atStart, now) => now } }),
  },
  {
    id: 'N3',
    change: 'There is no pre-vote: every server that asks may start an election.',
    why: 'pre-votes only prevent useless elections (thesis 9.6)',
    rules: () => ({
      raft: {
        mayGrantPreVote: () => true,
        countsPreVote: () => true,
      },
    }),
  },
  {
    id: 'N4',
    change: 'Election timeouts are twice as long.',
    why: 'safety does not depend on timing (§5.6)',
    rules: () => ({
      raft: { electionTimeoutMs: (baseMs, randomInt) => 2 * baseMs + randomInt(2 * baseMs) },
    }),
  },
  {
    id: 'N5',
    change: 'A leader never uses its lease.',
    why: 'it asks the others instead',
    rules: () => ({ raft: { mayUseLease: () => false } }),
  },
  {
    id: 'A19',
    change: 'A leader does not step down when no majority answers it.',
    why: 'it can neither commit entries nor confirm reads, and its lease ends',
    rules: () => ({ raft: { isQuorumActive: () => true } }),
    core: { profile: 'THREE_SERVERS_EXTENDED' },
  },
  {
    id: 'B13',
    change: 'A late acknowledgement lowers what the leader knows about a follower.',
    why: 'the commit index never decreases, so only the next commit is delayed',
    rules: () => ({ raft: { matchIndex: (_known, reported) => reported } }),
    core: { profile: 'THREE_SERVERS' },
  },
  {
    id: 'B17',
    change: 'A follower rejects requests about entries that its snapshot covers.',
    why: 'it keeps its log, and the leader tries again at a higher index',
    rules: () => ({ raft: { isInSnapshot: () => false } }),
  },
  {
    id: 'F1',
    change: 'A new leader changes the membership before it has committed an entry of its own term.',
    why: 'the bug of 2015 needs changes without a joint configuration',
    rules: () => ({ raft: { mayChangeInTerm: () => true } }),
    core: { profile: 'MEMBERSHIP_PLAIN_RAFT' },
  },
  {
    id: 'G8',
    change: 'A client is answered with the result of the entry at its index, whatever its term.',
    why: 'an entry is only replaced after its leader stepped down, which answers all open commands',
    rules: () => ({ node: { completesCommand: () => true } }),
  },
  {
    id: 'L1',
    change: 'A server also resets its election timer when it denies a vote.',
    why: 'candidates that cannot win delay the others',
    rules: () => ({ raft: { resetsElectionTimer: () => true } }),
    core: { profile: 'THREE_SERVERS' },
  },
  {
    id: 'L2',
    change: 'Leadership is transferred to a server that lacks entries.',
    why: 'it loses the election (§5.4.1)',
    rules: () => ({ raft: { mayTransferTo: () => true } }),
    core: { profile: 'THREE_SERVERS_EXTENDED' },
  },
  {
    id: 'L3',
    change: 'An older snapshot replaces a newer one that is being received.',
    why: 'the newer one is sent again from the start',
    rules: () => ({ raft: { replacesIncoming: () => true } }),
    core: { profile: 'SNAPSHOTS' },
  },
  {
    id: 'L4',
    change: 'Sessions never expire.',
    why: 'that costs memory only',
    rules: () => ({ kv: { hasExpired: () => false } }),
  },
];
