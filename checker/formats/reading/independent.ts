import type { HistoryEvent, Json } from '../../core/history/event.ts';
import { HistoryError } from '../../core/history/history-error.ts';
import { isList, nameOf } from '../../core/history/json.ts';
import { areSteps } from '../../core/history/steps.ts';

type Tuple = readonly [key: Json, value: Json];

/** Operations without an argument: `jepsen.independent` invokes them with `[key nil]`. */
const WITHOUT_ARGUMENT: ReadonlySet<string> = new Set([
  ...['read', 'get', 'dequeue', 'drain', 'acquire', 'release', 'lock', 'unlock', 'delete'],
]);

/**
 * Splits the `[key value]` tuples of `jepsen.independent` into key and value.
 *
 * A value like `[1 2]` may be a tuple, or the `[from to]` of a cas. So events are buffered until
 * some event settles the question. For example, a read invoked with `[key nil]` shows that the file
 * uses tuples.
 */
export class IndependentKeys {
  /** Whether values are tuples; null while undecided. */
  isOn: boolean | null;
  readonly #heldBack: HistoryEvent[] = [];
  /** The number of events split so far. Error messages use it as the event's position. */
  #count = 0;
  /** The key of each process's last invocation. */
  readonly #keys = new Map<number | string, string>();

  /** @param isOn whether values are tuples; undefined to detect this from the events */
  constructor(isOn: boolean | undefined) {
    this.isOn = isOn ?? null;
  }

  /**
   * Adds a batch of events. Events are buffered until it is known whether values are tuples.
   *
   * @returns the events that are ready, with any tuples split into key and value
   * @throws HistoryError if only some of the values are tuples
   */
  take(events: HistoryEvent[]): HistoryEvent[] {
    if (this.isOn === true) for (const event of events) this.#split(event);
    if (this.isOn !== null) return events;
    for (const event of events) {
      this.#heldBack.push(event);
      this.isOn ??= detect(event);
    }
    return this.isOn === null ? [] : this.take(this.#heldBack.splice(0));
  }

  /**
   * Returns the events that are still buffered. Call this after the last event.
   *
   * @throws HistoryError if it is still unknown whether values are tuples, and the verdict may
   *   depend on it
   */
  end(): HistoryEvent[] {
    // Tuples matter only if some operation observes the state. A history of plain writes is valid
    // either way.
    const position = this.#heldBack.findIndex(({ type, f }) => {
      return type === 'invoke' && (f === 'cas' || WITHOUT_ARGUMENT.has(f));
    });
    const event = this.#heldBack[position];
    if (event !== undefined) {
      const what = `${JSON.stringify(event.value)} may be a value or a [key value] tuple of jepsen.independent`;
      const fix = 'pass --independent if it is a tuple, else --no-independent';
      throw new HistoryError(position + 1, event.index, `${what}; ${fix}`);
    }
    this.isOn ??= false;
    return this.#heldBack.splice(0);
  }

  #split(event: HistoryEvent & { key?: string; value?: Json }): void {
    this.#count += 1;
    const { process, type } = event;
    const value = asTuple(event);
    if (process === 'nemesis') return;
    const key = isTuple(value) ? nameOf(value[0]) : undefined;
    const invokedKey = type === 'invoke' ? key : this.#keys.get(process);
    // Some clients drop the value when an operation fails.
    if (invokedKey !== undefined && (key === invokedKey || type !== 'ok')) {
      if (type === 'invoke') this.#keys.set(process, invokedKey);
      if (key === invokedKey) event.value = (value as Tuple)[1];
      event.key = invokedKey;
      return;
    }
    const problem = `expected a [key value] tuple as in earlier events, got ${JSON.stringify(value)}`;
    const fix = 'pass --no-independent if values are not tuples';
    throw new HistoryError(this.#count, event.index, `${problem}; ${fix}`);
  }
}

/**
 * Returns true if the event proves that the file's values are `[key value]` tuples, and false if it
 * proves that they are not. Returns null if it proves neither.
 */
function detect(event: HistoryEvent): boolean | null {
  const { process, type, f, key } = event;
  const value = asTuple(event);
  if (process === 'nemesis') return null;
  if (key !== undefined) return false;
  if (type !== 'invoke') return type === 'ok' && !isTuple(value) ? false : null;
  // If the first element is a list, this is a transaction and not a tuple: [[:r 9 nil] [:w 8 1]].
  if (!isTuple(value) || typeof value[0] === 'object') return false;
  if (areSteps(value[1])) return true;
  if (f === 'cas') return isTuple(value[1]) ? null : false;
  return WITHOUT_ARGUMENT.has(f) && value[1] === null ? true : null;
}

/** Returns the event's value, but turns a cas written as `[key from to]` into `[key [from to]]`. */
function asTuple({ f, value }: HistoryEvent): Json | undefined {
  const isTriple = f === 'cas' && isList(value) && value.length === 3;
  return isTriple ? [value[0] ?? null, value.slice(1)] : value;
}

function isTuple(value: Json | undefined): value is Tuple {
  return isList(value) && value.length === 2;
}
