/** The goals that are about bugs and doubts. `bugs/next-run.ts` plans their runs. */
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { getTraits } from '../../contract/runtime.ts';
import { findAffectedClaims } from '../bugs/bug-status.ts';
import { count } from '../bugs/evidence.ts';
import { isCalled } from '../bugs/names.ts';
import {
  type BugSituation,
  hasShrunkScenario,
  nextDoubtRun,
  nextMeasure,
  nextProof,
  nextQuietRun,
  nextReplay,
  nextSearch,
  nextStudy,
  nextVisit,
} from '../bugs/next-run.ts';
import { measureDoubt, selectDoubts } from '../bugs/quiet.ts';
import { skipsReproducer } from '../claims/only-claim.ts';
import type { NextJob } from '../records.ts';
import type { AssessedBug, NightFacts, Slot } from '../state/night-state.ts';
import { type GoalDraft, measureUnmet } from './draft.ts';

type PlanRun = (bug: AssessedBug, situation: BugSituation) => NextJob | null;

/**
 * Each bug that is not fixed gets a first check, which often shows at once that the bug is still
 * there. The simulator replays its old seeds, and other runtimes play its scenario with a new seed.
 */
export function listFirstLooks(facts: NightFacts): readonly GoalDraft[] {
  const { startedAt, counts } = facts.current.night;
  const pending = facts.bugs.filter((own) => isShowing(own) || isUnverified(own));
  const hasHadRun = ({ bug }: AssessedBug) =>
    bug.lastSeen === startedAt ||
    counts.some(({ reproducer }) => bug.reproducers.some(({ id }) => id === reproducer));
  // Only in the simulator does a seed say anything about another branch.
  const plan: PlanRun = (own, situation) =>
    own.state !== 'other branch' || getTraits(situation).isRepeatable
      ? nextReplay(own, situation)
      : null;
  return [...pending, ...selectElsewhere(facts)].map((own) =>
    draftGoal(own, Number(hasHadRun(own)), plan, facts),
  );
}

/** Each open bug has a failure rate, which determines how many passes verify a fix. */
export function listRates(facts: NightFacts): readonly GoalDraft[] {
  return facts.bugs
    .filter(isShowing)
    .map((own) => draftGoal(own, Number(own.proof !== null), nextMeasure, facts));
}

/** Each open bug has a short scenario. */
export function listFirstShrinks(facts: NightFacts): readonly GoalDraft[] {
  return facts.bugs
    .filter((own) => isShowing(own) && !own.bug.hasResisted)
    .map((own) => draftGoal(own, Number(hasShrunkScenario(own.evidence)), nextStudy, facts));
}

/**
 * Like `listFirstShrinks`, for bugs that could not be shrunk before or no longer occur. They come
 * later, so that they do not delay the verification of fixes night after night.
 */
export function listLateShrinks(facts: NightFacts): readonly GoalDraft[] {
  const resisting = facts.bugs.filter((own) => isShowing(own) && own.bug.hasResisted);
  const draft = (plan: PlanRun) => (own: AssessedBug) =>
    draftGoal(own, Number(hasShrunkScenario(own.evidence)), plan, facts);
  return [...resisting.map(draft(nextStudy)), ...selectWaiting(facts).map(draft(nextSearch))];
}

/** Each doubt is confirmed as a bug, or dismissed after its quiet nights. */
export function listDoubts(facts: NightFacts): readonly GoalDraft[] {
  return facts.doubts.map(({ doubt, link }) => ({
    subject: { type: 'doubt', name: doubt.name },
    progress: measureUnmet(measureDoubt(doubt, facts.ledger.nights).quietNights, QUIET_NIGHTS),
    isOptional: link !== null,
    nextJob: (slot) =>
      selectDoubts([doubt], slot.claims).length > 0
        ? nextDoubtRun(doubt, situate(facts, slot))
        : null,
  }));
}

/** A bug whose fix no scenario can verify does not occur for three nights on changed code. */
export function listQuietNights(facts: NightFacts): readonly GoalDraft[] {
  return draftQuietNights(facts).filter(({ isOptional }) => !isOptional);
}

/** The same for a bug that `splitbrain.yaml` accepts. */
export function listAcceptedQuietNights(facts: NightFacts): readonly GoalDraft[] {
  return draftQuietNights(facts).filter(({ isOptional }) => isOptional);
}

