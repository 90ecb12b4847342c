import { RULE_NAMES, type RuleName } from '../contract/rule-cases.ts';
import type { Advice } from '../contract/trace-check.ts';
import type { HiddenRole, RaftEvent } from './events.ts';
import type { BrokenInvariant, InvariantName } from './finding.ts';

/** The rule that a finding breaks, and what to look at first. */
export function ruleBehind({ invariant, events }: BrokenInvariant): Advice | undefined {
  const first = events[0];
  const last = events.at(-1);
  const isAfterRestart = last?.ev === 'start' || first?.incarnation !== last?.incarnation;
  if (invariant === 'one vote per term' && isAfterRestart) return FORGOTTEN_VOTE;
  if (invariant === 'acknowledged entries stay' && isAfterRestart) return FORGOTTEN_ENTRIES;
  if (invariant === 'terms never decrease' && last?.ev === 'term' && !isAfterRestart)
    return OLD_TERM;
  if (last?.ev === 'wrongTerm') return NAMED_ENTRY;
  if (invariant === 'log matching' && first?.ev === 'role') return TWO_LOGS;
  if (invariant === 'log matching' && last?.ev === 'acknowledge') return PREVIOUS_ENTRY;
  if (invariant === 'election restriction' && last?.ev === 'role') return LAST_ENTRY;
  return RULES[invariant];
}

const OF_COMMITS = [['commit'], ['role'], ['log', 'acknowledge', 'unclear']] as const;

/** The events that a rule needs. Each inner list has alternatives, of which one is enough. */
const NEEDS: Readonly<Partial<Record<RuleName, readonly (readonly RaftEvent['ev'][])[]>>> = {
  'terms never decrease': [['term']],
  'one vote per term': [['vote']],
  'election safety': [['role']],
  'election restriction': [['vote'], ['role'], ['log', 'acknowledge']],
  'log matching': [['acknowledge']],
  'acknowledged entries stay': [['role'], ['log', 'acknowledge']],
  'committed on a majority': OF_COMMITS,
  'leader commits own term': OF_COMMITS,
  'leader completeness': OF_COMMITS,
  'committed entries never change': OF_COMMITS,
  'state machine safety': [['apply']],
};

/** The rules that can be decided from observed events of these kinds. */
export function listDecidableRules(kinds: ReadonlySet<RaftEvent['ev']>): readonly RuleName[] {
  return RULE_NAMES.filter((rule) =>
    NEEDS[rule]?.every((choice) => choice.some((ev) => kinds.has(ev))),
  );
}

/** Messages do not show the state of a node. */
export const MESSAGE_RULES: readonly RuleName[] = listDecidableRules(
  new Set(['term', 'vote', 'role', 'acknowledge', 'commit']),
);

/** For a store that traces every entry. `durable entries survive` replaces the rule that is left out. */
export const TRACE_RULES: readonly RuleName[] = RULE_NAMES.filter(
  (rule) => rule !== 'acknowledged entries stay',
);

/** The rules that a message could have broken unseen, by what it may have been. */
export const HIDDEN_RULES: Readonly<Record<HiddenRole, readonly RuleName[]>> = {
  campaign: ['terms never decrease', 'election restriction', 'acknowledged entries stay'],
  vote: ['terms never decrease', 'one vote per term', 'election restriction'],
  election: ['terms never decrease', 'one vote per term', 'election safety', 'leader completeness'],
  append: [
    'log matching',
    'committed on a majority',
    'leader commits own term',
    'leader completeness',
    'committed entries never change',
  ],
  acknowledgement: ['terms never decrease', 'log matching'],
};

const LAST_ENTRY: Advice = {
  rule: 'A candidate names the index and the term of its last entry (Figure 2, §5.4.1).',
  look: 'Where does lastLogTerm come from? If a snapshot has replaced the log, it is the term of the snapshot’s last entry.',
};

const NAMED_ENTRY: Advice = {
  rule: 'prevLogTerm and lastIncludedTerm are the terms of entries in the leader’s log (Figures 2 and 13).',
  look: 'Where does that term come from? A snapshot keeps the term of its last entry: not the current term, and not that of the snapshot before it.',
  alternative:
    'The term is right, and a leader was elected with a wrong lastLogIndex or lastLogTerm, or has kept entries that it had to replace.',
};

const TWO_LOGS: Advice = {
  ...LAST_ENTRY,
  alternative:
    'The campaign was right, and the follower does not compare prevLogTerm with its log.',
};

const FORGOTTEN_ENTRIES: Advice = {
  rule: 'A server acknowledges an entry only when it is on its disk (Figure 2).',
  look: 'Is the log written and synced before the answer is sent? Is all of it read back at the start?',
};

const PREVIOUS_ENTRY: Advice = {
  rule: 'A follower refuses entries unless its log has the entry at prevLogIndex, with prevLogTerm (Figure 2).',
  look: 'Does it check that its log reaches prevLogIndex, and compare the term there?',
};

const OLD_TERM: Advice = {
  rule: 'A server rejects requests of earlier terms, and its term only grows (§5.1).',
  look: 'Is the term of each request compared with the current one, before anything else is done?',
};

