import type { Json } from '../checker/core/history/event.ts';
import { isList } from '../checker/core/history/json.ts';
import type { Random } from '../src/base/random.ts';
import { drawSlot } from './draw-slot.ts';
import {
  type Completion,
  type Generator,
  type GeneratorOptions,
  type Invocation,
  NOT_SUPPORTED,
} from './workload.ts';

/**
 * A key is used for this many operations, including its final read. Short histories are faster to
 * check.
 */
export const OPERATIONS_PER_KEY = 200;
/**
 * A write with an unknown outcome may take effect at any later time. Each one doubles the search.
 */
export const INFO_WRITES_PER_KEY = 5;

/** What the usual names of keys begin with. */
export const KEY_PREFIX = 'k';

const READ_PERCENT = 40;
/**
 * How often a process that only writes draws another operation if the store does not support the
 * first.
 */
const MAX_ATTEMPTS = 20;
/**
 * After every 450 operations come 150 reads. Meanwhile, a store's log rests, which some bugs need.
 */
const CYCLE = { operations: 600, rest: 150 };
/** With fewer operations a second, these reads are left out: they would fill whole phases. */
export const MIN_RESTING_RATE = 50;

/** The operations of a workload. */
export interface Mix {
  /** The name of the key with this number, from 1. Default: k1, k2, … */
  nameOf?(number: number): string;
  /** The `f` of reads in the history. */
  readonly read: string;
  /**
   * Draws an operation that may change the key.
   *
   * @param count the number of this operation, counted over all keys. A value that contains it is
   *   unique, so a read identifies the write that it saw, even if that wrote to another key
   */
  change(key: KeyInUse, count: number, random: Random, process: number): Invocation;
  /** Whether no further change of its key may follow this one. Default: false */
  isLast?(change: Invocation, key: KeyInUse): boolean;
}

/** A key that clients work on. */
export interface KeyInUse {
  readonly name: string;
  readonly number: number;
  /** The last value that the generator knows of. A cas expects it. */
  readonly lastValue: Json;
}

/** A key in use, with the counts that decide when it is replaced. */
interface LiveKey extends KeyInUse {
  operations: number;
  infoWrites: number;
  /** Writes and cas that are in progress. Each may still end in `info`. */
  openWrites: number;
  lastValue: Json;
}

/**
 * Reads and changes several keys, some more often than others. A key is replaced by a new one after
 * a number of operations, so that no history of a single key grows too long to check.
 */
export class KeyedGenerator implements Generator {
  readonly #random: Random;
  readonly #options: GeneratorOptions;
  readonly #mix: Mix;
  readonly #live: LiveKey[] = [];
  /** All keys that a client has tried to change. Even a write that failed may show. */
  readonly #changed = new Set<string>();
  /** The `f`s that the store does not support. */
  readonly #unsupported = new Set<string>();
  readonly #rest: number;
  /** How long the reads of a rest take at the run's rate. */
  readonly #restNs: number;
  readonly #nowNs: () => number;
  #restEndNs = 0;
  #operations = 0;
  #keysMade = 0;
  #changes = 0;

  constructor(random: Random, options: GeneratorOptions, mix: Mix) {
    const { keys, rate = MIN_RESTING_RATE, nowNs = () => 0 } = options;
    this.#options = options;
    this.#restNs = (CYCLE.rest / rate) * 1e9;
    this.#nowNs = nowNs;
    this.#rest = rate < MIN_RESTING_RATE ? 0 : CYCLE.rest;
    this.#random = random;
    this.#mix = mix;
    for (let i = 0; i < keys; i++) this.#live.push(this.#freshKey());
  }

