import { getTraits } from '../../contract/runtime.ts';
import type { System } from '../../contract/system.ts';
import { CLASSIC_ROUNDS, listBasics } from '../../contract/tried.ts';
import { RECOVERY } from '../../nemesis/chains/chain-player.ts';
import { PATIENCE } from '../../nemesis/chains/script.ts';
import { LENGTH_FACTOR } from '../../nemesis/classics/classic-rounds.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import { FAST_CLOCK, listMissing } from '../../run/findings/coverage.ts';
import { hasChains } from '../../run/plan/draw-run.ts';
import { chooseDurationMs, findFailoverMs, findTrueElectionMs } from '../../run/plan/duration.ts';
import { MIN_DURATION_MS, shortestDurationMs } from '../../run/plan/phases.ts';
import { LONGEST_RUN_MS } from '../budget.ts';
import { chooseAvoided } from '../bugs/keep-looking.ts';
import type { Claim } from '../claims/claim.ts';
import type { Job, NextJob, RunResult } from '../records.ts';
import type { AssessedBug, NightState } from '../state/night-state.ts';
import { type DueStop, Laps } from './laps.ts';
import type { Tonight } from './prepare-job.ts';
import { findRoomMs, type OtherFaults, type TourMoment } from './tour-time.ts';

/** Each run has time for this many extra faults: two failovers, and the kills of all nodes. */
const SPARE_FAULTS = 4;
/** After this many consecutive runs that ended before their first fault, bugs take priority. */
const MAX_FRUITLESS_RUNS = 2;

/** Plans the runs of the tour in one runtime: for which claim, with which classics, and how long. */
export class TourRuns {
  readonly laps: Laps;
  readonly #system: System;
  readonly #tonight: Tonight;
  /** By claim name: how many runs of the tour the claim has had, and whether it has had others. */
  readonly #tourRuns = new Map<string, number>();
  readonly #hasOtherRun = new Set<string>();
  #fruitlessRuns = 0;

  constructor(system: System, claims: readonly Claim[], tonight: Tonight) {
    this.laps = new Laps(system, claims, tonight.journal);
    this.#system = system;
    this.#tonight = tonight;
  }

