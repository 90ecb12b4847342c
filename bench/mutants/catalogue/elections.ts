import { MISTAKES } from '../../../src/store/server/mistakes.ts';
import type { Mutant } from '../mutant.ts';

const VOTES: readonly string[] = ['voteRequest', 'voteReply'];

export const ELECTIONS: readonly Mutant[] = [
  {
    id: 'A1',
    bug: 'A server forgets in a crash whom it voted for.',
    needs: 'a voter that restarts and is asked again in the same term',
    rules: () => MISTAKES['forgotten-vote'].rules,
    core: { seeds: 5, breaks: ['one vote per term'] },
  },
  {
    id: 'A2',
    bug: 'A server forgets its term in a crash.',
    needs: 'a crash',
    rules: () => ({ raft: { persistentState: (state) => ({ ...state, term: 0 }) } }),
    core: { seeds: 5, breaks: ['one vote per term'] },
  },
  {
    id: 'A3',
    bug: 'A server votes for every candidate that asks.',
    needs: 'two candidates in one term',
    rules: () => ({ raft: { mayVoteFor: () => true } }),
    core: { seeds: 5, breaks: ['one vote per term'] },
  },
  {
    id: 'A5',
    bug: 'A voter compares only the length of the logs, not the terms.',
    needs: 'a deposed leader with more entries than its successor, and an election after that',
    rules: () => ({ raft: { isUpToDate: (_term, index, log) => index >= log.lastIndex } }),
    core: { seeds: 60, breaks: ['leader completeness'] },
  },
  {
    id: 'A6',
    bug: 'A voter refuses a candidate only if its log is both older and shorter.',
    needs: 'an election that a server with an old log can win',
    rules: () => ({
      raft: { isUpToDate: (term, index, log) => term >= log.lastTerm || index >= log.lastIndex },
    }),
    core: { seeds: 10, breaks: ['leader completeness'] },
  },
  {
    id: 'A7',
    bug: 'A voter ignores how up to date the candidate’s log is.',
    needs: 'an election that a server with an old log can win',
    rules: () => ({ raft: { isUpToDate: () => true } }),
    core: { seeds: 5, breaks: ['leader completeness'] },
  },
  {
    id: 'A8',
    bug: 'A candidate counts votes from earlier terms.',
    needs: 'two candidacies of one server, and votes for the first that arrive during the second',
    rules: () => ({ raft: { countsVote: (reply) => reply.granted } }),
    core: { seeds: 120, breaks: ['election safety', 'terms never decrease'] },
  },
  {
    id: 'A8b',
    bug: 'A candidate also counts votes that were denied.',
    needs: 'a candidate that is denied a vote',
    rules: () => ({ raft: { countsVote: (reply, term) => reply.term === term } }),
    core: { seeds: 5, breaks: ['leader completeness', 'election safety'] },
  },
  {
    id: 'A9b',
    bug: 'A candidate counts one vote too many.',
    needs: 'two candidates in one term, or a candidate with an old log',
    rules: () => ({ raft: { voteCount: (granted) => granted.size + 1 } }),
    core: { seeds: 5, breaks: ['election safety', 'leader completeness'] },
  },
  {
    id: 'A10',
    bug: 'Half of the servers, rounded down, count as a majority.',
    needs: 'a partition',
    rules: () => ({ raft: { majority: (members) => Math.floor(members / 2) } }),
    core: { seeds: 5, breaks: ['committed on a majority', 'election safety'] },
  },
  {
    id: 'A11',
    bug: 'A server accepts requests from leaders of earlier terms.',
    needs: 'a deposed leader that still sends requests',
    rules: () => ({ raft: { rejectsStaleTerm: () => false } }),
    core: { seeds: 20, breaks: ['two leaders in one term'] },
  },
  {
    id: 'A12',
    bug: 'A server ignores higher terms.',
    needs: 'a verdict on a store that never elects a leader',
    rules: () => ({ raft: { adoptsTerm: () => false } }),
    core: {
      maskedBecause: 'no candidate ever wins, because replies carry the old term of the voter',
    },
  },
  {
    id: 'A14',
    bug: 'A voter whose log was emptied by a snapshot takes 0 for its last term.',
    needs: 'a server that installs a snapshot and votes before it receives another entry',
    rules: () => ({
      raft: {
        isUpToDate: (term, index, log) => {
          const lastTerm = log.lastIndex === log.base.index ? 0 : log.lastTerm;
          return term > lastTerm || (term === lastTerm && index >= log.lastIndex);
        },
      },
    }),
  },
  {
    id: 'A16',
    bug: 'A vote is sent before it is on disk.',
    needs: 'a voter that crashes between sending a vote and writing it, and is asked again',
    rules: () => ({
      raft: { replyAfter: (latest, message) => (VOTES.includes(message) ? 0 : latest) },
    }),
  },
  {
    id: 'A16b',
    bug: 'Votes and acknowledgements are sent before the write is on disk.',
    needs: 'a server that replies while its write is not on disk yet',
    rules: () => ({ raft: { replyAfter: () => 0 } }),
    core: { seeds: 5, breaks: ['committed on a majority'] },
  },
  {
    id: 'A18',
    bug: 'A server votes although it hears from a leader.',
    needs: 'reads by lease, and a successor elected while the lease is valid',
    rules: () => ({ raft: { ignoresCandidate: () => false, mayGrantPreVote: () => true } }),
  },
  {
    id: 'A18b',
    bug: 'A follower never believes that it has a leader.',
    needs: 'reads by lease, and a successor elected while the lease is valid',
    rules: () => ({ raft: { believesInLeader: () => false } }),
    core: {
      profile: 'THREE_SERVERS_EXTENDED',
      maskedBecause: 'this profile has no leases, so a good leader only loses an election',
    },
  },
  {
    id: 'A18c',
    bug: 'A server that hears from a leader denies pre-votes, but grants votes.',
    needs: 'reads by lease, and a candidate that won its pre-vote before the lease began',
    rules: () => ({ raft: { ignoresCandidate: () => false } }),
    core: {
      profile: 'THREE_SERVERS_EXTENDED',
      maskedBecause: 'this profile has no leases, so a good leader only loses an election',
    },
  },
];
