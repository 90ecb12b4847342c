import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { HistoryEvent } from '../../index.ts';
import { models } from '../../models/index.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { randomRun } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { checkFile } from './check-file.ts';

const CASES = randomCases(60, 1);
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-same-result-'));
const [file, pipe] = [join(folder, 'history.jsonl'), join(folder, 'pipe')];
execFileSync('mkfifo', [pipe]);
afterAll(() => rmSync(folder, { recursive: true }));

/** Checks the history from a file and from a pipe, whole and as a stream. All must say the same. */
async function checkEveryWay(history: readonly HistoryEvent[], model: string, title = model) {
  const text = history.map((event) => `${JSON.stringify(event)}\n`).join('');
  writeFileSync(file, text);
  const results = [];
  for (const stream of [false, true]) {
    for (const path of [file, pipe]) {
      // A stream that keeps no operations behaves as it does in a long history.
      const settings = { model, stream, keptOperations: 0, allowTruncated: false };
      const written = path === pipe ? writeFile(pipe, text) : null;
      const [result] = await Promise.all([checkFile(path, settings), written]);
      const { verdict } = result;
      // A stream stops at its violation, so it has counted less.
      const isWhole = 'evidence' in result && verdict !== 'violation';
      results.push({ verdict, ...(isWhole && { evidence: result.evidence, notes: result.notes }) });
    }
  }
  for (const one of results) expect(one, title).toEqual(results[0]);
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

test('a history in which all events have one time proves nothing', async () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read 1').map((one) => ({
    ...one,
    time: 5,
    recorder: `${one.process}`,
  }));
  expect(await checkEveryWay(history, 'register')).toMatchObject({ verdict: 'inconclusive' });
});

test('errors of a cas that are not understood are counted', async () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 cas 1 2 fail \n 1 5 6 read 1').map((one) =>
    one.type === 'fail' ? { ...one, error: 'E42' } : one,
  );
  const result = await checkEveryWay(history, 'cas-register');
  expect(result?.evidence?.ignoredCas).toEqual({ E42: 1 });
});
