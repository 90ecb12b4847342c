import { expect, test } from 'vitest';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { busyRegisterPlan, randomRun } from '../../../testing/histories/random-run.ts';
import { syntheticHistory, withStaleRead } from '../../../testing/histories/synthetic.ts';
import { stream } from '../../../testing/trials/stream-trial.ts';
import { Checker } from '../checker.ts';

const plan = { operations: 2_000, clients: 50, keys: 1, infoPerMille: 20, seed: 9 };

test('zones decide 50 clients on one register, with few blocks at a time', () => {
  const checker = new Checker('cas-register', { keptOperations: 0 });
  let most = 0;
  for (const event of syntheticHistory(plan)) {
    checker.push(event);
    most = Math.max(most, checker.held.configurations);
  }
  expect(checker.verdict()).toMatchObject({ verdict: 'valid', engine: 'streaming zones' });
  expect(most).toBeGreaterThan(10);
  expect(most).toBeLessThan(100);
  const stale = stream(withStaleRead(syntheticHistory(plan)), 'cas-register', {
    keptOperations: 0,
  });
  expect(stale).toMatchObject({ verdict: 'violation', engine: 'streaming zones' });
  expect(stale.violation).toMatchObject({ counterexample: null, refutedBy: 'search' });
});

test('zones decide 50 clients with many failed cas', () => {
  const history = randomRun(busyRegisterPlan(plan.operations, 50, 0.5), new Chance(plan.seed));
  expect(history.filter(({ error }) => error === 'mismatch').length).toBeGreaterThan(50);
  const result = stream(history, 'cas-register', { keptOperations: 0 });
  expect(result).toMatchObject({ verdict: 'valid', engine: 'streaming zones' });
});

test('values are forgotten one by one if every write is a cas', () => {
  const lines = Array.from({ length: 200 }, (_, at) => {
    const from = at === 0 ? 'null' : at;
    const to = at + 1;
    return `${at % 2} ${4 * at + 1} ${4 * at + 3} cas ${from} ${to}\n2 ${4 * at + 2} ${4 * at + 5} read ${to}`;
  });
  const checker = new Checker('cas-register', { keptOperations: 0, cutEvery: 1 });
  let most = 0;
  for (const event of historyOf(lines.join('\n'))) {
    checker.push(event);
    most = Math.max(most, checker.held.states + checker.held.operations);
  }
  expect(checker.verdict()).toMatchObject({ verdict: 'valid', engine: 'streaming zones' });
  expect(most).toBeLessThan(20);
});

