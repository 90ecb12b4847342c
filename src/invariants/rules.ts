import { RULE_NAMES, type RuleName } from '../contract/rule-cases.ts';
import type { HiddenRole, RaftEvent } from './events.ts';
import type { BrokenInvariant, InvariantName } from './finding.ts';

/** The rule that a finding breaks, as a sentence. */
export function ruleBehind({ invariant, events }: BrokenInvariant): string | undefined {
  const first = events[0];
  const last = events.at(-1);
  const isAfterRestart = last?.ev === 'start' || first?.incarnation !== last?.incarnation;
  if (invariant === 'one vote per term' && isAfterRestart) return FORGOTTEN_VOTE;
  if (invariant === 'acknowledged entries stay' && isAfterRestart) return FORGOTTEN_ENTRIES;
  if (invariant === 'terms never decrease' && last?.ev === 'term' && !isAfterRestart)
    return OLD_TERM;
  if (last?.ev === 'wrongTerm') return NAMED_ENTRY;
  if (invariant === 'log matching' && first?.ev === 'role') return LAST_ENTRY;
  if (invariant === 'log matching' && last?.ev === 'acknowledge') return PREVIOUS_ENTRY;
  if (invariant === 'election restriction' && last?.ev === 'role') return LAST_ENTRY;
  return RULES[invariant];
}

/** The same for a rule that is known only by its name. */
export function stateRule(rule: 'election safety' | 'leader completeness'): string {
  return `${RULES[rule]}`;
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

/**
 * For a store that traces every entry. `durable entries survive` replaces the rule that is left
 * out.
 */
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

const LAST_ENTRY = 'A candidate names the index and the term of its last entry (Figure 2, §5.4.1).';

const NAMED_ENTRY =
  'prevLogTerm and lastIncludedTerm are the terms of entries in the leader’s log (Figures 2 and 13).';

const FORGOTTEN_ENTRIES = 'A server acknowledges an entry only when it is on its disk (Figure 2).';

const PREVIOUS_ENTRY =
  'A follower refuses entries unless its log has the entry at prevLogIndex, with prevLogTerm (Figure 2).';

const OLD_TERM = 'A server rejects requests of earlier terms, and its term only grows (§5.1).';

const FORGOTTEN_VOTE =
  'A server votes for at most one candidate in a term (§5.2), also if it restarts in between (Figure 2).';

/** For each invariant, the rule of Raft that keeps it, with its place in the paper. */
const RULES: Readonly<Partial<Record<InvariantName, string>>> = {
  'acknowledged entries are on disk':
    'A follower acknowledges an entry only when it is on its disk (Figure 2).',
  'no vote during a lease':
    'While a leader may rely on its lease, nobody votes for another candidate (thesis 6.4.1).',
  'election safety': 'A term has at most one leader (§5.2).',
  'one vote per term':
    'A server votes for at most one candidate in a term, first come, first served (§5.2).',
  'election restriction':
    'A server votes only for candidates whose log is at least as up to date as its own (§5.4.1).',
  'leader append-only': 'A leader never changes or removes entries of its log (Figure 3).',
  'leader commits own term':
    'A leader counts replicas only for entries of its own term. Earlier entries are committed along with them (§5.4.2, Figure 8).',
  'log matching':
    'If two logs have an entry with the same index and term, they are the same up to there (§5.3).',
  'terms never decrease': 'The term of a server only grows, also if it restarts (§5.1, Figure 2).',
  'leader completeness': 'A new leader has every entry that was committed before (§5.4).',
  'committed entries never change':
    'Once an entry is committed, every server has it at this index (Figure 3).',
  'committed on a majority': 'An entry is committed when a majority has it on disk (§5.3).',
  'state machine safety':
    'Servers that have applied the same entries have the same state (Figure 3).',
  'monotonic progress': 'What a server has committed and applied only grows (Figure 2).',
  'durable entries survive': 'What is on a disk is still there after a restart (Figure 2).',
  'acknowledged entries stay':
    'A follower removes entries only where they conflict with those of the leader (Figure 2).',
  'disk not ahead of memory': 'The log on disk has no entries that the server has removed (§5.3).',
  'disjoint leases':
    'No server answers lease reads while another server is the leader (thesis 6.4.1).',
  'configuration follows the log':
    'A server uses the latest configuration in its log, committed or not (§6).',
  'one change at a time':
    'A membership change starts only after the previous one is committed (thesis 4.1).',
  'overlapping majorities':
    'During a change, decisions require a majority of the old voters and a majority of the new voters (§6).',
  'snapshot label equals state':
    'A snapshot is labelled with the last entry that its state includes (§7).',
  'commands applied once': 'A command takes effect once, however often a client sends it (§8).',
};
