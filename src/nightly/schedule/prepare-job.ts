/** Completes a goal's next run with a length, a speed and the orders for its chains. */
import type { System } from '../../contract/system.ts';
import type { ChainOrders } from '../../contract/tried.ts';
import type { ByKind } from '../../nemesis/fault-record.ts';
import { FAST_CLOCK, listMissing } from '../../run/findings/coverage.ts';
import { chooseDurationMs, findTrueElectionMs } from '../../run/plan/duration.ts';
import { MIN_DURATION_MS } from '../../run/plan/phases.ts';
import { findAffectedClaims } from '../bugs/bug-status.ts';
import { chooseAvoided } from '../bugs/keep-looking.ts';
import { selectDoubts } from '../bugs/quiet.ts';
import { findJobClaim, readRealLengthMs } from '../bugs/reproducers.ts';
import type { Claim } from '../claims/claim.ts';
import type { Journal } from '../journal.ts';
import type { Night } from '../night.ts';
import type { NightRequest } from '../night-request.ts';
import type { Job, NextJob } from '../records.ts';
import { playsChains, type SeedRequest } from '../runs/choose-seed.ts';
import { findSpeed, isTrueRunDue } from '../runs/speed.ts';
import type { NightState, Slot } from '../state/night-state.ts';

/** A night in progress that tests a whole store. */
export interface Tonight {
  readonly request: NightRequest;
  readonly night: Night;
  readonly journal: Journal;
}

/** The moment at which a job would begin. */
interface Moment extends Tonight {
  readonly state: NightState;
  readonly slot: Slot;
  /** Whether time must be left for the first run with a new seed. */
  readonly needsFreshRun: boolean;
}

/** A job that may lack only its seed. */
interface PreparedJob {
  readonly job: Omit<Job, 'seed'> & Partial<Pick<Job, 'seed'>>;
  /** Set if the seed should be chosen for the faults that it draws. */
  readonly seedRequest?: SeedRequest;
}

/** Null if the run does not fit into the rest of the night. */
export function prepareJob(next: NextJob, moment: Moment): PreparedJob | null {
  const { request, night, state } = moment;
  const claim = findJobClaim(request.claims, next);
  const {
    wanted,
    needed = [],
    ...job
  } = { ...next, durationMs: chooseLengthMs(next, claim, moment) };
  const store = request.systems.find(({ cluster }) => cluster === job.cluster);
  // A run of the tour comes with its own limit and its own speed.
  if (job.tour && claim) {
    const faults = spread(wanted ?? {}, 1);
    const chains = { ...job.chains, faults, cells: listBugCells(job, claim, state) };
    return { job: { ...job, chains: { ...chains, lane: findFreeLane(moment) } } };
  }
  if (!fits(job, moment)) return null;
  if (claim === undefined || store === undefined) return { job };
  const timed = { ...job, ...chooseSpeed(job, claim, store, state) };
  if (timed.durationMs > job.durationMs && !night.budget.hasTimeFor(job.cluster, timed.durationMs))
    return null;
  const system = { ...store, speed: findSpeed(timed, claim, store) };
  const seedRequest = { ...timed, wanted: wanted ?? {}, claim, system };
  const isFresh = job.seed === undefined && job.reproducer?.file === undefined;
  const isGuided = isFresh && claim.expect === 'linearizable' && playsChains(seedRequest);
  const chains = isGuided && {
    faults:
      job.why === 'evidence'
        ? spread(seedRequest.wanted, countRuns(job, moment))
        : seedRequest.wanted,
    cells: listBugCells(job, claim, state),
    lane: findFreeLane(moment),
    avoids: chooseAvoided(state.bugs, claim, state).filter((kind) => !needed.includes(kind)),
  };
  return { job: { ...timed, ...(chains && { chains }) }, ...(wanted && { seedRequest }) };
}

function fits(job: PreparedJob['job'], { night, slot, needsFreshRun }: Moment): boolean {
  // A search limits its own time.
  const isSearch = job.bug !== undefined;
  // Allow 1 s, because time has passed since the length was fitted to the rest of the night.
  if (!isSearch && !night.budget.hasTimeFor(job.cluster, job.durationMs - 1000)) return false;
  const isOldRun = job.reproducer !== undefined && job.why !== 'bug';
  return !(isOldRun && needsFreshRun) || slot.hasTimeFor(isSearch ? 0 : job.durationMs);
}

