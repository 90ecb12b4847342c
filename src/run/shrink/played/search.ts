import type { ChainResult } from '../../../nemesis/chains/chain-record.ts';
import { getKind } from '../../../nemesis/faults/list.ts';
import type { Scenario } from '../../../nemesis/scenario/scenario.ts';
import { MIN_DURATION_MS, planPhases } from '../../plan/phases.ts';
import { writeChain } from './flat-chain.ts';
import { isOnce, listNextSimpler, listParts, measureSize, type ScenarioGuess } from './guesses.ts';
import type { SizedScenario } from './replay.ts';
import { MIN_ROUNDS, measureTryMs, playInTurn, repeatGuess } from './try-scenarios.ts';

/** How long the faults of a run last, at least and at most. */
const FAULTS_MS = { least: 20_000, most: 160_000 };
/** A part gets as many tries as the best guess would need to fail this many times. */
const EXPECTED_FAILURES = 3;
/** The chance that a run of a guess has too few rounds to fail. */
const MISS = 0.02;
/** How many runs measure the result's failure rate: `least` if time is short. */
const RUNS = { least: 2, enough: 5 };
/**
 * Whether data stay wrong is a matter of chance, so a guess with only milder failures gets this
 * many runs to show lasting wrong data.
 */
const MILD_RUNS = 3;
/**
 * The first list of guesses gets this much time to itself. In the long run, each list gets half as
 * much time as the list before it.
 */
const HEAD_START_MS = 60_000;
/** A guess that has caused a different failure skips this many turns. */
const SETBACK = 2;

/** How one run of the search went. */
export interface AttemptResult {
  /**
   * `milder`: answers were wrong, but the data were not seen to stay so. `refused`: the scenario
   * cannot run.
   */
  readonly outcome: 'same' | 'milder' | 'other' | 'passed' | 'refused';
  /** The rounds of a single guess, up to its failure. */
  readonly tries: number;
  /** The results of several guesses. */
  readonly chains: readonly Pick<ChainResult, 'outcome' | 'isSuspect' | 'isReadBack'>[];
  /** Whether its failure has shown only after the last fault. */
  readonly isLate?: boolean;
  /** Its real time, with the start of its cluster. */
  readonly costMs: number;
}

/** A guess, and the results of trying it. */
export class TriedGuess<T extends AttemptResult> {
  readonly guess: ScenarioGuess;
  readonly tryMs: number;
  /** The runs that had no other guess. */
  readonly runs: T[] = [];
  /** How many such runs have begun. */
  begun = 0;
  /** The number of tries that did not show this failure, and of tries still in progress. */
  passes = 0;
  pending = 0;
  /** The index of the list that the guess is in, and how many turns the guess skips. */
  list = 0;
  delay = 0;
  /**
   * How often the guess was blamed in a run with other guesses, and whether a fresh cluster must
   * still confirm that.
   */
  hits = 0;
  needsConfirmation = false;
  /** Whether it needs a cluster of its own. */
  isAlone: boolean;
  readonly #showsLate: boolean;

  /** @param showsLate as in `SearchOptions` */
  constructor(guess: ScenarioGuess, showsLate: boolean) {
    this.guess = guess;
    this.#showsLate = showsLate;
    this.tryMs = measureTryMs(guess);
    this.isAlone = guess.faults.length === 0 || isOnce(guess);
  }

  /** The kinds of its faults, in order. */
  get kinds(): readonly string[] {
    return this.guess.faults.map(({ fault }) => getKind(fault));
  }

  /** Milder failures count once the guess has shown the original failure, as in a night. */
  get failed(): number {
    return this.count('same') === 0 ? 0 : this.count('same') + this.count('milder');
  }

  get triesPerFailure(): number {
    const tries = this.runs.reduce((sum, run) => sum + Math.max(1, run.tries), 0);
    return this.failed > 0 ? tries / this.failed : 1 + this.passes / Math.max(1, this.hits);
  }

