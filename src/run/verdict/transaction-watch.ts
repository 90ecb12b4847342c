import { type Consistency, checkTransactions, type HistoryEvent } from '../../../checker/index.ts';
import { messageOf } from '../../base/errors.ts';
import { formatSeconds } from '../../base/time.ts';
import type { StreamRecord } from '../records/results.ts';

/**
 * The history is checked again when it has grown by this factor, so all checks together cost five
 * times as much as the last.
 */
const GROWTH = 1.25;
const MIN_EVENTS = 200;
/** How long a search for the order of writes may take. The check at the end has more time. */
const TICKS_PER_EVENT = 0.25;

/** `StreamCheck` for transactions: periodically checks the history recorded so far. */
export class TransactionWatch {
  readonly #consistency: Consistency;
  readonly #onViolation: (foundNs: number) => void;
  readonly #events: HistoryEvent[] = [];
  #nextLength = MIN_EVENTS;
  #record: StreamRecord = {
    verdict: 'inconclusive',
    keys: 0,
    violation: null,
    givenUp: null,
    failure: null,
    detail: 'had too few transactions to check',
  };

  constructor(consistency: Consistency, onViolation: (foundNs: number) => void) {
    this.#consistency = consistency;
    this.#onViolation = onViolation;
  }

  push(event: HistoryEvent): void {
    if (this.#record.violation !== null || this.#record.failure !== null) return;
    if (this.#events.push(event) < this.#nextLength) return;
    this.#nextLength *= GROWTH;
    this.#record = { ...this.#record, ...this.#check(event.time ?? 0) };
    if (this.#record.violation !== null) this.#onViolation(this.#record.violation.foundNs);
  }

  end(): StreamRecord {
    return this.#record;
  }

  #check(foundNs: number): Partial<StreamRecord> {
    const time = formatSeconds(foundNs, 1);
    try {
      // This clock counts how often the search reads it, so that the same seed stops at the same
      // event on every machine.
      let ticks = 0;
      const options = {
        consistency: this.#consistency,
        timeLimitMs: this.#events.length * TICKS_PER_EVENT,
        nowMs: () => ticks++,
      };
      const { counterexample, partitions: keys } = checkTransactions(this.#events, options);
      if (counterexample === null)
        return { keys, detail: `found no violation in the first ${time}` };
      const violation = {
        foundNs,
        key: null,
        violatingOperation: counterexample.violatingOperation,
      };
      return {
        verdict: 'violation',
        keys,
        violation,
        detail: `found a violation after ${time} and stopped the run`,
      };
    } catch (error) {
      return { failure: messageOf(error), detail: `failed at ${time}: ${messageOf(error)}` };
    }
  }
}
