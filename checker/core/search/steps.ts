import type { Model } from '../models/model.ts';
import type { SearchConfiguration } from './configuration.ts';
import type { Frame } from './frame.ts';
import { NONE, type PreparedOperations } from './prepared-operations.ts';
import { LookAhead } from './pruning/look-ahead.ts';
import { Pruning } from './pruning/pruning.ts';
import type { States } from './states.ts';

/** One step of the search moves past at most this many returns, so that no step takes long. */
const MAX_RETURNS_PER_STEP = 16;

/** Linearizes operations for a search, unless the model or pruning rules them out. */
export class Steps {
  /** The work so far. It is the same on every machine. */
  spent = 0;
  readonly #model: Model;
  readonly #prepared: PreparedOperations;
  readonly #states: States;
  readonly #current: SearchConfiguration;
  readonly #ahead: LookAhead | null;
  #pruning: Pruning | null = null;

  constructor(
    model: Model,
    prepared: PreparedOperations,
    states: States,
    current: SearchConfiguration,
  ) {
    this.#model = model;
    this.#prepared = prepared;
    this.#states = states;
    this.#current = current;
    this.#ahead =
      model.growth === undefined
        ? null
        : new LookAhead(model.growth, (operation) => model.isPure(operation), prepared, states);
  }

  /** Turns on pruning. Call it before the first step. */
  prune(): void {
    this.#pruning = new Pruning(this.#model, this.#prepared, this.#states);
    this.#current.observer = this.#pruning;
  }

  /** True if pruning has proven that no linearization exists. */
  get isHopeless(): boolean {
    return this.#pruning?.isHopeless === true;
  }

  /**
   * Takes the steps that involve no choice. It linearizes read-only operations whose answers fit
   * the state, and moves past the returns of operations that are already linearized.
   *
   * @returns true if it has paused, and more such steps may be left
   */
  takeForced(state: number): boolean {
    const current = this.#current;
    const prepared = this.#prepared;
    linearizePure(current, prepared, this.#states, state);
    let passed = 0;
    while (
      passed < MAX_RETURNS_PER_STEP &&
      !current.isFinished &&
      current.isLinearized(current.required)
    ) {
      current.passReturn();
      linearizePure(current, prepared, this.#states, state);
      passed += 1;
    }
    this.spent += (passed + 1) * (1 + prepared.pureSlots);
    return passed === MAX_RETURNS_PER_STEP;
  }

  /** Returns the position of the next operation that the frame has not tried, or NONE. */
  pickCandidate(frame: Frame, withInfo: boolean): number {
    if (this.#states.isFull) return NONE;
    const position = frame.nextCandidate(this.#current, this.#prepared, withInfo);
    if (position !== NONE) this.spent += 1;
    return position;
  }

  /**
   * Linearizes the operation at `position`, unless the model or pruning rules that out.
   *
   * @param nextRead for lists and strings, the position of the next read, or NONE. The new state must
   *   be a prefix of what that read returns.
   * @returns the new state; NONE if the operation was not linearized
   */
  take(state: number, position: number, nextRead: number): number {
    if (this.#ahead?.canReachAfter(state, position, nextRead) === false) return NONE;
    const pruning = this.#pruning;
    if (pruning?.canPostpone(position, this.#current) === true) return NONE;
    const next = this.#states.after(state, this.#prepared.kindOf[position] ?? NONE);
    if (next === NONE) return NONE;
    // Do not use up an info operation where it has no effect: it may be needed later.
    const isInfo = this.#prepared.classOf[position] !== NONE;
    if (next === state && isInfo) return NONE;
    if (pruning?.allows(state, next, position) === false) return NONE;
    if (pruning?.canPostponeUnread(state, next, position, this.#current) === true) return NONE;
    pruning?.insertUnreadWrites(state, position, next, this.#current);
    this.#current.linearize(position);
    return next;
  }

  /**
   * Only for lists and strings: the next read, as an index into `PreparedOperations.operations`. If
   * that read returned [1, 2], the state must stay [], [1] or [1, 2]. NONE if no read limits the
   * state.
   */
  get nextRead(): number {
    return this.#ahead?.nextRead(this.#current) ?? NONE;
  }

  canReach(state: number, nextRead: number): boolean {
    return this.#ahead?.canReach(state, nextRead) ?? true;
  }

  /** The latest return time of any answer that has ruled out a step of the search. */
  get refusedForAt(): number {
    const never = Number.NEGATIVE_INFINITY;
    const pruning = this.#pruning;
    return Math.max(this.#ahead?.refusedForAt ?? never, pruning?.refusedForAt ?? never);
  }
}

/**
 * Linearizes every pending read-only operation whose answer fits the state. This never rules out a
 * valid order. Writes are excluded even if they leave this state unchanged, because their effect
 * may be needed later.
 */
function linearizePure(
  current: SearchConfiguration,
  { pureSlots, kindOf, sequences }: PreparedOperations,
  states: States,
  state: number,
): void {
  for (let slot = current.nextOpen(0); slot < pureSlots; slot = current.nextOpen(slot + 1)) {
    const position = current.openIn(slot);
    if (states.after(state, kindOf[position] ?? NONE) !== state) continue;
    current.linearize(position);
    // Restart the loop: the next sub-operation may now be ready, and we may have passed it.
    if (sequences !== null) slot = -1;
  }
}
