import type { Json } from '../../../core/history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../../core/history/json.ts';
import { APPEND, READ } from '../../../core/history/steps.ts';
import { FAIL, OK } from '../../../core/history/table/outcomes.ts';
import { countLeading } from '../../../count-leading.ts';
import { type Consistency, type ConsistencyRules, RULES, readsAtLeast } from '../consistency.ts';
import type { Key, Transactions } from '../transactions.ts';

/** One way in which a database could have run the transactions. Times are logical integers. */
interface Execution {
  /** The rows of the committed transactions, in commit order. */
  readonly order: Int32Array;
  commitAt(row: number): number;
  /** The time at which the transaction takes its snapshot. Only snapshot isolation uses it. */
  snapshotAt(row: number): number;
}

/**
 * Runs the transactions on a simple in-memory database and verifies their reads. This check is
 * independent of the dependency graph. Below snapshot isolation, a read may return any earlier
 * committed state; `VisibilityReplay` verifies the rest of those levels.
 *
 * @returns a description of the first problem, or null if the execution is valid
 */
export function replay(
  history: Transactions,
  consistency: Consistency,
  execution: Execution,
): string | null {
  const problem = findOrderProblem(history, consistency, execution);
  if (problem !== null) return problem;
  const rules = RULES[consistency];
  const database = new Database(history, rules);
  for (const row of execution.order) {
    const commitAt = execution.commitAt(row);
    const snapshotAt = rules.reads === 'snapshot' ? execution.snapshotAt(row) : commitAt;
    if (snapshotAt > commitAt || !database.run(row, snapshotAt, commitAt)) {
      return `${history.formatName(row)} reads something else, or has a conflict`;
    }
  }
  return null;
}

/** Like `replay`, for transactions that run one after another. */
export function replayInOrder(
  history: Transactions,
  consistency: Consistency,
  order: Int32Array,
): string | null {
  const positions = new Int32Array(history.table.length);
  for (let at = 0; at < order.length; at++) positions[order[at] as number] = at;
  const commitAt = (row: number) => positions[row] as number;
  return replay(history, consistency, { order, commitAt, snapshotAt: commitAt });
}

function findOrderProblem(
  history: Transactions,
  consistency: Consistency,
  { order, commitAt, snapshotAt }: Execution,
): string | null {
  const { table } = history;
  const { outcomes, callsAt, returnsAt } = table;
  const rules = RULES[consistency];
  const beginAt = rules.reads === 'snapshot' ? snapshotAt : commitAt;
  const isDone = new Uint8Array(table.length);
  const lastOfProcess = new Map<number | string, number>();
  /** For each position in the order, the earliest return of the transactions from there on. */
  const firstReturns = new Float64Array(order.length + 1).fill(Number.POSITIVE_INFINITY);
  for (let at = order.length - 1; at >= 0; at--) {
    const returnAt = returnsAt[order[at] as number] as number;
    firstReturns[at] = Math.min(returnAt, firstReturns[at + 1] as number);
  }
  const missesReturned = (row: number, position: number) => {
    const isVisible = (at: number) => commitAt(order[at] as number) < beginAt(row);
    const visible = beginAt === commitAt ? position : countLeading(position, isVisible);
    return (firstReturns[visible] as number) < (callsAt[row] as number);
  };
  const missesOwn = (row: number) => {
    const { process } = table.at(row);
    const before = lastOfProcess.get(process);
    lastOfProcess.set(process, row);
    return before !== undefined && (row < before || beginAt(row) <= commitAt(before));
  };
  for (let at = 0; at < order.length; at++) {
    const row = order[at] as number;
    const isOutOfPlace =
      (at > 0 && commitAt(row) <= commitAt(order[at - 1] as number)) ||
      (rules.order === 'real time' && missesReturned(row, at)) ||
      (rules.order !== 'none' && missesOwn(row));
    if (isOutOfPlace || outcomes[row] === FAIL) return `${history.formatName(row)} is out of place`;
    isDone[row] = 1;
  }
  const missing = isDone.findIndex((done, row) => done === 0 && outcomes[row] === OK);
  return missing < 0 ? null : `${history.formatName(missing)} is missing`;
}

/** Stores all writes in one array, with a separate range for each key. */
class Database {
  readonly #history: Transactions;
  /** Whether a read may return any earlier committed state. */
  readonly #allowsOld: boolean;
  /** Whether a read of a list may return any of its elements, in any order. */
  readonly #allowsBranches: boolean;
  /** The writes of key k are in `#values`, from `#starts[k]` to just before `#ends[k]`. */
  readonly #starts: Int32Array;
  readonly #ends: Int32Array;
  /** All written values. `#commits[i]` is the time at which `#values[i]` was committed. */
  readonly #values: Json[];
  readonly #commits: Int32Array;
  /** The overwritten values of each register, or the elements of a list, if reads may need them. */
  readonly #earlier = new Map<number, Set<JsonKey>>();

