import { join } from 'node:path';
import { messageOf } from '../base/errors.ts';
import { thisProcess } from '../base/process-identity.ts';
import { getTraits } from '../contract/runtime.ts';
import type { NightPage } from '../report/night/night-page-data.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import type { Verdict } from '../run/records/results.ts';
import { Stop } from '../run/stop.ts';
import { Budget } from './budget.ts';
import type { Claim } from './claims/claim.ts';
import { type Failure, failureKey, failuresOf } from './failures.ts';
import { Journal } from './journal.ts';
import {
  findUnfinished,
  makeNightFolder,
  NIGHT_PAGE,
  pruneValidRuns,
  readNightFolders,
  type StoredNight,
} from './night-folder.ts';
import { pageOf, writeIndex } from './page.ts';
import { nextJob } from './plan.ts';
import type { Job, NightRecord, RunResult } from './records.ts';
import { isMachineError, Obstacles } from './runs/obstacles.ts';
import { recoverRuns } from './runs/run-in-folder.ts';
import { Runner, type RunnerRequest } from './runs/runner.ts';
import { isNightOf, recordStore, type StoreIdentity } from './store-identity.ts';

/** Everything that a night needs to start. */
export interface NightRequest
  extends RunnerRequest,
    Pick<NightRecord, 'version' | 'commit' | 'command' | 'budgetMs' | 'firstSeed' | 'shard'> {
  readonly results: string;
  readonly claims: readonly Claim[];
  /** The usual length of a run, in the time of its cluster. */
  readonly durationMs: number;
  /** Called first. A night that is continued has runs already. */
  readonly onBegin: (night: StoredNight) => void;
  readonly onRun: (job: Job, claim: Claim, result: RunResult) => void;
}

/** The result of a night that has finished or was stopped. */
export interface NightOutcome {
  readonly folder: string;
  readonly index: string;
  readonly page: NightPage;
}

/** After so many errors of new seeds in a row, no more runs are tried in the same lane. */
const MAX_ERRORS = 5;
/** The longest search for the simplest run with a violation. */
const SHRINK_MS = 60_000;
/** The page can be read while the night goes on. */
const PAGE_INTERVAL_MS = 10_000;

/**
 * Tests the claims of a store until the budget is spent. Everything that a run showed is on the
 * disk before the next one starts, so the same command continues a night that was killed.
 */
export async function runNight(request: NightRequest): Promise<NightOutcome> {
  const store = { name: request.systems[0].name, definition: request.definition };
  const own = readNightFolders(request.results).filter((night) => isNightOf(store, night));
  const nights = own.filter(({ night }) => night.shard === undefined);
  const current = findUnfinished(own, request) ?? beginNight(request, store, nights);
  request.onBegin(current);
  const earlier = nights.filter(({ folder }) => folder !== current.folder);
  pruneValidRuns(earlier);
  return await new Night(request, current, earlier).run();
}

function beginNight(
  request: NightRequest,
  store: StoreIdentity,
  nights: readonly StoredNight[],
): StoredNight {
  const { results, version, commit, command, budgetMs, firstSeed, shard } = request;
  const startedAt = new Date().toISOString();
  const folder = makeNightFolder(results, startedAt);
  const night: NightRecord = {
    format: 2,
    number: (nights.at(-1)?.night.number ?? 0) + 1,
    ...recordStore(store, folder),
    version,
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
    running: [],
    tallies: [],
    commit,
    ...(shard === undefined ? {} : { shard }),
  };
  return { folder, night, failures: [] };
}

/**
 * One night in progress: it picks the next run, starts it and records its result, until the time is
 * over.
 */
class Night {
  readonly #request: NightRequest;
  readonly #earlier: readonly StoredNight[];
  readonly #known: readonly Failure[];
  readonly #journal: Journal;
  readonly #budget: Budget;
  readonly #runner: Runner;
  readonly #obstacles: Obstacles;
  /** The failures for which a simplest run was looked for, tonight or before. */
  readonly #shrunk: Set<string>;
  /** Runs that were in progress when the night was interrupted. */
  #interrupted: readonly Job[];
  /** Set when the user stops the night, or when it fails. */
  readonly #end: Stop;
  /** Why the night had to end; null if it did not. */
  #failure: string | null = null;
  #concludedMs = 0;

  constructor(request: NightRequest, current: StoredNight, earlier: readonly StoredNight[]) {
    this.#request = request;
    this.#end = new Stop(request.stop);
    this.#earlier = earlier;
    this.#known = failuresOf(earlier);
    this.#shrunk = new Set(this.#known.map(failureKey));
    this.#journal = new Journal(current);
    this.#interrupted = current.night.running;
    const lengths = request.claims.map(({ durationMs = request.durationMs }) => durationMs);
    this.#budget = new Budget(current.night, Math.max(request.durationMs, ...lengths));
    this.#runner = new Runner(request, current.folder);
    this.#obstacles = new Obstacles(current.folder);
  }