  next(process: number, only?: 'reads' | 'writes'): Invocation {
    const drawn = drawSlot(this.#random, this.#options);
    // Many writers would use up a hot key within a few writes, and the final reads need each key.
    const free = this.#options.isFilling?.() ? this.#live.findIndex(mayChange) : -1;
    const slot = free === -1 ? drawn : free;
    if (only === 'writes' && !mayChange(this.#live[slot] as LiveKey)) this.#replace(slot);
    const key = this.#live[slot] as LiveKey;
    const operation = this.#operationOn(key, process, only);
    key.operations += 1;
    if (operation.f !== this.#mix.read) {
      key.openWrites += 1;
      this.#changed.add(key.name);
    }
    if (key.operations >= OPERATIONS_PER_KEY - 1 || this.#mix.isLast?.(operation, key))
      this.#replace(slot);
    return operation;
  }

  completed(operation: Invocation, outcome: Completion): void {
    if (outcome.error === NOT_SUPPORTED) this.#unsupported.add(operation.method ?? operation.f);
    const slot = this.#live.findIndex((key) => key.name === operation.key);
    const key = this.#live[slot];
    if (key === undefined) return;
    if (outcome.type === 'ok') key.lastValue = knownValue(operation, outcome, key.lastValue);
    if (operation.f === this.#mix.read) return;
    key.openWrites -= 1;
    if (outcome.type === 'info') key.infoWrites += 1;
    if (key.infoWrites >= INFO_WRITES_PER_KEY) this.#replace(slot);
  }

  retireKeyOf({ key }: Invocation): void {
    const slot = this.#live.findIndex(({ name }) => name === key);
    if (slot >= 0) this.#replace(slot);
  }

  retireKeys(): void {
    for (const [slot, { name }] of this.#live.entries())
      if (this.#changed.has(name)) this.#replace(slot);
  }

  finalOperations(): readonly Invocation[] {
    const names = new Set([...this.#live.map((key) => key.name), ...this.#changed]);
    return [...names].map((key) => this.readOf(key));
  }

  keep(number: number): Invocation | null {
    const key = this.#freshKey();
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const change = this.#mix.change(key, number, this.#random, 0);
      if (change.f === 'cas' || !JSON.stringify(change.value).includes(String(number))) continue;
      this.#changed.add(key.name);
      return change;
    }
    return null;
  }

  /** Returns a read if too many writes to this key could have unknown outcomes. */
  #operationOn(key: LiveKey, process: number, only?: 'reads' | 'writes'): Invocation {
    this.#operations += 1;
    const isResting = this.#isResting();
    const isRead =
      only === undefined ? isResting || this.#random.chance(READ_PERCENT) : only === 'reads';
    if (isRead || !mayChange(key)) return this.readOf(key.name);
    for (let attempt = 0; attempt < (only === 'writes' ? MAX_ATTEMPTS : 1); attempt++) {
      this.#changes += 1;
      const change = this.#mix.change(key, this.#changes, this.#random, process);
      if (!this.#unsupported.has(change.method ?? change.f)) return change;
    }
    return this.readOf(key.name);
  }

  /** A rest also ends by the clock. Otherwise, that of a slow store could fill a whole phase. */
  #isResting(): boolean {
    const done = (this.#operations % CYCLE.operations) - (CYCLE.operations - this.#rest);
    if (done === 1) this.#restEndNs = this.#nowNs() + this.#restNs;
    return done > 0 && this.#nowNs() < this.#restEndNs;
  }

  readOf(key: string): Invocation {
    return { f: this.#mix.read, key, value: null };
  }

  #replace(slot: number): void {
    this.#live[slot] = this.#freshKey();
  }

  #freshKey(): LiveKey {
    this.#keysMade += 1;
    const number = this.#keysMade;
    const name = this.#mix.nameOf?.(number) ?? `${KEY_PREFIX}${number}`;
    return {
      name,
      number,
      operations: 0,
      infoWrites: 0,
      openWrites: 0,
      lastValue: null,
    };
  }
}

function mayChange({ infoWrites, openWrites }: LiveKey): boolean {
  return infoWrites + openWrites < INFO_WRITES_PER_KEY;
}

function knownValue({ f, value }: Invocation, outcome: Completion, before: Json): Json {
  if (f === 'cas' && isList(value)) return value[1] ?? null;
  if (f === 'delete') return null;
  if (f === 'append') return Array.isArray(before) ? [...before, value] : [value];
  return outcome.value;
}
