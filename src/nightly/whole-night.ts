import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../base/errors.ts';
import { getMachine, type Machine } from '../base/machine.ts';
import { thisProcess } from '../base/process-identity.ts';
import type { NodeActivity } from '../contract/node-activity.ts';
import { getTraits } from '../contract/runtime.ts';
import type { System } from '../contract/system.ts';
import { type ChainOrders, joinTried } from '../contract/tried.ts';
import type { ByKind } from '../nemesis/fault-record.ts';
import { FAST_CLOCK, joinCoverage, listMissing, markMissing } from '../run/findings/coverage.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import { chooseDurationMs, findTrueElectionMs } from '../run/plan/duration.ts';
import { MIN_DURATION_MS } from '../run/plan/phases.ts';
import { NightBudget } from './budget.ts';
import {
  assessBug,
  type BugStatus,
  findAffectedClaims,
  findKnownAtStart,
} from './bugs/bug-status.ts';
import { findObstacles } from './bugs/exposure.ts';
import { chooseAvoided, isSurplus, listKnownExits } from './bugs/keep-looking.ts';
import { isQuiet, selectDoubts } from './bugs/quiet.ts';
import { restoreClaim } from './bugs/reproducers.ts';
import { assignClaims, type ClaimsByRuntime, listDrawnKinds } from './claims/assign-claims.ts';
import type { Claim } from './claims/claim.ts';
import { skipsReproducer } from './claims/only-claim.ts';
import { tallyIn } from './claims/status.ts';
import { ClassicTurns } from './classic-turns.ts';
import { type EndedRun, Journal } from './journal.ts';
import { Lineage } from './ledger/lineage.ts';
import { handOver, readPastNights } from './ledger/past-nights.ts';
import { Night, type NightOptions, type NightScope } from './night.ts';
import {
  findUnfinished,
  makeNightFolder,
  NIGHT_PAGE,
  pruneValidRuns,
  readNightFolders,
  type StoredNight,
} from './night-folder.ts';
import {
  listBugs,
  makePage,
  recordResult,
  type StoreDeclarations,
  type WrittenPage,
  writeIndex,
} from './page.ts';
import { nextJob } from './plan.ts';
import type { Job, Ledger, NextJob, NightRecord, RunResult } from './records.ts';
import { NIGHT_FORMAT } from './records.ts';
import { playsChains } from './runs/choose-seed.ts';
import { RepeatedErrors } from './runs/obstacles.ts';
import { recoverRuns } from './runs/run-in-folder.ts';
import { findSpeed, isTrueRunDue } from './runs/speed.ts';
import { isNightOf, recordStore, type StoreIdentity } from './store-identity.ts';
import { BUG_SHARE, type EarlierRuns, getStrategy } from './strategy.ts';
import { emptyTally, runsIn } from './tally.ts';

