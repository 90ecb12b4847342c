import { findLogEnd } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { guessLoss } from './losses.ts';
import { type CauseAnalysis, chooseGuess, type Records } from './records.ts';

/** For `terms never decrease`. */
export function diagnoseOldTerm(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const [before, after] = events;
  if (before === undefined || after === undefined || after.term >= before.term) return null;
  const promise = records.findDeed(before);
  const deed = records.findDeed(after);
  const restarts = records.listRestarts(before, after);
  const clues = [...records.tell(promise, ...restarts), ...records.tellWrong(deed)];
  const name = records.name(after.node);
  const isAlsoWithoutRestart = records
    .listRestartsIn('terms never decrease')
    .some((starts) => starts.length === 0);
  const replyTerm = deed.cause?.replyTerm ?? after.term;
  const knowsTerm = replyTerm >= before.term;
  if (!knowsTerm && !isAlsoWithoutRestart) {
    const end = deed.ev === 'role' || deed.ev === 'start' ? findLogEnd(deed) : null;
    const guess = chooseGuess([
      'does not save its term',
      end !== null && end.term > after.term && records.tell(...restarts),
      `After its restart, ${name} still had an entry of term ${end?.term}, but was in term ${after.term}. Its log survived, and its term did not. So it probably does not save currentTerm with its log, or does not read it back at startup.`,
    ]);
    return { clues, guess: guess ?? guessLoss(records, 'terms never decrease', before, restarts) };
  }
  const reason = knowsTerm
    ? `${name} had not forgotten its term, because its reply says term ${replyTerm}`
    : restarts.length === 0
      ? `${name} did not restart in between`
      : 'Later in this run, the same happened without a restart';
  const guess = chooseGuess([
    'obeys an old term',
    deed.cause !== undefined && records.tellRequest(deed),
    `${reason}. So ${name} probably ${deed.ev === 'vote' ? 'answers RequestVote' : 'accepts AppendEntries'} without checking the term: it must refuse, because term ${after.term} is lower than its own term ${before.term}.`,
  ]);
  return { clues, guess };
}
