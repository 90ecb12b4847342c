import { type Machine, REAL_MACHINE } from '../base/machine.ts';
import { thisProcess } from '../base/process-identity.ts';
import { getTraits } from '../contract/runtime.ts';
import type { ChainOrders } from '../contract/tried.ts';
import type { Coverage } from '../run/findings/coverage.ts';
import { FAST_CLOCK, joinCoverage, listMissing } from '../run/findings/coverage.ts';
import { MAX_INCIDENTS } from '../run/findings/incidents.ts';
import { joinLogWarnings } from '../run/findings/log-warnings.ts';
import { countRun, separateByLength } from './bugs/exposure.ts';
import { findBug, listSymptoms, unmaskAllowedExits } from './bugs/identity.ts';
import { addRunCounts, makeClaimReproducer } from './bugs/reproducers.ts';
import { type Claim, encodeConditions } from './claims/claim.ts';
import { statusOf, tallyIn } from './claims/status.ts';
import { enterRepeats, LedgerWriter } from './ledger/ledger-writer.ts';
import { locate, type NightsWithLast, type PastNights } from './ledger/past-nights.ts';
import {
  appendFailure,
  readFailures,
  type StoredNight,
  saveFailures,
  saveNight,
} from './night-folder.ts';
import {
  type Bug,
  type FailureLine,
  findScenarioId,
  type Job,
  type Ledger,
  type NightRecord,
  type RunResult,
  type Study,
  seedKey,
} from './records.ts';
import { appendRun } from './run-list.ts';
import { chooseSeed, type SeedRequest } from './runs/choose-seed.ts';
import { listReportKeys } from './runs/run-in-folder.ts';
import { seedAt } from './shards/shard.ts';
import { emptyTally, joinReasons, refutesClaim, withReplay, withRun } from './tally.ts';

/** A failure whose run still has its folder. */
type KeptLine = FailureLine & { readonly run: string };

/**
 * Each night reserves this many seeds for its bug runs, so that they differ even if all nights use
 * the same `--seed`.
 */
const BUG_SEEDS = 1_000_000;

/** How a run of the night went. */
export interface EndedRun {
  readonly job: Job;
  readonly claim: Claim;
  readonly result: RunResult;
  readonly command: string;
}

/** The records of the current night, in memory and on disk. Recorded results survive a kill. */
export class Journal {
  readonly folder: string;
  #night: NightRecord;
  /** Omits violations with fresh seeds and no report, which make up most of a long night. */
  readonly #failures: FailureLine[];
  readonly #repeats: StoredNight['repeats'];
  readonly #before: Ledger;
  readonly #recovered: PastNights['recovered'];
  #ledgerWriter: LedgerWriter;
  readonly #machine: Machine;

  /**
   * Takes over a night, which may be one that was killed.
   *
   * @param before the ledger of the earlier nights
   */
  constructor(
    { folder, night, failures, repeats }: StoredNight,
    before: Ledger,
    machine: Machine = REAL_MACHINE,
    recovered: PastNights['recovered'] = [],
  ) {
    this.#recovered = recovered;
    this.#machine = machine;
    this.folder = folder;
    this.#night = night;
    this.#failures = failures.filter(isNotable);
    this.#repeats = repeats;
    this.#before = before;
    this.#ledgerWriter = new LedgerWriter(before, { folder, night, failures, repeats });
    saveFailures(folder, failures);
    this.update({ harness: thisProcess() });
  }

  /** The night as stored, except that `failures` omits the lines that only the ledger needs. */
  get stored(): StoredNight {
    return {
      folder: this.folder,
      night: this.#night,
      failures: this.#failures,
      repeats: this.#repeats,
    };
  }