const FORGOTTEN_VOTE: Advice = {
  rule: 'A server votes for at most one candidate in a term (§5.2), also if it restarts in between (Figure 2).',
  look: 'Is the vote on disk before it is sent, together with its term? Is it read back at the start?',
};

/** For each invariant, the rule of Raft that keeps it, with its place in the paper. */
const RULES: Readonly<Partial<Record<InvariantName, Advice>>> = {
  'acknowledged entries are on disk': {
    rule: 'A follower acknowledges an entry only when it is on its disk (Figure 2).',
    look: 'Is every write synced before the answer is sent?',
  },
  'no vote during a lease': {
    rule: 'While a leader may rely on its lease, nobody votes for another candidate (thesis 6.4.1).',
    look: 'Does a voter wait for a whole election timeout after it has heard from the leader, also after a restart?',
  },
  'election safety': {
    rule: 'A term has at most one leader (§5.2).',
    look: 'Did somebody vote twice in this term? Did the winner count too few votes, or votes of an earlier term?',
  },
  'one vote per term': {
    rule: 'A server votes for at most one candidate in a term, first come, first served (§5.2).',
    look: 'Before a vote, does it compare the candidate with the one that already has its vote in this term? When does it forget that vote?',
  },
  'election restriction': {
    rule: 'A server votes only for candidates whose log is at least as up to date as its own (§5.4.1).',
    look: 'Are the terms of the last entries compared first, and the lengths only if these are equal?',
  },
  'leader append-only': {
    rule: 'A leader never changes or removes entries of its log (Figure 3).',
    look: 'Does it obey another leader without giving up its own leadership?',
  },
  'leader commits own term': {
    rule: 'A leader counts copies only of entries of its own term. Earlier ones are committed with them (§5.4.2, Figure 8).',
    look: 'Is the term of the entry compared with the current one before the commit index moves?',
  },
  'log matching': {
    rule: 'If two logs have an entry with the same index and term, they are the same up to there (§5.3).',
    look: 'Does a follower compare index and term of the entry before the new ones? Does it remove those that conflict?',
  },
  'terms never decrease': {
    rule: 'The term of a server only grows, also if it restarts (§5.1, Figure 2).',
    look: 'Is the term on disk before it is used, and read back at the start?',
  },
  'leader completeness': {
    rule: 'A new leader has every entry that was committed before (§5.4).',
    look: 'Did a majority really have the entry when it was committed? Did the voters compare the logs?',
  },
  'committed entries never change': {
    rule: 'Once an entry is committed, every server has it at this index (Figure 3).',
    look: 'Was one of the two committed without a majority, or by a leader that lacked the other one?',
  },
  'committed on a majority': {
    rule: 'An entry is committed when a majority has it on disk (§5.3).',
    look: 'Which answers did the leader count? Each voter counts once, for this term, and only for what it has on disk.',
  },
  'state machine safety': {
    rule: 'Servers that have applied the same entries have the same state (Figure 3).',
    look: 'Does the result depend on more than the entries, such as a clock, a snapshot or the order of a map?',
  },
  'monotonic progress': {
    rule: 'What a server has committed and applied only grows (Figure 2).',
    look: 'Can a late message or an old snapshot set an index back?',
  },
  'durable entries survive': {
    rule: 'What is on a disk is still there after a restart (Figure 2).',
    look: 'Does the node report a sync before it has finished? Are the file and its folder synced? What becomes of a record that was written only in part?',
  },
  'acknowledged entries stay': {
    rule: 'A follower removes entries only where they conflict with those of the leader (Figure 2).',
    look: 'Does a request that is late or repeated cut the log? Compare the terms of its entries first.',
  },
  'disk not ahead of memory': {
    rule: 'The log on disk has no entries that the server has removed (§5.3).',
    look: 'Are conflicting entries removed from the disk, too?',
  },
  'disjoint leases': {
    rule: 'Nobody answers reads by a lease while another server leads (thesis 6.4.1).',
    look: 'Does the lease begin when the heartbeats were sent? Is it shorter than an election timeout by as much as clocks may drift? Does it end when the leadership is handed over?',
  },
  'configuration follows the log': {
    rule: 'A server uses the latest configuration in its log, committed or not (§6).',
    look: 'Does it return to the one before if the entry is removed?',
  },
  'one change at a time': {
    rule: 'The membership changes only when the change before it is committed (thesis 4.1).',
    look: 'What does the leader check before it accepts a change?',
  },
  'overlapping majorities': {
    rule: 'During a change, decisions take a majority of the old voters and one of the new ones (§6).',
    look: 'Did one of the two decide alone?',
  },
  'snapshot label equals state': {
    rule: 'A snapshot is labelled with the last entry that its state includes (§7).',
    look: 'Are state and label taken at the same moment, and is every entry counted once?',
  },
  'commands applied once': {
    rule: 'A command takes effect once, however often a client sends it (§8).',
    look: 'Is its number compared with the last one of this client? Is that number in snapshots, too?',
  },
};
