import type { ClockKind } from './core/history/operation.ts';
import { type History, paired } from './core/history/operations.ts';
import type { Paired } from './core/history/paired.ts';
import { listReadings } from './core/models/answer-readings.ts';
import { modelOf } from './core/models/index.ts';
import type { Model } from './core/models/model.ts';
import type { Engine } from './faster/engines/engine.ts';
import { engines } from './faster/engines/index.ts';
import type { InfoOperations } from './faster/timeouts/schedule.ts';
import type { Recorder } from './in-your-tests/recorder/recorder.ts';
import type { Omissions } from './in-your-tests/recorder/recording.ts';
import { Memory } from './memory.ts';
import type { CheckResult, CheckVerdict, Counterexample, PartitionResult } from './result.ts';
import { rememberModel } from './verdict/model-states/checked-model.ts';
import { ObjectChecks, type WorkerResults } from './verdict/partition/object-checks.ts';
import { indexPartitions } from './verdict/partition/partition.ts';

/** The options of `check`. If it runs out of time or memory, the verdict is `inconclusive`. */
export interface CheckOptions {
  /** The time limit of the whole check. Default: {@link DEFAULT_TIME_LIMIT_MS}. */
  readonly timeLimitMs?: number;
  /**
   * The memory limit of all searches together. The history itself does not count. Default:
   * {@link DEFAULT_MEMORY_LIMIT_BYTES}.
   */
  readonly memoryLimitBytes?: number;
  /**
   * The engines to try first, in this order. An engine is a fast algorithm for one kind of object,
   * such as a register. If no engine can decide, the general search over orders of operations does.
   * Default: all engines. Pass an empty list to use only the search. Engines are asked only about
   * the built-in models, never about a custom one.
   */
  readonly engines?: readonly Engine[];
  /**
   * Whether to stop at the first violation. Objects that are not decided by then are
   * `inconclusive`. Default: true.
   */
  readonly stopAtViolation?: boolean;
  /**
   * How long to spend on minimizing counterexamples. This time counts toward the time limit.
   * Default: 2 seconds. With 0, a counterexample usually has far more operations than necessary,
   * but it reports the same violating operation.
   */
  readonly minimizingMs?: number;
  /**
   * Assume that an operation which timed out takes effect at most this long after its `info` event,
   * or never. A violation that rests on this says so. It needs a history with times. Default: no
   * limit.
   */
  readonly maxLatenessMs?: number;
  /** The clock for the time limit. Default: `performance.now`. */
  readonly nowMs?: () => number;
}

/** The options of `check`, plus a way to yield to the event loop. */
export interface CheckAsyncOptions extends CheckOptions {
  /** Called every few milliseconds, to let other code run. Default: a timer of 0 ms. */
  readonly pause?: () => Promise<void>;
}

/** A minute. */
export const DEFAULT_TIME_LIMIT_MS = 60_000;
/** One GiB. */
export const DEFAULT_MEMORY_LIMIT_BYTES: number = 1024 ** 3;
export const DEFAULT_MINIMIZING_MS = 2_000;

/** `checkAsync` yields to the event loop at this interval. */
const TURN_MS = 10;
const NO_TIMES: InfoOperations['givenUpAt'] = new Map();

/**
 * Checks whether a history is linearizable.
 *
 * Each object (usually one key) is checked separately. The objects take turns, so one hard object
 * does not hide a violation in another.
 *
 * Every linearization is verified by replaying it on the model. Every violation that an engine
 * finds is verified by the search, or by arithmetic.
 *
 * @param model a model or the name of one
 * @throws HistoryError if the history contradicts itself, the format or the model
 * @throws ModelError if a custom model breaks a rule or throws
 * @throws RangeError if there is no model with this name, or `maxLatenessMs` cannot apply
 */
export function check(
  history: History,
  model: string | Model,
  options: CheckOptions = {},
): CheckResult {
  const readings = new ReadingChecks(history, model, options);
  for (const objects of readings) {
    for (const _ of objects.steps());
    readings.finish(objects);
  }
  return readings.result;
}

