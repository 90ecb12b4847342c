import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { getMachine } from '../base/machine.ts';
import type { NodeActivity } from '../contract/node-activity.ts';
import { getTraits } from '../contract/runtime.ts';
import { joinTried } from '../contract/tried.ts';
import { sortKinds } from '../nemesis/kinds.ts';
import { possibleFaults } from '../nemesis/needs.ts';
import { joinCoverage, markMissing } from '../run/findings/coverage.ts';
import type { BugStatus } from './bugs/bug-status.ts';
import { findObstacles } from './bugs/exposure.ts';
import { isSurplus, listKnownExits } from './bugs/keep-looking.ts';
import { findJobClaim } from './bugs/reproducers.ts';
import { assignClaims, listDrawnKinds } from './claims/assign-claims.ts';
import type { Claim } from './claims/claim.ts';
import type { EndedRun } from './journal.ts';
import type { NightScope } from './night.ts';
import type { Job, RunResult } from './records.ts';
import { RepeatedErrors } from './runs/obstacles.ts';
import { recoverRuns } from './runs/run-in-folder.ts';
import type { Tonight } from './schedule/prepare-job.ts';
import { Schedule } from './schedule/schedule.ts';
import { assessNight } from './state/assess.ts';
import type { NightState } from './state/night-state.ts';
import { type EarlierRuns, getStrategy } from './strategy.ts';

/** The scope of `nightly`: it does the jobs of a store's goals, and records what they show. */
export class StoreScope implements NightScope {
  readonly schedule: Schedule;
  readonly #tonight: Tonight;
  readonly #onJobEnd: () => void;
  readonly #obstacles: RepeatedErrors;
  /** Runs that were in progress when the night was interrupted. */
  #interrupted: readonly Job[];

  /** Records what this night will not be able to test. */
  constructor(tonight: Tonight, onJobEnd: () => void) {
    const { request, night, journal } = tonight;
    const [system] = request.systems;
    const { running, coverage } = journal.stored.night;
    const assigned = assignClaims(request, (cluster) => night.budget.estimateMs(cluster));
    const needed = { faults: journal.pastNights.before.bugs.flatMap(({ faults = [] }) => faults) };
    const obstacles = markMissing(findObstacles(needed, markMissing(system.obstacles)));
    const leftOut = markMissing({ ...request.leftOut, ...assigned.leftOut }, { isOptional: true });
    journal.update({
      coverage: joinCoverage(obstacles, leftOut, coverage),
      kinds: listDrawnKinds(system, request.claims),
      supportedKinds: sortKinds(request.systems.flatMap(possibleFaults)),
    });
    this.schedule = new Schedule(tonight, assigned.claims);
    this.#tonight = tonight;
    this.#onJobEnd = onJobEnd;
    this.#obstacles = new RepeatedErrors(journal.folder);
    this.#interrupted = running;
  }

  /** Notes violations that were recorded before the night was killed. */
  async recover(): Promise<void> {
    const { request, night, journal } = this.#tonight;
    const violations = await recoverRuns(journal.folder, request.systems);
    for (const job of this.#interrupted) {
      const isEvidence = getStrategy(job).keepsEvidence && job.why !== 'study';
      const result = isEvidence ? violations.get(job.seed) : undefined;
      const claim = this.findClaim(job);
      if (result === undefined || claim === undefined) continue;
      this.#interrupted = this.#interrupted.filter((other) => other !== job);
      this.#enter({ job, claim, result, command: night.runner.formatCommand(job, claim, result) });
    }
  }

