import { plural } from '../../../../checker/plural.ts';
import type { TracedWrongRead } from '../../../contract/trace-check.ts';
import type { LineOfKind } from '../../events.ts';
import { type CandidateCause, type CauseAnalysis, chooseGuess, type Records } from './records.ts';

/** A leader confirmed reads, by a round of heartbeats or by its lease. */
type Confirmation = LineOfKind<'read' | 'lease'>;
type IndexedRead = TracedWrongRead & { readonly index: number };

/**
 * For a stale read from a store that traces how it confirms reads: where the read's index came
 * from. Null if the answer has no index, or no confirmation was traced.
 */
export function diagnoseReadIndex(wrong: TracedWrongRead, records: Records): CauseAnalysis | null {
  const { node, index, calledNs, answeredNs } = wrong;
  const confirmations = (['read', 'lease'] as const)
    .flatMap((ev): readonly Confirmation[] => records.list(ev, null, answeredNs))
    .sort((a, b) => a.time - b.time);
  if (index === undefined || confirmations.length === 0) return null;
  const read = { ...wrong, index };
  const applied = records.list('apply', node, answeredNs).at(-1);
  const restored = records.list('restore', node, answeredNs).at(-1);
  const state = restored && restored.time > (applied?.time ?? 0) ? restored : applied;
  const during = confirmations.filter(({ time }) => time >= calledNs);
  const source = during.findLast((line) => line.index === index);
  if (state !== undefined && state.index < index) {
    const text = `${records.name(node)} had applied only entry ${state.index} when it answered, but the read index was ${index}. So the read probably does not wait for its entries.`;
    return {
      clues: records.tell(state, source),
      guess: chooseGuess(['read does not wait', records.tell(state), text]),
    };
  }
  return source
    ? diagnoseConfirmed(read, source, records)
    : diagnoseUnconfirmed(read, confirmations, records);
}

/** A leader confirmed the read's index between the call and the answer. */
function diagnoseConfirmed(
  read: IndexedRead,
  source: Confirmation,
  records: Records,
): CauseAnalysis {
  const { node, term, index, time } = source;
  const name = records.name(node);
  const led = records.findRole('leader', node, term, time);
  const successor = records
    .list('role', null, time)
    .findLast((line) => line.role === 'leader' && line.term > term);
  if (successor !== undefined) {
    const deposed = `${records.name(successor.node)} already led term ${successor.term} when ${name} confirmed the read in term ${term}`;
    return {
      clues: records.tell(led, successor, source),
      guess: chooseGuess(...listForDeposed(deposed, source, records)),
    };
  }
  const commit = records.list('commit', node, read.calledNs).at(-1);
  const isBehind = commit !== undefined && commit.term === term && index < commit.index;
  const behind = `${name} confirmed the read at entry ${index}, although it had committed entry ${commit?.index} before the call.`;
  const isForwarded = read.node !== node;
  const isNew = !isBehind && index <= (led?.lastIndex ?? -1);
  return {
    clues: records.tell(led, commit, source),
    guess: chooseGuess(
      [
        'new leader reads too early',
        isNew && records.tell(led),
        `${name} confirmed the read at entry ${index}, but its own entries of term ${term} begin after entry ${led?.lastIndex}. So a new leader probably answers reads before it knows what is committed. It must first commit an entry of its own.`,
      ],
      [
        'read index too low',
        isBehind && records.tell(commit),
        isForwarded
          ? `${behind} So its read index is probably too low, or ${records.name(read.node)} took the answer to an earlier request for one.`
          : `${behind} So its read index is probably too low, or a read joins a round of heartbeats that began before it arrived.`,
      ],
    ),
  };
}

function listForDeposed(
  deposed: string,
  source: Confirmation,
  records: Records,
): readonly CandidateCause[] {
  const cited = records.tell(source);
  if (source.ev === 'lease') {
    const text = `${deposed}, by its lease. So the lease probably lasts too long, or a node votes while it lasts.`;
    return [['lease lasts too long', cited, text]];
  }
  const { round, answers } = source;
  const fresh = answers.filter(([, answered]) => answered >= round).length;
  const withPrevious = answers.filter(([, answered]) => answered >= round - 1).length;
  // The cluster may have fewer voters than nodes.
  const isMajority = (followers: number) => 2 * (followers + 1) > answers.length + 1;
  const reason = `${deposed}. The heartbeats that it sent after the read arrived had been answered by ${plural(fresh, 'follower')}`;
  return [
    [
      'counts earlier heartbeats',
      !isMajority(fresh) && isMajority(withPrevious) && cited,
      `${reason}, and earlier ones by ${withPrevious}. So it probably does not wait for answers, or counts answers to earlier heartbeats.`,
    ],
    [
      'read without a majority',
      !isMajority(withPrevious) && cited,
      `${reason}. So a leader probably does not wait until a majority has answered them.`,
    ],
  ];
}

/** No leader confirmed the read's index between the call and the answer. */
function diagnoseUnconfirmed(
  { node, index, calledNs, answeredNs }: IndexedRead,
  confirmations: readonly Confirmation[],
  records: Records,
): CauseAnalysis {
  const name = records.name(node);
  const last = confirmations.findLast(({ time }) => time >= calledNs);
  const earlier = confirmations.findLast((line) => line.index === index);
  const commit = records.list('commit', node, answeredNs).findLast((line) => line.index === index);
  const reason = last
    ? `${name} read at entry ${index}, but after the call ${records.name(last.node)} confirmed entry ${last.index}.`
    : `${name} read at entry ${index}, and no leader confirmed a read between the call and the answer.`;
  const guess = chooseGuess([
    'read without a fresh index',
    records.tell(last ?? earlier ?? commit),
    `${reason} So ${name} probably answers from its own state, or uses a read index that was confirmed before the read arrived.`,
  ]);
  return { clues: records.tell(commit, earlier, last), guess };
}
