import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { dataOf } from '../report/testing/html.ts';
import { findRun } from '../run/records/list.ts';
import { RUN_FORMAT } from '../run/records/results.ts';
import { reportHistory } from './report.ts';

let results: string;
beforeAll(() => {
  results = mkdtempSync(join(tmpdir(), 'splitbrain-report-'));
  addRun('a', 7, 1);
  addRun('night-1/b', 7, 2);
  addRun('c', 8, 3);
  mkdirSync(join(results, 'empty'));
});
afterAll(() => rmSync(results, { recursive: true }));

function addRun(folder: string, seed: number, day: number): void {
  const startedAt = `2026-01-0${day}T00:00:00.000Z`;
  const run = { format: RUN_FORMAT, runId: `id-${folder}`, startedAt, config: { seed } };
  mkdirSync(join(results, folder), { recursive: true });
  writeFileSync(join(results, folder, 'run.json'), JSON.stringify(run));
}

it('report finds a run by its folder, id or seed', () => {
  const folder = join(results, 'a');
  expect(findRun(folder, 'elsewhere')).toBe(folder);
  expect(findRun('id-a', results)).toBe(folder);
  expect(findRun('8', results)).toBe(join(results, 'c'));
});

it('report takes the latest run, of all or of a seed', () => {
  expect(findRun(undefined, results)).toBe(join(results, 'c'));
  expect(findRun('7', results)).toBe(join(results, 'night-1/b'));
});

it('report checks the folder of a Jepsen test, and shows its faults', async () => {
  const folder = join(results, 'store/my-test/20260101T000000.000Z');
  mkdirSync(folder, { recursive: true });
  const lines = [
    '{:type :invoke, :f :write, :value 1, :process 0, :time 1000000, :index 0}',
    '{:type :ok, :f :write, :value 1, :process 0, :time 2000000, :index 1}',
    '{:type :info, :f :start-partition, :value [:isolated "n1"], :process :nemesis, :time 2500000, :index 2}',
    '{:type :invoke, :f :read, :value nil, :process 1, :time 3000000, :index 3}',
    '{:type :ok, :f :read, :value nil, :process 1, :time 4000000, :index 4}',
  ];
  writeFileSync(join(folder, 'history.edn'), lines.join('\n'));
  const { page, lines: printed } = await reportHistory(folder);
  expect(printed[0]).toMatch(/violation/);
  expect(page).toBe(join(folder, 'report.html'));
  const html = readFileSync(page, 'utf8');
  expect(html).toContain('Process 1 read null');
  expect(dataOf(html).moments).toEqual([
    { name: 'start-partition [":isolated","n1"]', atNs: 2_500_000 },
  ]);
});
