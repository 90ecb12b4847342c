/** Says how much of a night's time the tour may take, so that all other work gets what it needs. */
import { getTraits } from '../../contract/runtime.ts';
import type { Claim } from '../claims/claim.ts';
import type { AssessedBug, AssessedClaim, NightState, Slot } from '../state/night-state.ts';
import { BUG_SHARE } from '../strategy.ts';
import type { DueStop } from './laps.ts';
import type { Tonight } from './prepare-job.ts';

/** The maximum length of a night without a budget, including its three laps. */
export const MAX_NIGHT_MS = 3_600_000;
/** The part of a budget that is left for shrinking a bug which the first lap has found. */
const NEW_BUG_SHARE = 1 / 3;
/** The time reserved for a claim's evidence until there is an estimate. */
const EVIDENCE_MS = { simulated: 60_000, real: 240_000 };

/** The real time that the runs in one runtime have taken: all, and those for bugs and the tour. */
export interface SpentTimes {
  readonly allMs: number;
  readonly bugMs: number;
  readonly tourMs: number;
}

/** The moment at which a run of the tour would begin. */
export interface TourMoment extends SpentTimes, Tonight {
  readonly state: NightState;
  readonly slot: Slot;
  /** Whether it would come before the work on bugs. */
  readonly isUrgent: boolean;
  /** Whether the tour extends the night. */
  readonly isExtensible: boolean;
}

/**
 * Whether a claim has had random faults tonight. `brings them`: chains can follow the classics, so
 * the claim's first run of the tour includes random faults and gathers all kinds of evidence.
 */
export type OtherFaults = 'has had them' | 'brings them' | 'lacks them';

/** The real time that the tour may take from now on, if it goes on with this classic. */
export function findRoomMs(
  moment: TourMoment,
  { lap, isNew }: DueStop,
  findOtherFaults: (claim: Claim) => OtherFaults,
): number {
  const { allMs, bugMs, tourMs, night, slot, isUrgent, isExtensible } = moment;
  const { budget } = night;
  const leadMs = tourMs - (allMs - bugMs - tourMs);
  // Without a budget, the last laps follow each other once the other faults have had their time.
  const mayWait = !isExtensible || budget.hasTimeFor(slot.cluster);
  if (lap > 0 && leadMs > 0 && mayWait) return 0;
  if (isExtensible) return MAX_NIGHT_MS - budget.budgetMs;
  const reservedMs = findEvidenceMs(moment, findOtherFaults) + (isUrgent ? findBugMs(moment) : 0);
  const halfMs = (budget.leftMs - leadMs / night.countLanes(slot.cluster)) / 2;
  return Math.min(budget.leftMs - reservedMs, isNew ? Infinity : halfMs);
}

/** The time that other runs need so that the night can pass. The claims take turns within it. */
function findEvidenceMs(
  { state, slot, night }: TourMoment,
  findOtherFaults: (claim: Claim) => OtherFaults,
): number {
  if (state.bugs.some(({ isFailing }) => isFailing)) return 0;
  const { budget } = night;
  const { hasVirtualTime } = getTraits(slot);
  const guessMs = EVIDENCE_MS[hasVirtualTime ? 'simulated' : 'real'];
  const maxTestMs = hasVirtualTime ? Infinity : budget.leftMs * night.countLanes(slot.cluster);
  const findNeedMs = ({ claim, status: { lacks, leftMs, total }, needsRuns }: AssessedClaim) => {
    const others = findOtherFaults(claim);
    if (others === 'brings them') return 0;
    const runMs = others === 'lacks them' ? budget.estimateMs(slot.cluster) : 0;
    const isInReach =
      (leftMs ?? 0) <= 2 * budget.leftMs && claim.evidence.timeMs - total.timeMs <= maxTestMs;
    const mayPass = slot.isMain && needsRuns && lacks !== null && isInReach;
    // The estimate is rough, so a claim gets twice that time.
    return Math.max(runMs, mayPass ? (leftMs === null ? guessMs : 2 * leftMs) : 0);
  };
  const promises = state.claims.filter(
    ({ claim }) =>
      claim.expect === 'linearizable' && slot.claims.some(({ name }) => name === claim.name),
  );
  return Math.max(0, ...promises.map(findNeedMs));
}

/** The time that the first lap leaves for the bugs and doubts that still need runs. */
function findBugMs({ state, slot, request, bugMs }: TourMoment): number {
  const all = [...state.bugs.map(({ bug }) => bug), ...state.doubts.map(({ doubt }) => doubt)];
  const pending = state.goals.filter(
    ({ subject: { type }, nextJob }) => (type === 'bug' || type === 'doubt') && nextJob(slot),
  );
  const shares = pending.map(({ subject }) => {
    const { since } = all.find(({ name }) => name === subject.name) ?? {};
    return since === state.current.night.startedAt ? NEW_BUG_SHARE : BUG_SHARE;
  });
  const isUrgent = ({ bug }: AssessedBug) =>
    pending.some(({ kind, subject }) => kind === 'urgent fix' && subject.name === bug.name);
  const fixes = state.bugs.filter(isUrgent);
  const fixesMs = fixes.reduce((sum, { proof }) => sum + (proof?.leftMs ?? 0), 0);
  return Math.max(fixesMs, Math.max(0, ...shares) * request.budgetMs - bugMs);
}