  /** Null if no classic is due, or none fits into the time that other work leaves. */
  planNext(moment: TourMoment): NextJob | null {
    const { state, isUrgent, isExtensible } = moment;
    const { overheadMs, isShared } = getTraits(this.#system);
    const hasKnownOutage = state.bugs.some((bug) => isOutageOfTonight(bug, state));
    // A shared cluster exists independently of the night, so it is not replaced after an outage.
    if ((isShared && hasKnownOutage) || (isUrgent && this.#fruitlessRuns >= MAX_FRUITLESS_RUNS))
      return null;
    const due = this.laps.listDue(isUrgent ? 1 : isExtensible ? CLASSIC_ROUNDS : Infinity);
    const countRuns = ({ claim }: DueStop) => this.#tourRuns.get(claim.name) ?? 0;
    const [first] = due.toSorted(
      (a, b) => a.lap - b.lap || Number(b.isNew) - Number(a.isNew) || countRuns(a) - countRuns(b),
    );
    if (first === undefined) return null;
    const rivals = due.filter(
      (stop) => stop.lap === first.lap && countRuns(stop) === countRuns(first),
    );
    const share = Math.min(1, this.#lanes / new Set(rivals.map(({ claim }) => claim)).size);
    const roomMs =
      share * findRoomMs(moment, first, (claim) => this.#findOtherFaults(claim)) - overheadMs;
    // Only new classics may take more than half of a budget.
    const own = due.filter(
      ({ claim, isNew }) => claim === first.claim && (isExtensible || isNew === first.isNew),
    );
    return this.#planRun(first.claim, own, roomMs, { state, hasKnownOutage });
  }

  noteBegun({ claim, tour, reproducer }: Job): void {
    if (tour) this.#tourRuns.set(claim, (this.#tourRuns.get(claim) ?? 0) + 1);
    else if (reproducer === undefined) this.#hasOtherRun.add(claim);
  }

  noteEnded(job: Job, result: RunResult): void {
    if (job.tour === undefined) return;
    this.laps.noteEnded(job, result);
    this.#fruitlessRuns = result.chains ? 0 : this.#fruitlessRuns + 1;
  }

  /** About how much of the night's time the rest of the three laps will take. */
  estimateMs(): number {
    const due = this.laps.listDue(CLASSIC_ROUNDS);
    const roundsMs = due.reduce((sum, { lap, realMs }) => sum + (CLASSIC_ROUNDS - lap) * realMs, 0);
    return roundsMs / this.#lanes;
  }

  #findOtherFaults(claim: Claim): OtherFaults {
    if (this.#hasOtherRun.has(claim.name)) return 'has had them';
    if (!this.#isMixed(claim)) return 'lacks them';
    return this.#tourRuns.has(claim.name) ? 'has had them' : 'brings them';
  }

  /** A run of the due classics that fit. Those that avoid the night's bugs come first. */
  #planRun(
    claim: Claim,
    due: readonly DueStop[],
    roomMs: number,
    { state, hasKnownOutage }: { readonly state: NightState; readonly hasKnownOutage: boolean },
  ): NextJob | null {
    const { cluster, speed = 1 } = this.#system;
    const { hasVirtualTime } = getTraits(this.#system);
    const factor = FAST_CLOCK in listMissing(state.current.night.coverage) ? speed : 1;
    const avoids = this.#isMixed(claim) ? chooseAvoided(state.bugs, claim, state) : [];
    const harmless =
      avoids.length > 0 ? due.filter((stop) => this.laps.canAvoid(stop, avoids)) : [];
    const stops = this.#selectStops(harmless.length > 0 ? harmless : due, roomMs / factor);
    const electionMs = factor * findTrueElectionMs(this.#system);
    const leastMs = chooseDurationMs(MIN_DURATION_MS, electionMs, claim.faults ?? ['crash']);
    if (stops.length === 0 || (!hasVirtualTime && roomMs < leastMs)) return null;
    const { minMs, basicsMs } = this.#findLacking(claim, state);
    const roundsMs = stops.reduce((sum, { roundMs }) => sum + roundMs, 0);
    const wantedMs = Math.max(factor * (LENGTH_FACTOR * roundsMs + basicsMs), minMs);
    const limitMs = Math.max(
      leastMs,
      Math.min(shortestDurationMs(wantedMs), hasVirtualTime ? Infinity : roomMs),
    );
    const classics = stops.map(({ file }) => file.name);
    return {
      claim: claim.name,
      cluster,
      why: 'new seed',
      durationMs: claim.durationMs ?? this.#tonight.request.durationMs,
      ...(factor > 1 && { speed: 1 }),
      tour: {
        classics,
        minMs,
        limitMs: 1000 * Math.floor(limitMs / 1000),
        ...(hasKnownOutage && { hasKnownOutage }),
      },
      chains: { faults: {}, cells: [], avoids: harmless.length > 0 ? avoids : [] },
    };
  }

  /**
   * Parallel clusters divide a lap among them. Outside the simulator, the run itself decides how
   * many of its classics it has time for.
   */
  #selectStops(due: readonly DueStop[], roomMs: number): readonly DueStop[] {
    const lapMs = this.laps.stops.reduce((sum, { realMs }) => sum + realMs, 0);
    const maxMs = getTraits(this.#system).hasVirtualTime ? roomMs : Infinity;
    let sumMs = 0;
    return due.filter(({ realMs }) => {
      const fits = realMs <= roomMs && sumMs + realMs <= maxMs && sumMs < lapMs / this.#lanes;
      if (fits) sumMs += realMs;
      return fits;
    });
  }

  /** The time that a run needs for its claim's evidence, if chains can follow its classics. */
  #findLacking(claim: Claim, state: NightState): { minMs: number; basicsMs: number } {
    const total = state.claims.find((own) => own.claim.name === claim.name)?.status.total;
    if (!this.#isMixed(claim) || total === undefined) return { minMs: 0, basicsMs: 0 };
    const kinds = claim.faults ?? drawableFaults(this.#system);
    const tried = total.tried ? listBasics(total.tried).filter(({ isTried }) => isTried) : [];
    const faults = Object.entries(claim.evidence.faults).reduce(
      (sum, [kind, count]) => sum + Math.max(0, count - (total.faults[kind] ?? 0)),
      Math.max(0, kinds.length - tried.length) + SPARE_FAULTS,
    );
    return {
      minMs: Math.min(LONGEST_RUN_MS, Math.max(0, claim.evidence.timeMs - total.timeMs)),
      basicsMs: faults * (PATIENCE + RECOVERY) * findFailoverMs(this.#system),
    };
  }

  /** Whether the runs of a claim's tour also have the basics, and the faults that it lacks. */
  #isMixed(claim: Claim): boolean {
    const hasTour = this.laps.stops.some((stop) => stop.claim.name === claim.name);
    return hasTour && hasChains(this.#system, claim.faults ?? drawableFaults(this.#system));
  }

  get #lanes(): number {
    return this.#tonight.night.countLanes(this.#system.cluster);
  }
}

function isOutageOfTonight({ bug }: AssessedBug, { current }: NightState): boolean {
  return (
    bug.lastSeen === current.night.startedAt && bug.symptoms.some(({ kind }) => kind === 'outage')
  );
}
