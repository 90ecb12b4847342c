import { newValue } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo, mismatch } from '../../../testing/histories/spec.ts';

function parseState(state: string): readonly [unknown, number] {
  return JSON.parse(state) ?? ['', 0];
}

/** These histories have no `ErrMaybe`. `versions.random.test.ts` compares it with brute force. */
export const tests: TestingModule['tests'] = {
  'mit-kv': {
    spec: (state, { f, input, output }) => {
      const held = parseState(state);
      if (f === 'get') {
        const seen = output === undefined || Array.isArray(output) ? held : held[0];
        return { ...answer(state, seen), ...(held[1] === 0 && { error: 'ErrNoKey' }) };
      }
      const [value, version] = input as readonly [unknown, number];
      return held[1] === version ? changeTo([value, version + 1]) : mismatch(state, 'ErrVersion');
    },
    draw: (context) => {
      const { chance, state } = context;
      if (chance.percent(45)) return { f: 'get' };
      const expected = chance.percent(80) ? parseState(state)[1] : chance.int(3);
      return { f: 'put', input: [newValue(context), expected] };
    },
    change: (seen, chance) => {
      const [value, version] = seen as readonly [unknown, number];
      return chance.percent(50) ? [Number(value) + 1, version] : [value, version + 1];
    },
    states: [['', 0]],
  },
};
