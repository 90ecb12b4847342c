import { newValue, oldValue } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import {
  type Answer,
  answer,
  changeTo,
  type Request,
  withCount,
} from '../../../testing/histories/spec.ts';

function spec(state: string, request: Request): Answer {
  const { f, input } = request;
  const elements = (JSON.parse(state) ?? {}) as Record<string, unknown>;
  const name = JSON.stringify(input);
  if (f === 'contains') return answer(state, name in elements);
  if (f === 'read') return answer(state, Object.values(elements).sort());
  if (f === 'remove') {
    const { [name]: _, ...others } = elements;
    return withCount(changeTo(others), name in elements, request);
  }
  const all = { ...elements, [name]: input };
  const sorted = Object.fromEntries(Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1)));
  return withCount(changeTo(sorted), !(name in elements), request);
}

export const tests: TestingModule['tests'] = {
  set: {
    spec,
    draw: (context) => {
      const { chance, style } = context;
      const kind = chance.int(10);
      if (kind < 2 && style.reads) return { f: 'read' };
      if (kind < 5) return { f: 'contains', input: oldValue(context) };
      const counts = style.answers === true && chance.percent(80);
      if (kind < 7 && style.removes) return { f: 'remove', input: oldValue(context), counts };
      return { f: 'add', input: newValue(context), counts };
    },
    states: [[], ['=1'], ['"1'], ['"1', '=1'], ['[1,2]']],
  },
};
