import type { Json } from '../../../core/history/event.ts';
import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import { valueText } from '../../../core/history/text.ts';
import type { WrongRead } from '../anomalies.ts';
import { hasTime, type TransactionCheck } from '../decision.ts';
import type { Transactions } from '../transactions.ts';

/** A value of one key, with the number of remaining operations that need it and that write it. */
interface Value {
  readonly json: Json;
  readonly code: bigint;
  readers: number;
  writers: number;
}

/** A read, a write or a cas. */
interface Move {
  readonly row: number;
  readonly key: number;
  readonly code: bigint;
  readonly isAnswered: boolean;
  /** The value that it must find, unless it is a write, and the value that it leaves. */
  readonly from: Value | null;
  readonly to: Value;
  next?: Move;
  /** How many operations follow in its process. */
  left: number;
}

/** Bounds the memory of a search to about 100 MB. */
const MAX_DEAD_ENDS = 2_000_000;
const BYTES_PER_DEAD_END = 50;
const BYTES_PER_MOVE = 200;
const STEPS_PER_CLOCK_READ = 256;

/**
 * Searches the ways to interleave the processes, depth-first. It starts again with other choices
 * now and then, but remembers the configurations that lead nowhere.
 */
export class Interleaving {
  readonly #history: Transactions;
  readonly #moves: Move[] = [];
  /** The next operation of each process. */
  readonly #heads = new Set<Move>();
  /** The current value of each key. */
  readonly #values = new Map<number, Value>();
  /** The order so far, with the value that each operation found. */
  readonly #path: (readonly [Move, Value])[] = [];
  readonly #deadEnds = new Set<bigint>();
  /** The XOR of the codes of the operations in the path, and of the changes of values. */
  #hash = 0n;
  #answersLeft = 0;
  #random = 1n;