  constructor(history: Transactions, rules: ConsistencyRules) {
    this.#history = history;
    this.#allowsOld = !readsAtLeast(rules, 'snapshot');
    this.#allowsBranches = rules.reads === 'causal';
    let size = 0;
    this.#starts = Int32Array.from(history.keys, ({ writes }) => {
      size += writes;
      return size - writes;
    });
    this.#ends = this.#starts.slice();
    this.#values = new Array(size);
    this.#commits = new Int32Array(size);
  }

  run(row: number, snapshotAt: number, commitAt: number): boolean {
    const { firstSteps, keyNumbers, kinds, values } = this.#history;
    for (let step = firstSteps[row] as number; step < (firstSteps[row + 1] as number); step++) {
      const key = keyNumbers[step] as number;
      const own = this.#firstFrom(key, commitAt);
      const hidden = snapshotAt === commitAt ? own : this.#firstFrom(key, snapshotAt);
      if (kinds[step] === READ) {
        if (!this.#canRead(key, values[step] as Json, hidden, own)) return false;
        continue;
      }
      if (hidden < own) return false;
      const end = this.#ends[key] as number;
      if (this.#allowsOld && kinds[step] !== APPEND && own !== this.#starts[key]) {
        const old = jsonKey(this.#values[own - 1] as Json);
        this.#earlier.set(key, (this.#earlier.get(key) ?? new Set()).add(old));
      }
      if (this.#allowsBranches && kinds[step] === APPEND) {
        const element = jsonKey(values[step] as Json);
        this.#earlier.set(key, (this.#earlier.get(key) ?? new Set()).add(element));
      }
      this.#values[end] = values[step] as Json;
      this.#commits[end] = commitAt;
      this.#ends[key] = end + 1;
    }
    return true;
  }

  /** Returns the index in `#values` of the key's first write with a commit time >= `moment`. */
  #firstFrom(key: number, moment: number): number {
    const start = this.#starts[key] as number;
    const end = this.#ends[key] as number;
    if (end === start || (this.#commits[end - 1] as number) < moment) return end;
    return (
      start + countLeading(end - start, (at) => (this.#commits[start + at] as number) < moment)
    );
  }

  /**
   * True if the result of a read matches what its transaction can see.
   *
   * @param read the value that the read returned
   * @param hidden the index in `#values` of the first write after the transaction's snapshot
   * @param own the index in `#values` at which the transaction's own writes start
   */
  #canRead(key: number, read: Json, hidden: number, own: number): boolean {
    const { keys, initialValue } = this.#history;
    const { kind } = keys[key] as Key;
    if (
      kind === APPEND ||
      (kind === READ && (read === null ? this.#history.hasLists : sameJson(read, [])))
    ) {
      return this.#canReadList(key, read ?? [], hidden, own);
    }
    const start = this.#starts[key] as number;
    const end = this.#ends[key] as number;
    if (own < end) return this.#has(end - 1, read);
    if ((hidden === start || this.#allowsOld) && sameJson(read, initialValue)) return true;
    return (
      (hidden > start && this.#has(hidden - 1, read)) ||
      this.#earlier.get(key)?.has(jsonKey(read)) === true
    );
  }

  #canReadList(key: number, read: Json, hidden: number, own: number): boolean {
    if (!isList(read)) return false;
    const start = this.#starts[key] as number;
    const length = read.length - ((this.#ends[key] as number) - own);
    if (this.#allowsBranches) {
      const isRight = (element: Json, at: number) =>
        at < length
          ? this.#earlier.get(key)?.has(jsonKey(element))
          : this.#has(own + at - length, element);
      return length >= 0 && read.every(isRight) && new Set(read.map(jsonKey)).size === read.length;
    }
    const upTo = start + length;
    const isOld = this.#allowsOld && length >= 0 && upTo < hidden && this.#isState(key, upTo);
    if (upTo !== hidden && !isOld) return false;
    for (let at = 0; at < read.length; at++) {
      if (!this.#has(at < length ? start + at : own + at - length, read[at] as Json)) return false;
    }
    return true;
  }

  /**
   * True if index `at` of `#values` is a boundary between two transactions' writes. A list read
   * must end at a boundary: if one transaction appended 1 and 2, no other may read `[1]`.
   */
  #isState(key: number, at: number): boolean {
    return at === this.#starts[key] || this.#commits[at - 1] !== this.#commits[at];
  }

  #has(at: number, value: Json): boolean {
    return sameJson(this.#values[at] as Json, value);
  }
}
