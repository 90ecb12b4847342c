import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { repetitions } from '../../checker/testing/random-cases.ts';
import { Random } from '../base/random.ts';
import type { RunRecords } from '../run/records/records.ts';
import type { VerdictFile } from '../run/records/results.ts';
import { readRecords } from '../run/records/run-records.ts';
import { conclude } from '../run/verdict/conclude.ts';
import { findBundledStore } from '../systems/index.ts';
import {
  eventually,
  recordedEvents,
  runFolder,
  start,
  temporaryFolder,
} from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';

const SEED = 20_261_218;
const OPTIONS = [
  ...['--seed', '11', '--duration', '1m', '--quiet'],
  ...['--nodes', '3', '--workload', 'register', '--rate', '100', '--faults', 'partition,crash'],
];

const { path: results, remove } = temporaryFolder();
afterAll(remove);

describe(`a killed run (seed ${SEED})`, () => {
  const random = new Random(SEED);

  it('loses no records, and gets the same verdict as if they had been in memory', async () => {
    const whole = await wholeRun();
    for (const kill of repetitions([1, 2, 3])) {
      const afterEvents = random.between(1, Math.round(0.8 * whole.history.length));
      const folder = await killedRun(join(results, `kill-${kill}`), afterEvents);
      expect((await commandHere('report', folder)).exitCode, `after ${afterEvents} events`).toBe(0);
      const verdict: VerdictFile = JSON.parse(readFileSync(join(folder, 'verdict.json'), 'utf8'));
      expect(verdict.sentence).toMatch(
        /^inconclusive: the run was killed after .* s of 60 s; the \d+ recorded operations are linear/,
      );
      expect(withoutDuration(verdict)).toEqual(
        withoutDuration(conclude(await cutLike(folder, whole))),
      );
      const checked = await commandHere(
        'check',
        join(folder, 'history.jsonl'),
        '--allow-truncated',
      );
      expect(checked.exitCode).toBe(0);
    }
    const listed = await commandHere('list', '--results', join(results, 'kill-1'), '--json');
    expect(JSON.parse(listed.stdout)).toMatchObject([{ verdict: 'inconclusive' }]);
  });
});

async function wholeRun(): Promise<RunRecords> {
  const { stdout } = await commandHere(
    'run',
    '--results',
    join(results, 'whole'),
    ...OPTIONS,
    '--json',
  );
  return await readRecords(JSON.parse(stdout).folder, findBundledStore);
}

/** Kills a run after it has recorded this many events. Returns its folder. */
async function killedRun(parent: string, afterEvents: number): Promise<string> {
  const child = start(['run', '--results', parent, ...OPTIONS]);
  await eventually(
    `${afterEvents} events are recorded`,
    () => recordedEvents(parent) > afterEvents,
  );
  child.kill('SIGKILL');
  await child.ended;
  return runFolder(parent);
}

/** The records of the whole run, cut off where those of the killed run end. */
async function cutLike(folder: string, whole: RunRecords): Promise<RunRecords> {
  const killed = await readRecords(folder, findBundledStore);
  const history = whole.history.slice(0, killed.history.length);
  const observations = whole.observations.slice(0, killed.observations.length);
  return { ...killed, history, observations };
}

/** Removes the duration of the check, which differs from run to run. */
function withoutDuration({ check, ...rest }: VerdictFile) {
  return { ...rest, check: check && { ...check, durationMs: 0 } };
}
