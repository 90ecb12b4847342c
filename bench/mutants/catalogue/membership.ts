import type { Mutant } from '../mutant.ts';

export const MEMBERSHIP: readonly Mutant[] = [
  {
    id: 'F2',
    bug: 'A membership change starts while another one is in progress.',
    needs: 'two changes at once, and a partition or a new leader between them',
    rules: () => ({ raft: { mayChange: () => true } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 40,
      breaks: ['leader completeness', 'election safety', 'a committed entry would be removed'],
    },
  },
  {
    id: 'F3',
    bug: 'In a joint configuration, only the new voters decide.',
    needs: 'a change of the voters while servers are cut off or down',
    rules: () => ({ raft: { voterGroups: ({ voters }) => [voters] } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 10,
      breaks: ['election safety', 'committed on a majority'],
    },
  },
  {
    id: 'F3b',
    bug: 'In a joint configuration, only the old voters decide.',
    needs: 'a change of the voters while servers are cut off or down',
    rules: () => ({
      raft: { voterGroups: ({ voters, outgoing }) => [outgoing.length > 0 ? outgoing : voters] },
    }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 10,
      breaks: ['election safety', 'committed on a majority'],
    },
  },
  {
    id: 'F3c',
    bug: 'A change of the voters has no joint configuration.',
    needs: 'several voters that change at once, and a partition between the old and the new ones',
    rules: () => ({ raft: { needsJoint: () => false } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 30,
      breaks: ['leader completeness', 'election safety'],
    },
  },
  {
    id: 'F4',
    bug: 'Servers that only receive the log count for majorities.',
    needs: 'a learner, and voters that are cut off or down',
    rules: () => ({
      raft: {
        voterGroups: ({ voters, outgoing, learners }) =>
          outgoing.length > 0 ? [outgoing, voters] : [[...voters, ...learners]],
      },
    }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 10,
      breaks: ['election safety', 'committed on a majority'],
    },
  },
  {
    id: 'F4b',
    bug: 'A candidate counts votes of servers that are not voters.',
    needs: 'an election during a change of the voters',
    rules: () => ({ raft: { voteCount: (granted) => granted.size } }),
    core: { profile: 'MEMBERSHIP_PLAIN_RAFT', seeds: 5, breaks: ['election safety'] },
  },
  {
    id: 'F5',
    bug: 'A server keeps a configuration whose entry was removed from its log.',
    needs: 'a change that is not committed before its leader fails',
    rules: () => ({ raft: { rollsConfigurationBack: false } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 20,
      breaks: [
        'a snapshot has another configuration than the log',
        'election safety',
        'committed on a majority',
      ],
    },
  },
  {
    id: 'F5b',
    bug: 'A server uses a new configuration only after it is committed.',
    needs: 'a change of the voters while servers are cut off or down',
    rules: () => ({ raft: { configurationInForce: (_latest, committed) => committed } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 10,
      breaks: ['election safety', 'committed on a majority'],
    },
  },
  {
    id: 'F6',
    bug: 'A leader that removes itself still counts itself.',
    needs: 'the removal of a leader under load',
    rules: () => ({ raft: { countsItself: () => true } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 10,
      breaks: ['committed on a majority', 'leader completeness'],
    },
  },
  {
    id: 'F7',
    bug: 'A server refuses to vote because it does not know yet that it is a voter.',
    needs: 'a new voter whose vote is needed before it has heard of the change',
    rules: () => ({ raft: { mayVote: (isVoter) => isVoter } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      maskedBecause: 'elections take longer, which is safe',
    },
  },
  {
    id: 'F3d',
    bug: 'A leader ends the joint configuration before it is committed.',
    needs: 'a change of the voters while servers are cut off or down',
    rules: () => ({ raft: { leavesJoint: () => true } }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 150,
      breaks: ['leader completeness', 'election safety'],
    },
  },
  {
    id: 'F3e',
    bug: 'In a joint configuration, one majority of old and new voters together decides.',
    needs: 'a change of the voters while servers are cut off or down',
    rules: () => ({
      raft: { voterGroups: ({ voters, outgoing }) => [[...new Set([...outgoing, ...voters])]] },
    }),
    core: {
      profile: 'MEMBERSHIP_PLAIN_RAFT',
      seeds: 10,
      breaks: ['election safety', 'committed on a majority'],
    },
  },
];