  /** The ledger, including all runs so far. */
  get ledger(): Ledger {
    return enterRepeats(this.#ledgerWriter.read(this.stored), this.#repeats);
  }

  /** All nights of the store, with this one last. */
  get pastNights(): NightsWithLast {
    const { stored: last, ledger } = this;
    return { last, ledger, before: this.#before, recovered: this.#recovered };
  }

  /** The bugs that the run of this job has shown. */
  listBugsOf(job: Job): readonly Bug[] {
    this.#ledgerWriter.read(this.stored);
    return this.#ledgerWriter.listShownBy(job);
  }

  /** @throws HarnessError if it cannot be written */
  update(changes: Partial<NightRecord>): void {
    this.#night = { ...this.#night, ...changes };
    saveNight(this.folder, this.#night);
  }

  /** Records that a run begins. A job without a seed gets the next seed that suits `request`. */
  begin(next: Omit<Job, 'seed'> & Partial<Pick<Job, 'seed'>>, request?: SeedRequest): Job {
    const { number, firstSeed, running, shard } = this.#night;
    const series = next.why === 'bug' ? 'bugSeeds' : 'seeds';
    const start = next.why === 'bug' ? firstSeed + number * BUG_SEEDS : firstSeed;
    let used = this.#night[series];
    // A seed of an earlier night would give the same run again, or on changed code a similar one.
    const isUsed = (seed: number) =>
      this.#before.seeds.some(([from, to]) => from <= seed && seed < to);
    const isFresh = next.seed === undefined && series === 'seeds' && getTraits(next).isRepeatable;
    while (isFresh && isUsed(seedAt(start, used, shard))) used++;
    if (request) used += chooseSeed(request, (position) => seedAt(start, used + position, shard));
    const job = { ...next, seed: next.seed ?? seedAt(start, used, shard) };
    const others = running.filter((other) => seedKey(other) !== seedKey(job));
    this.update({ running: [...others, job], [series]: next.seed === undefined ? used + 1 : used });
    return job;
  }

  /** Notes what a study has found, which ends its job. */
  addStudy(study: Study): void {
    const running = this.#night.running.filter((job) => seedKey(job) !== seedKey(study));
    this.update({ running, studies: [...this.#night.studies, study] });
    // A trigger may tell apart failures that were entered as one bug.
    if (study.reproducers.some(({ trigger }) => trigger))
      this.#ledgerWriter = new LedgerWriter(this.#before, {
        ...this.stored,
        failures: readFailures(this.folder),
      });
  }

  /** The violation of this job, if its night has kept its folder. */
  findKept(job: Job): KeptLine | undefined {
    const isKept = (line: FailureLine): line is KeptLine =>
      line.verdict === 'violation' && line.run !== null && seedKey(line) === seedKey(job);
    const lines = job.night ? readFailures(locate(this.stored, job.night)) : this.#failures;
    return lines.findLast(isKept);
  }

  /** What the chains of a claim have tried so far. */
  readTables(claim: Claim): Pick<ChainOrders, 'ever' | 'version' | 'tonight'> {
    const { tried = {}, evidence } = this.ledger;
    return {
      ever: new Map(Object.entries(tried)).get(claim.name),
      version: statusOf(claim, evidence, this.stored).total.tried,
      tonight: tallyIn(this.#night.tallies, claim)?.tried,
    };
  }

  /** The kinds of incident that tonight has had. */
  listIncidents(): readonly string[] {
    return this.#night.incidents?.map(({ what }) => what) ?? [];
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
    return [...new Set(reported.flatMap(listReportKeys))];
  }

  /**
   * Notes what a run showed. A seed that fails, or has failed before, also gets a line of its own.
   * Only the usual runs of a claim are its evidence.
   */
  end(ended: EndedRun, spent: Pick<NightRecord, 'spentMs' | 'busyMs'>): void {
    // First the lines, then the tally: after a kill in between, the run is repeated.
    this.#addLines(ended);
    const bugs = ended.result.verdict === 'violation' ? this.listBugsOf(ended.job) : [];
    appendRun(
      this.folder,
      ended,
      bugs.map(({ name }) => name),
    );
    this.#addToTally(ended, spent);
  }

  #addLines(ended: EndedRun): void {
    const { job, claim, result, command } = ended;
    const { seed } = job;
    const unexpected = claim.expect === 'violation' ? keepRecoveryProblems(result) : result;
    const { verdict, what, sentence, summary, facts, run } = unexpected ?? result;
    const scenario = findScenarioId(job);
    const isRepeated = repeatsSeed(job);
    const isExpected = unexpected === null;
    // The store may have outgrown the scenario of a bug, which is no error of the night.
    const isError = verdict === 'error' && scenario === undefined;
    const common = {
      ...describeOrigin(ended),
      seed,
      scenario,
      ...(isRepeated && { isRepeated }),
      command,
      at: this.#machine.readDate().toISOString(),
      played: result.played ?? job.played,
      run,
    };
    if (isError || (verdict === 'violation' && !isExpected) || isRepeated || result.doubted) {
      this.#addLine({
        ...common,
        verdict: isExpected || (verdict === 'error' && !isError) ? 'inconclusive' : verdict,
        what,
        sentence,
        summary,
        facts,
        cells: result.cells,
        ...(result.doubted && {
          doubted: { ...result.doubted, isOfAnyClaim: claim.expect === 'violation' },
        }),
      });
    }
    this.#addAllowedExits(result, common);
  }

  #addToTally(ended: EndedRun, spent: Pick<NightRecord, 'spentMs' | 'busyMs'>): void {
    const { job, claim, result, command } = ended;
    const { seed, why } = job;
    const scenario = findScenarioId(job);
    const isRepeated = repeatsSeed(job);
    const { tallies, running, counts } = this.#night;
    const tally = tallyIn(tallies, claim) ?? emptyTally(claim);
    const others = tallies.filter((other) => other !== tally);
    const reproducer = (scenario && job.reproducer) || makeClaimReproducer(describeOrigin(ended));
    const { avoided } = result;
    const whole = countRun(reproducer, result, this.#ledgerWriter.listPrerequisites());
    const counted = job.tour ? separateByLength(whole, job) : whole;
    // These runs say nothing about the rate of a bug that needs such a fault.
    const count =
      avoided === undefined
        ? counted
        : { ...counted, reproducer: `${counted.reproducer} without ${avoided}`, avoided };
    const isEvidence = scenario === undefined && !isRepeated;
    // Outside the simulator, a replay that passes counts like a fresh run. A replay that fails does
    // not count, because it would overstate the rate.
    const isPassedReplay = job.reproducer && !getTraits(job).isRepeatable && counted.passed > 0;
    const isCounted = (!isRepeated || isPassedReplay) && claim.hasPlantedBug !== true;
    const incidents = result.incidents?.map((incident) => ({
      ...incident,
      summary: incident.sentence,
      run: result.run,
      command,
      runs: 1,
      seeds: [seed],
    }));
    this.update({
      ...spent,
      ...(incidents &&
        !isRepeated && {
          incidents: joinReasons([...(this.#night.incidents ?? []), ...incidents]).slice(
            0,
            MAX_INCIDENTS,
          ),
        }),
      ...(result.logged?.length && {
        logged: joinLogWarnings([...(this.#night.logged ?? []), ...result.logged]),
      }),
      coverage: addCoverage(this.#night.coverage, result),
      running: running.filter((other) => why === 'study' || seedKey(other) !== seedKey(job)),
      ...(isEvidence && {
        tallies: [
          ...others,
          withRun(tally, { ...job, command }, result, this.#before.tested?.[claim.name]),
        ],
      }),
      ...(!isEvidence &&
        !getTraits(job).isRepeatable && { tallies: [...others, withReplay(tally, result)] }),
      ...(isCounted && { counts: addRunCounts([...counts, count]) }),
    });
  }

  #addAllowedExits(
    result: RunResult,
    run: Omit<FailureLine, 'verdict' | 'what' | 'sentence' | 'summary'>,
  ): void {
    for (const { verdict, what, sentence, summary, facts } of unmaskAllowedExits(result)) {
      const line = { ...run, verdict, what, sentence, summary, facts };
      // Without its trigger, a known exit is a new bug. A replay then gives that bug its report.
      if (facts?.symptoms?.[0]?.isKnown) this.#addLine({ ...line, run: null });
      else if (listSymptoms(line).some((found) => findBug(this.ledger.bugs, line, found)))
        this.#addLine({ ...line, isAllowed: true });
    }
  }

  #addLine(line: FailureLine): void {
    appendFailure(this.folder, line);
    this.#night = { ...this.#night, failureLines: (this.#night.failureLines ?? 0) + 1 };
    if (isNotable(line)) this.#failures.push(line);
    this.#ledgerWriter.enter(line, this.#night);
  }
}

function describeOrigin({ job, claim, result }: EndedRun) {
  const { cluster, durationMs } = job;
  const conditions = job.reproducer?.conditions ?? encodeConditions(claim);
  const { durationMs: usualMs = durationMs } = claim;
  const isStretched = usualMs < durationMs && !getTraits(job).hasVirtualTime;
  return {
    claim: job.claim,
    conditions,
    cluster,
    durationMs,
    ...(isStretched && { usualMs }),
    ...(result.speed && { speed: result.speed }),
  };
}

function repeatsSeed({ why }: Job): boolean {
  return why === 'failed before' || why === 'study';
}

function isNotable({ verdict, isRepeated, run, doubted }: FailureLine): boolean {
  return verdict !== 'violation' || isRepeated === true || run !== null || doubted !== undefined;
}

/**
 * If a run used a fast clock but reports that feature as missing, it failed at a late date. Shorter
 * runs must not override that result.
 */
function addCoverage(
  night: Coverage | undefined,
  { coverage = {}, speed, obstacle }: RunResult,
): Coverage {
  const joined = joinCoverage(night, obstacle ? {} : coverage);
  const missing = listMissing(night)[FAST_CLOCK] ?? (speed && listMissing(coverage)[FAST_CLOCK]);
  return missing ? { ...joined, [FAST_CLOCK]: { missing } } : joined;
}

/**
 * The unexpected findings in a run of a claim that expects a violation. Null if the run has only
 * the expected violation.
 */
function keepRecoveryProblems(result: RunResult): RunResult | null {
  if (!refutesClaim(result)) return result;
  const { facts } = result;
  const symptoms = facts?.symptoms?.filter(({ what }) => !refutesClaim({ ...result, what })) ?? [];
  const [first] = symptoms;
  if (facts === undefined || first === undefined) return null;
  const { kind, detail, what } = first;
  return {
    ...result,
    what,
    facts: { ...facts, symptom: { kind, ...(detail && { detail }) }, symptoms },
  };
}
