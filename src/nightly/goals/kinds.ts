/** The table of all kinds of goal that a night can have. */
import { getTraits } from '../../contract/runtime.ts';
import type { Goal, NightFacts, Slot } from '../state/night-state.ts';
import {
  listAcceptedQuietNights,
  listDoubts,
  listFirstLooks,
  listFirstShrinks,
  listLateShrinks,
  listOtherBranches,
  listQuietNights,
  listRates,
  listSlowFixes,
  listUrgentFixes,
} from './bug-goals.ts';
import { listEvidence, listFirstLap, listLaps, listSelfChecks } from './claim-goals.ts';
import type { GoalDraft } from './draft.ts';
import {
  listCertainErrors,
  listEnd,
  listFailure,
  listLostRecords,
  listRetries,
} from './night-goals.ts';

/** A kind of goal. */
interface GoalKind {
  readonly kind: string;
  /** The goals of this kind, the most urgent first. */
  readonly list: (facts: NightFacts) => readonly GoalDraft[];
  /** The verdict of a night in which one of them is not met. Default: they block no pass */
  readonly blocks?: Goal['blocks'];
  /** Whether they may use a slot. Default: they may */
  readonly runs?: (slot: Slot) => boolean;
}

const inBugShare = ({ hasTimeForBugs }: Slot) => hasTimeForBugs;
const inBugShareOrSimulator = (slot: Slot) => slot.hasTimeForBugs || getTraits(slot).isRepeatable;
const inMainRuntime = ({ isMain }: Slot) => isMain;

/**
 * The order decides both which run comes next, and which unmet goal a verdict names. An `error`
 * outweighs `inconclusive`, so its rows must come first.
 */
const KINDS: readonly GoalKind[] = [
  { kind: 'no failure', list: listFailure, blocks: 'error' },
  { kind: 'replay', list: listFirstLooks, runs: inBugShareOrSimulator },
  { kind: 'retry', list: listRetries },
  { kind: 'self-check', list: listSelfChecks, blocks: 'error', runs: inMainRuntime },
  { kind: 'no error', list: listCertainErrors, blocks: 'error' },
  { kind: 'first lap', list: listFirstLap },
  { kind: 'rate', list: listRates, runs: inBugShare },
  { kind: 'shrink', list: listFirstShrinks, runs: inBugShare },
  { kind: 'doubt', list: listDoubts, blocks: 'inconclusive', runs: inBugShare },
  { kind: 'end', list: listEnd, blocks: 'inconclusive' },
  { kind: 'quiet nights', list: listQuietNights, blocks: 'inconclusive', runs: inBugShare },
  { kind: 'urgent fix', list: listUrgentFixes, blocks: 'inconclusive' },
  { kind: 'quiet nights of a known bug', list: listAcceptedQuietNights, runs: inBugShare },
  { kind: 'fix', list: listSlowFixes, blocks: 'inconclusive', runs: inBugShare },
  { kind: 'shrink again', list: listLateShrinks, runs: inBugShare },
  { kind: 'other branch', list: listOtherBranches, runs: inBugShare },
  { kind: 'lost records', list: listLostRecords, blocks: 'inconclusive' },
  { kind: 'laps', list: listLaps },
  { kind: 'evidence', list: listEvidence, blocks: 'inconclusive' },
];

/** All goals of a night, the most urgent first. */
export function listGoals(facts: NightFacts): readonly Goal[] {
  return KINDS.flatMap(({ kind, list, blocks = null, runs = () => true }) =>
    list(facts).map(({ subject, progress, isOptional, nextJob }) => ({
      kind,
      subject,
      progress,
      blocks: isOptional ? null : blocks,
      nextJob: (slot: Slot) => (nextJob && runs(slot) ? nextJob(slot) : null),
    })),
  );
}
