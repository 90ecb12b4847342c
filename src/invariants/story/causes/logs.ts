import { findLogEnd, type Line, type TraceLine } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { guessLoss } from './losses.ts';
import { type Diagnosis, listFitting, type Records } from './records.ts';

/** For `acknowledged entries stay`. */
export function diagnoseLostEntries(
  { events }: BrokenInvariant,
  records: Records,
): Diagnosis | null {
  const [held, shown] = events;
  const end = (shown?.ev === 'log' || shown?.ev === 'role') && findLogEnd(shown);
  if (held === undefined || shown === undefined || !end) return null;
  const restarts = records.listRestarts(held, shown);
  const late = findLateRequest(records, held, shown, end.index);
  const firstLost =
    records
      .list('acknowledge', held.node, held.time)
      .find(({ term, index }) => term === held.term && index > end.index) ?? held;
  const isExactCut = late?.cause?.lastIndex === end.index;
  const hasOldTail = 'index' in held && end.index >= held.index && end.term < held.term;
  const guesses = [
    ...listFitting([
      hasOldTail,
      `The log of ${records.name(held.node)} is long enough, but still ends with an entry of the older term ${end.term}. So it probably keeps entries whose term conflicts with those of a request${restarts.length > 0 ? ', at least on its disk' : ''}. It must remove them, and all that follow.`,
    ]),
    ...(late && (isExactCut || restarts.length === 0) ? [guessCut(records, late)] : []),
    ...guessLoss(records, 'acknowledged entries stay', firstLost, restarts),
    ...listFitting([
      restarts.length === 0 && late === undefined && !hasOldTail,
      `${records.name(held.node)} did not restart, and no later leader lacked the entry. So it probably cuts its log for a request that has no conflicting entry, such as a heartbeat or a request that it refuses.`,
    ]),
  ];
  return {
    clues: [...records.tell(firstLost, held, late, ...restarts), ...records.tellWrong(shown)],
    guesses,
  };
}

/** The last request that a node accepted between two events, if it ends at `index` or before. */
export function findLateRequest(
  records: Records,
  from: TraceLine,
  to: TraceLine,
  index: number,
): Line<'acknowledge'> | undefined {
  const last = records.list('acknowledge', from.node, to.time).at(-1);
  const isShorter = last !== undefined && 'index' in from && last.index < from.index;
  return isShorter && last.time >= from.time && last.index <= index ? last : undefined;
}

export function guessCut(records: Records, { node, index }: Line<'acknowledge'>): string {
  return `The last request that ${records.name(node)} accepted ends at entry ${index}, before entries that it already had: a heartbeat, or a request that was late or repeated. So it probably cuts its log after every request. It may cut only from an entry whose term conflicts.`;
}

/** For `log matching`, if a follower accepted entries after one that it cannot have. */
export function diagnoseMismatch({ events }: BrokenInvariant, records: Records): Diagnosis | null {
  const wrong = events.at(-1);
  if (wrong?.ev !== 'acknowledge' || wrong.lacks === undefined || wrong.campaignTerm) return null;
  const { node, time, lacks } = wrong;
  const name = records.name(node);
  const held = events.length > 1 ? events[0] : undefined;
  const led = records
    .list('role', node, time)
    .findLast(({ role, time: sinceNs }) => role === 'leader' && sinceNs >= (held?.time ?? 0));
  const longer = records
    .list('acknowledge', node, time - 1)
    .findLast(({ index }) => index >= lacks.index);
  const lacked = `No request had given ${name} entry ${lacks.index} of term ${lacks.term}`;
  const other = led ?? longer;
  const guess =
    other === undefined
      ? `${lacked}, and it had acknowledged no entry that far. So it probably does not check that its log reaches prevLogIndex, or does not compare the term there with prevLogTerm.`
      : `${lacked}. It may have another entry at that index, from the time of term ${other.term}. So it probably does not compare the term of its entry at prevLogIndex with prevLogTerm.`;
  return { clues: [...records.tell(held, other), ...records.tellWrong(wrong)], guesses: [guess] };
}
