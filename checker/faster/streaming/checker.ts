import {
  DEFAULT_MEMORY_LIMIT_BYTES,
  DEFAULT_MINIMIZING_MS,
  DEFAULT_TIME_LIMIT_MS,
  NOTHING_ANSWERED,
  summarizeEngines,
} from '../../check.ts';
import type { RecordedEvent } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { modelOf } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { Memory } from '../../memory.ts';
import type { CheckVerdict } from '../../result.ts';
import type { Engine } from '../engines/engine.ts';
import { engines } from '../engines/index.ts';
import { Allowance } from './frontier/allowance.ts';
import { Invocations, type StreamedOperation } from './invocations.ts';
import type { PartitionStatus, PartitionStream } from './partition-stream.ts';
import { StreamPartitions } from './partitions.ts';
import { Readings } from './readings.ts';
import type {
  StreamPartitionResult,
  StreamResult,
  StreamStatus,
  StreamViolation,
} from './result.ts';
import { confirmViolation } from './violation.ts';
import { canUseZones } from './zones/zones-stream.ts';

/** Options of a `Checker`. If a budget runs out, the verdict is `inconclusive`. */
export interface CheckerOptions {
  /** The time budget of all calls of `push` and `verdict` together. Default: one minute. */
  readonly timeLimitMs?: number;
  /** The memory budget of all objects together. Default: 1 GiB. */
  readonly memoryLimitBytes?: number;
  /**
   * How many past operations are kept for counterexamples, across all objects. If all operations of
   * an object are still kept, its counterexample is the one that `check` would give. Default:
   * 10,000.
   */
  readonly keptOperations?: number;
  /**
   * The number of returns between two cuts. A cut verifies an object's order so far, and discards
   * it to free memory. While many orders are possible, cuts are up to 16 times further apart.
   * Default: 64.
   */
  readonly cutEvery?: number;
  /**
   * How many configurations may be examined per event, averaged over the last 64 events. An object
   * that needs more becomes inconclusive, and the others are still checked. This limits how long a
   * `push` takes, with the same result on every machine. Default: no limit.
   */
  readonly configurationsPerEvent?: number;
  /** The time budget for minimizing a counterexample. Default: two seconds. */
  readonly minimizingMs?: number;
  /**
   * The fast engines that may be used. Only `zones` checks events as they arrive; the others help
   * to minimize a counterexample. Default: all.
   */
  readonly engines?: readonly Engine[];
  /** The clock for the time limits. Default: `performance.now`. */
  readonly nowMs?: () => number;
  /** Gets each operation when it ends, as it was recorded. @internal */
  readonly observe?: (operation: Operation) => void;
}

const DEFAULT_KEPT_OPERATIONS = 10_000;
const DEFAULT_CUT_EVERY = 64;

/**
 * Checks a history while it is recorded. Its memory does not grow with the length of the history,
 * only with the size of the states, and with the number of objects and of unknown
 * outcomes. It never contradicts `check`, but it can be much slower, or end as `inconclusive`,
 * where many orders remain possible, as in a queue with ten clients.
 *
 * `push` reports a wrong answer as soon as two things have happened: every operation that was
 * pending at that answer has completed, and an event with a later time has arrived. Events after
 * that are ignored. If it depends on later answers what a write's answer means, the report waits
 * for them, or for `verdict`. See {@link StreamResult} for what `valid` means.
 *
 * @example
 * const checker = new Checker('cas-register');
 * for await (const event of events) if (checker.push(event) === 'violation') break;
 * console.log(checker.verdict());
 */
export class Checker {
  readonly #limits: StreamLimits;
  readonly #options: CheckerOptions;
  readonly #model: Model;
  readonly #memory: Memory;
  readonly #timeLimitMs: number;
  readonly #nowMs: () => number;
  readonly #invocations: Invocations = new Invocations();
  readonly #allowance: Allowance;
  readonly #readings: Readings;
  readonly #partitions: StreamPartitions;
  #refuted: PartitionStream | null = null;
  #status: StreamStatus = 'undecided';
  #usedMs = 0;
  #startMs = 0;
  #violation: StreamViolation | null = null;
  #result: StreamResult | null = null;
  /** The error that `push` or `verdict` threw. */
  #failure: { readonly error: unknown } | null = null;

