import type { LegalVariation } from '../mutant.ts';

/**
 * Safe changes that only the simulation of the Raft core runs. Nights run the first two together,
 * as N3. The others can stop progress, and a night would be right to report a store that stops
 * serving.
 */
export const CORE_ONLY: readonly Required<LegalVariation>[] = [
  {
    id: 'N3b',
    change: 'A server grants a pre-vote although it hears from a leader.',
    why: 'pre-votes only start elections, and those are safe',
    rules: () => ({ raft: { mayGrantPreVote: () => true } }),
    core: { profile: 'THREE_SERVERS_EXTENDED' },
  },
  {
    id: 'N3c',
    change: 'A server also counts pre-votes that were denied.',
    why: 'pre-votes only start elections, and those are safe',
    rules: () => ({ raft: { countsPreVote: () => true } }),
    core: { profile: 'THREE_SERVERS_EXTENDED' },
  },
  {
    id: 'P1',
    change: 'The election timeout is fixed, not random.',
    why: 'votes are split forever, which only delays progress',
    rules: () => ({ raft: { electionTimeoutMs: (baseMs) => baseMs } }),
    core: { profile: 'THREE_SERVERS' },
  },
  {
    id: 'P2',
    change: 'A server keeps its vote of the previous term.',
    why: 'a server still votes once per term, but always for the same candidate',
    rules: () => ({ raft: { voteInNewTerm: (votedBefore) => votedBefore } }),
    core: { profile: 'THREE_SERVERS' },
  },
  {
    id: 'P3',
    change: 'A new leader appends no no-op.',
    why: 'older entries and reads only wait for the next command',
    rules: () => ({ raft: { appendsNoOp: false } }),
    core: { profile: 'THREE_SERVERS' },
  },
  {
    id: 'P4',
    change: 'A learner becomes a voter although it lags.',
    why: 'commits only wait for a slow voter',
    rules: () => ({ raft: { mayPromote: () => true } }),
    core: { profile: 'MEMBERSHIP_PLAIN_RAFT' },
  },
  {
    id: 'P5',
    change: 'A leader adds voters that do not respond.',
    why: 'nothing is committed until they respond',
    rules: () => ({ raft: { mayChangeTo: () => true } }),
    core: { profile: 'MEMBERSHIP_PLAIN_RAFT' },
  },
  {
    id: 'P6',
    change: 'A leader keeps leading after its removal.',
    why: 'it does not count itself, so it cannot commit anything wrong',
    rules: () => ({ raft: { mayStayLeader: () => true } }),
    core: { profile: 'MEMBERSHIP_PLAIN_RAFT' },
  },
  {
    id: 'P7',
    change: 'A server that is not a voter starts elections.',
    why: 'it still needs a majority of the voters',
    rules: () => ({ raft: { mayStartElection: () => true } }),
    core: { profile: 'MEMBERSHIP_PLAIN_RAFT' },
  },
];