function draftQuietNights(facts: NightFacts): readonly GoalDraft[] {
  const plan: PlanRun = ({ bug, wait }, situation) => nextQuietRun(bug, wait, situation);
  return selectWaiting(facts).map((own) =>
    draftGoal(own, measureUnmet(own.wait?.quietNights ?? 0, QUIET_NIGHTS), plan, facts),
  );
}

/**
 * Each fix that the verdict waits for is verified. Outside the simulator, this may exceed the bugs'
 * share of the time, because it is the quickest way to a passing night, unless most runs do not
 * count.
 */
export function listUrgentFixes(facts: NightFacts): readonly GoalDraft[] {
  return selectChanged(facts)
    .filter(isUrgent)
    .map((own) => draftGoal(own, measureProof(own), nextProof, facts));
}

/** Each other fix is verified: enough runs pass on the changed code. */
export function listSlowFixes(facts: NightFacts): readonly GoalDraft[] {
  return selectChanged(facts)
    .filter((own) => !isUrgent(own))
    .map((own) => draftGoal(own, measureProof(own), nextProof, facts));
}

/**
 * A bug of another branch may predate that branch, or may have reached this branch in a squash
 * merge. Only runs can tell.
 */
export function listOtherBranches(facts: NightFacts): readonly GoalDraft[] {
  return selectElsewhere(facts).map((own) => draftGoal(own, measureProof(own), nextVisit, facts));
}

function isUrgent({ isAccepted, proof }: AssessedBug): boolean {
  if (isAccepted || proof === null) return false;
  return !getTraits(proof.reproducer).isRepeatable && proof.unclear < proof.needed;
}

function measureProof({ proof }: AssessedBug): number {
  return proof === null ? 0 : measureUnmet(proof.passed, proof.needed);
}

/** An allowed exit that has occurred on this version needs no further runs. */
function isShowing({ bug, state, claims }: AssessedBug): boolean {
  return state === 'open' && !bug.isAllowed && claims.length > 0;
}

function isUnverified({ state, isQuiet, claims }: AssessedBug): boolean {
  return state === 'not reproduced' && !isQuiet && claims.length > 0;
}

/** The bugs that wait for quiet nights. */
function selectWaiting({ bugs }: NightFacts): readonly AssessedBug[] {
  return bugs.filter((own) => isUnverified(own) && own.wait !== null);
}

/** The bugs that wait for passes. The bug with the least run time on this version comes first. */
function selectChanged({ bugs }: NightFacts): readonly AssessedBug[] {
  const measureMs = ({ evidence, proof }: AssessedBug) =>
    proof ? count(evidence, proof.reproducer, [evidence.version]).timeMs : 0;
  return bugs
    .filter((own) => isUnverified(own) && own.wait === null)
    .sort((a, b) => measureMs(a) - measureMs(b));
}

function selectElsewhere({ bugs }: NightFacts): readonly AssessedBug[] {
  return bugs.filter(({ state, claims }) => state === 'other branch' && claims.length > 0);
}

function draftGoal(
  own: AssessedBug,
  progress: number,
  plan: PlanRun,
  facts: NightFacts,
): GoalDraft {
  return {
    subject: { type: 'bug', name: own.bug.name },
    progress,
    isOptional: own.isAccepted,
    nextJob: (slot) => (isWorthRuns(own, facts, slot) ? plan(own, situate(facts, slot)) : null),
  };
}

/** A bug gets no runs while it is being shrunk, or while the bug that replaced it is open. */
function isWorthRuns({ bug }: AssessedBug, { bugs, current }: NightFacts, slot: Slot): boolean {
  const isSuccessor = (other: AssessedBug) =>
    other.bug.resembles === bug.name && other.state === 'open';
  return (
    findAffectedClaims(bug, slot.claims).length > 0 &&
    !(bug.isReplaced && bugs.some(isSuccessor)) &&
    !current.night.running.some((job) => job.bug && isCalled(bug, job.bug))
  );
}

function situate({ current, ledger, selection }: NightFacts, slot: Slot): BugSituation {
  return {
    ...slot,
    current,
    ledger,
    skips: (reproducer) => skipsReproducer(selection, reproducer),
  };
}