  /**
   * @param model a model or its name
   * @throws RangeError if no model has that name, or if the model's initial value is unknown
   */
  constructor(model: string | Model, options: CheckerOptions = {}) {
    this.#model = modelOf(model);
    if (this.#model.isInitialUnknown === true) {
      throw new RangeError(
        "a Checker needs to know the initial values: state them, or use check for 'any'",
      );
    }
    this.#options = options;
    this.#memory = new Memory(options.memoryLimitBytes ?? DEFAULT_MEMORY_LIMIT_BYTES);
    this.#timeLimitMs = options.timeLimitMs ?? DEFAULT_TIME_LIMIT_MS;
    this.#nowMs = options.nowMs ?? (() => globalThis.performance.now());
    this.#allowance = new Allowance(options.configurationsPerEvent ?? Number.POSITIVE_INFINITY);
    const context = {
      model: this.#model,
      memory: this.#memory,
      allowance: this.#allowance,
      hasTime: () => this.#hasTime(),
      cutEvery: options.cutEvery ?? DEFAULT_CUT_EVERY,
      usesZones: canUseZones(this.#model, options.engines ?? engines),
    };
    this.#readings = new Readings(this.#model);
    this.#partitions = new StreamPartitions(
      context,
      this.#readings,
      options.keptOperations ?? DEFAULT_KEPT_OPERATIONS,
    );
    this.#limits = {
      model: this.#model,
      timeLimitMs: this.#timeLimitMs,
      memoryLimitBytes: this.#memory.limitBytes,
    };
  }

  /**
   * How much data the checker holds now. These numbers do not grow with the length of the history.
   * For the `zones` engine, `states` counts register values, and `configurations` counts chains of
   * values such as write(1), cas(1, 2).
   */
  get held(): { operations: number; configurations: number; states: number } {
    return this.#partitions.held;
  }

  /**
   * Takes the next event.
   *
   * @throws HistoryError if the event does not fit the format, the model or earlier events
   * @throws ModelError if a user's own model breaks a rule, or fails
   * @throws Error after a call of `verdict`
   */
  push(event: RecordedEvent): StreamStatus {
    this.pushAll([event]);
    return this.#status;
  }

  /**
   * Like `push` for each event, but reads the clock only once for all of them.
   *
   * @returns the position of the event that made a violation certain, or -1
   * @internal
   */
  pushAll(events: readonly RecordedEvent[]): number {
    if (this.#result !== null)
      throw new Error('push was called after verdict, which ends the history');
    if (this.#violation !== null) return 0;
    return this.#timed(() =>
      events.findIndex((event) => {
        this.#add(event);
        this.#status = this.#updateStatus();
        return this.#status === 'violation';
      }),
    );
  }

  /**
   * Ends the history and returns its result. Operations that are still pending count as `info`.
   * Calling this again returns the same result.
   *
   * @throws HistoryError if a pending operation does not fit the model
   * @throws the error that `push` threw, if it threw one
   */
  verdict(): StreamResult {
    if (this.#result !== null) return this.#result;
    if (this.#violation === null) {
      this.#timed(() => {
        for (const invocation of this.#invocations.open) {
          invocation.isCompleted = true;
          this.#interpret(invocation);
          this.#partitions.addCompletion(invocation);
        }
        this.#partitions.advanceTo(Number.POSITIVE_INFINITY);
        this.#partitions.finish();
        return this.#updateStatus(true);
      });
    }
    const outcome = { violation: this.#violation, durationMs: this.#usedMs };
    this.#result = summarize(this.#selectObjects(), this.#limits, outcome);
    return this.#result;
  }

  #add(event: RecordedEvent): void {
    const change = this.#invocations.next(event);
    this.#allowance.refill();
    // Interpret the operation before `advanceTo`, which may already pass it to an engine.
    if (change?.kind === 'completed') this.#interpret(change.invocation);
    if (change?.kind === 'invoked') this.#readings.addCall(change.invocation.operation);
    if (this.#readings.open === 0) return;
    this.#partitions.advanceTo(this.#invocations.at);
    if (change?.kind === 'invoked') this.#partitions.addCall(change.invocation);
    if (change?.kind === 'completed') this.#partitions.addCompletion(change.invocation);
  }

  #interpret(invocation: StreamedOperation): void {
    this.#options.observe?.(invocation.operation);
    this.#readings.interpret(invocation);
    if (invocation.variants !== undefined) this.#partitions.fork(invocation, invocation.variants);
  }

  /** Returns the objects as they are in the reading that decides the verdict. */
  #selectObjects(): PartitionStream[] {
    const { chosen, open } = this.#readings;
    const refuted = this.#refuted;
    if (refuted === null)
      return this.#partitions.select(chosen & open & ~this.#partitions.givenUp || chosen & open);
    return this.#partitions
      .select(chosen & refuted.readings)
      .map((stream) => (stream.key === refuted.key ? refuted : stream));
  }

  /** Returns the stream's status. If an engine has found a violation, confirms it first. */
  #updateStatus(isOver = false): StreamStatus {
    const { open } = this.#readings;
    const refuted = isOver || open === 0 ? this.#readings.findViolation() : null;
    this.#refuted = refuted;
    if (refuted === null) {
      if (this.#usedMs >= this.#timeLimitMs) this.#partitions.giveUp('time');
      return (open & ~this.#partitions.givenUp) === 0 ? 'inconclusive' : 'undecided';
    }
    const startMs = this.#nowMs();
    const leftMs = this.#timeLimitMs - this.#usedMs;
    const budgetMs = Math.min(leftMs, this.#options.minimizingMs ?? DEFAULT_MINIMIZING_MS);
    this.#violation = confirmViolation(refuted, {
      model: this.#model,
      engines: this.#options.engines ?? engines,
      clock: this.#invocations.clock,
      memoryLimitBytes: this.#memory.limitBytes,
      timeLimitMs: this.#timeLimitMs,
      hasTime: () => this.#hasTime(),
      canContinue: (share) => this.#nowMs() < startMs + share * budgetMs,
    });
    this.#partitions.clear();
    return 'violation';
  }

  #timed<T>(work: () => T): T {
    // After an error, events are missing and the state may be wrong, so there is no verdict.
    if (this.#failure !== null) throw this.#failure.error;
    this.#startMs = this.#nowMs();
    try {
      return work();
    } catch (error) {
      this.#failure = { error };
      throw error;
    } finally {
      this.#usedMs += this.#nowMs() - this.#startMs;
    }
  }

  #hasTime(): boolean {
    return this.#usedMs + this.#nowMs() - this.#startMs < this.#timeLimitMs;
  }
}

