import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { randomHistory } from '../../../testing/histories/random-run.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import { toOperations } from '../../history/operations.ts';
import { explainRegister } from './explain.ts';

const CASES = randomCases(10_000, 20_260_803);

test(`no operation of a linearizable history is explained as impossible (${CASES.title})`, () => {
  let seen = 0;
  fc.assert(
    fc.property(randomHistory(), (history) => {
      const { operations, clock } = toOperations(history);
      if (check(history, 'cas-register', { minimizingMs: 0 }).verdict !== 'valid') return;
      for (const violatingOperation of operations.filter(({ outcome }) => outcome !== 'fail')) {
        const ofKey = operations.filter(({ key }) => key === violatingOperation.key);
        expect(explainRegister({ operations: ofKey, clock, violatingOperation })).toBeNull();
        seen += 1;
      }
    }),
    CASES,
  );
  expect(seen).toBeGreaterThan(CASES.runs);
});
