import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { NightRecord, Tally } from '../nightly/records.ts';
import { eventually, temporaryFolder } from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';
import {
  countRuns,
  listNightFolders,
  readNight,
  type StartedNight,
  startNight,
} from './testing/night.ts';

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

/** Starts a night of short runs with these claims about the bundled store. */
function startWith(claims: string, cores = 1): StartedNight {
  const file = join(results, 'splitbrain.yaml');
  writeFileSync(file, `name: raft-kv\nclaims:${claims}`);
  const args = ['--system', file, '--docker', 'never', '--seed', '1', '--duration', '10s'];
  return startNight(results, args, cores);
}

const hasEvidence = ({ operations, timeMs, faults }: Tally) =>
  operations >= 200 && timeMs >= 10_000 && (faults.partition ?? 0) >= 1;

/** Kills a night in the middle of a run, after another run has ended. */
async function killDuringRun(claims: string): Promise<NightRecord> {
  const child = startWith(claims);
  await child.until(
    'a run is going on',
    (night) => countRuns(night) > 0 && night.running.length > 0,
  );
  child.kill('SIGKILL');
  await child.ended;
  const night = readNight(results);
  // The kill can come just between two runs.
  return night !== null && night.running.length > 0 ? night : killDuringRun(claims);
}

const nightFolder = () => listNightFolders(results)[0] ?? results;

const SHRUNK = 'shrunk/shrunk.json';

/** The folder of a run whose report shows the simplest run that fails like it. */
function shrunkRun(): string | undefined {
  const folder = nightFolder();
  return readdirSync(folder)
    .map((name) => join(folder, name))
    .filter((run) => existsSync(join(run, SHRUNK)) && existsSync(join(run, 'report.html')))
    .find((run) =>
      readFileSync(join(run, 'report.html'), 'utf8').includes(
        '>Show the run with the fewest faults</a>',
      ),
    );
}

describe('splitbrain nightly', () => {
  it('is valid if the claim is upheld and the expected violation was found', async () => {
    const night = startWith(PROMISE + BROKEN, 2);
    await night.until(
      'both claims are decided',
      ({ tallies }) =>
        tallies.some(({ foundAfter }) => foundAfter !== null) && tallies.some(hasEvidence),
    );
    const { exitCode, stdout } = await night.finish();
    expect(stdout).toMatch(
      /^valid: 1 claim passed; survived \d+ of \d+ classics\n.* the self-check passed/m,
    );
    expect(stdout).not.toMatch(/violation|Stale reads/);
    expect(stdout).toMatch(/not tested: runs in containers/);
    expect(exitCode).toBe(0);
    const page = readFileSync(join(nightFolder(), 'index.html'), 'utf8');
    expect(page).toMatch(/Runs in containers: .*--docker never/);
    const hrefs = [...page.matchAll(/href="(\S+report\.html)"/g)].map(([, link = '']) => link);
    const links = [...new Set(hrefs)];
    const verdicts = links.map((link) => {
      expect(existsSync(join(nightFolder(), link)), link).toBe(true);
      return JSON.parse(readFileSync(join(nightFolder(), link, '../verdict.json'), 'utf8')).verdict;
    });
    // Each of the two jobs may keep a report of each claim. Whether a run was inconclusive depends
    // on how many there were.
    const decided = verdicts.filter((verdict) => verdict !== 'inconclusive').sort();
    expect(decided.join(' ')).toMatch(/^valid( valid)?( violation){1,2}$/);
    const claims = await commandHere('claims', '--system', results, '--results', results);
    expect(claims.stdout).toMatch(/^passed +Confirmed reads.*^The self-check passed/ms);
  });

  it('looks for the simplest run of a new failure', { tags: 'nightly' }, async () => {
    const claim = BROKEN.replace('\n    expect: violation', '');
    const child = startWith(claim);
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
    const before = await killDuringRun(PROMISE + BROKEN);
    expect(before.endedAt).toBeNull();
    const continued = startWith(PROMISE + BROKEN);
    await continued.until('another run has ended', (night) => countRuns(night) > countRuns(before));
    const { stdout } = await continued.finish();
    expect(stdout).toMatch(
      /^Continuing .* after \d+ runs?; \d+ interrupted runs? will be repeated$/m,
    );
    expect(listNightFolders(results)).toHaveLength(1);
    expect(readNight(results)?.endedAt).toEqual(expect.any(String));
  });

  it('is inconclusive if it is stopped early', async () => {
    const child = startWith(PROMISE);
    await child.until('a run has ended', (night) => countRuns(night) > 0);
    child.kill('SIGTERM');
    const { exitCode, stdout } = await child.ended;
    expect(stdout).toMatch(/^inconclusive: the night is not finished/m);
    expect(exitCode).toBe(2);
  });
});
