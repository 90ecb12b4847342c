import { UsageError } from '../../base/errors.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { System } from '../../contract/system.ts';
import {
  type Cell,
  CLASSIC_ROUNDS,
  MAX_MISSES,
  makeTried,
  nameCell,
  placeClassic,
  type Tried,
} from '../../contract/tried.ts';
import { listClassics } from '../../nemesis/classics/library.ts';
import { faultActions, type Scenario } from '../../nemesis/scenario/scenario.ts';
import { MIN_DURATION_MS } from '../../run/plan/phases.ts';
import { planRun } from '../../run/plan/plan.ts';
import { ClassicRefusal, guessRoundsMs } from '../../run/plan/plan-classic.ts';
import type { NightBudget } from '../budget.ts';
import type { Claim } from '../claims/claim.ts';
import { toClassicOptions } from '../claims/read-claims.ts';
import type { Journal } from '../journal.ts';
import type { NextJob } from '../records.ts';
import type { AssessedClaim } from '../state/night-state.ts';

/** The part of a chosen budget that classics get. */
const CLASSIC_SHARE = 1 / 3;
const SHORT_NIGHT_MS = 600_000;
/** A classic whose runs end before its rounds do is given up for the night after so many. */
const MAX_RUNS = 2;
/** About how long a simulated run of a classic takes. */
const SIMULATED_MS = 2000;

/** A run that plays one classic for one claim. */
interface ClassicRun {
  readonly claim: Claim;
  readonly name: string;
  /** Without faults, the seed has nothing to vary, so it is played once a night. */
  readonly hasFaults: boolean;
  /** On the clock of its cluster: the longest that it may take, and about how long it will. */
  readonly limitMs: number;
  readonly roundsMs: number;
  /** In real time, with its start and its end. */
  readonly expectedMs: number;
}

/** What a night offers to its next classic. */
interface ClassicSlot {
  /** The real time that the run should take at most, and the time that it may take. */
  readonly freeMs: number;
  readonly roomMs: number;
  /** The length of the night's other runs. */
  readonly usualMs: number;
  /** False if the store has turned out not to follow a fast clock. */
  readonly hasFastClock: boolean;
  /** Whether a classic that has had its rounds tonight gets more. */
  readonly mayReturn: boolean;
}

/** The classics that the claims of a night can play in one runtime, and whose turn it is. */
export class ClassicTurns {
  /** The real time that their runs have taken. */
  spentMs = 0;
  readonly #system: System;
  readonly #claims: readonly Claim[];
  readonly #journal: Journal;
  readonly #runs: ClassicRun[] = [];
  /** How often each has begun tonight. */
  readonly #begun = new Map<ClassicRun, number>();
  /** For each claim by its name: all classics, as not tried. */
  readonly #listed = new Map<string, Tried>();

  constructor(system: System, claims: readonly Claim[], journal: Journal) {
    this.#system = system;
    this.#claims = claims;
    this.#journal = journal;
    for (const claim of claims) {
      if (claim.expect !== 'linearizable' || claim.scenario !== undefined) continue;
      const cells = listClassics().map((file): Cell => {
        const run = planClassicRun(file, claim, system);
        if (typeof run === 'object') this.#runs.push(run);
        const why = typeof run === 'string' ? run : undefined;
        return { ...placeClassic(file.name), outcome: 'not tried', tries: 0, turn: 0, why };
      });
      this.#listed.set(claim.name, makeTried(cells));
    }
  }

  /** All classics as not tried, with the reasons of those that a claim cannot play. */
  list(claim: Claim): Tried | undefined {
    return this.#listed.get(claim.name);
  }

