import { thisProcess } from '../base/process-identity.ts';
import { type Claim, conditionsOf } from './claims/claim.ts';
import { tallyIn } from './claims/status.ts';
import { seedKey } from './failures.ts';
import { appendFailure, type StoredNight, saveFailures, saveNight } from './night-folder.ts';
import type { FailureLine, Job, NightRecord, RunResult } from './records.ts';
import { seedAt } from './shards/shard.ts';
import { emptyTally, refutesClaim, withRun } from './tally.ts';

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
    return { folder: this.folder, night: this.#night, failures: this.#failures };
  }

  /** @throws HarnessError if it cannot be written */
  update(changes: Partial<NightRecord>): void {
    this.#night = { ...this.#night, ...changes };
    saveNight(this.folder, this.#night);
  }

  /** Notes that a run begins, and gives it a seed if it has none. */
  begin(next: Omit<Job, 'seed'> & Partial<Pick<Job, 'seed'>>): Job {
    const { firstSeed, seeds, running, shard } = this.#night;
    const job = { ...next, seed: next.seed ?? seedAt(firstSeed, seeds, shard) };
    const isNew = next.seed === undefined;
    this.update({ running: [...running, job], seeds: isNew ? seeds + 1 : seeds });
    return job;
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
    return [...new Set(reported.map(({ what }) => what))];
  }

  /**
   * Notes what a run showed. A seed that fails, or has failed before, also gets a line of its own.
   */
  end(
    job: Job,
    claim: Claim,
    result: RunResult,
    command: string,
    spent: Pick<NightRecord, 'spentMs' | 'busyMs'>,
  ): void {
    const { verdict, what, sentence, summary } = result;
    const isExpected = claim.expect === 'violation' && refutesClaim(result);
    const hasFailed = verdict === 'error' || (verdict === 'violation' && !isExpected);
    if (hasFailed || job.why === 'failed before') {
      const { cluster, seed, durationMs } = job;
      const line = {
        claim: claim.name,
        conditions: conditionsOf(claim),
        cluster,
        seed,
        durationMs,
        command,
        at: new Date().toISOString(),
        verdict,
        what,
        sentence,
        summary,
        run: result.run,
      };
      // First the line, then the tally: after a kill in between, the run is repeated.
      appendFailure(this.folder, line);
      this.#failures.push(line);
    }
    const { tallies, running } = this.#night;
    const tally = tallyIn(tallies, claim) ?? emptyTally(claim);
    this.update({
      ...spent,
      running: running.filter((one) => seedKey(one) !== seedKey(job)),
      tallies: [
        ...tallies.filter((one) => one !== tally),
        withRun(tally, { ...job, command }, result),
      ],
    });
  }
}