  /** @param rows those of some keys, in the order of their calls */
  constructor(history: Transactions, rows: Iterable<number>) {
    this.#history = history;
    const values = new Map<JsonKey, Value>();
    const last = new Map<number | string, Move>();
    for (const row of rows) {
      const { f, process, outcome, input = null, output = null } = history.table.at(row);
      if (outcome === 'fail') continue;
      const key = history.keyNumbers[history.firstSteps[row] as number] as number;
      const intern = (json: Json = null) => {
        const name = jsonKey([key, json]);
        if (!values.has(name))
          values.set(name, { json, code: this.#draw(), readers: 0, writers: 0 });
        return values.get(name) as Value;
      };
      const pair =
        f === 'cas' ? (input as readonly Json[]) : [output, f === 'read' ? output : input];
      const from = f === 'write' ? null : intern(pair[0]);
      const to = intern(pair[1]);
      const move = {
        row,
        key,
        code: this.#draw(),
        isAnswered: outcome === 'ok',
        from,
        to,
        left: 0,
      };
      this.#values.set(key, intern(history.initialValue));
      const before = last.get(process);
      if (before === undefined) this.#heads.add(move);
      else before.next = move;
      last.set(process, move);
      this.#moves.push(move);
      this.#count(move, 1);
    }
    for (const move of this.#moves.toReversed()) move.left = (move.next?.left ?? -1) + 1;
  }

  /** Returns an order, or why there is none, or null if the search reached a limit. */
  search(task: TransactionCheck): Int32Array | WrongRead | null {
    const wrong = this.#findUnwritten();
    if (wrong !== null) return wrong;
    const bytesLeft = task.memoryLimitBytes - BYTES_PER_MOVE * this.#moves.length;
    const maxDeadEnds = Math.min(MAX_DEAD_ENDS, bytesLeft / BYTES_PER_DEAD_END);
    let restarts = 0;
    let restartAt = 4 * this.#moves.length;
    for (let steps = 1; this.#answersLeft > 0; steps++) {
      if (steps % STEPS_PER_CLOCK_READ === 0 && !hasTime(task)) return null;
      if (this.#deadEnds.size > maxDeadEnds) return null;
      if (steps === restartAt) {
        if (task.isQuick) return null;
        while (this.#path.length > 0) this.#undo();
        restartAt += 4 * this.#moves.length + 100 * ++restarts;
      }
      const move = this.#choose(restarts);
      if (move !== undefined) this.#take(move);
      else if (this.#path.length === 0) return this.#describeFailure();
      else {
        this.#deadEnds.add(this.#hash);
        this.#undo();
      }
    }
    return Int32Array.from(this.#path, ([{ row }]) => row);
  }

  /**
   * Returns the best operation that does not lead to a known dead end. Attempts take turns: one
   * follows the order of time. The next serves the process with the most operations left, so that
   * it does not end up alone, without others to write the values that it reads.
   */
  #choose(restarts: number): Move | undefined {
    const isOpen = (move: Move) => !this.#deadEnds.has(this.#hash ^ this.#findChange(move));
    const isByTime = restarts % 2 === 0;
    const findRank = ({ row, left }: Move) => (isByTime ? row : -left);
    /** For each value, the lowest rank of those that wait for it. */
    const waiting = new Map<Value | null, number>();
    for (const move of this.#heads) {
      const { key, from, to, isAnswered } = move;
      // A read that fits changes nothing, so waiting with it cannot help.
      if (isAnswered && from === to && to === this.#values.get(key))
        return isOpen(move) ? move : undefined;
      const since = isAnswered ? findRank(move) : Number.MAX_SAFE_INTEGER;
      waiting.set(from, Math.min(since, waiting.get(from) ?? since));
    }
    let best: Move | undefined;
    let lowest = Number.POSITIVE_INFINITY;
    for (const move of this.#heads) {
      const { row, key, from, to, isAnswered } = move;
      const current = this.#values.get(key) as Value;
      const readers = current.readers - Number(isAnswered && from !== null);
      const isLost = to !== current && readers > 0 && current.writers === 0;
      if (isLost || (from !== null && from !== current)) continue;
      // A timeout ends its process, so it can wait until another operation needs its value.
      if (!isAnswered && (to === current || !waiting.has(to))) continue;
      const own = findRank(move);
      const wanted = waiting.get(to) ?? own;
      // A cas that fits now would have to wait long for its next turn.
      const urgent = Math.min(own, wanted - 1) - (from === null ? 0 : this.#moves.length);
      const rank = isByTime ? Math.max(own, isAnswered ? own : wanted) : urgent;
      const noise = Math.imul(row + 1, Math.imul(restarts, 0x9e3779b1)) / 2 ** 31;
      const cost = rank + noise * 2 ** ((restarts >> 1) % 10);
      if (cost < lowest && isOpen(move)) {
        best = move;
        lowest = cost;
      }
    }
    return best;
  }

  #take(move: Move): void {
    this.#path.push([move, this.#values.get(move.key) as Value]);
    this.#hash ^= this.#findChange(move);
    this.#values.set(move.key, move.to);
    this.#heads.delete(move);
    if (move.next !== undefined) this.#heads.add(move.next);
    this.#count(move, -1);
  }

  #undo(): void {
    const [move, before] = this.#path.pop() as readonly [Move, Value];
    this.#values.set(move.key, before);
    this.#hash ^= this.#findChange(move);
    if (move.next !== undefined) this.#heads.delete(move.next);
    this.#heads.add(move);
    this.#count(move, 1);
  }

  #findChange({ key, code, to }: Move): bigint {
    return code ^ to.code ^ (this.#values.get(key) as Value).code;
  }

  #count({ from, to, isAnswered }: Move, change: number): void {
    if (from !== to) to.writers += change;
    if (from !== null && isAnswered) from.readers += change;
    if (isAnswered) this.#answersLeft += change;
  }

  /** Returns 96 random bits. Two configurations practically never get the same hash. */
  #draw(): bigint {
    this.#random = BigInt.asUintN(160, this.#random * 0x2360ed051fc65da44385df649fccf645n + 1n);
    return this.#random >> 64n;
  }

  /** Finds an answer with a value that nobody writes, unless it can still be the initial one. */
  #findUnwritten(): WrongRead | null {
    const history = this.#history;
    for (const head of this.#heads) {
      const last = new Map<number, Move>();
      for (let move: Move | undefined = head; move?.isAnswered; move = move.next) {
        const { row, key, from } = move;
        const before = last.get(key);
        last.set(key, move);
        if (from === null || from.writers > 0) continue;
        const read = `${history.formatName(row)} found ${valueText(from.json)} in ${history.keyName(key)}, but no operation wrote that`;
        if (from !== this.#values.get(key))
          return { name: 'unwritten value', sentence: `${read}.`, rows: [row] };
        if (before === undefined || before.to === from) continue;
        const sentence = `${read}, and its process already had ${valueText(before.to.json)} there after ${history.formatName(before.row)}.`;
        return { name: 'impossible answer', sentence, rows: [before.row, row] };
      }
    }
    return null;
  }

  #describeFailure(): WrongRead {
    const rows = this.#moves.filter(({ isAnswered }) => isAnswered).map(({ row }) => row);
    const [key = 0, ...others] = this.#values.keys();
    const where = others.length === 0 ? this.#history.keyName(key) : 'all keys';
    const sentence = `No order of the ${this.#moves.length} operations on ${where} both keeps the order of each process and explains every answer.`;
    return { name: 'impossible answer', sentence, rows };
  }
}
