import { cas, newValue } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import {
  type Answer,
  answer,
  changeTo,
  exchange,
  mismatch,
  type Request,
  refuse,
  withCount,
} from '../../../testing/histories/spec.ts';

/** The brute-force specification of `kv`. It also accepts a register's `read` and `write`. */
export function keyValue(state: string, request: Request): Answer {
  const { f, input } = request;
  const held: unknown = JSON.parse(state);
  if (f === 'get' || f === 'read') {
    return { ...answer(state, held), isStored: true, ...(held === null && { error: 'not-found' }) };
  }
  if (f === 'put' || f === 'write') return changeTo(input);
  if (f === 'delete') return withCount(changeTo(null), held !== null, request);
  if (f === 'get-and-put') return exchange(input, held);
  if (f === 'get-and-delete') return exchange(null, held);
  if (f === 'put-if-absent') return exchange(held ?? input, held);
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
      if (context.style.answers === true && context.chance.percent(70)) {
        if (f === 'put')
          return {
            f: context.chance.pick(['get-and-put', 'put-if-absent']),
            input: newValue(context),
          };
        if (f === 'delete') return { f: 'get-and-delete' };
        if (f === 'get' && context.chance.percent(40)) return { f: 'delete', counts: true };
      }
      return f === 'get' || f === 'delete' ? { f } : { f, input: newValue(context) };
    },
    states: [null, 5, [1, 'a'], { a: 1 }],
  },
};
