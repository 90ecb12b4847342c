import { join } from 'node:path';
import { messageOf } from '../base/errors.ts';
import { getMachine, type Machine } from '../base/machine.ts';
import { thisProcess } from '../base/process-identity.ts';
import { addPairCounts } from '../contract/pairs.ts';
import { getTraits } from '../contract/runtime.ts';
import type { System } from '../contract/system.ts';
import { FAST_CLOCK, joinCoverage, listMissing, markMissing } from '../run/findings/coverage.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import { chooseDurationMs, findTrueElectionMs } from '../run/plan/duration.ts';
import { MIN_DURATION_MS } from '../run/plan/phases.ts';
import { Stop } from '../run/stop.ts';
import { Budget } from './budget.ts';
import { findObstacles } from './bugs/exposure.ts';
import { restoreClaim } from './bugs/reproducers.ts';
import { assessBug, type Standing } from './bugs/standing.ts';
import { assignClaims, type ClaimsByRuntime, listDrawnKinds } from './claims/assign-claims.ts';
import type { Claim } from './claims/claim.ts';
import { Journal } from './journal.ts';
import { handOver, readBooks } from './ledger/books.ts';
import { Lineage } from './ledger/lineage.ts';
import {
  findUnfinished,
  makeNightFolder,
  NIGHT_PAGE,
  pruneValidRuns,
  readNightFolders,
  type StoredNight,
} from './night-folder.ts';
import { makePage, type Promises, recordResult, type WrittenPage, writeIndex } from './page.ts';
import { nextJob } from './plan.ts';
import {
  findScenarioId,
  type Job,
  type Ledger,
  type NextJob,
  type NightRecord,
  type RunResult,
} from './records.ts';
import { isMachineError, Obstacles } from './runs/obstacles.ts';
import { recoverRuns } from './runs/run-in-folder.ts';
import { type Lane, Runner, type RunnerRequest } from './runs/runner.ts';
import { findSpeed, isTrueRunDue } from './runs/speed.ts';
import { isNightOf, recordStore, type StoreIdentity } from './store-identity.ts';
import type { Strategy } from './strategy.ts';
import { BUG_SHARE, chooseStrategy } from './strategy.ts';

/** Everything that a night needs to start. */
export interface NightRequest
  extends RunnerRequest,
    Promises,
    Pick<
      NightRecord,
      'version' | 'code' | 'commit' | 'startedIn' | 'command' | 'budgetMs' | 'firstSeed' | 'shard'
    > {
  readonly results: string;
  /** The runtimes that it cannot use, each with the reason. */
  readonly leftOut?: Readonly<Record<string, string>> | undefined;
  /** The usual length of a run, in the time of its cluster. */
  readonly durationMs: number;
  /** Whether new runs in containers may be longer than that, and the last one shorter. */
  readonly mayStretch?: boolean;
  /** Called first. A night that is continued has runs already. */
  readonly onBegin: (night: StoredNight) => void;
  /** Called when a search for the short scenario of a bug begins, which takes minutes. */
  readonly onSearch?: (bug: string) => void;
  readonly onRun: (job: Job, claim: Claim, result: RunResult) => void;
}

/** The result of a night that has finished or was stopped. */
export interface NightOutcome extends WrittenPage {
  readonly folder: string;
}

/** After so many errors of new seeds in a row, no more runs are tried in the same lane. */
const MAX_ERRORS = 5;
/** The page can be read while the night goes on. */
const PAGE_INTERVAL_MS = 10_000;

/**
 * Tests the claims of a store until the budget is spent. Everything that a run showed is on the
 * disk before the next one starts, so the same command continues a night that was killed.
 */
export async function runNight(request: NightRequest): Promise<NightOutcome> {
  const store = { name: request.systems[0].name, ...request.source };
  const books = readBooks(request.results, store);
  const { last, gaps } = books;
  const isOwnShard = (one: StoredNight) => one.night.shard !== undefined && isNightOf(store, one);
  const candidates = request.shard
    ? readNightFolders(request.results).filter(isOwnShard)
    : books.nights.slice(-1);
  const unfinished = findUnfinished(candidates, request);
  const before = unfinished !== null && unfinished === last ? books.before : books.ledger;
  const begun = unfinished ?? beginNight(request, store, before.number + 1);
  const current = { ...begun, night: handOver(books, begun.folder, { bugs: {}, ...begun.night }) };
  request.onBegin(current);
  pruneValidRuns(request.results, before.nights);
  return await new Night(request, current, before, gaps).run();
}

