import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import type { Step } from '../../history/steps.ts';
import type { Consistency } from '../consistency.ts';

/** Maps each key to all values written or appended to it. */
type State = ReadonlyMap<Json, readonly Json[]>;

/**
 * Tries every commit order, and every earlier state that a transaction may read. This follows the
 * definitions of Crooks et al., "Seeing is Believing" (2017), and shares no code with the checker.
 *
 * @param isRegister whether a key is a register rather than a list
 */
export function hasExecution(
  operations: readonly Operation[],
  consistency: Consistency,
  isRegister: (key: Json) => boolean,
): boolean {
  const precedes = (a: Operation, b: Operation) =>
    (consistency.startsWith('str') && a.process === b.process && a.id < b.id) ||
    (consistency === 'strict-serializable' && a.returnAt < b.callAt);

  const canRun = ({ outcome }: Operation, steps: readonly Step[], states: readonly State[]) => {
    if (outcome !== 'ok') return true;
    const now = states.at(-1) as State;
    const fits = (state: State, step: Step, at: number) => {
      const key = step[1];
      if (step[0] !== 'r') return state.get(key) === now.get(key);
      const all = valuesAfter(state, key, steps, at);
      if (isRegister(key)) return step[2] === (all.at(-1) ?? null);
      const list = (step[2] ?? []) as readonly Json[];
      return (
        list.length === all.length && list.every((element, position) => element === all[position])
      );
    };
    if (consistency === 'read-committed') {
      return steps.every((step, at) => states.some((state) => fits(state, step, at)));
    }
    const snapshots = consistency === 'snapshot-isolation' ? states : [now];
    return snapshots.some((state) => steps.every((step, at) => fits(state, step, at)));
  };

  const canContinue = (left: readonly Operation[], states: readonly State[]): boolean =>
    left.every(({ outcome }) => outcome !== 'ok') ||
    left.some((next) => {
      const steps = (next.output ?? next.input) as readonly Step[];
      if (left.some((other) => other.outcome === 'ok' && precedes(other, next))) return false;
      const rest = left.filter((other) => other !== next && !precedes(other, next));
      return (
        canRun(next, steps, states) &&
        canContinue(rest, [...states, after(states.at(-1) as State, steps)])
      );
    });

  return canContinue(
    operations.filter(({ outcome }) => outcome !== 'fail'),
    [new Map()],
  );
}

function after(state: State, steps: readonly Step[]): State {
  const next = new Map(state);
  for (const step of steps) {
    if (step[0] !== 'r') next.set(step[1], valuesAfter(state, step[1], steps, steps.length));
  }
  return next;
}

/** Returns the values of a key after the first `count` steps. */
function valuesAfter(
  state: State,
  key: Json,
  steps: readonly Step[],
  count: number,
): readonly Json[] {
  let values = state.get(key) ?? [];
  for (let at = 0; at < count; at++) {
    const step = steps[at] as Step;
    if (step[0] !== 'r' && step[1] === key) values = [...values, step[2]];
  }
  return values;
}
