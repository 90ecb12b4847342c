import { newValue } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo } from '../../../testing/histories/spec.ts';

export const tests: TestingModule['tests'] = {
  'fifo-queue': {
    spec: (state, { f, input }) => {
      const waiting = (JSON.parse(state) ?? []) as unknown[];
      if (f === 'enqueue') return changeTo([...waiting, input]);
      if (waiting.length === 0) return { ...answer(state, null), error: 'empty' };
      return answer(JSON.stringify(waiting.slice(1)), waiting[0]);
    },
    draw: (context) =>
      context.chance.percent(50) ? { f: 'dequeue' } : { f: 'enqueue', input: newValue(context) },
    states: [[], [1], [1, 2], [2, 1]],
  },
};
