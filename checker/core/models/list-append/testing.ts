import { newValue } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo } from '../../../testing/histories/spec.ts';

export const tests: TestingModule['tests'] = {
  'list-append': {
    spec: (state, { f, input }) => {
      const elements = (JSON.parse(state) ?? []) as unknown[];
      return f === 'read' ? answer(state, elements) : changeTo(elements.concat([input]));
    },
    draw: (context) =>
      context.chance.percent(45) ? { f: 'read' } : { f: 'append', input: newValue(context) },
    states: [[], [1], [1, '1'], ['1', 1]],
  },
};