test.each<[string, string, string, string]>([
  [
    'a value that is written again after it was replaced',
    'valid',
    'zones',
    '0 1 2 write 1 \n 0 3 4 write 2 \n 0 5 6 write 1 \n 0 7 8 read 1',
  ],
  [
    'a value that is written again while it can still be read',
    'valid',
    'frontier',
    '0 1 2 write 1 \n 0 3 4 write 1 \n 0 5 6 read 1',
  ],
  [
    'a read of a replaced value before it is written again',
    'violation',
    'zones',
    '0 1 2 write 1 \n 0 3 4 write 2 \n 0 5 6 read 1 \n 0 7 8 write 1',
  ],
  [
    'a failed cas after its value was replaced',
    'valid',
    'zones',
    '0 1 2 write 1 \n 0 3 4 write 2 \n 0 5 6 cas 1 3 mismatch',
  ],
  [
    'a failed cas before its value was written',
    'valid',
    'zones',
    '0 5 6 write 1 \n 1 4 7 cas 1 3 mismatch',
  ],
  [
    'a failed cas on the current value',
    'violation',
    'frontier',
    '0 1 2 write 1 \n 0 3 4 cas 1 3 mismatch',
  ],
  [
    'a failed cas that a pending write explains',
    'valid',
    'zones',
    '0 1 2 write 1 \n 1 3 9 write 2 \n 0 4 5 cas 1 3 mismatch \n 0 6 7 read 2',
  ],
  [
    'a failed cas before the write that would explain it',
    'violation',
    'frontier',
    '0 1 2 write 1 \n 1 3 12 write 2 \n 0 4 5 cas 1 3 mismatch \n 0 6 7 read 1',
  ],
  [
    'an info write that is read long after it',
    'valid',
    'zones',
    '0 1 2 write 1 info \n 1 3 4 write 2 \n 1 5 6 write 3 \n 1 7 8 read 1',
  ],
  [
    'an info cas on a value that was replaced',
    'violation',
    'zones',
    '0 1 2 write 1 \n 1 3 4 cas 1 5 info \n 0 5 6 write 2 \n 0 7 8 read 5',
  ],
  [
    'an info cas on a value that is written again',
    'valid',
    'zones',
    '0 1 2 write 1 \n 1 3 4 cas 1 5 info \n 0 5 6 write 2 \n 0 7 8 write 1 \n 0 9 10 read 5',
  ],
  [
    'two cas that replaced the same value',
    'violation',
    'zones',
    '0 1 2 write 1 \n 0 3 9 cas 1 2 \n 1 3 9 cas 1 3',
  ],
  [
    'two failed cas, of which only the second needs a slow write',
    'valid',
    'frontier',
    '0 1 15 write 1 \n 1 2 5 write 2 \n 2 3 4 write 3 \n 1 6 7 cas 2 9 mismatch \n 2 8 9 write 4 \n 3 14 16 cas 4 9 mismatch',
  ],
  ['a cycle of cas', 'violation', 'zones', '0 1 9 cas 1 2 \n 1 1 9 cas 2 1'],
  [
    'reads that returned two values in both orders',
    'violation',
    'zones',
    '0 1 90 write 1 \n 1 1 90 write 2 \n 2 10 20 read 1 \n 2 30 40 read 2 \n 2 50 60 read 1',
  ],
])('%s: %s by %s', (_, verdict, engine, text) => {
  const result = stream(historyOf(text), 'cas-register');
  expect(result).toMatchObject({ verdict, engine: `streaming ${engine}` });
});

test('if a value is read again and again, only its last reads are kept', () => {
  const line = (at: number) => `${at % 2} ${2 * at + 3} ${2 * at + 6} read 1`;
  const reads = Array.from({ length: 200 }, (_, at) => line(at));
  const checker = new Checker('register', { keptOperations: 0, cutEvery: 1 });
  let most = 0;
  for (const event of historyOf(['0 1 2 write 1', ...reads].join('\n'))) {
    checker.push(event);
    most = Math.max(most, checker.held.operations);
  }
  expect(checker.verdict()).toMatchObject({ verdict: 'valid', engine: 'streaming zones' });
  expect(most).toBeLessThan(20);
});

test('reports the first impossible operation, even if zones find a later one first', () => {
  const text = '0 1 2 write 1 \n 0 3 4 cas 1 3 mismatch \n 0 5 6 read 9';
  const { verdict, violation, results } = stream(historyOf(text), 'cas-register');
  expect({ verdict, violatingOperation: violation?.violatingOperation }).toEqual({
    verdict: 'violation',
    violatingOperation: 2,
  });
  expect(results).toMatchObject([{ engine: 'streaming zones', explained: 1 }]);
});

test('zones decide deletes, and a frontier continues at the first append', () => {
  const puts = '0 1 2 put [1] \n 0 3 4 delete null \n 0 5 6 get null \n 1 7 8 put [2]';
  const by = (text: string) => stream(historyOf(text), 'kv');
  expect(by(puts)).toMatchObject({ verdict: 'valid', engine: 'streaming zones' });
  const appended = `${puts} \n 1 9 10 append 3 \n 1 11 12 get`;
  expect(by(`${appended} [2,3]`)).toMatchObject({ verdict: 'valid', engine: 'streaming frontier' });
  expect(by(`${appended} [1,3]`)).toMatchObject({ verdict: 'violation' });
});

test('a frontier continues with pending and info operations', () => {
  const text = `
    0 1 2 write 1 info
    1 3 4 write 2
    2 5 20 write 3
    3 6 30 write 4
    1 7 8 read 2
    1 9 10 write 2
    4 11 12 read 3
    1 13 14 read`;
  const read = (value: number) => stream(historyOf(`${text} ${value}`), 'cas-register');
  for (const possible of [1, 3, 4]) {
    expect(read(possible)).toMatchObject({ verdict: 'valid', engine: 'streaming frontier' });
  }
  for (const impossible of [2, 5]) expect(read(impossible).verdict).toBe('violation');
});
