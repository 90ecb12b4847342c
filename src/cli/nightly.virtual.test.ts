import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { NightPage } from '../report/night/night-page-data.ts';
import { readBrief, readTab } from '../report/testing/html.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { NightView, runningLines } from './nightly/night-view.ts';

test('a night is an error if the expected violation is not found', async () => {
  const claims = [{ name: 'Stale reads', expect: 'violation' }];
  const store = new VirtualStore({ keys: { claims }, operationMs: 400 });
  const { exitCode, stdout } = await store.command('nightly', '--seed', '1', '--budget', '2m');
  expect(stdout).toMatch(
    /^error: the self-check failed: the expected violation of 'Stale reads' was not found in \d+ /m,
  );
  expect(exitCode).toBe(3);
});

test('a night names the key without which it never reaches a bare majority', async () => {
  const store = new VirtualStore({ operationMs: 400 });
  const night = async () => readFileSync((await store.night('2m')).index, 'utf8');
  expect(await night()).toContain(
    "while the others were away: nights try this only with 'quorum: majority'",
  );
  store.change({ keys: { quorum: 'majority' } });
  expect(await night()).not.toContain('quorum');
});

test('a night that passes prints a few lines, and its counts leave out the self-check', async () => {
  const store = new VirtualStore({ operationMs: 400 });
  const { stdout } = await store.command('nightly', '--seed', '1', '--budget', '6m');
  const lines = stdout.slice(stdout.indexOf('valid: ')).split('\n');
  expect(lines.length, stdout).toBeLessThanOrEqual(5);
  const index = lines.at(-1)?.replace('  page  ', '') ?? '';
  const html = readFileSync(index, 'utf8');
  const { claims } = await store.ask<NightPage>('claims');
  const { runs = 0 } = claims[0] ?? {};
  // A claim counts only answered operations, and a night all that its runs have checked.
  const operations = readFileSync(join(index, '../runs.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .filter(({ purpose }) => purpose !== 'self-check')
    .reduce((sum, run) => sum + run.operations, 0);
  expect(operations).toBeGreaterThanOrEqual(claims[0]?.operations ?? Infinity);
  const figures = new RegExp(`${runs} runs? in .* ${operations.toLocaleString('en')} operations`);
  expect(stdout).toMatch(figures);
  expect(readBrief(html)).toMatch(figures);
  expect(readTab(html, 'runs')).toMatch(new RegExp(`${runs} runs?, and 1 for the self-check`));

  const listed = await store.ask<{ folder: string; isSelfCheck?: true }[]>('list');
  expect(listed.filter(({ isSelfCheck }) => isSelfCheck)).toHaveLength(1);
  expect((await store.command('list')).stdout).not.toContain(' violation ');
  for (const { folder } of listed)
    expect(readFileSync(join(folder, 'report.html'), 'utf8')).toContain('href="../index.html"');
});

test('the time that a night says a claim needs is enough, and the claim shows both nights', async () => {
  const claims = [{ name: 'It works', evidence: { operations: 1, time: '10m', faults: {} } }];
  const store = new VirtualStore({ keys: { claims }, operationMs: 800 });
  const { page } = await store.night('5m');
  const [, minutes] = /needs about (\d+) more minutes/.exec(page.sentence) ?? [];
  expect(Number(minutes), page.sentence).toBeLessThan(10);
  const second = await store.night(`${minutes}m`);
  expect(second.page.claims[0]?.history?.map(([, state]) => state)).toEqual([
    'not shown',
    'upheld',
  ]);
});

test('a night shows its current run and fault', async () => {
  const shown = new Set<string>();
  const spy = vi.spyOn(NightView.prototype, 'noteRunning').mockImplementation((runs) => {
    shown.add(runningLines(runs, 80).join());
  });
  onTestFinished(() => spy.mockRestore());
  await new VirtualStore({ keys: { faults: ['pause'] }, operationMs: 400 }).night('2m');
  expect(shown).toContain('  docker seed 1: starting');
  expect(shown).toContain('');
  expect([...shown].join('\n')).toMatch(/^ {2}docker seed \d: \d+\/\d+ s faults \| paused n\d/m);
});