function beginNight(request: NightRequest, store: StoreIdentity, number: number): StoredNight {
  const { results, version, code, commit, startedIn, command, budgetMs, firstSeed, shard } =
    request;
  const startedAt = getMachine(request.systems[0]).readDate().toISOString();
  const folder = makeNightFolder(results, startedAt);
  const night: NightRecord = {
    format: 3,
    number,
    ...recordStore(store, folder),
    version,
    code,
    startedAt,
    endedAt: null,
    ...wordVerdict('inconclusive', 'no run has ended yet'),
    budgetMs,
    spentMs: 0,
    busyMs: 0,
    command,
    harness: thisProcess(),
    firstSeed,
    seeds: 0,
    trialSeeds: 0,
    running: [],
    tallies: [],
    trials: [],
    studies: [],
    commit,
    ...(startedIn && { startedIn }),
    ...(shard === undefined ? {} : { shard }),
  };
  return { folder, night, failures: [], repeats: [] };
}

/**
 * One night in progress: it picks the next run, starts it and records its result, until the time is
 * over.
 */
class Night {
  readonly #request: NightRequest;
  /** After the night before. */
  readonly #before: Ledger;
  readonly #gaps: readonly string[];
  readonly #journal: Journal;
  readonly #machine: Machine;
  readonly #budget: Budget;
  readonly #assigned: ClaimsByRuntime;
  readonly #runner: Runner;
  readonly #strategies: ReadonlyMap<Job['cluster'], Strategy>;
  readonly #obstacles: Obstacles;
  /** For each runtime: the time of all its runs, and of those for bugs. */
  readonly #times = new Map<Job['cluster'], { allMs: number; bugMs: number }>();
  /** How many new seeds in a row have ended with an error. */
  readonly #errors = new Map<Lane, number>();
  /** Runs that were in progress when the night was interrupted. */
  #interrupted: readonly Job[];
  /** Set when the user stops the night, or when it fails. */
  readonly #end: Stop;
  /** Why the night had to end; null if it did not. */
  #failure: string | null = null;
  #concludedMs = 0;

