import { thisProcess } from '../base/process-identity.ts';
import { addTrials, makeClaimReproducer } from './bugs/reproducers.ts';
import { type Claim, conditionsOf } from './claims/claim.ts';
import { tallyIn } from './claims/status.ts';
import { appendFailure, type StoredNight, saveFailures, saveNight } from './night-folder.ts';
import {
  type FailureLine,
  findScenarioId,
  type Job,
  type NightRecord,
  type RunResult,
  type Study,
  seedKey,
} from './records.ts';
import { makeReportKey } from './runs/run-in-folder.ts';
import { seedAt } from './shards/shard.ts';
import { emptyTally, refutesClaim, withRun } from './tally.ts';

/** The trials of each night have so many seeds to themselves, even if all nights have one `--seed`. */
const TRIAL_SEEDS = 1_000_000;

/** How a run of the night went. */
export interface EndedRun {
  readonly job: Job;
  readonly claim: Claim;
  readonly result: RunResult;
  readonly command: string;
  /** Its real time. */
  readonly costMs: number;
  /** Whether the same run was made before, with this version of the store or as a failure. */
  readonly isRepeated: boolean;
}

/** The records of the current night, in memory and on the disk. What was noted survives a kill. */
export class Journal {
  readonly folder: string;
  #night: NightRecord;
  readonly #failures: FailureLine[];

  /** Takes over a night, which may be one that was killed. */
  constructor({ folder, night, failures }: StoredNight) {
    this.folder = folder;
    this.#night = night;
    this.#failures = [...failures];
    saveFailures(folder, failures);
    this.update({ harness: thisProcess() });
  }

  get stored(): StoredNight {
    return { folder: this.folder, night: this.#night, failures: this.#failures, repeats: [] };
  }

  /** @throws HarnessError if it cannot be written */
  update(changes: Partial<NightRecord>): void {
    this.#night = { ...this.#night, ...changes };
    saveNight(this.folder, this.#night);
  }

  /** Notes that a run begins, and gives it a seed if it has none. */
  begin(next: Omit<Job, 'seed'> & Partial<Pick<Job, 'seed'>>): Job {
    const { number, firstSeed, running, shard } = this.#night;
    const series = next.why === 'trial' ? 'trialSeeds' : 'seeds';
    const start = next.why === 'trial' ? firstSeed + number * TRIAL_SEEDS : firstSeed;
    const used = this.#night[series];
    const job = { ...next, seed: next.seed ?? seedAt(start, used, shard) };
    const others = running.filter((one) => seedKey(one) !== seedKey(job));
    this.update({ running: [...others, job], [series]: next.seed === undefined ? used + 1 : used });
    return job;
  }

  /** Notes what a study has found, which ends its job. */
  addStudy(study: Study): void {
    const running = this.#night.running.filter((job) => seedKey(job) !== seedKey(study));
    this.update({ running, studies: [...this.#night.studies, study] });
  }

  /** The folder in which tonight has kept the violation of this job; null if there is none. */
  findKeptRun(job: Job): string | null {
    const isKept = (line: FailureLine) =>
      line.verdict === 'violation' && line.run !== null && seedKey(line) === seedKey(job);
    return this.#failures.findLast(isKept)?.run ?? null;
  }

  /** Whether no valid run of this claim was kept tonight. */
  needsExample(claim: Claim): boolean {
    return tallyIn(this.#night.tallies, claim)?.examples.valid === undefined;
  }

  /**
   * The kinds of failure, and the reasons of inconclusive runs, for which this claim has a report
   * tonight.
   */
  reportedKinds(claim: Claim): readonly string[] {
    const failures = this.#failures.filter((line) => line.claim === claim.name);
    const { inconclusive = [] } = tallyIn(this.#night.tallies, claim) ?? {};
    const reported = [...failures, ...inconclusive].filter(({ run }) => run !== null);
    return [...new Set(reported.map(makeReportKey))];
  }

  /**
   * Notes what a run showed. A seed that fails, or has failed before, also gets a line of its own.
   * Only the usual runs of a claim are its evidence.
   */
  end(ended: EndedRun, spent: Pick<NightRecord, 'spentMs' | 'busyMs'>): void {
    const { job, claim, result, command, costMs, isRepeated } = ended;
    const { cluster, seed, durationMs, why } = job;
    const { verdict, what, sentence, summary, facts, run } = result;
    const conditions = job.reproducer?.conditions ?? conditionsOf(claim);
    const origin = { claim: job.claim, conditions, cluster, durationMs };
    const scenario = findScenarioId(job);
    const isReplay = why === 'failed before' || why === 'study';
    const isExpected = claim.expect === 'violation' && refutesClaim(result);
    // The store may have outgrown the scenario of a bug, which is no error of the night.
    const isError = verdict === 'error' && scenario === undefined;
    if (isError || (verdict === 'violation' && !isExpected) || isReplay) {
      const line: FailureLine = {
        ...origin,
        seed,
        scenario,
        ...(isRepeated && { isRepeated }),
        command,
        at: new Date().toISOString(),
        verdict: isExpected || (verdict === 'error' && !isError) ? 'inconclusive' : verdict,
        what,
        sentence,
        summary,
        facts,
        run,
      };
      // First the line, then the tally: after a kill in between, the run is repeated.
      appendFailure(this.folder, line);
      this.#failures.push(line);
    }
    const { tallies, running, trials } = this.#night;
    const tally = tallyIn(tallies, claim) ?? emptyTally(claim);
    const others = tallies.filter((one) => one !== tally);
    const trial = {
      reproducer: scenario ?? makeClaimReproducer(origin).id,
      runs: 1,
      passed: Number(verdict === 'valid'),
      costMs: Math.round(costMs),
    };
    const isEvidence = scenario === undefined && !isReplay;
    this.update({
      ...spent,
      running: running.filter((one) => why === 'study' || seedKey(one) !== seedKey(job)),
      ...(isEvidence && { tallies: [...others, withRun(tally, { ...job, command }, result)] }),
      ...(!isRepeated && claim.hasPlantedBug !== true && { trials: addTrials([...trials, trial]) }),
    });
  }
}
