import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import type { Json } from '../history/event.ts';
import type { ModelError } from './custom-model.ts';
import { defineModel } from './define-model.ts';
import { type Model, REFUSED } from './model.ts';

const history = historyOf('0 1 2 write 1 \n 1 3 4 read 1');

/** The verdict or error for a model whose `step` returns this state. */
function resultWithState(state: unknown): string {
  const model = defineModel({ name: 'mine', init: () => 0, step: () => state as Json });
  return getResult(model);
}

/** Returns the verdict, or the error message if the check throws. */
function getResult(model: Model): string {
  try {
    return check(history, model).verdict;
  } catch (error) {
    return (error as ModelError).message;
  }
}

class Register {
  readonly value = 1;
}

test.each<[string, unknown, string]>([
  ['a Map', new Map(), 'returned a Map. Use an object, or a sorted list of entries: '],
  ['a Set in a list', [new Set()], 'returned a state that contains a Set. Use a sorted list: '],
  ['an instance', new Register(), 'returned an instance of Register. Use a plain object: '],
  ['a Date', { at: new Date(0) }, 'contains an instance of Date. Use a plain object: '],
  ['a function', { get: () => 1 }, 'contains a function. Use plain data: '],
  ['a bigint', 1n, 'returned a bigint. Use a number or a string: '],
  ['NaN', Number.NaN, 'returned NaN. Use null or a finite number: '],
  ['Infinity in a list', [Number.POSITIVE_INFINITY], 'contains Infinity. Use null or a finite '],
  ['an undefined member', { x: undefined }, 'contains undefined. Use null, or leave it out: '],
  ['an array with a hole', new Array(1), 'contains undefined. Use null, or leave it out: '],
  ['undefined', undefined, 'returned nothing. It must return a state.'],
])('a state that is not JSON is an error: %s', (_, state, text) => {
  expect(resultWithState(state)).toContain(`model 'mine': step for write(1) of event 0 `);
  expect(resultWithState(state)).toContain(text);
});

test.each<[string, Json]>([
  ['JSON', { list: [1, 'a', null, true, { deep: [] }] }],
  ['-Infinity as the whole state', Number.NEGATIVE_INFINITY],
  ['negative zero, which counts as zero', [-0]],
])('a state may be %s', (_, state) => {
  expect(resultWithState(state)).toBe('valid');
});

test('a step that changes its state is an error, also deep in the state and in sloppy mode', () => {
  const init = () => ({ held: { x: 0 } });
  const deep = defineModel({
    name: 'mine',
    init,
    step: (state, { input }) => {
      state.held.x = Number(input ?? 0);
      return { ...state };
    },
  });
  expect(getResult(deep)).toContain('changed the state that it was given');
  const body = 'state.held.x = 1; return state;';
  const sloppy = new Function('state', body) as Model['step'];
  expect(getResult(defineModel({ name: 'mine', init, step: sloppy as never }))).toContain(
    'changed the state that it was given',
  );
});

test('an operation that changes the state although isPure returned true is an error', () => {
  const step = (_: Json, { input }: { readonly input?: Json | undefined }) => input ?? 0;
  const model = defineModel({ name: 'mine', init: () => 0, step, isPure: () => true });
  expect(getResult(model)).toBe(
    "model 'mine': isPure returned true for write(1) of event 0, but step changed the state. Return false for operations that can change a state.",
  );
});

test("a history's values are not frozen or kept when they become a state", () => {
  const value = { list: [1] };
  const step = (
    state: Json,
    { f, input }: { readonly f: string; readonly input?: Json | undefined },
  ) => (f === 'write' ? (input ?? null) : state);
  const events = history.map((event) => ({ ...event, value }));
  expect(check(events, defineModel({ name: 'mine', init: () => null, step })).verdict).toBe(
    'valid',
  );
  value.list.push(2);
  expect(Object.isFrozen(value.list)).toBe(false);
});

test('a model may be an instance of a class with private fields', () => {
  class Mine implements Model {
    readonly name = 'mine';
    readonly describe = 'a register';
    readonly perKey = true;
    readonly #first: Json = null;
    init(): Json {
      return this.#first;
    }
    step(state: Json, { f, input, output }: Parameters<Model['step']>[1]): Json | typeof REFUSED {
      if (f === 'write') return input ?? null;
      return state === output ? state : REFUSED;
    }
    keyOf(state: Json): string {
      return JSON.stringify(state);
    }
    isPure({ f }: Parameters<Model['isPure']>[0]): boolean {
      return f === 'read';
    }
    objection(): null {
      return null;
    }
  }
  expect(check(history, new Mine()).verdict).toBe('valid');
  const stale = historyOf('0 1 2 write 1 \n 1 3 4 read 2');
  expect(check(stale, new Mine()).counterexample).toMatchObject({
    violatingOperation: 2,
    minimal: true,
  });
});