/**
 * Like `check`, but lets the event loop run every few milliseconds during the search. The other
 * phases still block it. Pairing the events of a million operations takes less than a second.
 * Minimizing a counterexample takes up to two seconds.
 *
 * @throws the same errors as `check`, as a rejected promise
 */
export async function checkAsync(
  history: History,
  model: string | Model,
  options: CheckAsyncOptions = {},
): Promise<CheckResult> {
  const pause = options.pause ?? zeroTimer;
  const nowMs = options.nowMs ?? (() => globalThis.performance.now());
  const readings = new ReadingChecks(history, model, options);
  let turnEndMs = nowMs() + TURN_MS;
  for (const objects of readings) {
    for (const _ of objects.steps()) {
      if (nowMs() < turnEndMs) continue;
      await pause();
      turnEndMs = nowMs() + TURN_MS;
    }
    readings.finish(objects);
  }
  return readings.result;
}

/**
 * Checks each way to read the answers of a history, under one deadline, until one is valid. Most
 * histories have only one. The caller iterates, runs the `steps()` of each item, and passes the
 * item to `finish`. Throws the same errors as `check`.
 * @internal
 */
export class ReadingChecks {
  readonly clock: ClockKind;
  readonly #model: Model;
  readonly #options: CheckOptions;
  readonly #startMs: number;
  readonly #history: Paired;
  readonly #omissions: Omissions;
  readonly #lacksChanges: boolean;
  readonly #results: CheckResult[] = [];

