import type { Clue, TraceCheck, TracedWrongRead } from '../../../contract/trace-check.ts';
import { type BrokenInvariant, type InvariantName, wrongAmong } from '../../finding.ts';
import { ruleBehind } from '../../rules.ts';
import { diagnoseEarlyCommit, diagnoseOldCommit } from './commits.ts';
import { diagnoseElection } from './elections.ts';
import { diagnoseLostEntries, diagnoseMismatch } from './logs.ts';
import { diagnoseRead } from './reads.ts';
import type { CauseAnalysis, Records } from './records.ts';
import { diagnoseDivergence, diagnoseSnapshot } from './states.ts';
import { diagnoseOldTerm } from './terms.ts';
import { diagnoseBadVote, diagnoseLostCommit, diagnoseSecondVote } from './votes.ts';

type Explanation = Pick<TraceCheck, 'clues' | 'advice'>;

/** Each returns null if the events of the finding's source do not have the values that it needs. */
const DIAGNOSES: Readonly<
  Partial<
    Record<InvariantName, (finding: BrokenInvariant, records: Records) => CauseAnalysis | null>
  >
> = {
  'terms never decrease': diagnoseOldTerm,
  'one vote per term': diagnoseSecondVote,
  'election safety': diagnoseElection,
  'election restriction': diagnoseBadVote,
  'log matching': diagnoseMismatch,
  'acknowledged entries stay': diagnoseLostEntries,
  'committed on a majority': diagnoseEarlyCommit,
  'leader commits own term': diagnoseOldCommit,
  // Without a majority, no voter needs to have had the entry.
  'leader completeness': (finding, records) =>
    diagnoseElection(finding, records) ?? diagnoseLostCommit(finding, records),
  'state machine safety': diagnoseDivergence,
  'snapshot label equals state': diagnoseSnapshot,
};

const READ_RULE =
  'A read includes every write that was acknowledged before it. So only a leader that a majority has just confirmed knows the answer (§8).';

/** The deciding events of a broken rule, and the mistake that they point at. */
export function explainFinding(finding: BrokenInvariant, records: Records): Explanation {
  const diagnosis =
    DIAGNOSES[finding.invariant]?.(finding, records) ?? listContradiction(finding, records);
  return toExplanation(diagnosis, ruleBehind(finding));
}

/** The same for a read that missed a write. Nothing if the events do not point at a mistake. */
export function explainRead(read: TracedWrongRead, records: Records): Explanation {
  const diagnosis = diagnoseRead(read, records);
  return diagnosis?.guess === undefined ? {} : toExplanation(diagnosis, READ_RULE);
}

/** The events that contradict each other, and the restarts between them. */
function listContradiction({ events }: BrokenInvariant, records: Records): CauseAnalysis {
  const wrong = wrongAmong(events);
  if (wrong === undefined) return { clues: [] };
  const others = events.filter((line) => line !== wrong);
  const first = others.find(({ node }) => node === wrong.node) ?? wrong;
  const restarts = records.listRestarts(first, wrong);
  return {
    clues: [...records.tell(...others, ...restarts), ...records.tellWrong(wrong)],
  };
}

function toExplanation({ clues, guess }: CauseAnalysis, rule: string | undefined): Explanation {
  // The wrong event comes last in a diagnosis, and may be in it twice.
  const all = [...(guess?.cited ?? []), ...clues];
  const identify = ({ node, time, text }: Clue) => `${node} ${time} ${text}`;
  const unique = new Map(all.map((clue) => [identify(clue), clue]));
  // The cited ones come first.
  const cited = [...new Set(guess?.cited.map(identify))].map((_, clue) => ({ clue }));
  const cause = guess && { cause: guess.cause, cited };
  return {
    clues: [...unique.values()]
      .map((clue, id) => (id < cited.length ? { ...clue, id } : clue))
      .sort((a, b) => a.time - b.time),
    ...(rule && { advice: { rule, look: guess?.text ?? '', ...cause } }),
  };
}
