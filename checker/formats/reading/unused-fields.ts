import type { HistoryEvent } from '../../history/event.ts';
import type { Doubt } from './doubts.ts';
import { toText } from './ending.ts';
import type { UnusedValues } from './fields.ts';
import type { Reading } from './reading.ts';
import { ColumnStats, type HistoryFacts, MAX_OUTCOME_WORDS, suspectField } from './suspect.ts';
import { toSortableTime } from './time-fields.ts';
import { findErrorWord, isNoError, READS, WRITES } from './vocabulary.ts';

/** An operation, with the unused fields of its call and its completion. */
interface SampledOperation {
  readonly call: () => HistoryEvent;
  readonly callValues: UnusedValues;
  end?: () => HistoryEvent;
  endValues?: UnusedValues;
}

/** How many operations to sample when guessing the role of an unused field. */
const MAX_SAMPLED_OPERATIONS = 2_000;
/** At most this many fields are tracked. A file with more probably uses ids as field names. */
const MAX_COLUMNS = 200;

/** Collects statistics about unused fields: those that the reader does not put into events. */
export class UnusedFields {
  /** Whether any record so far had an unused field. */
  isActive = false;
  readonly #columns = new Map<string, ColumnStats>();
  readonly #sample: SampledOperation[] = [];
  readonly #open = new Map<unknown, SampledOperation>();
  readonly #history = { answers: 0, hasInputs: false, hasOutputs: false };

  get names(): string[] {
    return [...this.#columns.keys()];
  }

  count({ type, f, value = null }: HistoryEvent): void {
    const history = this.#history;
    if (type === 'invoke') history.hasInputs ||= value !== null && WRITES.includes(f);
    if (type !== 'ok') return;
    history.answers += 1;
    history.hasOutputs ||= value !== null && READS.includes(f);
  }

  /**
   * Adds an event and its unused fields to the statistics.
   *
   * @param isOperation whether the event's record holds both a call and its completion
   */
  add(event: HistoryEvent, values: UnusedValues, isOperation: boolean): void {
    const { process, type } = event;
    this.count(event);
    if (process === 'nemesis') return;
    if (!isOperation || type !== 'invoke') {
      values.forEach((value, name) => {
        if ((value ?? '') !== '') this.#addValue(name, value, type === 'ok');
      });
    }
    if (this.#sample.length < MAX_SAMPLED_OPERATIONS || this.#open.size > 0)
      this.#addToSample(event, values);
  }

  #addToSample(event: HistoryEvent, values: UnusedValues): void {
    const { process, type } = event;
    const call = this.#open.get(process);
    if (call !== undefined) {
      call.end = keepAsWritten(event);
      call.endValues = values;
      this.#open.delete(process);
    } else if (type === 'invoke' && this.#sample.length < MAX_SAMPLED_OPERATIONS) {
      const sampled = { call: keepAsWritten(event), callValues: values };
      this.#sample.push(sampled);
      this.#open.set(process, sampled);
    }
  }

  #addValue(name: string, value: unknown, isAnswer: boolean): void {
    let column = this.#columns.get(name);
    if (column === undefined) {
      if (this.#columns.size === MAX_COLUMNS) return;
      column = new ColumnStats();
      this.#columns.set(name, column);
      this.isActive = true;
    }
    const plain = typeof value === 'object' ? toText(value) : value;
    column.first ??= plain;
    column.varies ||= plain !== column.first;
    const time = column.areTimes ? toSortableTime(plain) : null;
    if (time === null) column.areTimes = false;
    else {
      column.falls ||= time < column.last;
      column.last = time;
    }
    if (!isAnswer) return;
    column.answers += 1;
    const { words, errorWords } = column;
    if (typeof plain === 'number' && words.size > MAX_OUTCOME_WORDS) return;
    const text = String(plain);
    const count = words.get(text);
    if (count !== undefined || words.size <= MAX_OUTCOME_WORDS) words.set(text, (count ?? 0) + 1);
    const errorWord =
      count === undefined && errorWords.size < MAX_OUTCOME_WORDS ? findErrorWord(text) : undefined;
    if (errorWord !== undefined && !isNoError(text)) errorWords.add(errorWord);
  }

  /** Lists guesses about what the unused fields may be, such as "`id` is the key". */
  doubts({ paths }: Reading, isUnnamed: boolean, isPart: boolean): Doubt[] {
    const history: HistoryFacts = {
      ...this.#history,
      isUnnamed,
      isPart,
      keyPath: paths.get('key') ?? 'key',
    };
    // `--fields` cannot name a path that contains a comma.
    const names = this.names.filter((name) => !name.includes(','));
    const doubts = names.flatMap((name) => {
      const rows = this.#sample.map(({ call, end, callValues, endValues }) => {
        const atCall = toText(callValues.get(name) ?? '');
        const atEnd = toText(endValues?.get(name) ?? '');
        return { call: call(), end: end?.(), atCall, atEnd, isWhole: callValues === endValues };
      });
      const found = suspectField(name, this.#columns.get(name) as ColumnStats, rows, history);
      return found.map((doubt) => ({ otherwise: `ignore=${name}`, ...doubt }));
    });
    // Drop the guesses that `--fields` rules out. For example, `key=` says that there is no key.
    return doubts.filter(({ role }) =>
      role === 'outcome' ? !paths.has(role) : paths.get(role) !== '',
    );
  }
}

/** Keeps an event with the key and value that it has before `IndependentKeys` splits its tuple. */
function keepAsWritten(event: HistoryEvent): () => HistoryEvent {
  const { key, value } = event;
  return () => ({ ...event, key, value }) as HistoryEvent;
}
