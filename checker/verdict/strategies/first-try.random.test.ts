import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { paired } from '../../core/history/operations.ts';
import { defineModel } from '../../core/models/define-model.ts';
import { modelOf, namedModels } from '../../core/models/index.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { Memory } from '../../memory.ts';
import { createPartitions } from '../../testing/create-partitions.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { randomRun } from '../../testing/histories/random-run.ts';
import { syntheticHistory } from '../../testing/histories/synthetic.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { Partition } from '../partition/partition.ts';
import { strategies } from './strategies.ts';

const CASES = randomCases(12, 1, 100);

const ONLY_FIRST_TRY = strategies.filter(({ name }) => name === 'first try');
const OWN_REGISTER = defineModel({
  name: 'own',
  init: (): unknown => null,
  isPure: ({ f }) => f === 'read',
  step: (state, { f, input, output }) => {
    if (f === 'read') return output === state ? state : REFUSED;
    const [from, to] = Array.isArray(input) ? input : [state, input];
    return from === state ? to : REFUSED;
  },
});

/** Whether the first try alone finds an order of each object. Each order must replay. */
function isOrdered(history: readonly HistoryEvent[], model: string | Model, bytes = 2 ** 30) {
  const memory = new Memory(bytes);
  const context = { model: modelOf(model), engines: [], memory };
  const found = createPartitions(paired(history), context).map(({ subject, rows }) => {
    const partition = new Partition(subject, rows, context, ONLY_FIRST_TRY);
    partition.advance(Infinity);
    const { outcome } = partition;
    if (outcome?.kind === 'order') expect(partition.replay(outcome.order)).toBeNull();
    return outcome !== null;
  });
  expect(memory.take(bytes)).toBe(true);
  return found.every(Boolean);
}

test('every order that it finds in a history longer than its window replays', () => {
  let ordered = 0;
  for (const { name: model } of namedModels) {
    for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
      const style = { unique: seed % 2 === 0, reads: true, removes: true, delta: null };
      const size = { operations: 700, clients: 2 + (seed % 3), crashes: seed % 4 };
      const plan = { model, ...size, wrongAnswers: 0, equalTimes: 10, timed: true, style };
      ordered += Number(isOrdered(randomRun(plan, new Chance(seed)), model));
    }
  }
  expect(ordered).toBeGreaterThan((CASES.runs / 2) * namedModels.length);
});

test('it orders a long history of a custom model with timeouts, in little memory', () => {
  const plan = { operations: 30_000, clients: 5, keys: 1, infoPerMille: 2, seed: 3 };
  expect(isOrdered(syntheticHistory(plan), OWN_REGISTER, 2 ** 20)).toBe(true);
});

test('it orders many concurrent appends by the next read', () => {
  const letters = [...'abcdefg'];
  const appends = letters.map((letter, i) => `${i} ${i} ${100 + i} append "${letter}"`);
  const read = `20 200 201 get "${letters.toReversed().join('')}"`;
  expect(isOrdered(historyOf([...appends, read].join('\n')), 'porcupine-kv')).toBe(true);
});

test('it leaves a write that takes effect long after its timeout to the search', () => {
  const writeAfter = (count: number) => {
    const writes = Array.from({ length: count }, (_, i) => `1 ${2 * i + 3} ${2 * i + 4} write 1`);
    return historyOf(['0 1 2 write 9 info', ...writes, '1 9000 9001 read 9'].join('\n'));
  };
  expect(isOrdered(writeAfter(100), OWN_REGISTER)).toBe(true);
  expect(isOrdered(writeAfter(1_000), OWN_REGISTER)).toBe(false);
  expect(check(writeAfter(1_000), OWN_REGISTER).verdict).toBe('valid');
});