/** The model and the limits of a stream, for its results and messages. */
interface StreamLimits {
  readonly model: Model;
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number;
}

/** Combines the results of all objects into the result of the streaming check. */
function summarize(
  streams: readonly PartitionStream[],
  limits: StreamLimits,
  { violation, durationMs }: Pick<StreamResult, 'violation' | 'durationMs'>,
): StreamResult {
  const isStopped = violation !== null;
  const results = streams.map((stream) => summarizeObject(stream, limits, isStopped));
  const isUnanswered = !isStopped && results.every(({ explained }) => explained === 0);
  const firstExhausted = results.find((result) => result.exhausted !== null)?.exhausted ?? null;
  const exhausted = firstExhausted ?? (isUnanswered ? NOTHING_ANSWERED : null);
  const verdict: CheckVerdict = exhausted === null ? 'valid' : 'inconclusive';
  return {
    verdict: isStopped ? 'violation' : verdict,
    model: limits.model.name,
    engine: summarizeEngines(results),
    partitions: results.length,
    operations: results.reduce((sum, result) => sum + result.operations, 0),
    exhausted: isStopped ? null : exhausted,
    violation,
    results,
    durationMs,
  };
}

function summarizeObject(
  { key, engine, operations, explained, status }: PartitionStream,
  limits: StreamLimits,
  isStopped: boolean,
): StreamPartitionResult {
  const isDecided = status === 'refuted' || (status === 'undecided' && !isStopped);
  const verdict = status === 'refuted' ? 'violation' : isDecided ? 'valid' : 'inconclusive';
  const where = key === null ? '' : ` on key ${JSON.stringify(key)}`;
  const ordered = `${explained} answered operations${where}`;
  const exhausted = isDecided ? null : `${describeLimit(status, limits)} after ordering ${ordered}`;
  return { key, engine: engine.name, operations, explained, exhausted, verdict };
}

function describeLimit(
  status: PartitionStatus,
  { timeLimitMs, memoryLimitBytes }: StreamLimits,
): string {
  if (status === 'memory') return `the memory limit of ${memoryLimitBytes} bytes was reached`;
  if (status === 'time') return `the time limit of ${timeLimitMs} ms was reached`;
  if (status === 'allowance') return 'the configurations allowed for its events were used up';
  // The only remaining case: the object is undecided, and another one has a violation.
  return 'the check was stopped at the violation of another object';
}
