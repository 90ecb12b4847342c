import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { check } from '../check.ts';
import { toOperations } from '../core/history/operations.ts';
import { syntheticHistory } from '../testing/histories/synthetic.ts';
import { readHistoryFile, readOperations } from './history-file.ts';

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'splitbrain-operations-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function writeTestFile(content: string): Promise<string> {
  const file = join(folder, 'history');
  await writeFile(file, content);
  return file;
}

test('readOperations gives the same operations and the same verdict as readHistoryFile', async () => {
  const plan = { operations: 3_000, clients: 10, infoPerMille: 50, keys: 3, seed: 20_261_125 };
  const lines = syntheticHistory(plan).map((event) => `${JSON.stringify(event)}\n`);
  const file = await writeTestFile(lines.join(''));
  const { events } = await readHistoryFile(file);
  const { history, format, truncated } = await readOperations(file);
  expect([format, truncated]).toEqual(['jsonl', false]);
  expect(history.table.list).toEqual(toOperations(events).operations);
  expect(history.clock).toBe('time');
  const { durationMs: _, ...ofOperations } = check(history, 'cas-register');
  const { durationMs: __, ...ofEvents } = check(events, 'cas-register');
  expect(ofOperations).toEqual(ofEvents);
  expect(ofOperations).toMatchObject({ verdict: 'valid', partitions: 3 });
});

test('an error about contradicting events names the file and the line', async () => {
  const file = await writeTestFile(`
    {:process 0 :type :invoke :f :write :value 1}

    {:process 0
     :type :ok :f :write :value 1}
    {:process 0 :type :ok :f :write :value 1}`);
  await expect(readOperations(file)).rejects.toThrow(
    `${file}:6: event 2: process 0 completes write without a call; expected its invoke first`,
  );
});

test('epoch times of a merged history order operations to the nanosecond', async () => {
  const verdictWith = async (recorder: object) => {
    const events = [
      ['101', 0, 'invoke', 'write', 1],
      ['102', 0, 'ok', 'write', 1],
      ['10X', 1, 'invoke', 'read', null],
      ['104', 1, 'ok', 'read', null],
    ].map(([time, process, type, f, value]) => ({ time, process, type, f, value, ...recorder }));
    const lines = events.map((event) =>
      JSON.stringify(event).replace(/"time":"(.*?)"/, '"time":1800000000000000$1'),
    );
    const verdicts = ['102', '103'].map(async (called) => {
      const name = join(folder, `called at ${called}`);
      await writeFile(name, `${lines.join('\n').replace('10X', called)}\n`);
      return check((await readOperations(name)).history, 'register').verdict;
    });
    return Promise.all(verdicts);
  };
  expect(await verdictWith({ recorder: 'host-a' })).toEqual(['valid', 'violation']);
  expect(await verdictWith({})).toEqual(['violation', 'violation']);
});

test('seconds since the start order the events of joined files', async () => {
  const lines = [
    { time: 0.125, process: 0, type: 'invoke', f: 'write', value: 1 },
    { time: 0.25, process: 0, type: 'ok', f: 'write', value: 1 },
    { time: 0.375, process: 1, type: 'invoke', f: 'read' },
    { time: 0.5, process: 1, type: 'ok', f: 'read', value: null },
  ].map((event) => `${JSON.stringify(event)}\n`);
  const joined = await writeTestFile([...lines.slice(2), ...lines.slice(0, 2)].join(''));
  const { history } = await readOperations(joined);
  expect(check(history, 'register').verdict).toBe('violation');
});

test('a file with the newest events first is read from its end', async () => {
  const times = [4, 3, 3, 1].map((time) => time * 1e6);
  const lines = times.map((time, index) => {
    const type = index % 2 === 0 ? 'ok' : 'invoke';
    return `${JSON.stringify({ time, process: 0, type, f: 'write', value: index < 2 ? 2 : 1 })}\n`;
  });
  const { history, lineOf } = await readOperations(await writeTestFile(lines.join('')));
  expect([...history.table].map(({ input }) => input)).toEqual([1, 2]);
  expect([0, 1, 2, 3].map(lineOf)).toEqual([4, 3, 2, 1]);
});