  /**
   * The runs that may come next, the most urgent first: those that tonight has had least, and of
   * these the one that was played longest ago. Shards prefer different ones.
   */
  listDue(mayReturn: boolean): readonly ClassicRun[] {
    const { shard = { index: 1, count: 1 } } = this.#journal.stored.night;
    const claims = new Set(this.#runs.map(({ claim }) => claim));
    const tables = new Map([...claims].map((claim) => [claim, this.#journal.readTables(claim)]));
    const due = this.#runs.flatMap((run, at) => {
      const { tonight, ever } = tables.get(run.claim) ?? {};
      const name = nameCell(placeClassic(run.name));
      const { outcome, tries = 0, rounds = 0 } = tonight?.cells[name] ?? {};
      const begun = this.#begun.get(run) ?? 0;
      // Blind rounds find bugs too.
      const isHopeless =
        rounds === 0 && outcome !== 'blind' && (tries >= MAX_MISSES || begun >= MAX_RUNS);
      const hasHadAll =
        rounds >= CLASSIC_ROUNDS || tries - rounds >= MAX_MISSES || begun >= MAX_RUNS;
      if (outcome === 'failed' || isHopeless || (hasHadAll && !(mayReturn && run.hasFaults)))
        return [];
      const isOthers = at % shard.count !== shard.index - 1;
      const turn = ever?.cells[name]?.turn ?? 0;
      return { run, runs: Math.max(begun, Math.sign(tries)), isOthers, turn };
    });
    return due
      .filter(({ run }) => !this.#isRunning(run))
      .sort(
        (a, b) =>
          a.runs - b.runs ||
          Number(a.isOthers) - Number(b.isOthers) ||
          a.turn - b.turn ||
          a.run.roundsMs - b.run.roundsMs,
      )
      .map(({ run }) => run);
  }

  /**
   * What is left of their share of the budget; 0 while it is the turn of the other runs. A claim
   * that lacks evidence gets the other part of the budget first, and more if it can pass tonight.
   *
   * @param allMs the real time that all runs in this runtime have taken
   * @param runShare the part of the machine's time that belongs to one run
   */
  findLeftMs(
    claims: readonly AssessedClaim[],
    { budgetMs, leftMs }: NightBudget,
    allMs: number,
    runShare: number,
  ): number {
    const shareMs = CLASSIC_SHARE * budgetMs;
    if (2 * this.spentMs >= allMs) return 0;
    // A short night may lack a fault only because its turn has not come.
    const isShort = budgetMs < SHORT_NIGHT_MS;
    const comesFirst = ({ claim, status }: AssessedClaim) => {
      const { progress, lacks, leftMs: neededMs } = status;
      // The estimate is rough, so a claim gets its chance even if it seems to need twice the time.
      const mayPass = lacks !== null && (neededMs === null ? isShort : neededMs <= 2 * leftMs);
      return claim.expect === 'linearizable' && progress < 1 && (leftMs > shareMs || mayPass);
    };
    const own = claims.filter(({ claim }) => this.#claims.some(({ name }) => name === claim.name));
    return own.some(comesFirst) ? 0 : shareMs - this.spentMs * (runShare || 1);
  }

  /** The job of the most urgent run that fits. Null if there is none. */
  planNext({ freeMs, roomMs, usualMs, hasFastClock, mayReturn }: ClassicSlot): NextJob | null {
    const { cluster, speed = 1 } = this.#system;
    const factor = hasFastClock ? 1 : speed;
    const run = this.listDue(mayReturn).find(({ expectedMs }) => factor * expectedMs <= freeMs);
    if (run === undefined) return null;
    const { claim, name } = run;
    const { hasVirtualTime } = getTraits({ cluster });
    const longestMs = Math.min(factor * run.limitMs, hasVirtualTime ? Infinity : roomMs);
    return {
      claim: claim.name,
      cluster,
      why: 'new seed',
      durationMs: claim.durationMs ?? usualMs,
      ...(factor > 1 && { speed: 1 }),
      classic: { name, limitMs: Math.max(MIN_DURATION_MS, 1000 * Math.floor(longestMs / 1000)) },
      chains: { faults: {}, cells: [] },
    };
  }

  /** Counts a job, if it plays a classic. */
  noteBegun(job: NextJob): void {
    const run = this.#runs.find((other) => isJobOf(other, job));
    if (run) this.#begun.set(run, (this.#begun.get(run) ?? 0) + 1);
  }

  #isRunning(run: ClassicRun): boolean {
    return this.#journal.stored.night.running.some((job) => isJobOf(run, job));
  }
}

function isJobOf({ claim, name }: ClassicRun, job: NextJob): boolean {
  return job.claim === claim.name && job.classic?.name === name;
}

/** Returns the reason if the claim cannot play it. */
function planClassicRun(file: Scenario, claim: Claim, system: System): ClassicRun | string {
  try {
    const options = toClassicOptions(claim, system, file);
    const { config, scenario } = planRun({ seed: 1, system, ...options });
    const { hasVirtualTime, overheadMs } = getTraits(system);
    const roundsMs = scenario.chains ? guessRoundsMs(scenario.chains, system) : 0;
    const expectedMs = hasVirtualTime ? SIMULATED_MS : roundsMs + overheadMs / 2;
    const hasFaults = faultActions(file).length > 0;
    return { claim, name: file.name, hasFaults, limitMs: config.durationMs, roundsMs, expectedMs };
  } catch (error) {
    if (error instanceof ClassicRefusal) return error.obstacle;
    // The usual runs of the claim report what is wrong with it.
    if (error instanceof UsageError) return 'needs a claim that can run';
    throw error;
  }
}
