import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import { changeTo, mismatch } from '../../../testing/histories/spec.ts';
import { drawLockOperation } from '../lock/testing.ts';

export const tests: TestingModule['tests'] = {
  semaphore: {
    spec: (state, { f, process }) => {
      const holder = JSON.parse(state) as unknown;
      if (f === 'acquire') return holder === null ? changeTo(process) : mismatch(state, 'locked');
      return holder === process ? changeTo(null) : mismatch(state, 'not-held');
    },
    draw: drawLockOperation,
    states: [[1], [0, 1], [0, '1']],
  },
};
