import { findLogEnd, type HeardSnapshot, type LineOfKind, type TraceLine } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { guessLoss } from './losses.ts';
import { type CauseAnalysis, chooseGuess, type Records } from './records.ts';

/** For `acknowledged entries stay`. */
export function diagnoseLostEntries(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const [held, shown] = events;
  const end = (shown?.ev === 'log' || shown?.ev === 'role') && findLogEnd(shown);
  if (held === undefined || shown === undefined || !end) return null;
  const name = records.name(held.node);
  const restarts = records.listRestarts(held, shown);
  const acknowledged = records.list('acknowledge', held.node, shown.time);
  const firstLost =
    acknowledged.find(({ term, index }) => term === held.term && index > end.index) ?? held;
  const late = listLateRequests(records, held, shown).findLast(({ index }) => index === end.index);
  const snapshot = shown.ev === 'role' ? shown.snapshot : undefined;
  const arrived = tellSnapshot(snapshot, shown, records);
  const clues = [
    ...records.tell(firstLost, held, ...restarts),
    ...arrived,
    ...records.tellWrong(shown),
  ];
  // The log is long enough, but has other entries. No event shows where it got them.
  if ('index' in held && end.index >= held.index) return { clues };
  const endsAtSnapshot = snapshot?.lastIndex === end.index;
  const guess = chooseGuess(
    [
      'cuts its log after a request',
      records.tellRequest(late),
      `${name} accepted a request that ends at entry ${end.index}, when it already had later entries. Its log then ends there. So it probably truncates its log after every request. It may truncate only from an entry whose term conflicts.`,
    ],
    [
      'drops entries after a snapshot',
      endsAtSnapshot &&
        (snapshot.lastTerm ?? end.term) === end.term &&
        restarts.length === 0 &&
        arrived,
      `${name} got a snapshot up to entry ${end.index}, and its log then ends there. So it probably drops the entries after a snapshot. It must keep them if its log has the snapshot’s last entry.`,
    ],
  );
  // A snapshot explains such a loss as well as a restart does.
  if (guess !== undefined || endsAtSnapshot) return { clues, guess };
  return { clues, guess: guessLoss(records, 'acknowledged entries stay', firstLost, restarts) };
}

function tellSnapshot(snapshot: HeardSnapshot | undefined, shown: TraceLine, records: Records) {
  if (snapshot === undefined) return [];
  const { lastIndex, lastTerm } = snapshot;
  const end = lastIndex ? ` up to entry ${lastIndex}${lastTerm ? ` of term ${lastTerm}` : ''}` : '';
  return records.tellMessage({ ...snapshot, to: shown.node }, `a snapshot${end}`, shown);
}

/**
 * The requests that a node accepted between two events, and that end before what it had at the
 * first.
 */
export function listLateRequests(
  records: Records,
  from: TraceLine,
  to: TraceLine,
): readonly LineOfKind<'acknowledge'>[] {
  return records
    .list('acknowledge', from.node, to.time)
    .filter(({ time, index }) => time >= from.time && 'index' in from && index < from.index);
}

/** For `log matching`, if a follower accepted entries after one that it cannot have. */
export function diagnoseMismatch(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const wrong = events.at(-1);
  if (wrong?.ev !== 'acknowledge' || wrong.lacks === undefined || wrong.campaignTerm) return null;
  const { node, time, lacks } = wrong;
  const held = events.length > 1 ? events[0] : undefined;
  const led = records
    .list('role', node, time)
    .findLast(({ role, time: sinceNs }) => role === 'leader' && sinceNs >= (held?.time ?? 0));
  const longer = records
    .list('acknowledge', node, time - 1)
    .findLast(({ index }) => index >= lacks.index);
  const lacked = `No request had given ${records.name(node)} entry ${lacks.index} of term ${lacks.term}`;
  const other = led ?? longer;
  const guess = chooseGuess([
    'does not check the previous entry',
    records.tellRequest(wrong),
    other === undefined
      ? `${lacked}, and it had acknowledged no entry that far. So it probably does not check that its log reaches prevLogIndex, or does not compare the term there with prevLogTerm.`
      : `${lacked}. It may have another entry at that index, from the time of term ${other.term}. So it probably does not compare the term of its entry at prevLogIndex with prevLogTerm.`,
  ]);
  return { clues: [...records.tell(held, other), ...records.tellWrong(wrong)], guess };
}
