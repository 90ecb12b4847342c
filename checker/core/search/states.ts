import type { Memory } from '../../memory.ts';
import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { UNREAD_STATE } from '../models/hints.ts';
import { type Model, REFUSED } from '../models/model.ts';
import type { OperationKinds } from './operation-kinds.ts';

/**
 * All state transitions are cached if the history has at most this many distinct operations (see
 * `OperationKinds`). Otherwise only recent transitions are cached.
 */
const MAX_CACHED_KINDS = 512;
const UNKNOWN = -2;

const MAX_RECENT_STEPS = 2 ** 20;
const ENTRIES_PER_KIND = 64;
const BYTES_PER_ENTRY = 12;
/**
 * An upper bound on an operation's id in `OperationKinds`, so `state * MAX_KINDS + kind` is unique.
 */
const MAX_KINDS = 2 ** 24;

const BYTES_PER_STATE = 150;

/**
 * Gives each state an id, and caches the model's transitions between states. All unread states
 * share one id (see `Growth.mergeUnread`), and the first of them stands for the others.
 */
export class States {
  modelCalls = 0;
  readonly #model: Model;
  readonly #kinds: OperationKinds;
  readonly #numbers: StateNumbers;
  /** The cached transitions: `#rows[state][kind]` is the next state, or UNKNOWN until computed. */
  readonly #rows: number[][] = [];
  readonly #rowLength: number;
  readonly #recent: RecentSteps | null;

  /** The model's initial state gets the id 0. */
  constructor(model: Model, kinds: OperationKinds, memory: Memory) {
    this.#model = model;
    this.#kinds = kinds;
    const count = kinds.examples.length;
    this.#rowLength = count <= MAX_CACHED_KINDS ? count : 0;
    const keyOf = model.growth?.mergeUnread?.(kinds.examples);
    this.#numbers = new StateNumbers(keyOf ? { keyOf } : model, memory, this.#rowLength * 8);
    this.#numbers.intern(model.init());
    this.#recent = this.#rowLength === 0 ? new RecentSteps(count, memory) : null;
  }

  /** True if a state could not be stored because the memory ran out. */
  get isFull(): boolean {
    return this.#numbers.isFull;
  }

  /** Returns the state's id, or -1 if there is no memory to store the state. */
  intern(state: Json): number {
    return this.#numbers.intern(state);
  }

  at(state: number): Json {
    return this.#numbers.at(state);
  }

  /** True if this id stands for all states that no operation can read. */
  isUnread(state: number): boolean {
    return this.#numbers.find(UNREAD_STATE) === state;
  }

  /**
   * Applies an operation to a state, and returns the id of the new state. Returns -1 if the model
   * refuses the operation, or if memory has run out.
   *
   * @param kind the id that the operation has in `OperationKinds`
   */
  after(state: number, kind: number): number {
    if (this.#recent !== null) return this.#recent.after(state, kind, this.#compute);
    const row = this.#rows[state] ?? this.#newRow(state);
    const known = row[kind] ?? UNKNOWN;
    if (known !== UNKNOWN) return known;
    const next = this.#step(state, kind);
    row[kind] = next;
    return next;
  }

  /** Removes all states and frees their memory. */
  clear(): void {
    this.#numbers.clear();
    this.#rows.length = 0;
  }

  readonly #compute = (state: number, kind: number): number => this.#step(state, kind);

  #step(state: number, kind: number): number {
    const operation = this.#kinds.examples[kind] as Operation;
    this.modelCalls += 1;
    const next = this.#model.step(this.#numbers.at(state), operation);
    return next === REFUSED ? -1 : this.#numbers.intern(next);
  }

  #newRow(state: number): number[] {
    const row = new Array<number>(this.#rowLength).fill(UNKNOWN);
    this.#rows[state] = row;
    return row;
  }
}

/**
 * A direct-mapped cache of state transitions, for histories with too many distinct operations to
 * cache every transition. On a hash collision, the new transition evicts the old one.
 */
class RecentSteps {
  readonly #mask: number;
  /**
   * Each entry's key, computed from a state id and an operation's id in `OperationKinds`. 0 means
   * empty.
   */
  readonly #from: Float64Array;
  readonly #to: Int32Array;

  constructor(kinds: number, memory: Memory) {
    const wanted = Math.min(MAX_RECENT_STEPS, 2 ** Math.ceil(Math.log2(kinds * ENTRIES_PER_KIND)));
    const size = memory.take(wanted * BYTES_PER_ENTRY) ? wanted : 1;
    this.#mask = size - 1;
    this.#from = new Float64Array(size);
    this.#to = new Int32Array(size);
  }

  /** Returns the cached next state, or calls `compute` on a cache miss. */
  after(state: number, kind: number, compute: (state: number, kind: number) => number): number {
    const from = state * MAX_KINDS + kind + 1;
    const slot = ((Math.imul(state, 0x9e3779b1) ^ Math.imul(kind, 0x85ebca6b)) >>> 7) & this.#mask;
    if (this.#from[slot] === from) return this.#to[slot] as number;
    const to = compute(state, kind);
    this.#from[slot] = from;
    this.#to[slot] = to;
    return to;
  }
}

/** Gives each state an id, starting at 0. Equal states get the same id. */
export class StateNumbers {
  readonly #model: Pick<Model, 'keyOf'>;
  readonly #memory: Memory;
  readonly #extraBytes: number;
  #states: Json[] = [];
  readonly #numbers = new Map<JsonKey, number>();
  #bytes = 0;
  /** True if a state could not be stored because the memory ran out. */
  isFull = false;

  /**
   * @param extraBytes the size of the data that the caller stores per state; charged to `memory`
   */
  constructor(model: Pick<Model, 'keyOf'>, memory: Memory, extraBytes = 0) {
    this.#model = model;
    this.#memory = memory;
    this.#extraBytes = extraBytes;
  }

  get size(): number {
    return this.#states.length;
  }

  at(number: number): Json {
    return this.#states[number] as Json;
  }

  /** Returns the id of the state with this key, if there is one. */
  find(key: JsonKey): number | undefined {
    return this.#numbers.get(key);
  }

  /** Returns the state's id, or -1 if the state is new and there is no memory to store it. */
  intern(state: Json): number {
    const key = this.#model.keyOf(state);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    // A character takes two bytes, and the text is stored twice: in the key and in the state.
    const textBytes = typeof key === 'string' ? key.length * 4 : 0;
    const bytes = BYTES_PER_STATE + textBytes + this.#extraBytes;
    if (!this.#memory.take(bytes)) {
      this.isFull = true;
      return -1;
    }
    this.#bytes += bytes;
    this.#numbers.set(key, this.#states.length);
    return this.#states.push(state) - 1;
  }

  /** Empties the table and frees its memory. Returns the states that it held. */
  clear(): readonly Json[] {
    const old = this.#states;
    this.#memory.giveBack(this.#bytes);
    this.#bytes = 0;
    this.#states = [];
    this.#numbers.clear();
    return old;
  }
}
