import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { NightRecord } from '../nightly/records.ts';
import { runsIn } from '../nightly/tally.ts';
import { command, eventually, start, temporaryFolder } from './testing/command.ts';

let results: string;
let remove: () => void;
beforeEach(() => {
  ({ path: results, remove } = temporaryFolder());
});
afterEach(() => remove());

const PROMISE = `
  - name: Confirmed reads
    set: { reads: index }
    faults: [partition]
    evidence: { operations: 200, time: 10s, faults: { partition: 1 } }`;
const BROKEN = `
  - name: Stale reads
    set: { reads: stale }
    expect: violation`;

/** A night of short runs with these claims about the bundled store. */
function nightOf(claims: string, budget: string): string[] {
  const file = join(results, 'splitbrain.yaml');
  writeFileSync(file, `name: raft-kv\nclaims:${claims}`);
  const args = ['nightly', '--system', file, '--docker', 'never', '--seed', '1'];
  return [...args, '--duration', '10s', '--budget', budget, '--results', results];
}

const folders = () => readdirSync(results).filter((name) => name.startsWith('night-'));

/** The `night.json` of the only night; null if there is none yet. */
function night(): NightRecord | null {
  const file = join(results, folders()[0] ?? '', 'night.json');
  return folders().length > 0 && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null;
}

const runs = () => (night()?.tallies ?? []).reduce((sum, tally) => sum + runsIn(tally), 0);

const SHRUNK = 'shrunk/shrunk.json';

/** The folder of a run whose report shows the simplest run that fails like it. */
function shrunkRun(): string | undefined {
  const folder = join(results, folders()[0] ?? '');
  return readdirSync(folder)
    .map((name) => join(folder, name))
    .filter((run) => existsSync(join(run, SHRUNK)) && existsSync(join(run, 'report.html')))
    .find((run) =>
      readFileSync(join(run, 'report.html'), 'utf8').includes(
        'The simplest run that fails like this',
      ),
    );
}

describe('splitbrain nightly', () => {
  it('is valid if the claim is upheld and the expected violation was found', async () => {
    const { exitCode, stdout } = await command(...nightOf(PROMISE + BROKEN, '20s'));
    expect(stdout).toMatch(/^violation, as expected: Stale reads/m);
    expect(stdout).toMatch(/^valid: 2 of 2 claims as expected: 1 upheld, 1 known to be broken$/m);
    expect(stdout).toMatch(/^ {2}refuted, as expected +Stale reads/m);
    expect(exitCode).toBe(0);
    const page = readFileSync(join(results, folders()[0] ?? '', 'index.html'), 'utf8');
    const links = [...page.matchAll(/href="(\S+report\.html)"/g)].map(([, link = '']) => link);
    expect(links).toHaveLength(2);
    for (const link of links) {
      expect(existsSync(join(results, folders()[0] ?? '', link)), link).toBe(true);
    }
    const claims = await command('claims', '--system', results, '--results', results);
    expect(claims.stdout).toMatch(/^upheld +Confirmed reads/m);
  });

  it('looks for the simplest run of a new failure', async () => {
    const claim = BROKEN.replace('\n    expect: violation', '');
    // Shrinking gets only the rest of the budget, and a busy machine does little in a short one.
    const child = start(nightOf(claim, '10m'));
    try {
      await eventually('a report shows the simplest run', () => shrunkRun() !== undefined);
    } finally {
      child.kill('SIGTERM');
    }
    expect((await child.ended).exitCode).toBe(1);
    const run = shrunkRun() ?? 'missing';
    const about = JSON.parse(readFileSync(join(run, SHRUNK), 'utf8'));
    expect(existsSync(join(run, about.run, 'report.html'))).toBe(true);
  });

  it('continues after a kill, and repeats the runs that were going on', async () => {
    const args = nightOf(PROMISE + BROKEN, '60s');
    const child = start(args);
    const isRunning = () => (night()?.running ?? []).length > 0;
    await eventually('a run has ended, and one is going on', () => runs() >= 1 && isRunning());
    child.kill('SIGKILL');
    await child.ended;
    const before = runs();
    expect(night()?.endedAt).toBeNull();
    expect(night()?.running).not.toEqual([]);
    const { stdout } = await command(...args);
    expect(stdout).toMatch(
      /^Continuing .* after \d+ runs?; \d+ interrupted runs? will be repeated$/m,
    );
    expect(folders()).toHaveLength(1);
    expect(night()?.endedAt).not.toBeNull();
    expect(runs()).toBeGreaterThan(before);
  });

  it('is inconclusive if it is stopped early', async () => {
    const child = start(nightOf(PROMISE, '10m'));
    await eventually('a run has ended', () => runs() >= 1);
    child.kill('SIGTERM');
    const { exitCode, stdout } = await child.ended;
    expect(stdout).toMatch(/^inconclusive: the night is not finished/m);
    expect(exitCode).toBe(2);
  });

  it('is an error if the expected violation is not found', async () => {
    const { exitCode, stdout } = await command(...nightOf(BROKEN.replace('stale', 'index'), '10s'));
    expect(stdout).toMatch(
      /^error: the expected violation of 'Stale reads' was not found in \d+ /m,
    );
    expect(exitCode).toBe(3);
  });
});