  constructor(history: History, model: string | Model, options: CheckOptions) {
    this.#startMs = readClock(options);
    this.#options = options;
    this.#model = typeof model === 'string' ? modelOf(model) : model;
    const recording = isRecorder(history) ? history.selectFor(this.#model) : undefined;
    this.#history = paired(recording?.events ?? history);
    this.#omissions = recording?.omissions ?? {};
    this.#lacksChanges = recording?.lacksChanges === true;
    this.clock = this.#history.clock;
  }

  *[Symbol.iterator](): Generator<ObjectChecks> {
    for (const reading of listReadings(this.#history, this.#model)) {
      if (this.#results.at(-1)?.verdict === 'valid') return;
      yield beginCheck(reading, this.#model, this.#options, this.#startMs);
    }
  }

  /** @param elsewhere the results of the objects that were checked in worker threads */
  finish(objects: ObjectChecks, elsewhere?: WorkerResults): void {
    this.#results.push(combineResults(objects, elsewhere));
  }

  /** The best result. If every reading has a violation, that is the one which fails last. */
  get result(): CheckResult {
    const best = this.#results.reduce((a, b) =>
      b.verdict === 'valid' || this.#failsAt(b) > this.#failsAt(a) ? b : a,
    );
    const { durationMs } = this.#results.at(-1) ?? best;
    const result = { ...best, ...this.#omissions, durationMs };
    if (!this.#lacksChanges) return result;
    return { ...result, verdict: 'inconclusive', counterexample: null, exhausted: NO_CHANGES };
  }

  #failsAt({ counterexample }: CheckResult): number {
    if (counterexample === null) return Number.POSITIVE_INFINITY;
    const { ids, returnsAt } = this.#history.table;
    return returnsAt[ids.indexOf(counterexample.violatingOperation)] as number;
  }
}

/**
 * Splits a history into objects (usually one per key), without checking them yet. The caller then
 * runs `steps()` on the result, and calls `combineResults`. Throws the same errors as `check`.
 *
 * @param startMs when the time limit began
 */
export function beginCheck(
  history: History,
  model: string | Model,
  options: CheckOptions,
  startMs: number = readClock(options),
): ObjectChecks {
  const nowMs = options.nowMs ?? (() => globalThis.performance.now());
  const known = modelOf(model);
  const memory = new Memory(options.memoryLimitBytes ?? DEFAULT_MEMORY_LIMIT_BYTES);
  const operations = paired(history);
  const timeouts = describeTimeouts(operations, options.maxLatenessMs);
  const context = { model: known, memory, engines: options.engines ?? engines, timeouts };
  return new ObjectChecks(indexPartitions(operations, context), known, {
    nowMs,
    startMs,
    memoryLimitBytes: memory.limitBytes,
    timeLimitMs: options.timeLimitMs ?? DEFAULT_TIME_LIMIT_MS,
    minimizingMs: options.minimizingMs ?? DEFAULT_MINIMIZING_MS,
    stopAtViolation: options.stopAtViolation ?? true,
  });
}

/** `instanceof` would load the recorder's code at each start of the command. */
function isRecorder(history: History): history is Recorder {
  return typeof (history as Partial<Recorder> | undefined)?.selectFor === 'function';
}

function readClock({ nowMs }: CheckOptions): number {
  return nowMs?.() ?? globalThis.performance.now();
}

/** @throws RangeError if the limit is no duration, or the history has no times */
function describeTimeouts(
  { givenUpAt = NO_TIMES, clock }: Paired,
  limitMs = Number.POSITIVE_INFINITY,
): InfoOperations {
  if (!(limitMs >= 0))
    throw new RangeError(`expected maxLatenessMs to be 0 or more, got ${limitMs}`);
  if (Number.isFinite(limitMs) && clock !== 'time') {
    throw new RangeError('maxLatenessMs needs a history with times');
  }
  return { givenUpAt, maxLateness: Math.round(limitMs * 1e6) };
}

/** A history without answers is trivially linearizable, but that must not count as a pass. */
export const NOTHING_ANSWERED = 'no operation was answered, so the history proves nothing';
const NO_CHANGES = 'no change was recorded, so the history proves nothing';

/**
 * Combines the results of all objects into the result of the check.
 *
 * @param elsewhere the results of the objects that were checked in worker threads
 */
export function combineResults(objects: ObjectChecks, elsewhere?: WorkerResults): CheckResult {
  const results = objects.results(elsewhere);
  const { model, limits, isStopped } = objects;
  // The list survives a spread of the result.
  rememberModel(results, model);
  const isSilent = results.every(({ answered }) => answered === 0);
  const undecided = results.find((result) => result.exhausted !== null);
  const exhausted = undecided?.exhausted ?? null;
  const result: CheckResult = {
    verdict: isSilent ? 'inconclusive' : findWorstVerdict(results),
    model: model.name,
    engine: summarizeEngines(results),
    partitions: results.length,
    operations: results.reduce((sum, result) => sum + result.operations, 0),
    exhausted: isSilent ? NOTHING_ANSWERED : isStopped ? null : exhausted,
    counterexample: findEarliest(results),
    results,
    durationMs: limits.nowMs() - limits.startMs,
  };
  const unexplained = undecided?.unexplained;
  return unexplained === undefined ? result : { ...result, unexplained };
}

/** Returns the counterexample whose violating operation was called first. */
function findEarliest(results: readonly PartitionResult[]): Counterexample | null {
  let earliest: Counterexample | null = null;
  for (const { counterexample } of results) {
    if (counterexample === null) continue;
    if (earliest === null || counterexample.violatingOperation < earliest.violatingOperation)
      earliest = counterexample;
  }
  return earliest;
}

function findWorstVerdict(results: readonly PartitionResult[]): CheckVerdict {
  let worst: CheckVerdict = 'valid';
  for (const { verdict } of results) {
    if (verdict === 'violation') return verdict;
    if (verdict === 'inconclusive') worst = verdict;
  }
  return worst;
}

/**
 * Names the algorithms that reached the verdicts. Returns a single name, such as `zones`, if all
 * objects used the same algorithm. Otherwise it counts the objects of each: `zones 30, search 2`.
 */
export function summarizeEngines(results: readonly { readonly engine: string }[]): string {
  const first = results[0]?.engine ?? 'none';
  if (results.every(({ engine }) => engine === first)) return first;
  const counts = new Map<string, number>();
  for (const { engine } of results) counts.set(engine, (counts.get(engine) ?? 0) + 1);
  return [...counts].map(([name, count]) => `${name} ${count}`).join(', ');
}

function zeroTimer(): Promise<void> {
  return new Promise((resolve) => globalThis.setTimeout(resolve, 0));
}
