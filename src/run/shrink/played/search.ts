import { getTraits } from '../../../contract/runtime.ts';
import type { Scenario } from '../../../nemesis/scenario/scenario.ts';
import type { FailureSite } from '../../records/results.ts';
import { listPlayed, type RecordedRun } from './played.ts';
import { replayInRounds } from './replay.ts';
import { listSimpler, listSuspects, type Suspects, weigh } from './suspects.ts';

/** How long the faults of a run last: at first, and at most. */
const FAULTS_MS = { first: 20_000, most: 160_000 };
/** A run that has time for so many failures nearly always has one, even if the search was lucky. */
const EXPECTED_FAILURES = 4;
/** So many runs measure the rate of the result: the first if time is short. */
const RUNS = { least: 3, enough: 5 };
/** The search looks for a better scenario as long as the best one fails less often. */
const GOOD_RATE = 2 / 3;
/** A pass moves a candidate back by so many places. It proves little, so it never rules one out. */
const PLACES_PER_PASS = 4;

/** More clients have more under way at a fault, and see more of what it leaves. */
const BUSY = { concurrency: 8, rate: 200 };

/** How one run of a candidate went. */
export interface Trial {
  /** `milder`: answers were wrong, but the data did not stay so. `refused`: the scenario cannot run. */
  readonly outcome: 'same' | 'milder' | 'other' | 'refused';
  /** How long its faults went on: until it failed, or until they were over. */
  readonly exposureMs: number;
  /** Its real time, with the start of its cluster. */
  readonly costMs: number;
}

/** Some faults of the failed run, and how they have done. */
export class Candidate<T extends Trial> {
  readonly faults: Suspects;
  readonly trials: T[] = [];
  /** With the runs that are still going on. */
  begun = 0;
  /** With the load that it gets. */
  readonly run: RecordedRun;

  constructor(faults: Suspects, run: RecordedRun) {
    this.faults = faults;
    this.run = run;
  }

  /** Milder failures count once it has shown the failure itself, as they do in a night. */
  get failed(): number {
    return this.count('same') === 0 ? 0 : this.count('same') + this.count('milder');
  }

  /** Failures per minute. Each further fault must double them to be worth reading. */
  get score(): number {
    // The real time of a start depends on the machine's load, and says nothing about the faults.
    const timeMs =
      this.sum('exposureMs') + this.trials.length * getTraits(this.run.config).overheadMs;
    return Math.log2(this.failed / timeMs) - weigh(this.faults);
  }

  /** Its scenario, as long as its runs so far say that it needs to fail. If time is short, it has fewer rounds. */
  makeScenario(limitMs = Infinity): Scenario {
    const exposureMs = this.sum('exposureMs');
    const neededMs =
      this.failed === 0
        ? FAULTS_MS.first + exposureMs
        : (EXPECTED_FAILURES * exposureMs) / this.failed;
    // The rate holds only for a run that has time for each failure that was counted.
    const latestMs = Math.max(
      ...this.trials.map((one) => (one.outcome === 'other' ? 0 : one.exposureMs)),
    );
    let faultsMs = Math.min(FAULTS_MS.most, Math.max(FAULTS_MS.first, neededMs, latestMs));
    for (; ; faultsMs -= 1000) {
      const scenario = replayInRounds(this.faults, this.run, faultsMs);
      if (faultsMs <= FAULTS_MS.first || (scenario.run?.durationMs ?? 0) <= limitMs)
        return scenario;
    }
  }

  count(outcome: Trial['outcome']): number {
    return this.trials.filter((one) => one.outcome === outcome).length;
  }

  sum(field: 'exposureMs' | 'costMs'): number {
    return this.trials.reduce((sum, one) => sum + one[field], 0);
  }
}

/**
 * Decides which scenario to run next, to find a few faults that often fail like a run that no seed
 * repeats. It makes no runs itself, and has a result whenever it is stopped.
 */
export class Search<T extends Trial> {
  readonly #candidates = new Map<string, Candidate<T>>();
  readonly #suspects: readonly Candidate<T>[];

