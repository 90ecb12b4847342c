import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { models } from '../../core/models/index.ts';
import { play } from '../../other-criteria/guarantees/testing/plays.ts';
import { SUBJECTS } from '../../other-criteria/guarantees/testing/trial.ts';
import { toyHistory } from '../../other-criteria/transactions/testing/toy-database.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { randomRun } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { Partition } from '../../verdict/partition/partition.ts';
import { checkFile } from './check-file.ts';
import type { CheckedHistory } from './result.ts';

const CASES = randomCases(60, 1);
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-same-result-'));
const file = join(folder, 'history.jsonl');
const pipe = join(folder, 'pipe');
const testFolder = join(folder, 'test');
mkdirSync(testFolder);
execFileSync('mkfifo', [pipe]);
afterAll(() => rmSync(folder, { recursive: true }));

const MODES = {
  // A stream that keeps no operations behaves as it does in a long history.
  stream: { stream: true, keptOperations: 0 },
  threads: { aloneMs: 0, threads: 2 },
  whole: {},
};
type Way = readonly [path: string, mode: keyof typeof MODES];
const WHOLE = [file, pipe, testFolder].map((path): Way => [path, 'whole']);
const STREAMS = [file, pipe, testFolder].map((path): Way => [path, 'stream']);

/** Checks the history in each of these ways. All must say the same. */
async function checkEveryWay(
  history: readonly object[],
  model: string,
  title = model,
  ways: readonly Way[] = [...WHOLE, ...STREAMS],
) {
  const text = history.map((event) => `${JSON.stringify(event)}\n`).join('');
  for (const copy of [file, join(testFolder, 'history.jsonl')]) writeFileSync(copy, text);
  const results = [];
  for (const [path, mode] of ways) {
    const written = path === pipe ? writeFile(pipe, text) : null;
    // The calling thread makes no progress, so the workers must decide every key.
    const idle = mode === 'threads' ? vi.spyOn(Partition.prototype, 'advance') : null;
    idle?.mockReturnValue(true);
    const [result] = await Promise.all([checkFile(path, { model, ...MODES[mode] }), written]);
    idle?.mockRestore();
    const { verdict } = result;
    // A stream stops at its violation, so it has counted less.
    const isWhole = 'evidence' in result && verdict !== 'violation';
    const { evidence, notes, timeUnit } = isWhole ? result : ({} as Partial<CheckedHistory>);
    results.push({ verdict, evidence, notes, timeUnit });
  }
  for (const result of results) expect(result, title).toEqual(results[0]);
  expect(results[0]?.verdict, title).not.toMatch(/refused|error/);
  return results[0];
}

test.each(models.map(({ name }) => name))(
  `%s: the way of reading does not change the result (${CASES.title})`,
  async (model) => {
    for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
      const style = { unique: seed % 2 === 0, reads: true, removes: true, delta: null };
      const faults = { crashes: 10, wrongAnswers: seed % 3 === 0 ? 10 : 0, equalTimes: seed % 30 };
      const plan = {
        model,
        operations: 12,
        clients: 3,
        timed: seed % 5 > 0,
        merged: seed % 5 === 1,
        style,
        ...faults,
      };
      await checkEveryWay(randomRun(plan, new Chance(seed)), model, `seed ${seed}`);
    }
  },
);

test.each(models.filter(({ perKey }) => perKey).map(({ name }) => name))(
  `%s: threads do not change the result (${CASES.title})`,
  async (model) => {
    for (const wrongAnswers of [0, 30]) {
      const style = { unique: false, reads: true, removes: true, delta: null };
      const faults = { crashes: 10, wrongAnswers, equalTimes: 0 };
      const plan = { model, operations: 40, clients: 3, keys: 3, timed: true, style, ...faults };
      const history = randomRun(plan, new Chance(CASES.seed));
      await checkEveryWay(history, model, model, [
        [file, 'whole'],
        [file, 'threads'],
      ]);
    }
  },
);

const others: [string, (chance: Chance) => readonly object[]][] = [
  ...Object.entries(SUBJECTS).map(([name, [makeStore]]): (typeof others)[number] => [
    name,
    (chance) => play(chance, makeStore(chance), 9).events,
  ]),
  ...['list-append', 'rw-register'].map((name): (typeof others)[number] => [
    name,
    (chance) => {
      const size = { transactions: 12, clients: 3, keys: 2, writesPerKey: 9, unknownPercent: 10 };
      const faults = { lag: chance.int(3), lagging: 'unchecked' } as const;
      return [
        ...toyHistory(chance, { ...size, ...faults, isRegister: () => name === 'rw-register' }),
      ];
    },
  ]),
];

test.each(others)('%s: needs the whole history, from wherever it comes', async (model, draw) => {
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++)
    await checkEveryWay(draw(new Chance(seed)), model, `seed ${seed}`, WHOLE);
  expect(await checkFile(file, { model, stream: true })).toMatchObject({
    verdict: 'refused',
    problem: expect.stringContaining('leave out --stream'),
  });
});

test('a stream does not hold a run to more than it promised', async () => {
  await checkEveryWay(historyOf('0 1 2 write 1 \n 1 3 4 read null'), 'register');
  const findConsistency = async () => 'sequential' as const;
  expect(await checkFile(file, { findConsistency })).toMatchObject({ verdict: 'valid' });
  const streamed = await checkFile(file, { findConsistency, stream: true });
  expect(streamed).toMatchObject({ verdict: 'refused' });
});

test('a history in which all events have one time proves nothing', async () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read 1').map((event) => ({
    ...event,
    time: 5,
    recorder: `${event.process}`,
  }));
  expect(await checkEveryWay(history, 'register')).toMatchObject({ verdict: 'inconclusive' });
});

test('errors of a cas that are not understood are counted', async () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 cas 1 2 fail \n 1 5 6 read 1').map((event) =>
    event.type === 'fail' ? { ...event, error: 'E42' } : event,
  );
  const result = await checkEveryWay(history, 'cas-register');
  expect(result?.evidence?.ignoredCas).toEqual({ E42: 1 });
});
