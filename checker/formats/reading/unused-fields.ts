import type { HistoryEvent } from '../../history/event.ts';
import type { Doubt } from './doubts.ts';
import { toText } from './ending.ts';
import type { Others } from './fields.ts';
import type { Reading } from './reading.ts';
import { Column, type HistoryFacts, MAX_WORDS, suspect } from './suspect.ts';
import { asTime } from './time-fields.ts';
import { findErrorWord, isNoError, READS, WRITES } from './vocabulary.ts';

/** An operation, with the unused fields of its call and its completion. */
interface Sampled {
  readonly call: HistoryEvent;
  readonly ofCall: Others;
  end?: HistoryEvent;
  ofEnd?: Others;
}

/** So many operations show how a field behaves. */
const MAX_SAMPLED = 2_000;
/** More fields are the entries of a map, not the fields of a record. */
const MAX_COLUMNS = 200;

/** Collects what the fields hold that a reading does not use. */
export class Leftovers {
  /** Whether there are such fields. Until then, `count` can take the place of `add`. */
  isActive = false;
  readonly #columns = new Map<string, Column>();
  readonly #sample: Sampled[] = [];
  readonly #open = new Map<unknown, Sampled>();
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

  /** @param isOperation whether its call and its completion are one record */
  add(event: HistoryEvent, values: Others, isOperation: boolean): void {
    const { process, type } = event;
    this.count(event);
    if (process === 'nemesis') return;
    if (!isOperation || type !== 'invoke') {
      for (const [name, value] of values)
        if ((value ?? '') !== '') this.#addValue(name, value, type === 'ok');
    }
    const call = this.#open.get(process);
    if (call !== undefined) {
      [call.end, call.ofEnd] = [event, values];
      this.#open.delete(process);
    } else if (type === 'invoke' && this.#sample.length < MAX_SAMPLED) {
      const sampled = { call: event, ofCall: values };
      this.#sample.push(sampled);
      this.#open.set(process, sampled);
    }
  }

  #addValue(name: string, value: unknown, isAnswer: boolean): void {
    let column = this.#columns.get(name);
    if (column === undefined) {
      if (this.#columns.size === MAX_COLUMNS) return;
      column = new Column();
      this.#columns.set(name, column);
      this.isActive = true;
    }
    const plain = typeof value === 'object' ? toText(value) : value;
    column.first ??= plain;
    column.varies ||= plain !== column.first;
    const time = column.areTimes ? asTime(plain) : null;
    if (time === null) column.areTimes = false;
    else [column.falls, column.last] = [column.falls || time < column.last, time];
    if (!isAnswer) return;
    column.answers += 1;
    const { words, errorWords } = column;
    if (typeof plain === 'number' && words.size > MAX_WORDS) return;
    const text = String(plain);
    const count = words.get(text);
    if (count !== undefined || words.size <= MAX_WORDS) words.set(text, (count ?? 0) + 1);
    const errorWord =
      count === undefined && errorWords.size < MAX_WORDS ? findErrorWord(text) : undefined;
    if (errorWord !== undefined && !isNoError(text)) errorWords.add(errorWord);
  }

  /** The other readings that the contents of these fields suggest. */
  doubts({ places }: Reading, isUnnamed: boolean, isJepsen: boolean, isPart: boolean): Doubt[] {
    const history: HistoryFacts = {
      ...this.#history,
      isUnnamed,
      isPart,
      keyPlace: places.get('key') ?? 'key',
    };
    // `--fields` cannot name a place with a comma.
    const names = this.names.filter((name) => !name.includes(','));
    const doubts = names.flatMap((name) => {
      const rows = this.#sample.map(({ call, end, ofCall, ofEnd }) => {
        const [atCall, atEnd] = [toText(ofCall.get(name) ?? ''), toText(ofEnd?.get(name) ?? '')];
        return { call, end, atCall, atEnd, isWhole: ofCall === ofEnd };
      });
      // In Jepsen's files, the order of the lines counts.
      const otherwise = isJepsen && name === 'time' ? undefined : `ignore=${name}`;
      const found = suspect(name, this.#columns.get(name) as Column, rows, history);
      return found.map((doubt) => ({ otherwise, ...doubt }));
    });
    // The user has settled these.
    return doubts.filter(({ role }) =>
      role === 'outcome' ? !places.has(role) : places.get(role) !== '',
    );
  }
}
