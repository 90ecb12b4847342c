import type { HardState } from './effects.ts';
import type { Entry, Snapshot } from './messages.ts';
import type { Rules } from './rules.ts';

/** What a restarted server finds on its disk. */
export interface Recovered {
  readonly hardState: HardState;
  /** At least the entries after the snapshot. */
  readonly entries: readonly Entry[];
  /** The newest snapshot. The store must already hold its state. */
  readonly snapshot?: Snapshot;
}

/** The entries that a restarted server continues with: those that follow the snapshot. */
export function recoveredEntries({ entries, snapshot }: Recovered, rules: Rules): readonly Entry[] {
  return snapshot === undefined ? entries : entriesAfter(entries, snapshot, rules);
}

/** The term and vote that a restarted server continues with. */
export function recoveredTerm({
  hardState,
  snapshot,
}: Recovered): Pick<HardState, 'term' | 'votedFor'> {
  // A snapshot can reach the disk before the term of its last entry does. A vote in that term would
  // have waited for the term to be durable, so this server has given none.
  const isKnown = snapshot === undefined || snapshot.term <= hardState.term;
  return isKnown ? hardState : { term: snapshot.term, votedFor: null };
}

/** The entries after a snapshot; none if the log contradicts the snapshot. */
function entriesAfter(entries: readonly Entry[], { index, term }: Snapshot, rules: Rules): Entry[] {
  const own = entries.find((entry) => entry.index === index);
  if (own !== undefined && !rules.keepsSuffix(own.term, term)) return [];
  const suffix = entries.filter((entry) => entry.index > index);
  const [first] = suffix;
  // If the entry at the snapshot's index is gone, a lower term after it shows the contradiction.
  return first?.index === index + 1 && first.term >= term ? suffix : [];
}