  /**
   * The scenario of this guess alone, with enough rounds to fail. The measured rate holds only if
   * the scenario is long enough for each failure that was counted.
   */
  makeScenario(limitMs = Infinity): SizedScenario {
    const failures = this.runs.filter(({ outcome }) => outcome === 'same' || outcome === 'milder');
    // The failures may have been luck, so one more pass is assumed.
    const rate = 1 / (this.triesPerFailure + 1 / Math.max(1, this.failed));
    // A failure at the end of a run comes after all rounds, and does not show which were needed.
    const wanted = this.#showsLate
      ? EXPECTED_FAILURES * (1 + this.passes / Math.max(1, this.hits + this.failed))
      : Math.log(MISS) / Math.log1p(-rate);
    const tries = Math.max(wanted, ...failures.map((failure) => failure.tries));
    const faultsMs = Math.max(FAULTS_MS.least, tries * this.tryMs);
    return repeatGuess(this.guess, Math.min(FAULTS_MS.most, faultsMs, toFaultsMs(limitMs)));
  }

  blame(): void {
    this.hits += 1;
    this.needsConfirmation = true;
  }

  count(outcome: AttemptResult['outcome']): number {
    return this.runs.filter((run) => run.outcome === outcome).length;
  }
}

/** One run that the search asks for. */
export interface ShrinkAttempt<T extends AttemptResult> {
  readonly scenario: Scenario;
  /** The guess of each chain, or the only one. */
  readonly candidates: readonly TriedGuess<T>[];
  readonly isAlone: boolean;
}

/** What a search knows beforehand. */
interface SearchOptions {
  /** The result of an earlier search, and the passes of its parts by their names. */
  readonly earlier?:
    | { readonly guess: ScenarioGuess; readonly passes: Readonly<Record<string, number>> }
    | undefined;
  /** Whether the failure may show only at the end of a run. */
  readonly showsLate?: boolean;
}

/**
 * Looks for the smallest guess that fails like a run which no seed reproduces. Guesses take turns
 * on one cluster, and a blamed guess counts once it has also failed alone on a fresh cluster. Then
 * its parts take turns. The search makes no runs itself, and can be stopped at any time with its
 * result so far.
 */
export class ShrinkSearch<T extends AttemptResult> {
  readonly #candidates = new Map<string, TriedGuess<T>>();
  readonly #guesses: readonly TriedGuess<T>[];
  readonly #parts = new Map<TriedGuess<T>, readonly TriedGuess<T>[]>();
  readonly #showsLate: boolean;
  readonly #known: Readonly<Record<string, number>>;
  /** The guess that most likely caused the latest failure in a run of several guesses. */
  #likeliest: TriedGuess<T> | undefined;

  /** @param lists as `listGuesses` returns them */
  constructor(
    lists: readonly (readonly ScenarioGuess[])[],
    { earlier, showsLate = false }: SearchOptions = {},
  ) {
    this.#showsLate = showsLate;
    this.#known = earlier?.passes ?? {};
    const guesses = earlier ? [earlier.guess] : lists.flat();
    this.#guesses = [...new Set(guesses.map((guess) => this.#find(guess)))];
    for (const [at, list] of [...lists.entries()].reverse())
      for (const guess of list) this.#find(guess).list = at;
    if (earlier) this.#find(earlier.guess).blame();
  }