  next(cluster: Job['cluster']): Job | null {
    const again = this.#interrupted.find((job) => job.cluster === cluster);
    if (again === undefined || !this.#tonight.night.budget.hasTimeFor(cluster))
      return this.schedule.beginNext(this.#assess(), cluster);
    this.#interrupted = this.#interrupted.filter((job) => job !== again);
    return again;
  }

  findClaim(job: Job): Claim | undefined {
    return findJobClaim(this.#tonight.request.claims, job);
  }

  async work(
    job: Job,
    claim: Claim,
    run: () => Promise<RunResult | null>,
  ): Promise<RunResult | null> {
    const { request, night, journal } = this.#tonight;
    const { runner, budget, end } = night;
    const machine = getMachine(request.systems[0]);
    const startMs = machine.nowMs();
    const kept = job.why === 'study' ? (journal.findKept(job) ?? null) : null;
    const needsRun = kept === null && job.bug === undefined;
    const oldBugs = journal.ledger.bugs.map(({ name }) => name);
    const result = needsRun ? await run() : null;
    // A run that was interrupted stays in the journal, and is made again when the night continues.
    if (result === null && needsRun) return null;
    const hasNewBug = journal.listBugsOf(job).some(({ name }) => !oldBugs.includes(name));
    const failed = (result?.verdict === 'violation' ? journal.findKept(job) : kept)?.run ?? null;
    const reservedMs = this.schedule.hasFreshRun ? 0 : budget.estimateMs(job.cluster);
    const parts = { ...request, journal, runner, budget, end, reservedMs };
    await budget.work(night.findShare(job.cluster), () =>
      getStrategy(job).followUp(job, claim, failed, parts),
    );
    this.schedule.noteEnded({ job, result }, machine.nowMs() - startMs, hasNewBug);
    this.#onJobEnd();
    return result;
  }

  review(job: Job, claim: Claim): EarlierRuns {
    const { why, reproducer, chains } = job;
    const { journal } = this.#tonight;
    // A bug that this scenario was made for hides nothing, because the run is looking for it.
    const hides = ({ bug, state, evidence }: BugStatus) =>
      bug.group === 'answer' &&
      (state === 'open' || state === 'not reproduced') &&
      !evidence.reproducers.some(
        (other) => other.id === reproducer?.id && other.source !== 'borrowed',
      );
    return {
      folder: journal.folder,
      kept: journal.stored.failures,
      reported: journal.reportedKinds(claim),
      incidents: journal.listIncidents(),
      tables: chains && journal.readTables(claim),
      knownExits: getTraits(job).usesContainers
        ? listKnownExits(this.#assess().bugs, job, journal)
        : undefined,
      needsPass: reproducer === undefined && why !== 'failed before' && journal.needsExample(claim),
      hasOtherBug: () => this.#assess().bugs.some(hides),
    };
  }

  note(run: EndedRun): void {
    const { night, journal } = this.#tonight;
    const { job, claim, result } = run;
    const isMain = night.isMain(job.cluster);
    const isDropped = result.run !== null && isSurplus(run, journal);
    if (isDropped) rmSync(join(journal.folder, result.run), { recursive: true, force: true });
    const listed = isMain && this.schedule.listClassics(claim, job.cluster);
    const tried = listed && { tried: joinTried(listed, result.tried) };
    this.#enter({ ...run, result: { ...result, ...tried, ...(isDropped && { run: null }) } });
    if (result.lateActivity) this.#reviseKinds(result.lateActivity);
    const isUsual = isMain && job.reproducer === undefined;
    const obstacle = isUsual ? this.#obstacles.note(claim.name, result) : null;
    if (obstacle !== null) night.fail(obstacle);
  }

  #assess(): NightState {
    return assessNight(this.#tonight.journal.pastNights, this.#tonight.request);
  }

  /** Adds the kinds of fault that apply because of node activity that the trial missed. */
  #reviseKinds(activity: NodeActivity): void {
    const { request, journal } = this.#tonight;
    const [system] = request.systems;
    const revised = { ...system, ...system.reviseFaults?.(activity) };
    journal.update({ kinds: listDrawnKinds(revised, request.claims) });
  }

  #enter(run: EndedRun): void {
    const { request, night, journal } = this.#tonight;
    journal.end(run, night.budget.spent);
    request.onRun(run.job, run.claim, run.result);
  }
}