  constructor(
    request: NightRequest,
    current: StoredNight,
    before: Ledger,
    gaps: readonly string[],
  ) {
    this.#request = request;
    this.#machine = getMachine(request.systems[0]);
    this.#end = new Stop(request.stop);
    this.#before = before;
    this.#gaps = gaps;
    this.#journal = new Journal(current, before, this.#machine);
    this.#interrupted = current.night.running;
    const lengths = request.claims.map(({ durationMs = request.durationMs }) => durationMs);
    this.#budget = new Budget(
      current.night,
      Math.max(request.durationMs, ...lengths),
      this.#machine,
    );
    this.#assigned = assignClaims(request, (cluster) => this.#budget.estimateMs(cluster));
    const needed = { faults: before.bugs.flatMap(({ faults = [] }) => faults) };
    const obstacles = findObstacles(needed, markMissing(request.systems[0].obstacles));
    const leftOut = markMissing(
      { ...request.leftOut, ...this.#assigned.leftOut },
      { isOptional: true },
    );
    this.#journal.update({
      coverage: joinCoverage(markMissing(obstacles), leftOut, current.night.coverage),
      kinds: listDrawnKinds(request.systems[0], request.claims),
    });
    this.#runner = new Runner(request, current.folder);
    const parts = {
      ...request,
      journal: this.#journal,
      runner: this.#runner,
      budget: this.#budget,
      end: this.#end,
      assessBugs: () => this.#assessBugs(),
    };
    this.#strategies = new Map(
      request.systems.map((one) => [one.cluster, chooseStrategy(one, parts)]),
    );
    this.#obstacles = new Obstacles(current.folder);
  }

  async run(): Promise<NightOutcome> {
    await this.#recover();
    await this.#runner.schedule((lane) => this.#begin(lane));
    await this.#runner.close();
    if (!this.#end.stopped)
      this.#journal.update({
        endedAt: this.#machine.readDate().toISOString(),
        ...this.#budget.spent,
      });
    return this.#conclude();
  }

  /** Notes violations that were recorded before the night was killed. */
  async #recover(): Promise<void> {
    const violations = await recoverRuns(this.#journal.folder, this.#request.systems);
    for (const job of this.#interrupted) {
      const found =
        getTraits(job).isRepeatable || job.why === 'study' ? undefined : violations.get(job.seed);
      const claim = this.#claimOf(job);
      if (found === undefined || claim === undefined) continue;
      this.#interrupted = this.#interrupted.filter((one) => one !== job);
      this.#note(job, claim, found, job.durationMs);
    }
  }

  #begin(lane: Lane): Promise<void> | null {
    const isOpen = (this.#errors.get(lane) ?? 0) < MAX_ERRORS && !this.#end.stopped;
    try {
      const job = isOpen ? this.#next(lane.cluster) : null;
      return job && this.#work(job, lane).catch((error) => this.#fail(error));
    } catch (error) {
      this.#fail(error);
      return null;
    }
  }

  async #work(job: Job, lane: Lane): Promise<void> {
    const result = await this.#make(job);
    if (!isMachineError(result)) this.#errors.delete(lane);
    else if (job.why !== 'failed before' && findScenarioId(job) === undefined) {
      this.#errors.set(lane, (this.#errors.get(lane) ?? 0) + 1);
    }
    // Seeds that failed run again at once.
    const isUrgent = result?.verdict === 'violation' || job.why === 'failed before';
    if (!isUrgent && !this.#isMain(job.cluster)) await this.#budget.pause(job.cluster, this.#end);
  }

  #assessBugs(): readonly Standing[] {
    const { stored, ledger } = this.#journal;
    const lineage = new Lineage(ledger, stored.night, this.#request.findAncestry);
    return ledger.bugs.map((bug) => assessBug(bug, ledger, lineage));
  }

  #next(cluster: Job['cluster']): Job | null {
    const hasUsualTime = this.#budget.hasTimeFor(cluster);
    if (!hasUsualTime && !(this.#mayStretch(cluster) && this.#times.has(cluster))) return null;
    const again = this.#interrupted.find((job) => job.cluster === cluster && hasUsualTime);
    if (again !== undefined) {
      this.#interrupted = this.#interrupted.filter((job) => job !== again);
      return again;
    }
    const { allMs = 0, bugMs = 0 } = this.#times.get(cluster) ?? {};
    const isTurnOfBugs = hasUsualTime && bugMs <= BUG_SHARE * allMs;
    // If the run of a bug is too long for the rest of the night, a claim gets that time.
    return (isTurnOfBugs ? this.#plan(cluster, true) : null) ?? this.#plan(cluster, false);
  }

  /** Null if nothing is left to do, or if the next run does not fit. */
  #plan(cluster: Job['cluster'], hasTimeForBugs: boolean): Job | null {
    const { stored, ledger } = this.#journal;
    const next = nextJob({
      claims: this.#assigned.claims.get(cluster) ?? [],
      bugs: this.#assessBugs(),
      errors: ledger.errors,
      doubts: ledger.doubts ?? [],
      evidence: ledger.evidence,
      current: stored,
      cluster,
      isMain: this.#isMain(cluster),
      hasTimeForBugs,
      hasTimeFor: (durationMs) => this.#budget.hasTimeFor(cluster, durationMs),
    });
    if (next === null) return null;
    const { wanted, ...job } = { durationMs: this.#chooseLengthMs(next), ...next };
    // A length that was cut to the time left must not fail by the moment that has passed since.
    if (next.bug === undefined && !this.#budget.hasTimeFor(cluster, job.durationMs - 1000))
      return null;
    const claim = this.#claimOf(job);
    const store = this.#request.systems.find((one) => one.cluster === cluster);
    if (claim === undefined || store === undefined) return this.#journal.begin(job);
    const isNew = job.seed === undefined && job.reproducer === undefined;
    const keepsTrueTime =
      isNew &&
      store.speed !== undefined &&
      (FAST_CLOCK in listMissing(stored.night.coverage) ||
        isTrueRunDue(claim, ledger, stored.night));
    const timed = keepsTrueTime
      ? { ...job, ...this.#planTrueTime(job.durationMs, claim, store) }
      : job;
    if (timed.durationMs > job.durationMs && !this.#budget.hasTimeFor(cluster, timed.durationMs))
      return null;
    const system = { ...store, speed: findSpeed(timed, claim, store) };
    // A store may have a new version every night, so all versions count.
    const tried = ledger.evidence.flatMap(({ tally }) =>
      tally.claim === claim.name && tally.pairs ? [tally.pairs] : [],
    );
    const pairs =
      isNew && tried.length > 0 && getTraits(job).usesContainers ? addPairCounts(tried) : undefined;
    return this.#journal.begin(
      timed,
      (wanted ?? pairs) && { ...timed, wanted: wanted ?? {}, pairs, claim, system },
    );
  }

  /** The usual length of a claim's runs fits the fast clock. In true time, its faults may need more. */
  #planTrueTime(
    usualMs: number,
    { durationMs, scenario, faults, hasPlantedBug }: Claim,
    store: System,
  ) {
    const isFixed = durationMs === undefined || scenario !== undefined || hasPlantedBug;
    const neededMs = chooseDurationMs(usualMs, store.electionTimeoutMs, isFixed ? [] : faults);
    return { speed: 1, durationMs: neededMs };
  }

  #chooseLengthMs(next: NextJob): number {
    const { cluster, why } = next;
    const { durationMs, systems, claims } = this.#request;
    const claim = this.#claimOf(next);
    const usualMs = claim?.durationMs ?? durationMs;
    const isDrawn = (why === 'evidence' || why === 'new seed') && claim?.scenario === undefined;
    if (!isDrawn || !this.#mayStretch(cluster)) return usualMs;
    const promises = claims.filter(({ expect }) => expect === 'linearizable');
    const neededMs = chooseDurationMs(
      MIN_DURATION_MS,
      findTrueElectionMs(systems[0]),
      claim?.faults,
    );
    return Math.max(
      Math.min(usualMs, neededMs),
      this.#budget.stretchMs(cluster, usualMs, promises.length),
    );
  }

  /** Whether the lengths of new runs follow the time that is left. */
  #mayStretch(cluster: Job['cluster']): boolean {
    const isCostly = getTraits({ cluster }).usesContainers && this.#isMain(cluster);
    return isCostly && this.#request.mayStretch === true;
  }

  async #make(job: Job): Promise<RunResult | null> {
    const claim = this.#claimOf(job);
    if (claim === undefined) return null;
    const lanes = this.#runner.lanes.filter((one) => one === job.cluster);
    const share = this.#isMain(job.cluster) ? 1 / lanes.length : 0;
    const startMs = this.#machine.nowMs();
    const kept = job.why === 'study' ? (this.#journal.findKept(job) ?? null) : null;
    const result = kept === null ? await this.#runJob(job, claim, share) : null;
    // A run that was interrupted stays in the journal, and is made again when the night continues.
    if (result === null && kept === null) return null;
    const failed = result?.verdict === 'violation' ? result.run : (kept?.run ?? null);
    await this.#budget.work(share, () => this.#getStrategy(job).followUp(job, claim, failed));
    const times = this.#times.get(job.cluster) ?? { allMs: 0, bugMs: 0 };
    const tookMs = this.#machine.nowMs() - startMs;
    times.allMs += tookMs;
    if (job.reproducer !== undefined) times.bugMs += tookMs;
    this.#times.set(job.cluster, times);
    if (this.#machine.nowMs() - this.#concludedMs > PAGE_INTERVAL_MS) this.#conclude();
    return result;
  }

  /** Returns null if the run was interrupted. */
  async #runJob(job: Job, claim: Claim, share: number): Promise<RunResult | null> {
    const wanted = {
      verdicts: this.#getStrategy(job).listKeptVerdicts(job, claim),
      known: this.#journal.reportedKinds(claim),
    };
    const startMs = this.#machine.nowMs();
    const result = await this.#budget.measure(
      job.cluster,
      share,
      () => this.#runner.run(job, claim, wanted, this.#getStrategy(job).windsDown(job)),
      job.durationMs,
      // A run that fails may wait minutes for its store.
      (ended) =>
        !this.#mayStretch(job.cluster) ||
        claim.expect === 'violation' ||
        !(ended?.facts ?? ended?.doubted),
    );
    if (result === null) return null;
    this.#note(job, claim, result, this.#machine.nowMs() - startMs);
    const isUsual = this.#isMain(job.cluster) && job.reproducer === undefined;
    const obstacle = isUsual ? this.#obstacles.note(claim.name, result) : null;
    if (obstacle !== null) this.#fail(obstacle);
    return result;
  }

  #getStrategy({ cluster }: Job): Strategy {
    return this.#strategies.get(cluster) as Strategy;
  }

  #note(job: Job, claim: Claim, result: RunResult, costMs: number): void {
    const command = this.#runner.formatCommand(job, claim);
    this.#journal.end({ job, claim, result, command, costMs }, this.#budget.spent);
    this.#request.onRun(job, claim, result);
  }

  #fail(error: unknown): void {
    this.#failure ??= messageOf(error);
    this.#end.set();
  }

  /** Whether most runs of the night take place there. */
  #isMain(cluster: Job['cluster']): boolean {
    return this.#request.systems[0].cluster === cluster;
  }

  #claimOf({ claim, reproducer }: Pick<Job, 'claim' | 'reproducer'>): Claim | undefined {
    const { claims } = this.#request;
    if (reproducer !== undefined) return restoreClaim(claims, reproducer);
    return claims.find(({ name }) => name === claim);
  }

  /** Brings the page and the verdict up to date. If the disk is full, the old ones stay. */
  #conclude(): NightOutcome {
    const { folder, stored: last, ledger } = this.#journal;
    const books = { last, ledger, before: this.#before, gaps: this.#gaps };
    this.#concludedMs = this.#machine.nowMs();
    try {
      const written = writeIndex(books, this.#request, this.#failure);
      this.#journal.update(recordResult(written.page));
      return { folder, ...written };
    } catch (error) {
      this.#fail(error);
    }
    const page = makePage(books, this.#request, this.#failure);
    return { folder, index: join(folder, NIGHT_PAGE), page };
  }
}
