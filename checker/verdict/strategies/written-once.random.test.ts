import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { paired } from '../../core/history/operations.ts';
import { modelOf, withInitialValue } from '../../core/models/index.ts';
import { engines } from '../../faster/engines/index.ts';
import { Memory } from '../../memory.ts';
import { createPartitions } from '../../testing/create-partitions.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { orderWrittenOnce } from './written-once.ts';

const CASES = randomCases(30_000, 20_261_229);

test.each(['register', 'cas-register', 'kv'])(
  `a %s that is written once gets the outcome that the strategies find (${CASES.title})`,
  (name) => {
    let ordered = 0;
    for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
      const chance = new Chance(seed);
      const history = paired(randomRun({ ...smallPlan(name, chance, 12), keys: 3 }, chance));
      const model = seed % 4 === 0 ? withInitialValue(name, 1) : modelOf(name);
      const context = { model, engines, memory: new Memory(2 ** 30) };
      for (const partition of createPartitions(history, context)) {
        const order = orderWrittenOnce(partition);
        if (order === null) continue;
        partition.advance(Infinity);
        expect(order, `seed ${seed}`).toEqual(partition.outcome);
        ordered += 1;
      }
    }
    expect(ordered).toBeGreaterThan(0.3 * CASES.runs);
  },
);

test('a write that is read after the limit on lateness is a violation', () => {
  const history = historyOf('0 1 2 write 9 info\n1 10 11 read null\n1 20 21 read 9');
  expect(check(history, 'register').verdict).toBe('valid');
  expect(check(history, 'register', { maxLatenessMs: 0 }).verdict).toBe('violation');
});

test('each of many keys has its result, in the order of the keys', () => {
  const keys = Array.from({ length: 1_000 }, (_, key) => key);
  const history = keys.flatMap((key) => {
    const callAt = 10 * key;
    const output = key === 700 ? null : key;
    return [
      { f: 'write', key: `k${key}`, input: key, callAt, returnAt: callAt + 1 },
      { f: 'read', key: `k${key}`, output, callAt: callAt + 2, returnAt: callAt + 3 },
    ];
  });
  const { results } = check(history, 'register');
  expect(results.map(({ key, linearization }) => [key, linearization])).toEqual(
    keys.map((key) => [`k${key}`, key === 700 ? null : [2 * key, 2 * key + 1]]),
  );
  const late = check(history, 'register', { timeLimitMs: 0 }).results;
  expect(late.map(({ verdict }) => verdict)).toEqual(keys.map(() => 'inconclusive'));
});
