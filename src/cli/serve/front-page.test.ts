import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { saveNight } from '../../nightly/night-folder.ts';
import type { NightRecord } from '../../nightly/records.ts';
import {
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
} from '../../nightly/testing/nights.ts';
import { frontPage } from './front-page.ts';

it('leads with the latest night, shows the claims of each store, and links the runs of nights', () => {
  const results = mkdtempSync(join(tmpdir(), 'splitbrain-front-'));
  onTestFinished(() => rmSync(results, { recursive: true }));
  const save = (name: string, number: number, changes: Partial<NightRecord>) => {
    const folder = join(results, name);
    const { night, failures } = nightOf(number, changes);
    mkdirSync(join(folder, 'run-1'), { recursive: true });
    writeFileSync(join(folder, 'run-1', 'report.html'), '');
    writeFileSync(join(folder, 'run-1', 'run.json'), '{}');
    writeFileSync(join(folder, 'index.html'), '');
    const { claims } = pageOf([{ folder, night, failures, repeats: [] }], makePromises(PROMISE));
    saveNight(folder, { ...night, claims });
  };
  const tallies = [tallyOf(PROMISE, { ...VALID, run: 'run-1' })];
  save('night-a', 1, { system: 'etcd' });
  save('night-b', 2, { system: 'etcd', tallies, bugs: { 'stale-read': 'open' } });
  save('night-c', 3, { system: 'redis', headline: 'Needs more runs' });
  const page = frontPage(results);
  expect(page).toMatch(/>open<.{0,50}<a href="night-b\/index.html#bug-stale-read">stale-read</);
  expect(page).toMatch(/<h1>Needs more runs<\/h1>.*?redis · <a href="night-c\/index.html">/);
  const stores = [...page.matchAll(/aria-label="Claims of (\w+)/g)].map(([, store]) => store);
  expect(stores).toEqual(['redis', 'etcd']);
  expect(page.match(/>✓ passed</g)).toHaveLength(1);
  expect(page).toContain('href="night-b/run-1/report.html"');
});

it('gives the reason of a night that has ended with an error', () => {
  const results = mkdtempSync(join(tmpdir(), 'splitbrain-front-'));
  onTestFinished(() => rmSync(results, { recursive: true }));
  mkdirSync(join(results, 'night-a'));
  const words = { headline: 'The test did not work', summary: 'the disk is full' };
  saveNight(join(results, 'night-a'), nightOf(1, { verdict: 'error', ...words }).night);
  expect(frontPage(results)).toMatch(/did not work<\/h1><\/div><p>The disk is full\.<\/p>/);
});
