import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { changeTo, mismatch } from '../../../testing/histories/spec.ts';

export const tests: TestingModule['tests'] = {
  'reentrant-lock': {
    spec: (state, { f, process }) => {
      const held = (JSON.parse(state) ?? []) as unknown[];
      const isMine = held[0] === process;
      if (f === 'acquire') {
        return held.length === 0 || isMine
          ? changeTo([...held, process])
          : mismatch(state, 'locked');
      }
      return isMine ? changeTo(held.slice(1)) : mismatch(state, 'not-held');
    },
    draw: ({ chance, last }) => ({
      f: last !== null && chance.percent(60) ? 'release' : 'acquire',
    }),
    states: [null, [1, 1], [1, 2], ['1', 2], [2, 1]],
  },
};
