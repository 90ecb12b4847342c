import type { Operation } from '../../core/history/operation.ts';
import type { Model } from '../../core/models/model.ts';
import { countLeading } from '../../count-leading.ts';

/** What is known about the info operations of a history. */
export interface InfoOperations {
  /**
   * When the client stopped waiting, by the operation's id. Missing if the history does not say.
   */
  readonly givenUpAt: ReadonlyMap<number, number>;
  /** How long after that the operation may still take effect, on the history's clock. */
  readonly maxLateness: number;
}

/**
 * The operations of one object, as a sequence of *marks*. A mark is the last moment at which an
 * operation can take effect: its return, or the deadline of an info operation. An operation's
 * *position* is its index in `operations`.
 */
export interface Schedule {
  /** In the order of their calls. */
  readonly operations: readonly Operation[];
  /** For each mark, the position of the operation that is due. */
  readonly due: Int32Array;
  /** For each mark, how many operations have been called by then. */
  readonly called: Int32Array;
  readonly isPure: Uint8Array;
  /** For each info operation, the first mark after its timeout. */
  readonly timeoutMarks: ReadonlyMap<number, number>;
  /** The number that each answer shows (see `Model.monotonic`). NaN if it shows none. */
  readonly numbers: Float64Array;
  /** Entry i is the lowest number that the operations from position i on show. */
  readonly lowestFrom: Float64Array;
  /** The numbers that info operations are known to have caused, by their positions. */
  readonly caused: ReadonlyMap<number, number>;
  /** The inverse of `caused`. */
  readonly causes: ReadonlyMap<number, number>;
}

/** Two answers whose numbers are in the wrong order. */
export interface Regression {
  /** It returned before `lower` was called. */
  readonly higher: Operation;
  readonly lower: Operation;
}

/** Returns the last moment at which the operation can take effect, which may be Infinity. */
export function findDeadline(
  { id, outcome, callAt, returnAt }: Operation,
  { givenUpAt, maxLateness }: InfoOperations,
): number {
  if (outcome !== 'info') return returnAt;
  const timeoutAt = givenUpAt.get(id) ?? callAt;
  // A record without an end gets its `info` event at the time of its call. That is no timeout.
  return timeoutAt > callAt ? timeoutAt + maxLateness : Number.POSITIVE_INFINITY;
}

/**
 * Works out when each operation can take effect, for the searches that handle timeouts.
 *
 * @param operations one object's operations, in call order, without failed ones
 * @param endAt an order need not explain answers from this time on
 */
export function buildSchedule(
  operations: readonly Operation[],
  model: Model,
  timeouts: InfoOperations,
  endAt: number = Number.POSITIVE_INFINITY,
): Schedule {
  const { length } = operations;
  const deadlines = new Float64Array(length);
  const isPure = new Uint8Array(length);
  const numbers = new Float64Array(length).fill(Number.NaN);
  const marked: number[] = [];
  const infos: number[] = [];
  for (let position = 0; position < length; position++) {
    const operation = operations[position] as Operation;
    const deadline = findDeadline(operation, timeouts);
    deadlines[position] = deadline;
    isPure[position] = Number(model.isPure(operation));
    if (operation.outcome === 'info') infos.push(position);
    else if (deadline < endAt)
      numbers[position] = model.monotonic?.inAnswer(operation) ?? Number.NaN;
    if (deadline < endAt) marked.push(position);
  }
  // The positions are nearly sorted already. For such input, a plain array sorts fastest.
  marked.sort((a, b) => (deadlines[a] as number) - (deadlines[b] as number));
  const markAt = (mark: number) => deadlines[marked[mark] as number] as number;

  const called = new Int32Array(marked.length);
  for (let mark = 0, count = 0; mark < marked.length; mark++) {
    while (count < length && (operations[count] as Operation).callAt <= markAt(mark)) count += 1;
    called[mark] = count;
  }
  const timeoutMarks = new Map<number, number>();
  const caused = new Map<number, number>();
  const causes = new Map<number, number>();
  const revealed = model.monotonic?.inLaterAnswers?.(operations);
  for (const position of infos) {
    const { id, callAt } = operations[position] as Operation;
    const number = revealed?.get(id);
    if (number !== undefined) {
      caused.set(position, number);
      causes.set(number, position);
    }
    const at = timeouts.givenUpAt.get(id) ?? callAt;
    timeoutMarks.set(
      position,
      countLeading(marked.length, (mark) => markAt(mark) < at),
    );
  }
  const lowestFrom = new Float64Array(length + 1).fill(Number.POSITIVE_INFINITY);
  for (let position = length - 1; position >= 0; position--) {
    const own = numbers[position] as number;
    const later = lowestFrom[position + 1] as number;
    lowestFrom[position] = own < later ? own : later;
  }
  const due = Int32Array.from(marked);
  return { operations, due, called, isPure, timeoutMarks, numbers, lowestFrom, caused, causes };
}

/**
 * Finds the first answer whose number is lower than that of an answer which had arrived before its
 * call. No order explains these two, whatever the info operations did.
 */
export function findRegression({ operations, due, called, numbers }: Schedule): Regression | null {
  /** For each operation, the one with the highest number that had returned before its call. */
  const highestBefore = new Int32Array(operations.length);
  let highest = -1;
  for (let mark = 0; mark < due.length; mark++) {
    highestBefore.fill(highest, called[mark - 1] ?? 0, called[mark]);
    const position = due[mark] as number;
    const number = numbers[position] as number;
    const before = highestBefore[position] as number;
    if (before >= 0 && number < (numbers[before] as number)) {
      return { higher: operations[before] as Operation, lower: operations[position] as Operation };
    }
    if (number > (highest < 0 ? Number.NEGATIVE_INFINITY : (numbers[highest] as number))) {
      highest = position;
    }
  }
  return null;
}
