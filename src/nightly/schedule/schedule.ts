import { getTraits } from '../../contract/runtime.ts';
import type { Tried } from '../../contract/tried.ts';
import type { ClaimsByRuntime } from '../claims/assign-claims.ts';
import type { Claim } from '../claims/claim.ts';
import { tallyIn } from '../claims/status.ts';
import type { Job, RunResult } from '../records.ts';
import type { NightState, Slot } from '../state/night-state.ts';
import { BUG_SHARE } from '../strategy.ts';
import { emptyTally, runsIn } from '../tally.ts';
import { chooseJob } from './choose-job.ts';
import { prepareJob, type Tonight } from './prepare-job.ts';
import { TourRuns } from './tour-runs.ts';
import { MAX_NIGHT_MS, type SpentTimes } from './tour-time.ts';

const NO_TIMES: SpentTimes = { allMs: 0, bugMs: 0, tourMs: 0 };

/** Divides the time of a night among its goals, and begins their jobs. */
export class Schedule {
  readonly #tonight: Tonight;
  readonly #claims: ClaimsByRuntime['claims'];
  readonly #tours: ReadonlyMap<Job['cluster'], TourRuns>;
  readonly #times = new Map<Job['cluster'], SpentTimes>();

  /** @param claims the claims that can run in each runtime */
  constructor(tonight: Tonight, claims: ClaimsByRuntime['claims']) {
    this.#tonight = tonight;
    this.#claims = claims;
    this.#tours = new Map(
      tonight.request.systems.map((system) => [
        system.cluster,
        new TourRuns(system, claims.get(system.cluster) ?? [], tonight),
      ]),
    );
  }

  /** Null if no goal has a run that fits into the rest of the night. */
  beginNext(state: NightState, cluster: Job['cluster']): Job | null {
    const { night, journal } = this.#tonight;
    const slot = this.#offerSlot(state, cluster);
    // The last run in containers may be shorter than usual.
    const isOpen =
      night.budget.hasTimeFor(cluster) || (night.mayStretch(cluster) && this.#times.has(cluster));
    const needsFreshRun = this.#needsFreshRun(cluster);
    const prepared = chooseJob(state.goals, slot, (next) =>
      isOpen || next.tour
        ? prepareJob(next, { ...this.#tonight, state, slot, needsFreshRun })
        : null,
    );
    if (prepared === null) return null;
    const job = journal.begin(prepared.job, prepared.seedRequest);
    this.#tours.get(cluster)?.noteBegun(job);
    return job;
  }

  /**
   * Charges a job to its share of the time. Without `--budget`, the tour and the work on new bugs
   * extend the night instead.
   */
  noteEnded(
    { job, result }: { readonly job: Job; readonly result: RunResult | null },
    tookMs: number,
    hasNewBug: boolean,
  ): void {
    const { night, journal, request } = this.#tonight;
    const { cluster } = job;
    const { allMs, bugMs, tourMs } = this.#times.get(cluster) ?? NO_TIMES;
    this.#times.set(cluster, {
      allMs: allMs + tookMs,
      bugMs: bugMs + (job.reproducer ? tookMs : 0),
      tourMs: tourMs + (job.tour ? tookMs : 0),
    });
    if (result) this.#tours.get(cluster)?.noteEnded(job, result);
    if (!this.#isExtensible(cluster) || !(job.tour || hasNewBug || job.why === 'study')) return;
    const budgetMs = night.budget.budgetMs + Math.round(tookMs * night.findShare(cluster));
    night.budget.budgetMs = Math.min(MAX_NIGHT_MS, budgetMs);
    journal.update({ budgetMs: night.budget.budgetMs });
    request.onEstimate?.(this.estimateMs());
  }

  /** How long a night without `--budget` will take in all. */
  estimateMs(): number {
    const { night, request } = this.#tonight;
    const lapsMs = this.#tours.get(request.systems[0].cluster)?.estimateMs() ?? 0;
    return Math.min(MAX_NIGHT_MS, night.budget.budgetMs + lapsMs);
  }

  /** All classics, marked as not tried, with a reason for each that the claim cannot play there. */
  listClassics(claim: Claim, cluster: Job['cluster']): Tried | undefined {
    return this.#tours.get(cluster)?.laps.list(claim);
  }

  /** Whether a claim that should hold has had a run with a new seed tonight. */
  get hasFreshRun(): boolean {
    const { journal, request } = this.#tonight;
    const { tallies } = journal.stored.night;
    const promises = request.claims.filter(({ expect }) => expect === 'linearizable');
    return (
      promises.length === 0 ||
      promises.some((claim) => runsIn(tallyIn(tallies, claim) ?? emptyTally(claim)) > 0)
    );
  }

  #offerSlot(state: NightState, cluster: Job['cluster']): Slot {
    const { night, request } = this.#tonight;
    const { budget } = night;
    const times = this.#times.get(cluster) ?? NO_TIMES;
    const { allMs, bugMs } = times;
    const reservedMs = this.#needsFreshRun(cluster) ? budget.estimateMs(cluster) : 0;
    const moment = { ...this.#tonight, ...times, state, isExtensible: this.#isExtensible(cluster) };
    const slot: Slot = {
      cluster,
      claims: this.#claims.get(cluster) ?? [],
      isMain: night.isMain(cluster),
      hasTimeForBugs:
        budget.hasTimeFor(cluster) && bugMs <= BUG_SHARE * Math.max(allMs, request.budgetMs),
      hasTimeFor: (ms, isFresh) => budget.hasTimeFor(cluster, ms + (isFresh ? 0 : reservedMs)),
      planTour: (isUrgent) =>
        this.#tours.get(cluster)?.planNext({ ...moment, slot, isUrgent }) ?? null,
    };
    return slot;
  }

  /** Whether time must be reserved for the first fresh run, so that bugs do not use it up. */
  #needsFreshRun(cluster: Job['cluster']): boolean {
    const isCostly = this.#tonight.night.isMain(cluster) && !getTraits({ cluster }).isRepeatable;
    return isCostly && !this.hasFreshRun;
  }

  /** Whether the tour and new bugs extend the budget, leaving all of it for the other runs. */
  #isExtensible(cluster: Job['cluster']): boolean {
    const { night, request } = this.#tonight;
    return request.isExtensible === true && night.isMain(cluster);
  }
}
