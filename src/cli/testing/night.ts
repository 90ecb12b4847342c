import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../base/package-folder.ts';
import type { NightRecord } from '../../nightly/records.ts';
import { runsIn } from '../../nightly/tally.ts';
import { type Ended, eventually, type Started, start } from './command.ts';

const PROGRAM = join(packageFolder(), 'src/cli/testing/jumping-clock.mjs');

/** A running night whose budget ends when the test says so, however fast the machine is. */
export interface StartedNight extends Started {
  /** Waits until `night.json` meets the condition. */
  until(what: string, condition: (night: NightRecord) => boolean): Promise<void>;
  /** Uses up the budget. Runs that have begun go on to their end. */
  finish(): Promise<Ended>;
}

/**
 * Starts `splitbrain nightly` with a clock that the test controls.
 *
 * @param cores a night keeps that many busy while the test waits, at the cost of all other tests
 */
export function startNight(
  results: string,
  args: readonly string[],
  cores = 1,
  cwd = '.',
): StartedNight {
  const options = ['--budget', '1h', '--results', results, '--jobs', String(cores)];
  const child = start(['nightly', ...args, ...options], [], cwd, PROGRAM);
  return {
    ...child,
    until: (what, condition) =>
      eventually(what, () => {
        const night = readNight(results);
        return night !== null && condition(night);
      }),
    finish: () => {
      child.kill('SIGUSR2');
      return child.ended;
    },
  };
}

/** The folders of all nights in the results folder. */
export function listNightFolders(results: string): readonly string[] {
  const names = existsSync(results) ? readdirSync(results) : [];
  return names.filter((name) => name.startsWith('night-')).map((name) => join(results, name));
}

/** The `night.json` of the only night; null if there is none yet. */
export function readNight(results: string): NightRecord | null {
  const file = join(listNightFolders(results)[0] ?? results, 'night.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as NightRecord) : null;
}

/** How many runs of the night have ended. */
export function countRuns({ tallies }: NightRecord): number {
  return tallies.reduce((sum, tally) => sum + runsIn(tally), 0);
}
