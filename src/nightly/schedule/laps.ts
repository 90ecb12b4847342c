import { UsageError } from '../../base/errors.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { System } from '../../contract/system.ts';
import {
  type Cell,
  CLASSIC_ROUNDS,
  MAX_MISSES,
  makeTried,
  nameBasic,
  nameCell,
  placeClassic,
  type Tried,
} from '../../contract/tried.ts';
import { ChainOptions } from '../../nemesis/chains/chain-options.ts';
import { hasFaults, listTour } from '../../nemesis/classics/library.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { planRun } from '../../run/plan/plan.ts';
import { ClassicRefusal, guessRoundMs } from '../../run/plan/plan-classic.ts';
import type { Claim } from '../claims/claim.ts';
import { toRunOptions } from '../claims/claim-runs.ts';
import type { Journal } from '../journal.ts';
import type { Job, RunResult } from '../records.ts';

/** About how long a simulated round takes in real time. */
const SIMULATED_MS = 700;

/** A classic in the tour of one claim. */
export interface TourStop {
  readonly claim: Claim;
  readonly file: Scenario;
  /** About how long one round takes on the clock of its cluster, and in real time. */
  readonly roundMs: number;
  readonly realMs: number;
}

/** A classic whose next round belongs to tonight's lap number `lap`, counted from 0. */
export interface DueStop extends TourStop {
  readonly lap: number;
  /** Whether that would be its first round on this version. */
  readonly isNew: boolean;
}

/** The classics that the claims of a night can play in one runtime, and how far each has come. */
export class Laps {
  /** The stops of this shard, ordered by claim. */
  readonly stops: readonly TourStop[];
  readonly #system: System;
  readonly #journal: Journal;
  /** The rounds of each stop that began tonight. A failure may leave a round without a result. */
  readonly #begun = new Map<TourStop, number>();
  readonly #failedBasics = new Set<string>();
  /** For each claim by its name: all classics, as not tried. */
  readonly #listed = new Map<string, Tried>();

  constructor(system: System, claims: readonly Claim[], journal: Journal) {
    const { shard = { index: 1, count: 1 } } = journal.stored.night;
    const stops: TourStop[] = [];
    for (const claim of claims) {
      if (claim.expect !== 'linearizable' || claim.scenario !== undefined) continue;
      const cells = listTour().map((file): Cell => {
        const stop = planStop(file, claim, system);
        if (typeof stop === 'object') stops.push(stop);
        const why = typeof stop === 'string' ? stop : undefined;
        return { ...placeClassic(file.name), outcome: 'not tried', tries: 0, turn: 0, why };
      });
      this.#listed.set(claim.name, makeTried(cells));
    }
    this.stops = stops.filter((_, at) => at % shard.count === shard.index - 1);
    this.#system = system;
    this.#journal = journal;
  }

  /** All classics, marked as not tried. Each classic that the claim cannot play has a reason. */
  list(claim: Claim): Tried | undefined {
    return this.#listed.get(claim.name);
  }

  /**
   * The classics that may come next, lap by lap. Within a lap, the least recently played classic
   * comes first, so that a night starts where the last one ended. A classic that has failed on this
   * version is omitted, because it would only show its bug again.
   *
   * @param maxLaps a classic without faults has nothing to vary, and never gets more than three
   */
  listDue(maxLaps: number): readonly DueStop[] {
    const claims = new Set(this.stops.map(({ claim }) => claim));
    const tables = new Map([...claims].map((claim) => [claim, this.#journal.readTables(claim)]));
    const { running } = this.#journal.stored.night;
    const due = this.stops.flatMap((stop) => {
      const { tonight, version, ever } = tables.get(stop.claim) ?? {};
      const name = nameCell(placeClassic(stop.file.name));
      const cell = tonight?.cells[name];
      const lap = Math.max(cell?.tries ?? 0, this.#begun.get(stop) ?? 0);
      const isOver = lap >= Math.min(maxLaps, hasFaults(stop.file) ? Infinity : CLASSIC_ROUNDS);
      const { outcome, tries = 0 } = version?.cells[name] ?? {};
      if (
        isOver ||
        outcome === 'failed' ||
        isGivenUp(cell, lap) ||
        running.some((job) => hasStop(job, stop))
      )
        return [];
      return { ...stop, lap, isNew: lap + tries === 0, turn: ever?.cells[name]?.turn ?? 0 };
    });
    return due.sort(
      (a, b) => a.lap - b.lap || Number(b.isNew) - Number(a.isNew) || a.turn - b.turn,
    );
  }

  /** Whether a classic can be played without these kinds of fault. */
  canAvoid({ claim, file }: TourStop, avoided: readonly FaultKind[]): boolean {
    const kinds = claim.faults ?? drawableFaults(this.#system);
    const faults = kinds.filter((kind) => !avoided.includes(kind));
    return typeof planStop(file, { ...claim, faults }, this.#system) === 'object';
  }

  /**
   * Counts the rounds that a run has begun, up to the one that failed. If the run began no round,
   * its first classic is skipped in this lap, so that the tour always moves on. A run that ended
   * because a basic failed for the first time skips nothing.
   */
  noteEnded(job: Job, { chains = [], tried }: Pick<RunResult, 'chains' | 'tried'>): void {
    const failed = chains.findIndex(({ outcome }) => outcome === 'failed');
    const counted = failed === -1 ? chains : chains.slice(0, failed + 1);
    const names = counted.flatMap(({ classic }) => classic ?? []);
    const basics = this.#failedBasics.size;
    for (const cell of Object.values(tried?.cells ?? {}))
      if (cell.grid === 'single' && cell.outcome === 'failed')
        this.#failedBasics.add(`${job.claim}: ${nameBasic(cell)}`);
    const hasMovedOn = names.length > 0 || this.#failedBasics.size > basics;
    const begun = hasMovedOn ? names : (job.tour?.classics.slice(0, 1) ?? []);
    for (const stop of this.stops)
      if (hasStop(job, stop) && begun.includes(stop.file.name))
        this.#begun.set(stop, (this.#begun.get(stop) ?? 0) + 1);
  }
}

/**
 * Whether tonight has shown that a classic never reaches its situation. A classic with blind rounds
 * is not given up, because they find bugs too.
 */
function isGivenUp(cell: Cell | undefined, lap: number): boolean {
  const { outcome = 'not tried', why } = cell ?? {};
  if (outcome === 'passed' || outcome === 'blind') return false;
  return (outcome === 'not tried' && why !== undefined) || lap >= MAX_MISSES;
}

function hasStop(job: Job, { claim, file }: TourStop): boolean {
  return job.claim === claim.name && job.tour?.classics.includes(file.name) === true;
}

/** Returns the reason instead of a stop if the claim cannot play the classic. */
function planStop(file: Scenario, claim: Claim, system: System): TourStop | string {
  try {
    const faults = claim.faults ?? drawableFaults(system);
    const options = { ...toRunOptions(claim), scenario: file, faults };
    const { chains } = planRun({ seed: 1, system, ...options }).scenario;
    const played = chains?.classic?.file;
    const roundMs = played ? guessRoundMs(played, new ChainOptions(chains, system)) : 0;
    return {
      claim,
      file,
      roundMs,
      realMs: getTraits(system).hasVirtualTime ? SIMULATED_MS : roundMs,
    };
  } catch (error) {
    if (error instanceof ClassicRefusal) return error.obstacle;
    // The usual runs of the claim report what is wrong with it.
    if (error instanceof UsageError) return 'needs a claim that can run';
    throw error;
  }
}
