import { newValue } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo, mismatch, withCount } from '../../../testing/histories/spec.ts';

export const tests: TestingModule['tests'] = {
  'versioned-kv': {
    spec: (state, request) => {
      const { f, input } = request;
      const held = JSON.parse(state) as readonly [unknown, number] | null;
      if (f === 'get') {
        return { ...answer(state, held), ...(held === null && { error: 'ErrNoKey' }) };
      }
      if (f === 'delete') return withCount(changeTo(null), held !== null, request);
      const [value, version] = input as readonly [unknown, number];
      if ((held?.[1] ?? 0) === version) return changeTo([value, version + 1]);
      return mismatch(state, 'ErrVersion');
    },
    draw: (context) => {
      const { chance, state, style } = context;
      const f = chance.pick(['get', 'get', 'put', 'put', 'put', style.removes ? 'delete' : 'get']);
      if (f === 'delete' && style.answers === true) return { f, counts: true };
      if (f !== 'put') return { f };
      const [, version] = (JSON.parse(state) ?? [null, 0]) as readonly [unknown, number];
      const expected = chance.percent(80) ? version : chance.int(3);
      return { f, input: [newValue(context), expected] };
    },
    change: (seen, chance) => {
      const [value, version] = (seen ?? [0, 0]) as readonly [number, number];
      return chance.percent(50) ? [value + 1, Math.max(1, version)] : [value, version + 1];
    },
    states: [null],
  },
};
