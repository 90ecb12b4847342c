import type { HistoryEvent, Json } from '../../core/history/event.ts';
import { sameJson } from '../../core/history/json.ts';
import { defineModel } from '../../core/models/define-model.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { type Synthetic, syntheticHistory, type Turn } from './synthetic.ts';

/** A store that no built-in model describes. Its answers are lists that begin with its number. */
interface Machine<S> {
  readonly name: string;
  readonly initial: S;
  /** What its number is called. */
  readonly number: string;
  numberIn(state: S): number;
  choose(turn: Turn, state: S): { readonly f: string; readonly input: Json };
  /** Returns the same state for `read` and `get`. */
  apply(state: S, f: string, input: Json): readonly [next: S, answer: Json];
}

/** A model as users write it, and linearizable histories of its store. */
export interface OwnModel {
  readonly plain: Model;
  /** The same with `monotonic`. */
  readonly numbered: Model;
  history(plan: Omit<Synthetic, 'keys'>): HistoryEvent[];
}

const KEYS = 10;

/** The revision, and for each key its value and the revision of its last change. */
type Keys = { readonly revision: number; readonly entries: readonly Json[] };

/** Keys that share one revision, as in etcd, with reads of all keys and conditional puts. */
export const keysWithRevision: OwnModel = describeMachine<Keys>({
  name: 'keys-with-revision',
  initial: { revision: 1, entries: Array<Json>(KEYS).fill(null) },
  number: 'revision',
  numberIn: ({ revision }) => revision,
  choose: ({ int, number }, { entries }) => {
    const key = int(KEYS);
    const kind = int(20);
    if (kind < 5) return { f: 'get', input: [key] };
    if (kind < 10) return { f: 'read', input: null };
    if (kind < 17) return { f: 'put', input: [key, number] };
    if (kind < 18) return { f: 'delete', input: [key] };
    return { f: 'put-if', input: [key, number, int(2) === 0 ? null : (entries[key] ?? null)] };
  },
  apply: (state, f, input) => {
    const { revision, entries } = state;
    if (f === 'read') return [state, [revision, entries]];
    const [key, value, expected] = input as [number, number, Json];
    const held = entries[key] ?? null;
    if (f === 'get') return [state, [revision, held]];
    const changes = f === 'delete' ? held !== null : f === 'put' || sameJson(held, expected);
    if (!changes) return [state, [revision, false]];
    const changed = entries.with(key, f === 'delete' ? null : [value, revision + 1]);
    return [{ revision: revision + 1, entries: changed }, [revision + 1, true]];
  },
});

/** A log whose reads return its length and a checksum of all its records. */
export const logWithChecksum: OwnModel = describeMachine<readonly [number, number]>({
  name: 'log-with-checksum',
  initial: [0, 0],
  number: 'length',
  numberIn: ([length]) => length,
  choose: ({ int, number }) =>
    int(2) === 0 ? { f: 'read', input: null } : { f: 'append', input: number },
  apply: (state, f, input) => {
    if (f === 'read') return [state, state];
    const [length, checksum] = state;
    return [[length + 1, (checksum * 31 + Number(input)) % 1_000_003], [length + 1]];
  },
});

/** Lets the first read after four fifths of the history return what an earlier read returned. */
export function withOldAnswer(history: readonly HistoryEvent[]): HistoryEvent[] {
  const reads = history.filter(({ type, f }) => type === 'ok' && f === 'read');
  const at = Math.floor(0.8 * reads.length);
  const value = reads[at - 30]?.value ?? null;
  return history.map((event) => (event === reads[at] ? { ...event, value } : event));
}

function describeMachine<S>(machine: Machine<S>): OwnModel {
  const definition = {
    name: machine.name,
    perKey: false,
    init: () => machine.initial,
    isPure: ({ f }) => f === 'read' || f === 'get',
    step: (state, { f, input = null, output = null, outcome }) => {
      const [next, answer] = machine.apply(state, f, input);
      return outcome === 'info' || sameJson(answer, output) ? next : REFUSED;
    },
  } satisfies Parameters<typeof defineModel<S>>[0];
  const monotonic = {
    name: machine.number,
    inState: machine.numberIn,
    inAnswer: ({ output }: { readonly output: Json | undefined }) => (output as number[])[0],
  };
  return {
    plain: defineModel<S>(definition),
    numbered: defineModel<S>({ ...definition, monotonic }),
    history: (plan) => {
      let state = machine.initial;
      const perform = (turn: Turn) => {
        const { f, input } = machine.choose(turn, state);
        const [next, output] = machine.apply(state, f, input);
        if (turn.takesEffect()) state = next;
        return { f, input, output };
      };
      return syntheticHistory({ ...plan, keys: 1 }, { perform });
    },
  };
}
