import { MISTAKES } from '../../../src/store/server/mistakes.ts';
import type { Mutant } from '../mutant.ts';

export const REPLICATION: readonly Mutant[] = [
  {
    id: 'B1',
    bug: 'A leader commits entries of earlier terms by counting replicas (Figure 8).',
    needs:
      'a leader that replicates only entries of an earlier term to a majority, fails, and is followed by a server without them',
    rules: () => MISTAKES['figure-8'].rules,
    core: { seeds: 150, breaks: ['leader completeness'] },
  },
  {
    id: 'B2',
    bug: 'An entry is committed with one server less than a majority.',
    needs: 'a leader that is cut off',
    rules: () => ({
      raft: {
        quorumIndex: (matches, majority) => [...matches].sort((a, b) => b - a)[majority - 2] ?? 0,
      },
    }),
    core: { seeds: 5, breaks: ['committed on a majority'] },
  },
  {
    id: 'B3',
    bug: 'A leader counts itself twice.',
    needs: 'a leader that is cut off with half of the others',
    rules: () => ({
      raft: {
        quorumIndex: (matches, majority) =>
          [...matches, Math.max(...matches)].sort((a, b) => b - a)[majority - 1] ?? 0,
      },
    }),
  },
  {
    id: 'B4',
    bug: 'A leader sorts log indices as text, so that 9 is higher than 10.',
    needs: 'followers that are behind while the index gains a digit',
    rules: () => ({
      raft: {
        quorumIndex: (matches, majority) => [...matches].sort().reverse()[majority - 1] ?? 0,
      },
    }),
    core: { seeds: 10, breaks: ['committed on a majority'] },
  },
  {
    id: 'B5',
    bug: 'A follower does not compare the term of the previous entry.',
    needs: 'a follower with entries that were never committed',
    rules: () => ({
      raft: { matchesPrevious: (index, _term, log) => index <= log.lastIndex },
    }),
    core: { seeds: 10, breaks: ['log matching', 'terms decrease along the log'] },
  },
  {
    id: 'B5b',
    bug: 'A follower does not check that it has the previous entry.',
    needs: 'a follower that is behind, or has entries that were never committed',
    rules: () => ({ raft: { matchesPrevious: () => true } }),
    core: { seeds: 5, breaks: ['an entry leaves a gap in the log'] },
  },
  {
    id: 'B6',
    bug: 'A follower removes entries that it already has before it appends them again.',
    needs: 'a request that arrives after a later one, or is repeated',
    rules: () => ({ raft: { conflicts: () => true } }),
    core: { seeds: 10, breaks: ['a committed entry would be removed', 'committed on a majority'] },
  },
  {
    id: 'B7',
    bug: 'A follower keeps its own entry where the leader has another one.',
    needs: 'a follower with entries that were never committed',
    rules: () => ({ raft: { conflicts: () => false } }),
    core: { seeds: 10, breaks: ['committed on a majority', 'state machine safety'] },
  },
  {
    id: 'B9',
    bug: 'A follower commits up to the end of its log, not up to the last entry that matches.',
    needs: 'a heartbeat without entries for a follower with entries that were never committed',
    rules: () => ({
      raft: {
        followerCommit: (leaderCommit, _lastNew, commit, log) =>
          Math.max(commit, Math.min(leaderCommit, log.lastIndex)),
      },
    }),
  },
  {
    id: 'B9b',
    bug: 'A follower takes the commit index of the leader, even beyond the end of its log.',
    needs: 'a follower that is behind',
    rules: () => ({
      raft: { followerCommit: (leaderCommit, _lastNew, commit) => Math.max(commit, leaderCommit) },
    }),
    core: {
      seeds: 10,
      breaks: ['the commit index is beyond the end of the log', 'state machine safety'],
    },
  },
  {
    id: 'B11',
    bug: 'A late request lowers the commit index of a follower.',
    needs: 'a request that arrives after a later one',
    rules: () => ({
      raft: { followerCommit: (leaderCommit, lastNew) => Math.min(leaderCommit, lastNew) },
    }),
    core: { seeds: 10, breaks: ['the commit index would decrease'] },
  },
  {
    id: 'B12',
    bug: 'A follower acknowledges its whole log, not only the part that matches.',
    needs: 'a heartbeat without entries for a follower with entries that were never committed',
    rules: () => ({
      raft: { acknowledgedIndex: (_previous, _entries, log) => log.lastIndex },
    }),
    core: { seeds: 60, breaks: ['committed on a majority'] },
  },
  {
    id: 'B14',
    bug: 'A new leader continues with what it knew about its followers in an earlier term.',
    needs: 'a server that leads twice, and a follower that lost entries in between',
    rules: () => ({ raft: { resetsProgress: false } }),
    core: {
      seeds: 60,
      breaks: ['nextIndex is beyond the end of the log', 'committed on a majority'],
    },
  },
  {
    id: 'B15',
    bug: 'A leader counts acknowledgements from earlier terms.',
    needs:
      'a server that leads twice, and an acknowledgement from the first time that arrives in the second',
    rules: () => ({ raft: { countsAppendReply: () => true } }),
    core: { profile: 'LATE_ACKS', seeds: 300, breaks: ['committed on a majority'] },
  },
  {
    id: 'B17b',
    bug: 'A follower assumes that its snapshot covers the previous entry of every request.',
    needs: 'a follower that is behind, or has entries that were never committed',
    rules: () => ({ raft: { isInSnapshot: () => true } }),
    core: { profile: 'SNAPSHOTS', seeds: 10, breaks: ['an entry leaves a gap in the log'] },
  },
  {
    id: 'B19',
    bug: 'A leader applies an entry as soon as it is on its own disk.',
    needs: 'a leader that is cut off',
    rules: () => ({ raft: { quorumIndex: (matches) => Math.max(...matches) } }),
  },
  {
    id: 'B20',
    bug: 'A client is answered before its command is committed.',
    needs: 'a command that is never committed, or a read right after the answer',
    rules: () => ({
      node: {
        earlyAnswer: ({ op }, index) => ({ ok: true, value: op === 'open' ? index : null }),
      },
    }),
  },
];
