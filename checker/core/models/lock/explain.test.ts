import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { toOperations } from '../../history/operations.ts';
import { explainLock } from './explain.ts';

function explain(text: string): string | undefined {
  return check(historyOf(text), 'lock').counterexample?.explanation;
}

test('explains overlapping sections, a release without an acquire, and a second acquire', () => {
  const overlapping = `
    0 1 2 acquire
    0 8 9 release
    1 3 4 acquire
    1 5 6 release`;
  expect(explain(overlapping)).toBe(
    'processes 0 and 1 both held x: process 0 acquired it (called at 0.001 s, answered at 0.002 s) and released it (called at 0.008 s, answered at 0.009 s); process 1 acquired it (called at 0.003 s, answered at 0.004 s) and released it (called at 0.005 s, answered at 0.006 s); neither can have come before the other.',
  );
  expect(explain('0 1 2 acquire \n 1 3 4 acquire')).toContain('and never released it; process 1 ');
  expect(explain('0 1 2 release')).toBe(
    'process 0 released x (called at 0.001 s, answered at 0.002 s), but it did not hold it.',
  );
  expect(explain('0 1 2 acquire \n 0 3 4 acquire')).toBe(
    'process 0 acquired x twice before it released it: process 0 acquired it (called at 0.001 s, answered at 0.002 s) and never released it; process 0 acquired it (called at 0.003 s, answered at 0.004 s) and never released it. If a process may do that, the model is reentrant-lock.',
  );
  const long = '0 1 2 acquire \n 0 3 4 release \n 0 5 6 acquire \n 0 7 8 release \n 0 9 10 release';
  expect(explain(long)).toBe(
    'process 0 released x (called at 0.009 s, answered at 0.010 s), but it did not hold it.',
  );
  expect(explain('0 1 2 release \n 0 3 4 acquire')).toBe(
    'process 0 released x (called at 0.001 s, answered at 0.002 s), but it did not hold it.',
  );
});

test('no operation of a linearizable history is explained as impossible (seeds 0 to 499)', () => {
  let valid = 0;
  for (let seed = 0; seed < 500; seed++) {
    const chance = new Chance(seed);
    const lines = [0, 1, 2].flatMap((process) => {
      let at = chance.int(10);
      return ['acquire', 'release'].map((f) => {
        const callAt = at + 1 + chance.int(2);
        at = callAt + 1 + chance.int(4);
        return `${process} ${callAt} ${at} ${f}`;
      });
    });
    const history = historyOf(lines.join('\n'));
    if (check(history, 'lock', { minimizingMs: 0 }).verdict !== 'valid') continue;
    valid += 1;
    const { operations, clock } = toOperations(history);
    for (const violatingOperation of operations) {
      expect(explainLock({ operations, clock, violatingOperation }), `seed ${seed}`).toBeNull();
    }
  }
  expect(valid).toBeGreaterThan(100);
});