function chooseLengthMs(
  { cluster, why, reproducer, durationMs, played }: NextJob,
  claim: Claim | undefined,
  { request, night }: Moment,
): number {
  // A run of the tour counts with the usual length, but its replay takes as long as it did.
  const replayMs = why === 'failed before' ? readRealLengthMs(played, { cluster }) : 0;
  if (durationMs !== undefined) return Math.max(durationMs, replayMs);
  const usualMs = reproducer?.durationMs ?? claim?.durationMs ?? request.durationMs;
  const isDrawn = why !== 'expected violation' && claim?.scenario === undefined;
  if (!isDrawn || !night.mayStretch(cluster)) return usualMs;
  // The seed's chains fit themselves into any run that has time for one crash.
  const kinds = claim?.faults ?? ['crash'];
  const neededMs = chooseDurationMs(MIN_DURATION_MS, findTrueElectionMs(request.systems[0]), kinds);
  return Math.max(
    reproducer ? usualMs : Math.min(usualMs, neededMs),
    night.budget.stretchMs(cluster, usualMs, countPromises(request)),
  );
}

/**
 * Some new runs of a store with a fast clock use normal speed. The usual length is chosen for the
 * fast clock, so their faults may need more time.
 */
function chooseSpeed(
  job: PreparedJob['job'],
  claim: Claim,
  store: System,
  { ledger, current: { night } }: NightState,
): Partial<Pick<Job, 'speed' | 'durationMs'>> {
  const isNew = job.seed === undefined && job.reproducer === undefined;
  if (!isNew || store.speed === undefined) return {};
  if (!(FAST_CLOCK in listMissing(night.coverage)) && !isTrueRunDue(claim, ledger, night))
    return {};
  const { durationMs, scenario, faults, hasPlantedBug } = claim;
  const isFixed = durationMs === undefined || scenario !== undefined || hasPlantedBug;
  const neededMs = chooseDurationMs(job.durationMs, store.electionTimeoutMs, isFixed ? [] : faults);
  return { speed: 1, durationMs: neededMs };
}

/** This run's part of the faults that a claim lacks. Other chains will bring many of them anyway. */
function spread(lacking: ByKind<number>, runs: number): ByKind<number> {
  return Object.fromEntries(
    Object.entries(lacking).map(([kind, count]) => [kind, Math.ceil(Math.floor(count) / runs)]),
  );
}

/** How many such runs each claim can still get. */
function countRuns({ durationMs }: Pick<Job, 'durationMs'>, { request, night }: Moment): number {
  return Math.max(1, Math.floor(night.budget.leftMs / durationMs / countPromises(request)));
}

function countPromises({ claims }: NightRequest): number {
  return claims.filter(({ expect }) => expect === 'linearizable').length;
}

/** The cells of the bugs and doubts for which a pass of this job would count. */
function listBugCells({ why }: NextJob, claim: Claim, night: NightState): readonly string[] {
  const bugs = night.bugs.filter(
    ({ bug, state, isQuiet }) =>
      state !== 'fixed' &&
      !isQuiet &&
      (state !== 'open' || why === 'bug') &&
      findAffectedClaims(bug, [claim]).length > 0,
  );
  const doubts = selectDoubts(
    night.doubts.map(({ doubt }) => doubt),
    [claim],
  ).filter(({ lastSeen }) => lastSeen !== night.current.night.startedAt);
  return [...bugs.map(({ bug }) => bug), ...doubts].flatMap(({ cells = [] }) => cells);
}

function findFreeLane({ request, state }: Moment): NonNullable<ChainOrders['lane']> {
  const { shard = { index: 1, count: 1 }, clusters = 1 } = request;
  const lanes = Array.from({ length: clusters }, (_, i) => i * shard.count + shard.index - 1);
  const taken = state.current.night.running.map(({ chains }) => chains?.lane?.index);
  return { index: lanes.find((lane) => !taken.includes(lane)) ?? 0, count: shard.count * clusters };
}
