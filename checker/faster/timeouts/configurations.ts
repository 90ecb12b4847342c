import type { Json } from '../../core/history/event.ts';
import type { JsonKey } from '../../core/history/json.ts';
import type { Model } from '../../core/models/model.ts';
import type { Memory } from '../../memory.ts';

/** An estimate, without the text of the state. */
const BYTES_PER_CONFIGURATION = 400;

/** A linked list of positions in a `Schedule`. Configurations share the tails of their lists. */
export type Positions = { readonly first: number; readonly rest: Positions } | null;

/** How far an order has got, and what may come next. */
export interface TimeoutSearchConfiguration {
  /** The first mark whose operation has not taken effect. */
  readonly mark: number;
  readonly state: Json;
  /** The answered operations that were called, but have not taken effect. In call order. */
  readonly pending: readonly number[];
  /** The info operations that may still take effect, the latest call first. */
  readonly unused: Positions;
  /** The operations that took effect, the last one first. */
  readonly order: Positions;
  /** How many of them are reads that are not due yet. */
  readonly earlyReads: number;
}

/** Returns the list without `position`, which it must contain. */
export function removePosition(list: Positions, position: number): Positions {
  const before: number[] = [];
  let cell = list;
  for (; cell !== null && cell.first !== position; cell = cell.rest) before.push(cell.first);
  return before.reduceRight<Positions>((rest, first) => ({ first, rest }), cell?.rest ?? null);
}

/** Whether a list of unused operations has `position`. */
export function hasPosition(list: Positions, position: number): boolean {
  let cell = list;
  while (cell !== null && cell.first > position) cell = cell.rest;
  return cell?.first === position;
}

/**
 * The configurations of a mark that have the same hash of their pending operations. Most are alone,
 * so the key of a state, which is expensive, is computed only when a second one arrives.
 */
type Group = TimeoutSearchConfiguration | Map<JsonKey, TimeoutSearchConfiguration[]>;

/** The configurations that a search has visited. It forgets them mark by mark. */
export class Visited {
  /** True if the memory ran out. */
  isFull = false;
  readonly #model: Model;
  readonly #memory: Memory;
  readonly #marks = new Map<number, { readonly groups: Map<number, Group>; bytes: number }>();
  /** The size of the last state whose key was computed. It stands in for the size of others. */
  #stateBytes = 0;

  constructor(model: Model, memory: Memory) {
    this.#model = model;
    this.#memory = memory;
  }

  /**
   * Adds a configuration. Returns false if an earlier one can do all that this one can: it is
   * equal, except that it may have more unused operations.
   */
  add(configuration: TimeoutSearchConfiguration): boolean {
    let known = this.#marks.get(configuration.mark);
    if (known === undefined) {
      known = { groups: new Map(), bytes: 0 };
      this.#marks.set(configuration.mark, known);
    }
    if (!this.#addTo(known.groups, configuration)) return false;
    const bytes = BYTES_PER_CONFIGURATION + this.#stateBytes;
    if (this.#memory.take(bytes)) known.bytes += bytes;
    else this.isFull = true;
    return true;
  }

  forget(mark: number): void {
    this.#memory.giveBack(this.#marks.get(mark)?.bytes ?? 0);
    this.#marks.delete(mark);
  }

  clear(): void {
    for (const mark of this.#marks.keys()) this.forget(mark);
  }

  #addTo(groups: Map<number, Group>, configuration: TimeoutSearchConfiguration): boolean {
    const hash = hashPositions(configuration.pending);
    let group = groups.get(hash);
    if (group === undefined) {
      groups.set(hash, configuration);
      return true;
    }
    if (!(group instanceof Map)) {
      group = new Map([[this.#keyOf(group.state), [group]]]);
      groups.set(hash, group);
    }
    const key = this.#keyOf(configuration.state);
    const others = group.get(key);
    if (others === undefined) group.set(key, [configuration]);
    else if (others.some((other) => dominates(other, configuration))) return false;
    else others.push(configuration);
    return true;
  }

  #keyOf(state: Json): JsonKey {
    const key = this.#model.keyOf(state);
    // A character takes two bytes, and the text is stored twice: in the key and in the state.
    if (typeof key === 'string') this.#stateBytes = 4 * key.length;
    return key;
  }
}

function hashPositions(positions: readonly number[]): number {
  let hash = 0;
  for (const position of positions) hash = Math.imul(hash ^ (position + 1), 0x9e3779b1);
  // V8 stores a 30-bit integer without allocating.
  return hash >>> 2;
}

/** For two configurations with the same mark and state. */
function dominates(
  configuration: TimeoutSearchConfiguration,
  other: TimeoutSearchConfiguration,
): boolean {
  if (configuration.pending.length !== other.pending.length) return false;
  if (configuration.pending.some((position, index) => position !== other.pending[index]))
    return false;
  let more = configuration.unused;
  for (let fewer = other.unused; fewer !== null && fewer !== more; fewer = fewer.rest) {
    while (more !== null && more.first > fewer.first) more = more.rest;
    if (more?.first !== fewer.first) return false;
    more = more.rest;
  }
  return true;
}