/** Everything that a night needs to start. */
export interface NightRequest
  extends NightOptions,
    StoreDeclarations,
    Pick<
      NightRecord,
      | 'version'
      | 'code'
      | 'defaults'
      | 'commit'
      | 'startedIn'
      | 'command'
      | 'budgetMs'
      | 'firstSeed'
      | 'shard'
    > {
  readonly results: string;
  /** The runtimes that it cannot use, each with the reason. */
  readonly leftOut?: Readonly<Record<string, string>> | undefined;
  /** The usual length of a run, in the time of its cluster. */
  readonly durationMs: number;
  /** Whether each claim gets the rounds of all its classics. They and new bugs extend the budget. */
  readonly hasAllClassics?: boolean;
  /** Gets the time that such a night will take in all: before its first run, and as that changes. */
  readonly onEstimate?: (totalMs: number) => void;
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

/** The page can be read while the night goes on. */
const PAGE_INTERVAL_MS = 10_000;
/** With all its classics, a night takes at most so long. */
const MAX_NIGHT_MS = 3_600_000;

/**
 * Tests the claims of a store until the budget is spent. Everything that a run showed is on the
 * disk before the next one starts, so the same command continues a night that was killed.
 */
export async function runNight(request: NightRequest): Promise<NightOutcome> {
  const store = { name: request.systems[0].name, ...request.source };
  const pastNights = readPastNights(request.results, store);
  const { last, recovered } = pastNights;
  const isOwnShard = (night: StoredNight) =>
    night.night.shard !== undefined && isNightOf(store, night);
  const candidates = request.shard
    ? readNightFolders(request.results).filter(isOwnShard)
    : pastNights.nights.slice(-1);
  const unfinished = findUnfinished(candidates, request);
  const before = unfinished !== null && unfinished === last ? pastNights.before : pastNights.ledger;
  const begun = unfinished ?? beginNight(request, store, before.number + 1);
  const known = findKnownAtStart(before, request, request);
  const current = {
    ...begun,
    night: handOver(pastNights, begun.folder, { ...begun.night, known }),
  };
  request.onBegin(current);
  pruneValidRuns(request.results, before.nights);
  return await new StoreScope(request, current, before, recovered).run();
}

function beginNight(request: NightRequest, store: StoreIdentity, number: number): StoredNight {
  const { results, version, code, commit, startedIn, command, budgetMs, firstSeed, shard } =
    request;
  const startedAt = getMachine(request.systems[0]).readDate().toISOString();
  const folder = makeNightFolder(results, startedAt);
  const night: NightRecord = {
    format: NIGHT_FORMAT,
    number,
    ...recordStore(store, folder),
    version,
    code,
    defaults: request.defaults,
    startedAt,
    endedAt: null,
    ...wordVerdict('inconclusive', 'no run has ended yet'),
    budgetMs,
    spentMs: 0,
    busyMs: 0,
    command,
    onlyClaim: request.onlyClaim,
    harness: thisProcess(),
    firstSeed,
    seeds: 0,
    bugSeeds: 0,
    running: [],
    tallies: [],
    counts: [],
    studies: [],
    bugs: {},
    commit,
    ...(startedIn && { startedIn }),
    ...(shard !== undefined && { shard }),
  };
  return { folder, night, failures: [], repeats: [] };
}

/**
 * The scope of `nightly`: it plans runs for all claims and bugs of a store, and records what they
 * show.
 */
class StoreScope implements NightScope {
  readonly #request: NightRequest;
  /** After the night before. */
  readonly #before: Ledger;
  readonly #recovered: readonly string[];
  readonly #journal: Journal;
  readonly #machine: Machine;
  readonly #budget: NightBudget;
  readonly #assigned: ClaimsByRuntime;
  readonly #night: Night;
  readonly #obstacles: RepeatedErrors;
  readonly #classics: ReadonlyMap<Job['cluster'], ClassicTurns>;
  /** For each runtime: the time of all its runs, and of those for bugs. */
  readonly #times = new Map<Job['cluster'], { allMs: number; bugMs: number }>();
  /** Runs that were in progress when the night was interrupted. */
  #interrupted: readonly Job[];
  /** Why the night had to end; null if it did not. */
  #failure: string | null = null;
  #concludedMs = 0;

  constructor(
    request: NightRequest,
    current: StoredNight,
    before: Ledger,
    recovered: readonly string[],
  ) {
    this.#request = request;
    this.#machine = getMachine(request.systems[0]);
    this.#before = before;
    this.#recovered = recovered;
    this.#journal = new Journal(current, before, this.#machine);
    this.#interrupted = current.night.running;
    const lengths = request.claims.map(({ durationMs = request.durationMs }) => durationMs);
    this.#budget = new NightBudget(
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
    this.#night = new Night(request, current.folder, this.#budget);
    this.#obstacles = new RepeatedErrors(current.folder);
    this.#classics = new Map(
      request.systems.map((system) => {
        const claims = this.#assigned.claims.get(system.cluster) ?? [];
        return [system.cluster, new ClassicTurns(system, claims, this.#journal)];
      }),
    );
  }

  async run(): Promise<NightOutcome> {
    await this.#recover();
    this.#journal.update({ listedBugs: listBugs(this.#pastNights, this.#request) });
    if (this.#request.hasAllClassics) this.#request.onEstimate?.(this.#estimateMs());
    await this.#night.run(this).catch((error) => this.#fail(error));
    const { shortage } = this.#night;
    if (shortage !== null)
      this.#fail(`the night stopped, because ${shortage} Then repeat the command to continue`);
    if (!this.#night.end.stopped)
      this.#journal.update({
        endedAt: this.#machine.readDate().toISOString(),
        ...this.#budget.spent,
      });
    return this.#conclude();
  }

  #estimateMs(): number {
    const { cluster } = this.#request.systems[0];
    const due = this.#classics.get(cluster)?.listDue(false) ?? [];
    const classicsMs = due.reduce((sum, { expectedMs }) => sum + expectedMs, 0);
    const totalMs = this.#budget.budgetMs + classicsMs * this.#night.findShare(cluster);
    return Math.min(MAX_NIGHT_MS, totalMs);
  }

  /** Notes violations that were recorded before the night was killed. */
  async #recover(): Promise<void> {
    const violations = await recoverRuns(this.#journal.folder, this.#request.systems);
    for (const job of this.#interrupted) {
      const isEvidence = getStrategy(job).keepsEvidence && job.why !== 'study';
      const found = isEvidence ? violations.get(job.seed) : undefined;
      const claim = this.findClaim(job);
      if (found === undefined || claim === undefined) continue;
      this.#interrupted = this.#interrupted.filter((other) => other !== job);
      const command = this.#night.runner.formatCommand(job, claim, found);
      this.#enter({ job, claim, result: found, command });
    }
  }

  #assessBugs(): readonly BugStatus[] {
    const { stored, ledger } = this.#journal;
    const lineage = new Lineage(ledger, stored.night, this.#request.findAncestry);
    return ledger.bugs.map((bug) => assessBug(bug, ledger, lineage));
  }

  next(cluster: Job['cluster']): Job | null {
    return this.#nextInBudget(cluster) ?? this.#planClassic(cluster);
  }

  #nextInBudget(cluster: Job['cluster']): Job | null {
    const hasUsualTime = this.#budget.hasTimeFor(cluster);
    if (!hasUsualTime && !(this.#night.mayStretch(cluster) && this.#times.has(cluster)))
      return null;
    const again = this.#interrupted.find((job) => job.cluster === cluster && hasUsualTime);
    if (again !== undefined) {
      this.#interrupted = this.#interrupted.filter((job) => job !== again);
      return again;
    }
    const { allMs = 0, bugMs = 0 } = this.#times.get(cluster) ?? {};
    const isTurnOfBugs =
      hasUsualTime && bugMs <= BUG_SHARE * Math.max(allMs, this.#request.budgetMs);
    // If the run of a bug is too long for the rest of the night, a claim gets that time.
    return (isTurnOfBugs ? this.#plan(cluster, true) : null) ?? this.#plan(cluster, false);
  }

  /** Null if nothing is left to do, or if the next run does not fit. */
  #plan(cluster: Job['cluster'], hasTimeForBugs: boolean): Job | null {
    const { stored, ledger } = this.#journal;
    // Bugs get no time that the first fresh run needs.
    const needsFreshRun =
      this.#night.isMain(cluster) && !this.#hasFreshRun && !getTraits({ cluster }).isRepeatable;
    const reservedMs = needsFreshRun ? this.#budget.estimateMs(cluster) : 0;
    const hasTimeFor = (ms: number, isFresh = false) =>
      this.#budget.hasTimeFor(cluster, ms + (isFresh ? 0 : reservedMs));
    const next = nextJob({
      claims: this.#assigned.claims.get(cluster) ?? [],
      skips: (reproducer) => skipsReproducer(this.#request, reproducer),
      bugs: this.#assessBugs(),
      errors: ledger.errors,
      doubts: ledger.doubts,
      nights: ledger.nights,
      evidence: ledger.evidence,
      current: stored,
      cluster,
      isMain: this.#night.isMain(cluster),
      hasTimeForBugs,
      hasTimeFor,
    });
    if (next === null) return null;
    const isUsual = next.why === 'evidence' || next.why === 'new seed';
    const classic = isUsual ? this.#planClassic(cluster) : null;
    if (classic !== null) return classic;
    const { wanted, needed = [], ...job } = { durationMs: this.#chooseLengthMs(next), ...next };
    // A length that was cut to the time left must not fail by the moment that has passed since.
    if (next.bug === undefined && !this.#budget.hasTimeFor(cluster, job.durationMs - 1000))
      return null;
    const isOldRun = job.reproducer !== undefined && job.why !== 'bug';
    if (isOldRun && needsFreshRun && !hasTimeFor(next.bug ? 0 : job.durationMs)) return null;
    const claim = this.findClaim(job);
    const store = this.#request.systems.find((candidate) => candidate.cluster === cluster);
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
    const request = { ...timed, wanted: wanted ?? {}, claim, system };
    const isFresh = job.seed === undefined && job.reproducer?.file === undefined;
    const isGuided = isFresh && claim.expect === 'linearizable' && playsChains(request);
    const chains = isGuided && {
      faults: job.why === 'evidence' ? this.#spread(request.wanted, job) : request.wanted,
      cells: this.#listBugCells(job, claim),
      lane: this.#findFreeLane(),
      avoids: chooseAvoided(this.#assessBugs(), claim, this.#journal).filter(
        (kind) => !needed.includes(kind),
      ),
    };
    return this.#journal.begin({ ...timed, ...(chains && { chains }) }, wanted && request);
  }

  /** Null if no classic is due, or if its run does not fit. */
  #planClassic(cluster: Job['cluster']): Job | null {
    const turns = this.#classics.get(cluster);
    if (turns === undefined || !this.#hasFreshRun) return null;
    const isOnTop = this.#isOnTop(cluster);
    const { budgetMs, leftMs } = this.#budget;
    const roomMs = (isOnTop ? MAX_NIGHT_MS - budgetMs : leftMs) - getTraits({ cluster }).overheadMs;
    const allMs = this.#times.get(cluster)?.allMs ?? 0;
    const freeMs = isOnTop
      ? roomMs
      : Math.min(roomMs, turns.findLeftMs(this.#budget, allMs, this.#night.findShare(cluster)));
    const hasFastClock = !(FAST_CLOCK in listMissing(this.#journal.stored.night.coverage));
    const times = { freeMs, roomMs, usualMs: this.#request.durationMs };
    return freeMs > 0 ? turns.beginNext({ ...times, hasFastClock, mayReturn: !isOnTop }) : null;
  }

  /** Whether classics and new bugs come on top of the budget, which then stays with other runs. */
  #isOnTop(cluster: Job['cluster']): boolean {
    return this.#request.hasAllClassics === true && this.#night.isMain(cluster);
  }

  /** Whether a claim that should hold has had a run with a new seed tonight. */
  get #hasFreshRun(): boolean {
    const { tallies } = this.#journal.stored.night;
    const promises = this.#request.claims.filter(({ expect }) => expect === 'linearizable');
    return (
      promises.length === 0 ||
      promises.some((claim) => runsIn(tallyIn(tallies, claim) ?? emptyTally(claim)) > 0)
    );
  }

  /**
   * This run's part of the faults that a claim lacks. Other chains will bring many of them anyway.
   */
  #spread(lacking: ByKind<number>, { durationMs }: Pick<Job, 'durationMs'>): ByKind<number> {
    const claims = this.#request.claims.filter(({ expect }) => expect === 'linearizable').length;
    const runs = Math.max(1, Math.floor(this.#budget.leftMs / durationMs / claims));
    return Object.fromEntries(
      Object.entries(lacking).map(([kind, count]) => [kind, Math.ceil(Math.floor(count) / runs)]),
    );
  }

  /** The cells of the bugs and doubts that a pass of this job would speak against. */
  #listBugCells({ why }: NextJob, claim: Claim): readonly string[] {
    const bugs = this.#assessBugs().filter(
      ({ bug, state, wait }) =>
        state !== 'fixed' &&
        !isQuiet(wait) &&
        (state !== 'open' || why === 'bug') &&
        findAffectedClaims(bug, [claim]).length > 0,
    );
    const { ledger, stored } = this.#journal;
    const doubts = selectDoubts(ledger.doubts, [claim]).filter(
      ({ lastSeen }) => lastSeen !== stored.night.startedAt,
    );
    return [...bugs.map(({ bug }) => bug), ...doubts].flatMap(({ cells = [] }) => cells);
  }

  #findFreeLane(): NonNullable<ChainOrders['lane']> {
    const { shard = { index: 1, count: 1 }, clusters = 1 } = this.#request;
    const lanes = Array.from({ length: clusters }, (_, i) => i * shard.count + shard.index - 1);
    const taken = this.#journal.stored.night.running.map(({ chains }) => chains?.lane?.index);
    return {
      index: lanes.find((lane) => !taken.includes(lane)) ?? 0,
      count: shard.count * clusters,
    };
  }

  /**
   * The usual length of a claim's runs fits the fast clock. In true time, its faults may need more.
   */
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
    const claim = this.findClaim(next);
    const usualMs = next.reproducer?.durationMs ?? claim?.durationMs ?? durationMs;
    const isDrawn = why !== 'expected violation' && claim?.scenario === undefined;
    if (!isDrawn || !this.#night.mayStretch(cluster)) return usualMs;
    const promises = claims.filter(({ expect }) => expect === 'linearizable');
    // The seed's chains fit themselves into any run that has time for one crash.
    const kinds = claim?.faults ?? ['crash'];
    const neededMs = chooseDurationMs(MIN_DURATION_MS, findTrueElectionMs(systems[0]), kinds);
    return Math.max(
      next.reproducer ? usualMs : Math.min(usualMs, neededMs),
      this.#budget.stretchMs(cluster, usualMs, promises.length),
    );
  }

  async work(
    job: Job,
    claim: Claim,
    run: () => Promise<RunResult | null>,
  ): Promise<RunResult | null> {
    const { runner, budget, end } = this.#night;
    const startMs = this.#machine.nowMs();
    const kept = job.why === 'study' ? (this.#journal.findKept(job) ?? null) : null;
    const needsRun = kept === null && job.bug === undefined;
    const oldBugs = this.#journal.ledger.bugs.map(({ name }) => name);
    const result = needsRun ? await run() : null;
    // A run that was interrupted stays in the journal, and is made again when the night continues.
    if (result === null && needsRun) return null;
    const hasNewBug = this.#journal.listBugsOf(job).some(({ name }) => !oldBugs.includes(name));
    const failed =
      (result?.verdict === 'violation' ? this.#journal.findKept(job) : kept)?.run ?? null;
    const reservedMs = this.#hasFreshRun ? 0 : budget.estimateMs(job.cluster);
    const parts = { ...this.#request, journal: this.#journal, runner, budget, end, reservedMs };
    await budget.work(this.#night.findShare(job.cluster), () =>
      getStrategy(job).followUp(job, claim, failed, parts),
    );
    const times = this.#times.get(job.cluster) ?? { allMs: 0, bugMs: 0 };
    const tookMs = this.#machine.nowMs() - startMs;
    times.allMs += tookMs;
    if (job.reproducer !== undefined) times.bugMs += tookMs;
    this.#times.set(job.cluster, times);
    const turns = job.classic && this.#classics.get(job.cluster);
    if (turns) turns.spentMs += tookMs;
    if (job.classic || hasNewBug || job.why === 'study') this.#extendBudget(job.cluster, tookMs);
    if (this.#machine.nowMs() - this.#concludedMs > PAGE_INTERVAL_MS) this.#conclude();
    return result;
  }

  #extendBudget(cluster: Job['cluster'], tookMs: number): void {
    if (!this.#isOnTop(cluster)) return;
    const budgetMs = this.#budget.budgetMs + Math.round(tookMs * this.#night.findShare(cluster));
    this.#budget.budgetMs = Math.min(MAX_NIGHT_MS, budgetMs);
    this.#journal.update({ budgetMs: this.#budget.budgetMs });
    this.#request.onEstimate?.(this.#estimateMs());
  }

  review(job: Job, claim: Claim): EarlierRuns {
    const { why, reproducer, chains } = job;
    const journal = this.#journal;
    // A bug that this scenario was made for is what the run looks for.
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
        ? listKnownExits(this.#assessBugs(), job, journal)
        : undefined,
      needsPass: reproducer === undefined && why !== 'failed before' && journal.needsExample(claim),
      hasOtherBug: () => this.#assessBugs().some(hides),
    };
  }

  note(run: EndedRun): void {
    const { job, claim, result } = run;
    const isDropped = result.run !== null && isSurplus(run, this.#journal);
    if (isDropped) rmSync(join(this.#journal.folder, result.run), { recursive: true, force: true });
    const listed = this.#night.isMain(job.cluster) && this.#classics.get(job.cluster)?.list(claim);
    const tried = listed && { tried: joinTried(listed, result.tried) };
    this.#enter({ ...run, result: { ...result, ...tried, ...(isDropped && { run: null }) } });
    if (result.lateActivity) this.#reviseKinds(result.lateActivity);
    const isUsual = this.#night.isMain(job.cluster) && job.reproducer === undefined;
    const obstacle = isUsual ? this.#obstacles.note(claim.name, result) : null;
    if (obstacle !== null) this.#fail(obstacle);
  }

  /** Adds the kinds of fault that runs get because of what the trial has missed. */
  #reviseKinds(activity: NodeActivity): void {
    const {
      systems: [system],
      claims,
    } = this.#request;
    const revised = { ...system, ...system.reviseFaults?.(activity) };
    this.#journal.update({ kinds: listDrawnKinds(revised, claims) });
  }

  #enter(run: EndedRun): void {
    this.#journal.end(run, this.#budget.spent);
    this.#request.onRun(run.job, run.claim, run.result);
  }

  #fail(error: unknown): void {
    this.#failure ??= messageOf(error);
    this.#night.end.set();
  }

  findClaim({ claim, reproducer }: Pick<Job, 'claim' | 'reproducer'>): Claim | undefined {
    const { claims } = this.#request;
    if (reproducer !== undefined) return restoreClaim(claims, reproducer);
    return claims.find(({ name }) => name === claim);
  }

  /** With all runs so far. */
  get #pastNights() {
    const { stored: last, ledger } = this.#journal;
    return { last, ledger, before: this.#before, recovered: this.#recovered };
  }

  /** Brings the page and the verdict up to date. If the disk is full, the old ones stay. */
  #conclude(): NightOutcome {
    const { folder } = this.#journal;
    const pastNights = this.#pastNights;
    this.#concludedMs = this.#machine.nowMs();
    try {
      const written = writeIndex(pastNights, this.#request, this.#failure);
      const listedBugs = listBugs(pastNights, this.#request);
      this.#journal.update({ ...recordResult(written.page), listedBugs });
      return { folder, ...written };
    } catch (error) {
      this.#fail(error);
    }
    const page = makePage(pastNights, this.#request, this.#failure);
    return { folder, index: join(folder, NIGHT_PAGE), page };
  }
}
