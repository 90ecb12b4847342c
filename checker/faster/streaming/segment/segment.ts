import type { Json } from '../../../core/history/event.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { isBuiltIn } from '../../../core/models/index.ts';
import { type Model, REFUSED } from '../../../core/models/model.ts';
import type { StateOperations } from '../../../core/models/state-operations.ts';
import { type MustContain, replay } from '../../../replay.ts';

/** A checkpoint in a linearization. Verification of the next part starts from here. */
export interface SegmentStart {
  readonly state: Json;
  /** The ids of the pending operations that are linearized already. */
  readonly linearized: ReadonlySet<number>;
}

/** The part of a linearization between two checkpoints. */
export interface Segment {
  readonly start: SegmentStart;
  /** Every operation that was pending when the segment began, or was called during the segment. */
  readonly operations: readonly Operation[];
  /** The ids of the operations that are linearized in this segment, in linearization order. */
  readonly order: readonly number[];
  /** The object's state at the end of the segment. */
  readonly end: Json;
}

/**
 * Verifies a segment, which is the part of an order between two checkpoints. It uses `replay`,
 * which is independent of the engines.
 *
 * Every operation that returned before the segment's end must be linearized exactly once, in this
 * segment or an earlier one. The order must respect real time, explain every answer, and lead from
 * `start` to `end`. Consecutive segments then form a linearization.
 *
 * @param hasReturned whether an operation returned before the segment's end
 * @returns what is wrong, or null
 */
export function findSegmentProblem(
  { start, operations, order, end }: Segment,
  model: Model,
  hasReturned: (operation: Operation) => boolean,
): string | null {
  const mustHold: MustContain = (rows, position) => hasReturned(rows.at(position));
  const left = operations.filter(({ id }) => !start.linearized.has(id));
  const states = getStateOperations(model);
  if (states !== null && model.firstWrong !== undefined) {
    return replay(left, order, anchorModel(model, states, start.state, end), mustHold);
  }
  const { firstWrong: _, ...plain } = model;
  const fromStart: Model = { ...plain, init: () => start.state };
  return replay(left, order, fromStart, mustHold) ?? findEndProblem(left, order, fromStart, end);
}

/**
 * Returns the functions that express a state as operations, such as write(3) for a register that
 * holds 3. Returns null for a custom model: it may have copied `states` from a built-in model that
 * behaves differently.
 */
export function getStateOperations(model: Model): StateOperations | null {
  return isBuiltIn(model) ? (model.states ?? null) : null;
}

/**
 * Returns a copy of the model that accepts an order only if it leads from the state `from` to the
 * state `to`. For a register that must go from 1 to 2, the copy's `firstWrong` puts write(1) before
 * the order, and a read of 2 after it.
 */
function anchorModel(
  model: Model,
  { reach, confirm }: StateOperations,
  from: Json,
  to: Json,
): Model {
  const before = reach(from);
  const after = confirm(to);
  const firstWrong = (order: readonly Operation[]) =>
    model.firstWrong?.([...before, ...order, ...after]) ?? null;
  return { ...model, firstWrong };
}

function findEndProblem(
  operations: readonly Operation[],
  order: readonly number[],
  model: Model,
  end: Json,
): string | null {
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  let state: Json = model.init();
  for (const id of order) {
    const next = model.step(state, byId.get(id) as Operation);
    if (next === REFUSED) return `operation ${id} could not have got its answer there`;
    state = next;
  }
  return model.keyOf(state) === model.keyOf(end) ? null : 'it ends in another state';
}
