import { getTraits } from '../../contract/runtime.ts';
import type { Tried } from '../../contract/tried.ts';
import { FAST_CLOCK, listMissing } from '../../run/findings/coverage.ts';
import type { ClaimsByRuntime } from '../claims/assign-claims.ts';
import type { Claim } from '../claims/claim.ts';
import { tallyIn } from '../claims/status.ts';
import type { Job, NextJob } from '../records.ts';
import type { NightState, Slot } from '../state/night-state.ts';
import { BUG_SHARE } from '../strategy.ts';
import { emptyTally, runsIn } from '../tally.ts';
import { chooseJob } from './choose-job.ts';
import { ClassicTurns } from './classic-turns.ts';
import { prepareJob, type Tonight } from './prepare-job.ts';

/** With all its classics, a night takes at most so long. */
const MAX_NIGHT_MS = 3_600_000;

/** Divides the time of a night among its goals, and begins their jobs. */
export class Schedule {
  readonly #tonight: Tonight;
  readonly #claims: ClaimsByRuntime['claims'];
  readonly #classics: ReadonlyMap<Job['cluster'], ClassicTurns>;
  /** For each runtime: the time of all its runs, and of those for bugs. */
  readonly #times = new Map<Job['cluster'], { allMs: number; bugMs: number }>();

  /** @param claims those that can run in each runtime */
  constructor(tonight: Tonight, claims: ClaimsByRuntime['claims']) {
    this.#tonight = tonight;
    this.#claims = claims;
    this.#classics = new Map(
      tonight.request.systems.map((system) => [
        system.cluster,
        new ClassicTurns(system, claims.get(system.cluster) ?? [], tonight.journal),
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
      isOpen || next.classic
        ? prepareJob(next, { ...this.#tonight, state, slot, needsFreshRun })
        : null,
    );
    if (prepared === null) return null;
    this.#classics.get(cluster)?.noteBegun(prepared.job);
    return journal.begin(prepared.job, prepared.seedRequest);
  }

  /**
   * Charges a job to its share of the time. Without `--budget`, classics and the work on new bugs
   * extend the night instead.
   */
  noteEnded(job: Job, tookMs: number, hasNewBug: boolean): void {
    const { night, journal, request } = this.#tonight;
    const { cluster } = job;
    const { allMs = 0, bugMs = 0 } = this.#times.get(cluster) ?? {};
    this.#times.set(cluster, {
      allMs: allMs + tookMs,
      bugMs: bugMs + (job.reproducer ? tookMs : 0),
    });
    const turns = job.classic && this.#classics.get(cluster);
    if (turns) turns.spentMs += tookMs;
    if (!this.#isExtensible(cluster) || !(job.classic || hasNewBug || job.why === 'study')) return;
    const budgetMs = night.budget.budgetMs + Math.round(tookMs * night.findShare(cluster));
    night.budget.budgetMs = Math.min(MAX_NIGHT_MS, budgetMs);
    journal.update({ budgetMs: night.budget.budgetMs });
    request.onEstimate?.(this.estimateMs());
  }

  /** How long a night without `--budget` will take in all. */
  estimateMs(): number {
    const { night, request } = this.#tonight;
    const { cluster } = request.systems[0];
    const due = this.#classics.get(cluster)?.listDue(false) ?? [];
    const classicsMs = due.reduce((sum, { expectedMs }) => sum + expectedMs, 0);
    return Math.min(MAX_NIGHT_MS, night.budget.budgetMs + classicsMs * night.findShare(cluster));
  }

  /** All classics as not tried, with the reasons of those that a claim cannot play there. */
  listClassics(claim: Claim, cluster: Job['cluster']): Tried | undefined {
    return this.#classics.get(cluster)?.list(claim);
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
    const { allMs = 0, bugMs = 0 } = this.#times.get(cluster) ?? {};
    const reservedMs = this.#needsFreshRun(cluster) ? budget.estimateMs(cluster) : 0;
    return {
      cluster,
      claims: this.#claims.get(cluster) ?? [],
      isMain: night.isMain(cluster),
      hasTimeForBugs:
        budget.hasTimeFor(cluster) && bugMs <= BUG_SHARE * Math.max(allMs, request.budgetMs),
      hasTimeFor: (ms, isFresh) => budget.hasTimeFor(cluster, ms + (isFresh ? 0 : reservedMs)),
      planClassic: () => this.#planClassic(state, cluster),
    };
  }

  /** Bugs get no time that the first fresh run needs. */
  #needsFreshRun(cluster: Job['cluster']): boolean {
    const isCostly = this.#tonight.night.isMain(cluster) && !getTraits({ cluster }).isRepeatable;
    return isCostly && !this.hasFreshRun;
  }

  #planClassic({ claims, current }: NightState, cluster: Job['cluster']): NextJob | null {
    const { night, request } = this.#tonight;
    const turns = this.#classics.get(cluster);
    if (turns === undefined || !this.hasFreshRun) return null;
    const isExtensible = this.#isExtensible(cluster);
    const { budgetMs, leftMs } = night.budget;
    const { overheadMs } = getTraits({ cluster });
    const roomMs = (isExtensible ? MAX_NIGHT_MS - budgetMs : leftMs) - overheadMs;
    const allMs = this.#times.get(cluster)?.allMs ?? 0;
    const freeMs = isExtensible
      ? roomMs
      : Math.min(roomMs, turns.findLeftMs(claims, night.budget, allMs, night.findShare(cluster)));
    const hasFastClock = !(FAST_CLOCK in listMissing(current.night.coverage));
    const times = { freeMs, roomMs, usualMs: request.durationMs };
    return freeMs > 0 ? turns.planNext({ ...times, hasFastClock, mayReturn: !isExtensible }) : null;
  }

  /** Whether classics and new bugs come on top of the budget, which then stays with other runs. */
  #isExtensible(cluster: Job['cluster']): boolean {
    const { night, request } = this.#tonight;
    return request.hasAllClassics === true && night.isMain(cluster);
  }
}
