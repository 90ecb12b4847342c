import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import { toOperations } from '../../history/operations.ts';
import { explainCounter } from './explain.ts';
import { findImpossibleRead } from './possible-sums.ts';

const CASES = randomCases(5_000, 20_261_221);

test(`no read of a linearizable history is called impossible, in words or by arithmetic (${CASES.title})`, () => {
  const moment = fc.integer({ min: 0, max: 20 });
  const line = fc.tuple(
    moment,
    moment,
    fc.constantFrom('add', 'read'),
    fc.integer({ min: -1, max: 4 }),
    fc.boolean(),
  );
  let seen = 0;
  fc.assert(
    fc.property(fc.array(line, { minLength: 1, maxLength: 5 }), (lines) => {
      const text = lines.map(([from, length, f, value, isOk], process) => {
        const outcome = isOk || f === 'read' ? '' : 'info';
        return `${process} ${from} ${from + length + 1} ${f} ${value} ${outcome}`;
      });
      const history = historyOf(text.join('\n'));
      if (check(history, 'counter', { minimizingMs: 0 }).verdict !== 'valid') return;
      const { operations, clock } = toOperations(history);
      expect(findImpossibleRead(operations)).toBeNull();
      for (const violatingOperation of operations) {
        expect(explainCounter({ operations, clock, violatingOperation })).toBeNull();
        seen += 1;
      }
    }),
    CASES,
  );
  expect(seen).toBeGreaterThan(0.5 * CASES.runs);
});
