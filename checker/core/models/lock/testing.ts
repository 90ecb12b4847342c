import type { GeneratorContext, Invocation } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo, exchange, mismatch } from '../../../testing/histories/spec.ts';

/** Draws a random lock operation. In 95% of cases, a process alternates acquire and release. */
export function drawLockOperation({ chance, last }: GeneratorContext): Invocation {
  const isHolder = last === 'acquire';
  return { f: isHolder === chance.percent(95) ? 'release' : 'acquire' };
}

export const tests: TestingModule['tests'] = {
  lock: {
    spec: (state, { f, process }) => {
      const isFree = state === 'null';
      if (f === 'try-acquire') return isFree ? exchange(process, true) : answer(state, false);
      if (f === 'acquire') return isFree ? changeTo(process) : mismatch(state, 'locked');
      return state === String(process) ? changeTo(null) : mismatch(state, 'not-held');
    },
    draw: (context) => {
      if (context.style.answers !== true) return drawLockOperation(context);
      return { f: context.chance.pick(['try-acquire', 'try-acquire', 'acquire', 'release']) };
    },
    states: [null, 1, 2, -1, '1', 'a', 'b'],
  },
};
