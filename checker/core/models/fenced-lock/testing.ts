import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo, mismatch } from '../../../testing/histories/spec.ts';
import { drawLockOperation } from '../lock/testing.ts';

/** Who holds the lock, and the last token that it gave out. */
interface State {
  readonly holder: unknown;
  readonly token: number;
}

export const tests: TestingModule['tests'] = {
  'fenced-lock': {
    spec: (state, { f, process, ...request }) => {
      const { holder, token } = (JSON.parse(state) ?? { holder: null, token: -9 }) as State;
      if (f === 'release') {
        return holder === process ? changeTo({ holder: null, token }) : mismatch(state, 'not-held');
      }
      if (holder !== null) return mismatch(state, 'locked');
      // Tokens need not be whole numbers, so an unknown one fits between any two.
      if (request.outcome === 'info') return changeTo({ holder: process, token });
      // Accept the recorded token if it exceeds the previous one, no matter by how much.
      const isLarger = 'output' in request && Number(request.output) > token;
      const next = isLarger ? Number(request.output) : Math.max(token, 0) + 1;
      return answer(JSON.stringify({ holder: process, token: next }), next);
    },
    draw: drawLockOperation,
    states: [[null, null]],
  },
};
