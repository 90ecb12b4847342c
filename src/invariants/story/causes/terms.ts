import { findLogEnd } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { guessLoss } from './losses.ts';
import { type Diagnosis, listFitting, type Records } from './records.ts';

/** For `terms never decrease`. */
export function diagnoseOldTerm({ events }: BrokenInvariant, records: Records): Diagnosis | null {
  const [before, after] = events;
  if (before === undefined || after === undefined || after.term >= before.term) return null;
  const promise = records.findDeed(before);
  const deed = records.findDeed(after);
  const restarts = records.listRestarts(before, after);
  const name = records.name(after.node);
  const isAlsoWithoutRestart = records
    .listRestartsIn('terms never decrease')
    .some((starts) => starts.length === 0);
  const replyTerm = deed.cause?.replyTerm ?? after.term;
  const knowsTerm = replyTerm >= before.term;
  const reason = knowsTerm
    ? `${name} had not forgotten its term, because its reply says term ${replyTerm}`
    : restarts.length === 0
      ? `${name} did not restart in between`
      : 'Later in this run, the same happened without a restart';
  const terms = `term ${after.term} is lower than its own term ${before.term}`;
  const unchecked = listFitting(
    [
      deed.ev === 'acknowledge',
      `${reason}. So ${name} probably accepts AppendEntries without checking the term: it must refuse, because ${terms}.`,
    ],
    [
      deed.ev === 'vote',
      `${reason}. So ${name} probably answers RequestVote without checking the term: it must refuse, because ${terms}.`,
    ],
    [
      deed.ev !== 'acknowledge' && deed.ev !== 'vote',
      `${reason}. So ${name} probably copies the term of a message even if it is lower than its own.`,
    ],
  );
  const end = deed.ev === 'role' || deed.ev === 'start' ? findLogEnd(deed) : null;
  const termOnly = listFitting([
    end !== null && end.term > after.term,
    `After its restart, ${name} still had an entry of term ${end?.term}, but was in term ${after.term}. Its log survived, and its term did not. So it probably does not save currentTerm with its log, or does not read it back at the start.`,
  ]);
  const losses =
    termOnly.length > 0 ? termOnly : guessLoss(records, 'terms never decrease', before, restarts);
  return {
    clues: [...records.tell(promise, ...restarts), ...records.tellWrong(deed)],
    guesses: knowsTerm || isAlsoWithoutRestart ? unchecked : losses,
  };
}
