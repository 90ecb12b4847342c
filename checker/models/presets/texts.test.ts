import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { sequence } from '../../testing/histories/sequence.ts';
import { prunedTrial } from '../../testing/trials/search-trials.ts';
import { tryMany } from '../../testing/trials/try-many.ts';

const SEED = 9_000_000;

test(`texts of unique parts: the search agrees with brute force (2,000 histories from seed ${SEED})`, () => {
  const plan = (chance: Chance) => {
    const { style, ...small } = smallPlan('porcupine-kv', chance, 9);
    return { ...small, crashes: chance.pick([0, 10, 40]), style: { ...style, unique: true } };
  };
  const tally = tryMany('porcupine-kv', prunedTrial, { seed: SEED, runs: 2_000, plan });
  expect(tally.valid).toBeGreaterThan(1_000);
  expect(tally.violation).toBeGreaterThan(200);
});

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
