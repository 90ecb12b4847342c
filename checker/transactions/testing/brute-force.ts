import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import type { Consistency } from '../consistency.ts';
import type { Step } from '../steps.ts';

/** Each key has all that was written or appended to it. */
type State = Readonly<Record<string, readonly Json[]>>;

/**
 * Tries every order of the commits, and every earlier state that a transaction may read: the definitions of Crooks et
 * al., "Seeing is Believing" (2017). It shares nothing with the checker.
 *
 * @param isRegister by key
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
    const fits = (state: State, [f, key, value]: Step, at: number) => {
      if (f !== 'r') return state[String(key)] === now[String(key)];
      const all = after(state, steps.slice(0, at))[String(key)] ?? [];
      return isRegister(key) ? value === (all.at(-1) ?? null) : String(value ?? []) === String(all);
    };
    if (consistency === 'read-committed') {
      return steps.every((step, at) => states.some((state) => fits(state, step, at)));
    }
    const snapshots = consistency === 'snapshot-isolation' ? states : [now];
    return snapshots.some((state) => steps.every((step, at) => fits(state, step, at)));
  };

  const goOn = (left: readonly Operation[], states: readonly State[]): boolean =>
    left.every(({ outcome }) => outcome !== 'ok') ||
    left.some((next) => {
      const steps = (next.output ?? next.input) as readonly Step[];
      if (left.some((other) => other.outcome === 'ok' && precedes(other, next))) return false;
      const rest = left.filter((other) => other !== next && !precedes(other, next));
      return (
        canRun(next, steps, states) && goOn(rest, [...states, after(states.at(-1) as State, steps)])
      );
    });

  return goOn(
    operations.filter(({ outcome }) => outcome !== 'fail'),
    [{}],
  );
}

function after(state: State, steps: readonly Step[]): State {
  const next = { ...state };
  for (const [f, key, value] of steps) {
    if (f !== 'r') next[String(key)] = [...(next[String(key)] ?? []), value];
  }
  return next;
}
