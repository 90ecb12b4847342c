import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { randomRun } from '../../../testing/histories/random-run.ts';
import { sequence } from '../../../testing/histories/sequence.ts';

const SEED = 9_000_000;

test('2,000 operations of 12 clients on one text, and a few that contradict each other', () => {
  const style = { unique: true, reads: true, removes: true, delta: null };
  const rates = { crashes: 0, wrongAnswers: 0, equalTimes: 0, timed: true };
  const plan = { model: 'porcupine-kv', operations: 2_000, clients: 12, ...rates, style };
  const history = randomRun(plan, new Chance(SEED));
  expect(check(history, 'porcupine-kv').verdict).toBe('valid');
  // The appended strings are lost, repeated, reordered or overwritten.
  for (const wrong of ['z', 'zab', 'zabbc', 'zacb', 'abc', 'y']) {
    const end = sequence(history.length, [
      ['put', 'z', undefined],
      ['append', 'a', undefined],
      ['append', 'b', undefined],
      ['append', 'c', undefined],
      ['get', undefined, wrong],
    ]);
    const { counterexample, verdict } = check([...history, ...end], 'porcupine-kv');
    expect([wrong, verdict]).toEqual([wrong, 'violation']);
    expect(counterexample?.culprits.length).toBeLessThan(7);
    expect(counterexample?.explanation).toContain(`"${wrong}"`);
  }
});