  /** The smallest guess that has failed alone. Undefined until one has. */
  get best(): TriedGuess<T> | undefined {
    return [...this.#candidates.values()]
      .filter(({ failed }) => failed > 0)
      .sort((a, b) => measureSize(a.guess) - measureSize(b.guess))[0];
  }

  /**
   * Whether the best guess has had enough tries without each of its faults, and none of those tries
   * has failed, even with a milder failure.
   */
  get isMinimal(): boolean {
    const { best } = this;
    const isCleared = (candidate: TriedGuess<T>) =>
      candidate.passes >= this.#countNeeded(candidate) &&
      !candidate.needsConfirmation &&
      candidate.count('milder') === 0;
    return (
      best !== undefined &&
      listNextSimpler(best.guess).every((guess) => isCleared(this.#find(guess)))
    );
  }

  /**
   * How often the parts of the best guess have passed, for a later search. If several parts have
   * the same name, the lowest count is kept.
   */
  get passes(): Readonly<Record<string, number>> {
    const parts = this.#listOpen().toSorted((a, b) => b.passes - a.passes);
    return Object.fromEntries(parts.map((part) => [nameForm(part), part.passes]));
  }

  /**
   * Returns the next run, whose result must be passed to `end`. Null if more runs would tell
   * little.
   *
   * @param limitMs the length of a run that would take all the time that is left
   */
  begin(limitMs: number): ShrinkAttempt<T> | null {
    const { best } = this;
    const open = this.#listOpen().filter((candidate) => candidate.count('refused') === 0);
    const hits = open.filter(({ needsConfirmation }) => needsConfirmation);
    const round = open.find(({ guess, begun }) => guess.isRound && begun === 0 && !best);
    const hit = hits.find((candidate) => candidate === this.#likeliest) ?? hits[0] ?? round;
    const runMs = best ? best.runs.reduce((sum, run) => sum + run.costMs, 0) / best.runs.length : 0;
    const measuringMs = runMs * Math.max(0, RUNS.least - (best?.begun ?? 0));
    const due = open.filter(
      (candidate) => candidate.passes + candidate.pending < this.#countNeeded(candidate),
    );
    return (
      (hit && this.#beginAlone(hit, limitMs)) ??
      this.#beginTurns(due, limitMs - measuringMs) ??
      (best && best.begun < RUNS.enough ? this.#beginAlone(best, limitMs) : null)
    );
  }

  /** @param trial null if its cluster did not start, which says nothing about its guesses */
  end({ candidates, isAlone }: ShrinkAttempt<T>, trial: T | null): void {
    for (const candidate of candidates) candidate.pending -= 1;
    const [only] = candidates;
    if (isAlone && only !== undefined) {
      if (trial === null) only.begun -= 1;
      else only.runs.push(trial);
      only.needsConfirmation =
        trial === null || (trial.outcome === 'milder' && only.runs.length < MILD_RUNS);
      if (trial?.outcome === 'passed' || trial?.outcome === 'other')
        only.passes += trial.tries || 1;
      return;
    }
    if (trial === null) return;
    const played = trial.chains.flatMap((chain, at) => {
      const candidate = candidates[at];
      return candidate ? { ...chain, candidate } : [];
    });
    const cleared = played.filter(({ outcome }) => outcome !== 'failed' && outcome !== 'not tried');
    for (const { candidate } of cleared) candidate.passes += 1;
    const blamed = findBlamed({ candidates }, trial);
    const killer = played.find(({ outcome }) => outcome === 'failed')?.candidate;
    if (trial.outcome === 'same' || trial.outcome === 'milder') {
      // The store has failed before the first guess.
      const calm = played.length === 0 && only ? [this.#find({ ...only.guess, faults: [] })] : [];
      const last = played.findLast(({ isSuspect }) => isSuspect)?.candidate;
      // If nothing was checked in between, the first guess alone may be the cause.
      for (const candidate of new Set([...calm, killer, trial.isLate ? only : last]))
        candidate?.blame();
      this.#likeliest = blamed;
    } else if (trial.outcome === 'other' && blamed) {
      blamed.passes += 1;
      blamed.delay += SETBACK;
    } else if (trial.outcome !== 'passed' && cleared.length === 0) {
      // Something keeps these guesses from sharing a cluster.
      for (const candidate of candidates) candidate.isAlone = true;
    }
  }

  /** The guesses still worth trying. A guess without faults may be blamed at any time. */
  #listOpen(): readonly TriedGuess<T>[] {
    const { best } = this;
    const calm = [...this.#candidates.values()].filter(
      (candidate) =>
        candidate !== best && candidate.guess.faults.length === 0 && candidate.hits > 0,
    );
    if (best === undefined) return [...new Set([...calm, ...this.#guesses])];
    const parts = this.#parts.get(best) ?? listParts(best.guess).map((part) => this.#find(part));
    if (!this.#parts.has(best)) for (const part of parts) part.list = 0;
    this.#parts.set(best, parts);
    return [...new Set([...calm, ...parts])].filter((candidate) => candidate !== best);
  }

  /** How many passes rule a guess out. No number is enough until some guess has failed. */
  #countNeeded({ guess }: TriedGuess<T>): number {
    const { best } = this;
    if (best === undefined) return Infinity;
    // Each try without faults costs a cluster, and all other tries include time without faults.
    if (guess.faults.length === 0) return 1;
    return Math.ceil((isOnce(guess) ? 1 : EXPECTED_FAILURES) * best.triesPerFailure);
  }

  #beginAlone(candidate: TriedGuess<T>, limitMs: number): ShrinkAttempt<T> | null {
    const scenario = candidate.makeScenario(limitMs);
    if (scenario.run.durationMs > limitMs) return null;
    candidate.begun += 1;
    candidate.pending += 1;
    candidate.needsConfirmation = false;
    return { scenario, candidates: [candidate], isAlone: true };
  }

  /**
   * Picks from the list that is furthest behind its share of time, and from that list the guess
   * with the fewest tries. Half of the time is left for confirming a blamed guess.
   */
  #beginTurns(due: readonly TriedGuess<T>[], limitMs: number): ShrinkAttempt<T> | null {
    // A failure at the end of a run may come from any of its guesses. So such runs begin short, and
    // grow.
    const triedMs = due.reduce((sum, candidate) => sum + candidate.passes * candidate.tryMs, 0);
    const wantedMs = this.#showsLate && !this.best ? Math.max(FAULTS_MS.least, triedMs) : Infinity;
    const maxMs = Math.min(wantedMs, FAULTS_MS.most, toFaultsMs(limitMs) / 2);
    const pickNext = (some: readonly TriedGuess<T>[]) => {
      const usedMs: number[] = [];
      for (const { list, passes, pending, tryMs } of due)
        usedMs[list] = (usedMs[list] ?? HEAD_START_MS) + (passes + pending) * tryMs;
      const rank = ({ list }: TriedGuess<T>) => (usedMs[list] ?? 0) * 2 ** list;
      return some.toSorted((a, b) => rank(a) - rank(b) || countTurns(a) - countTurns(b))[0];
    };
    const first = pickNext(due.filter(({ tryMs }) => MIN_ROUNDS * tryMs <= toFaultsMs(limitMs)));
    if (first === undefined) return null;
    if (first.isAlone || first.tryMs > maxMs || due.length === 1)
      return this.#beginAlone(first, limitMs);
    const sharing = due.filter(
      (candidate) => !candidate.isAlone && candidate.guess.run === first.guess.run,
    );
    const candidates: TriedGuess<T>[] = [];
    let faultsMs = 0;
    const fits = (candidate: TriedGuess<T>) =>
      faultsMs + candidate.tryMs <= maxMs &&
      candidate.passes + candidate.pending < this.#countNeeded(candidate);
    for (let next: typeof first | undefined = first; next; next = pickNext(sharing.filter(fits))) {
      next.pending += 1;
      faultsMs += next.tryMs;
      candidates.push(next);
    }
    const guesses = candidates.map(({ guess }) => guess);
    // The last guess must not be cut off.
    const scenario = playInTurn(guesses, first.guess.run, faultsMs + first.tryMs);
    return { scenario, candidates, isAlone: false };
  }

  /** Guesses that give the same steps are one candidate. */
  #find(guess: ScenarioGuess): TriedGuess<T> {
    const key = JSON.stringify([writeChain(guess).steps, guess.run.scenario.run]);
    const known = this.#candidates.get(key);
    if (known !== undefined) return known;
    const candidate = new TriedGuess<T>(guess, this.#showsLate);
    candidate.passes = this.#known[nameForm(candidate)] ?? 0;
    this.#candidates.set(key, candidate);
    return candidate;
  }
}

/**
 * The guess that most likely caused the failure of a run. A guess whose data were read back before
 * the next guess began is unlikely to be the cause.
 */
export function findBlamed<T extends AttemptResult>(
  { candidates }: Pick<ShrinkAttempt<T>, 'candidates'>,
  { chains, isLate }: AttemptResult,
): TriedGuess<T> | undefined {
  const failed = chains.findIndex(
    ({ outcome, isReadBack }) => outcome === 'failed' && (isLate || !isReadBack),
  );
  return candidates[failed >= 0 ? failed : chains.findLastIndex(({ isSuspect }) => isSuspect)];
}

function countTurns({ passes, pending, delay }: TriedGuess<AttemptResult>): number {
  return passes + pending + delay;
}

/** What a guess is called without its times and nodes, which differ from run to run. */
function nameForm({ kinds, guess }: TriedGuess<AttemptResult>): string {
  const name = kinds.join(' + ') || 'no faults';
  return `${name}, size ${measureSize(guess)}${guess.hasOwnLoad ? '' : ', usual load'}`;
}

/** The time for faults in a run of at most this length. */
function toFaultsMs(durationMs: number): number {
  if (durationMs < MIN_DURATION_MS) return 0;
  return planPhases(1000 * Math.floor(Math.min(durationMs, 3_600_000) / 1000)).faultsMs;
}