  async run(): Promise<NightOutcome> {
    await this.#recover();
    const { lanes } = this.#runner;
    const work = (cluster: Job['cluster']) =>
      this.#work(cluster).catch((error) => this.#fail(error));
    await Promise.all(lanes.map(work));
    await this.#runner.close();
    if (!this.#end.stopped)
      this.#journal.update({ endedAt: new Date().toISOString(), ...this.#budget.spent });
    return this.#conclude();
  }

  /** Notes violations that were recorded before the night was killed. */
  async #recover(): Promise<void> {
    const violations = await recoverRuns(this.#journal.folder, this.#request.systems);
    for (const job of this.#interrupted) {
      const found = getTraits(job).isRepeatable ? undefined : violations.get(job.seed);
      const claim = this.#claimOf(job);
      if (found === undefined || claim === undefined) continue;
      this.#interrupted = this.#interrupted.filter((one) => one !== job);
      this.#note(job, claim, found);
    }
  }

  /** Makes one run after another in one lane. */
  async #work(cluster: Job['cluster']): Promise<void> {
    let errors = 0;
    while (errors < MAX_ERRORS && !this.#end.stopped) {
      const job = this.#budget.hasTimeFor(cluster) ? this.#next(cluster) : null;
      if (job === null) return;
      const result = await this.#make(job);
      if (!isMachineError(result)) errors = 0;
      else if (job.why !== 'failed before') errors++;
      // Seeds that failed run again at once.
      const isUrgent = result?.verdict === 'violation' || job.why === 'failed before';
      if (!isUrgent && !this.#isMain(cluster)) await this.#budget.pause(cluster, this.#end);
    }
  }

  #next(cluster: Job['cluster']): Job | null {
    const again = this.#interrupted.find((job) => job.cluster === cluster);
    if (again !== undefined) {
      this.#interrupted = this.#interrupted.filter((job) => job !== again);
      return again;
    }
    const { claims } = this.#request;
    const situation = { claims, known: this.#known, earlier: this.#earlier };
    const isMain = this.#isMain(cluster);
    const next = nextJob({ ...situation, current: this.#journal.stored, cluster, isMain });
    if (next === null) return null;
    const durationMs = this.#claimOf(next)?.durationMs ?? this.#request.durationMs;
    return this.#journal.begin({ durationMs, ...next });
  }

  async #make(job: Job): Promise<RunResult | null> {
    const claim = this.#claimOf(job);
    if (claim === undefined) return null;
    const lanes = this.#runner.lanes.filter((one) => one === job.cluster);
    const share = this.#isMain(job.cluster) ? 1 / lanes.length : 0;
    const wanted = {
      verdicts: this.#wantedOf(job, claim),
      known: this.#journal.reportedKinds(claim),
    };
    const result = await this.#budget.measure(job.cluster, share, () =>
      this.#runner.run(job, claim, wanted),
    );
    // A run that was interrupted stays in the journal, and is made again when the night continues.
    if (result === null) return null;
    this.#note(job, claim, result);
    const obstacle = this.#isMain(job.cluster) ? this.#obstacles.note(claim.name, result) : null;
    if (obstacle !== null) this.#fail(obstacle);
    await this.#budget.work(share, () => this.#shrink(job, claim, result));
    if (performance.now() - this.#concludedMs > PAGE_INTERVAL_MS) this.#conclude();
    return result;
  }

  /** Looks for the simplest run with the same violation, once for each kind that is new. */
  async #shrink(job: Job, claim: Claim, { verdict, what, run }: RunResult): Promise<void> {
    const isFailure = verdict === 'violation' && claim.expect === 'linearizable' && run !== null;
    // The page links to the latest run of a seed.
    if (!isFailure || !getTraits(job).runsInWorker || job.why !== 'failed before') return;
    const key = failureKey({ claim: claim.name, what });
    if (this.#shrunk.has(key)) return;
    this.#shrunk.add(key);
    await this.#runner.shrink(job, claim, run, Math.min(SHRINK_MS, this.#budget.leftMs));
  }

  /**
   * The verdicts after which the records of a run stay. The simulator can repeat all others
   * exactly.
   */
  #wantedOf({ cluster, why }: Job, claim: Claim): readonly Verdict[] {
    const failures = ['violation', 'error', 'inconclusive'] as const;
    const example = this.#journal.needsExample(claim) ? (['valid'] as const) : [];
    if (why === 'failed before' || !getTraits({ cluster }).isRepeatable)
      return [...failures, ...example];
    return claim.expect === 'violation' ? ['violation'] : example;
  }

  #note(job: Job, claim: Claim, result: RunResult): void {
    const { commandOf, onRun } = this.#request;
    this.#journal.end(job, claim, result, commandOf(claim, job), this.#budget.spent);
    onRun(job, claim, result);
  }

  #fail(error: unknown): void {
    this.#failure ??= messageOf(error);
    this.#end.set();
  }

  /** Whether most runs of the night take place there. */
  #isMain(cluster: Job['cluster']): boolean {
    return this.#request.systems[0].cluster === cluster;
  }

  #claimOf(job: Pick<Job, 'claim'>): Claim | undefined {
    return this.#request.claims.find(({ name }) => name === job.claim);
  }

  /** Brings the page and the verdict up to date. If the disk is full, the old ones stay. */
  #conclude(): NightOutcome {
    const { folder } = this.#journal;
    const page = () => {
      const nights = [...this.#earlier, this.#journal.stored] as const;
      return pageOf(nights, this.#request.claims, this.#failure);
    };
    this.#concludedMs = performance.now();
    try {
      const { verdict, sentence, summary, claims } = page();
      this.#journal.update({ verdict, sentence, summary, claims });
      return { folder, ...writeIndex(folder, page()) };
    } catch (error) {
      this.#fail(error);
    }
    return { folder, index: join(folder, NIGHT_PAGE), page: page() };
  }
}
