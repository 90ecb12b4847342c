/** The goals that are about claims: self-checks, the tour, and evidence. */
import { basename } from 'node:path';
import { getTraits } from '../../contract/runtime.ts';
import { CLASSIC_ROUNDS } from '../../contract/tried.ts';
import type { ByKind, FaultKind } from '../../nemesis/fault-record.ts';
import { tallyIn } from '../claims/status.ts';
import type { NextJob } from '../records.ts';
import type { AssessedClaim, NightFacts, Slot } from '../state/night-state.ts';
import { getStrategy } from '../strategy.ts';
import { emptyTally, runsIn } from '../tally.ts';
import { type GoalDraft, measureUnmet } from './draft.ts';

/**
 * The weight of a kind of fault that a claim has not had yet, relative to one fault that its
 * evidence lacks.
 */
const UNTRIED_WEIGHT = 0.25;

/**
 * Each expected violation is found tonight. While the night is running, the violation may still be
 * found, so the `end` goal blocks a pass instead.
 */
export function listSelfChecks({ claims, current: { night } }: NightFacts): readonly GoalDraft[] {
  const checks = claims.filter(({ claim }) => claim.expect === 'violation');
  return checks.map(({ claim: { name }, status, isSettled }) => ({
    subject: { type: 'self-check', name },
    progress: Number(isSettled),
    isOptional: night.endedAt === null,
    nextJob: (slot) => {
      const isDue =
        !isSettled &&
        isOffered(name, slot) &&
        runsIn(status.total) < getStrategy(slot).maxExpectedRuns &&
        !night.running.some(({ claim }) => claim === name);
      return isDue ? { claim: name, cluster: slot.cluster, why: 'expected violation' } : null;
    },
  }));
}

/** Each claim plays one round of each classic that it can, before any bug is shrunk. */
export function listFirstLap(facts: NightFacts): readonly GoalDraft[] {
  return [draftTour(facts, true)];
}

/** The tour continues with the rest of its first lap, and then alternates with other faults. */
export function listLaps(facts: NightFacts): readonly GoalDraft[] {
  return [draftTour(facts, false)];
}

/** A run of the tour also gathers the evidence of its claim. */
function draftTour(facts: NightFacts, isFirstLap: boolean): GoalDraft {
  const { claims, current } = facts;
  const laps = isFirstLap ? 1 : CLASSIC_ROUNDS;
  const cells = current.night.tallies
    .flatMap(({ tried }) => Object.values(tried?.cells ?? {}))
    .filter(({ grid, outcome, why }) => grid === 'classic' && !(outcome === 'not tried' && why));
  const played = cells.reduce((sum, { tries }) => sum + Math.min(laps, tries), 0);
  return {
    subject: { type: 'night', name: basename(current.folder) },
    progress: played / Math.max(1, laps * cells.length),
    nextJob: (slot) => {
      const job = slot.planTour(isFirstLap);
      const own = claims.find(({ claim }) => claim.name === job?.claim);
      return job && { ...job, ...(own && planFreshRun(own, facts, slot)) };
    },
  };
}

/**
 * Each claim that should hold has its evidence, and the one that needs the most time comes first.
 * A claim that has enough still gets runs, because those find the rare bugs.
 */
export function listEvidence(facts: NightFacts): readonly GoalDraft[] {
  const promises = facts.claims.filter(({ claim }) => claim.expect === 'linearizable');
  const findNeedMs = ({ status, needsRuns }: AssessedClaim) =>
    (needsRuns && status.lacks !== null ? status.leftMs : null) ?? Number.MAX_VALUE;
  return promises
    .toSorted((a, b) => findNeedMs(b) - findNeedMs(a))
    .map((own) => ({
      subject: { type: 'claim', name: own.claim.name },
      progress: own.isSettled ? 1 : measureUnmet(own.status.progress, 1),
      nextJob: (slot) =>
        findWhoseTurn(promises, facts, slot) === own ? planFreshRun(own, facts, slot) : null,
    }));
}

/** The claims take turns. One that lacks evidence gets twice as many runs. */
function findWhoseTurn(
  promises: readonly AssessedClaim[],
  { current: { night } }: NightFacts,
  slot: Slot,
): AssessedClaim | undefined {
  const { cluster } = slot;
  const turns = promises
    .filter(({ claim }) => isOffered(claim.name, slot))
    .map((own) => {
      const { claim } = own;
      const tally = tallyIn(night.tallies, claim) ?? emptyTally(claim);
      const made = getTraits(slot).hasVirtualTime ? runsIn(tally) : tally.containerRuns;
      const begun = night.running.filter(
        (job) => job.claim === claim.name && job.cluster === cluster,
      );
      const isWeak = lacksEvidence(own, slot);
      return { own, isWeak, turn: (made + begun.length) / (isWeak ? 2 : 1) };
    });
  return turns.sort((a, b) => a.turn - b.turn || Number(b.isWeak) - Number(a.isWeak))[0]?.own;
}

function planFreshRun(own: AssessedClaim, { current }: NightFacts, slot: Slot): NextJob {
  const job = { claim: own.claim.name, cluster: slot.cluster };
  if (!lacksEvidence(own, slot)) return { ...job, why: 'new seed' };
  const wanted = getStrategy(slot).choosesSeeds && listLackingFaults(own, current.night.kinds);
  return { ...job, why: 'evidence', ...(wanted && { wanted }) };
}

/** Only the main runtime schedules runs specifically to gather evidence. */
function lacksEvidence({ status }: AssessedClaim, { isMain }: Slot): boolean {
  return isMain && status.progress < 1;
}

function isOffered(name: string, { claims }: Slot): boolean {
  return claims.some((claim) => claim.name === name);
}

/**
 * The faults that a claim's evidence lacks, plus one of each kind that the claim has not had yet,
 * so that no kind is crowded out.
 */
function listLackingFaults(
  { claim, status }: AssessedClaim,
  kinds: readonly FaultKind[] = [],
): ByKind<number> {
  const needed = {
    ...Object.fromEntries(kinds.map((kind) => [kind, UNTRIED_WEIGHT])),
    ...claim.evidence.faults,
  };
  const lacking = Object.entries(needed).map(
    ([kind, count]) => [kind, count - (status.total.faults[kind] ?? 0)] as const,
  );
  return Object.fromEntries(lacking.filter(([, count]) => count > 0));
}