  /** @param sites the suspects of several take turns */
  constructor(run: RecordedRun, sites: readonly FailureSite[]) {
    const busy = addLoad(run);
    const suspects = sites.flatMap((site) => {
      const own = new Set(
        listSuspects(listPlayed(run, site.atNs), site).map((faults) => this.#find(faults, busy)),
      );
      return [...own].map((one, place) => ({ one, place }));
    });
    // Some failures need a quiet store, so each also gets a try with the load of the failed run.
    const quiet = suspects.map(({ one, place }) => ({
      one: this.#find(one.faults, run),
      place: place + PLACES_PER_PASS,
    }));
    const all = [...suspects, ...quiet].sort((a, b) => a.place - b.place);
    this.#suspects = [...new Set(all.map(({ one }) => one))];
  }

  /** Undefined as long as none has failed. */
  get best(): Candidate<T> | undefined {
    return [...this.#candidates.values()]
      .filter(({ failed }) => failed > 0)
      .sort((a, b) => b.score - a.score)[0];
  }

  /** Whether each simpler form of the best candidate was run, and none has failed, not even more mildly. */
  get isMinimal(): boolean {
    return this.#listSimpler().every(
      ({ trials }) => trials.length > 0 && trials.every(({ outcome }) => outcome === 'other'),
    );
  }

  /**
   * The candidate for the next run, whose result belongs in its `trials`. Null if more runs would tell little.
   *
   * @param limitMs the length of a run that would take all the time that is left
   */
  begin(limitMs: number): Candidate<T> | null {
    const findSpareMs = (one: Candidate<T>) => limitMs - (one.makeScenario(0).run?.durationMs ?? 0);
    const next = this.#choose(findSpareMs) ?? null;
    if (next !== null) next.begun += 1;
    return next;
  }

  /** @param findSpareMs the time that is left after a whole run of a candidate */
  #choose(findSpareMs: (candidate: Candidate<T>) => number): Candidate<T> | undefined {
    const { best } = this;
    if (best === undefined) return this.#listOpenSuspects().find((one) => findSpareMs(one) >= 0);
    const isGood = best.failed >= GOOD_RATE * best.trials.length;
    const others = isGood ? this.#listSimpler() : [...this.#suspects, ...this.#listSimpler()];
    // Whichever is the best after that try, it must still be repeated once.
    const measuringMs = best.sum('costMs') / best.trials.length;
    const untried = others.find((one) => one.begun === 0 && findSpareMs(one) >= measuringMs);
    if (untried !== undefined && (isGood || best.begun >= RUNS.least)) return untried;
    const simpler = others.find((one) => one.begun === 0 && findSpareMs(one) >= 0);
    const isDue = best.begun < (simpler ? RUNS.least : RUNS.enough);
    return isDue && findSpareMs(best) >= 0 ? best : simpler;
  }

  #listOpenSuspects(): readonly Candidate<T>[] {
    const findPlace = (one: Candidate<T>) =>
      this.#suspects.indexOf(one) +
      PLACES_PER_PASS * (one.begun - Math.min(1, one.count('milder')));
    return this.#suspects
      .filter((one) => one.count('refused') === 0)
      .sort((a, b) => findPlace(a) - findPlace(b));
  }

  #listSimpler(): readonly Candidate<T>[] {
    const { best } = this;
    return best ? listSimpler(best.faults).map((faults) => this.#find(faults, best.run)) : [];
  }

  /** Faults that give the same scenario are one candidate. */
  #find(faults: Suspects, run: RecordedRun): Candidate<T> {
    const fresh = new Candidate<T>(faults, run);
    const key = JSON.stringify(fresh.makeScenario());
    const candidate = this.#candidates.get(key) ?? fresh;
    this.#candidates.set(key, candidate);
    return candidate;
  }
}

/** Raises a light load, unless the user has chosen it. */
function addLoad(run: RecordedRun): RecordedRun {
  const { config, scenario } = run;
  const raised = (['concurrency', 'rate'] as const)
    .filter((option) => config.drawn?.includes(option))
    .map((option) => [option, Math.max(config[option], BUSY[option])]);
  return {
    ...run,
    scenario: { ...scenario, run: { ...scenario.run, ...Object.fromEntries(raised) } },
  };
}
