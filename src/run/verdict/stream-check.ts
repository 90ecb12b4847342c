import assert from 'node:assert/strict';
import {
  Checker,
  type HistoryEvent,
  type Model,
  type StreamResult,
  type StreamStatus,
} from '../../../checker/index.ts';
import { plural } from '../../../checker/plural.ts';
import { messageOf } from '../../base/errors.ts';
import { formatSeconds, NS_PER_MS } from '../../base/time.ts';
import type { StreamRecord } from '../records/results.ts';

/** Low enough that the hardest event delays the run by a few hundredths of a second at most. */
const CONFIGURATIONS_PER_EVENT = 32;
const MEMORY_LIMIT_BYTES: number = 256 * 2 ** 20;

/** What a check during the run verifies, and how it reports a violation. */
export interface StreamCheckOptions {
  /** The checker's model, or its name. */
  readonly model: string | Model;
  /** The planned duration of the run; only for messages. */
  readonly durationMs: number;
  /** Called once, at the first violation, with the time on the run's clock. */
  readonly onViolation: (foundNs: number) => void;
}

/**
 * Checks a history while it is recorded, so that the run can stop at the first violation. It has no
 * other influence: the verdict comes from the check of the whole history after the run.
 *
 * The work for each event is limited by steps and not by time, so that the same seed stops at the
 * same event on every machine. The check gives up on keys that need more. It never throws; `end`
 * reports its errors.
 */
export class StreamCheck {
  readonly #options: StreamCheckOptions;
  readonly #checker: Checker;
  #lastNs = 0;
  #isFinalPhase = false;
  #foundNs: number | null = null;
  #gaveUpNs: number | null = null;
  #failure: string | null = null;

  constructor(options: StreamCheckOptions) {
    this.#options = options;
    this.#checker = new Checker(options.model, {
      timeLimitMs: Number.POSITIVE_INFINITY,
      memoryLimitBytes: MEMORY_LIMIT_BYTES,
      configurationsPerEvent: CONFIGURATIONS_PER_EVENT,
      // The check of the whole history finds the counterexample.
      keptOperations: 0,
      minimizingMs: 0,
    });
  }

  /** Takes the next event of the history. */
  push(event: HistoryEvent): void {
    this.#lastNs = event.time ?? this.#lastNs;
    if (this.#foundNs !== null || this.#failure !== null) return;
    if (event.process === 'nemesis' && event.f === 'phase')
      this.#isFinalPhase = event.value === 'final';
    const status = this.#try(() => this.#checker.push(event));
    if (status !== null) this.#handle(status);
  }

  /** Ends the check; no event may follow. */
  end(): StreamRecord {
    const result = this.#failure === null ? this.#try(() => this.#checker.verdict()) : null;
    if (result === null) return this.#failed();
    const { violation, partitions: keys, verdict, results, exhausted } = result;
    const none = { verdict, keys, violation: null, givenUp: null, failure: null };
    if (violation !== null) {
      const { key, violatingOperation } = violation;
      const foundNs = this.#foundNs ?? this.#lastNs;
      const detail = this.#foundText(key, foundNs);
      return { ...none, violation: { foundNs, key, violatingOperation }, detail };
    }
    if (results.some((object) => object.verdict === 'inconclusive')) {
      return { ...none, ...this.#givenUp(result) };
    }
    if (exhausted !== null) return { ...none, detail: `found nothing to check: ${exhausted}` };
    return { ...none, detail: `found no violation in ${plural(keys, 'key')}` };
  }

  #handle(status: StreamStatus): void {
    if (status === 'inconclusive') this.#gaveUpNs ??= this.#lastNs;
    if (status !== 'violation') return;
    this.#foundNs = this.#lastNs;
    this.#options.onViolation(this.#lastNs);
  }

  #foundText(key: string | null, foundNs: number): string {
    const what = key === null ? 'a violation' : `a violation of key ${key}`;
    if (this.#foundNs === null) return `found ${what} at the last event of the run`;
    const { durationMs } = this.#options;
    const time = formatSeconds(foundNs, 1);
    // Phases that wait for enough operations make a run longer than planned.
    const planned = foundNs > durationMs * NS_PER_MS ? '' : ` of ${durationMs / 1000} s`;
    const when = this.#isFinalPhase ? `at ${time}, in the final reads,` : `after ${time}${planned}`;
    return `found ${what} ${when} and stopped the run`;
  }

  #givenUp({ results, partitions }: StreamResult): Pick<StreamRecord, 'givenUp' | 'detail'> {
    const abandoned = results.filter(({ verdict }) => verdict === 'inconclusive');
    const givenUp = { keys: abandoned.length, sinceNs: this.#gaveUpNs ?? this.#lastNs };
    const why = abandoned[0]?.exhausted ?? 'unknown reason';
    const share = `${abandoned.length} of ${plural(partitions, 'key')}`;
    const detail = `gave up on ${share}, first at ${formatSeconds(givenUp.sinceNs, 1)} (${why})`;
    return { givenUp, detail: `${detail}; found no violation in the rest` };
  }

  #failed(): StreamRecord {
    const failure = this.#failure;
    assert(failure !== null, 'a check without a result has failed');
    const detail = `failed at ${formatSeconds(this.#lastNs, 1)}: ${failure}`;
    return { verdict: 'inconclusive', keys: 0, violation: null, givenUp: null, failure, detail };
  }

  #try<T>(action: () => T): T | null {
    try {
      return action();
    } catch (error) {
      this.#failure = messageOf(error);
      return null;
    }
  }
}
