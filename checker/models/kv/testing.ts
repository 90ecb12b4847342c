import { cas, newValue } from '../../testing/histories/invocation.ts';
import type { TestingModule } from '../../testing/histories/model-tests.ts';
import {
  type Answer,
  answer,
  changeTo,
  mismatch,
  type Request,
  refuse,
} from '../../testing/histories/spec.ts';

/** The brute-force specification of `kv`. It also accepts a register's `read` and `write`. */
export function keyValue(state: string, { f, input }: Request): Answer {
  const held: unknown = JSON.parse(state);
  if (f === 'get' || f === 'read') {
    return { ...answer(state, held), ...(held === null ? { error: 'not-found' } : {}) };
  }
  if (f === 'put' || f === 'write') return changeTo(input);
  if (f === 'delete') return changeTo(null);
  if (f === 'append') {
    if (held === null) return changeTo([input]);
    return Array.isArray(held) ? changeTo(held.concat([input])) : refuse(state);
  }
  const [from, to] = input as unknown[];
  if (JSON.stringify(from) === state) return changeTo(to);
  return mismatch(state);
}

export const tests: TestingModule['tests'] = {
  kv: {
    spec: keyValue,
    draw: (context) => {
      const f = context.chance.pick(['get', 'get', 'get', 'put', 'put', 'cas', 'append', 'delete']);
      if (f === 'cas') return cas(context);
      return f === 'get' || f === 'delete' ? { f } : { f, input: newValue(context) };
    },
    states: [null, 5, [1, 'a'], { a: 1 }],
  },
};
