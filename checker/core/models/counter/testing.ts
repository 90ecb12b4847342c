import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo, exchange } from '../../../testing/histories/spec.ts';

export const tests: TestingModule['tests'] = {
  counter: {
    spec: (state, { f, input }) => {
      const sum = Number(JSON.parse(state) ?? 0);
      if (f === 'read') return answer(state, sum);
      const next = sum + Number(input);
      return f === 'add' ? changeTo(next) : exchange(next, f === 'add-and-get' ? next : sum);
    },
    draw: ({ chance, style }) => {
      if (chance.percent(style.answers === true ? 20 : 50)) return { f: 'read' };
      const f = style.answers === true ? chance.pick(['add', 'add-and-get', 'get-and-add']) : 'add';
      return { f, input: style.delta ?? chance.int(6) - 2 };
    },
    states: [0, 3, -3],
  },
};
