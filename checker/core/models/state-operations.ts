import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';

/**
 * Creates synthetic operations that set or test an object's state. For example, to verify that an
 * order changes a register from 1 to 2, replay the order between `reach(1)` and `confirm(2)`. Here
 * `reach(1)` is `write(1)`, and `confirm(2)` is a read of 2.
 */
export interface StateOperations {
  /** Returns operations that take a newly created object to `state`. */
  reach(state: Json): Operation[];
  /** Returns operations whose answers are valid in this state and in no other. */
  confirm(state: Json): Operation[];
}

/** Creates a synthetic `ok` operation that precedes all recorded operations. */
export function operation(f: string, input?: Json, output?: Json): Operation {
  const at = Number.NEGATIVE_INFINITY;
  const id = -1;
  return { id, process: 0, f, key: null, input, output, outcome: 'ok', callAt: at, returnAt: at };
}

export function createSingleValueStates(write: string, read: string): StateOperations {
  return {
    reach: (state) => [operation(write, state)],
    confirm: (state) => [operation(read, undefined, state)],
  };
}
