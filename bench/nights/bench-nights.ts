import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execaNode } from 'execa';
import { handOver, readPastNights } from '../../src/nightly/ledger/past-nights.ts';
import { listNightFolders, makeNightFolder, saveFailures } from '../../src/nightly/night-folder.ts';
import { bugLine, makeCount, nightOf, thrownIn } from '../../src/nightly/testing/nights.ts';
import { median } from '../checker/measure.ts';
import { formatMs, formatRatio, Publisher, table } from '../page.ts';

const STORE = { name: 'raft-kv', definition: null };
const [NIGHTS, RUNS, BUGS, FAILURES] = [365, 10_000, 5, 100];
const REPETITIONS = 5;

const COMMANDS = {
  '`bugs`': ['bugs'],
  'a night without time for a run': ['nightly', '--budget', '1ms', '--docker', 'never'],
};

/**
 * `npm run bench -- nights`: measures what commands cost after a year of nights. Writes the page,
 * except with `--quick`, which makes a month.
 */
export async function benchNights(root: string, folder: string, isQuick: boolean): Promise<void> {
  const publisher = isQuick ? null : await Publisher.begin(root);
  const count = isQuick ? 30 : NIGHTS;
  const [day, year] = [makeNights(join(folder, 'day'), 1), makeNights(join(folder, 'year'), count)];
  const rows = [];
  for (const [name, words] of Object.entries(COMMANDS)) {
    const pairs = [];
    for (let pair = 0; pair < REPETITIONS; pair++) {
      pairs.push([await measure(root, day, words), await measure(root, year, words)] as const);
    }
    const [dayMs, yearMs] = [median(pairs.map(([ms]) => ms)), median(pairs.map(([, ms]) => ms))];
    rows.push([name, formatMs(dayMs), formatMs(yearMs), formatRatio(yearMs / dayMs)]);
  }
  const body = table(['command', 'after 1 night', `after ${count} nights`, 'ratio'], rows);
  process.stdout.write(`${body}\n`);
  await publisher?.writePage({
    name: 'nights',
    title: 'What does a year of nights cost?',
    command: 'npm run bench -- nights',
    other: 'the same commands after one night',
    intro: `The nights are made up. Each has a version of
its own and ${RUNS.toLocaleString('en')} runs, in which ${BUGS} bugs show ${FAILURES} times each. Times are wall time, and the median of ${REPETITIONS}.`,
    body,
    data: { rows },
  });
}

function makeNights(results: string, count: number): string {
  for (let number = 1; number <= count; number++) {
    const lines = Array.from({ length: BUGS * FAILURES }, (_, at) =>
      bugLine(number * RUNS + at, thrownIn(`handler${at % BUGS}`)),
    );
    const { night } = nightOf(number, {
      system: STORE.name,
      definition: null,
      version: `version ${number}`,
      firstSeed: number * RUNS,
      seeds: RUNS,
      counts: [makeCount(RUNS, RUNS - lines.length)],
    });
    const pastNights = readPastNights(results, STORE);
    const folder = makeNightFolder(results, night.startedAt);
    saveFailures(folder, lines);
    handOver(pastNights, folder, night);
  }
  return results;
}

/** Leaves the nights as they were. */
async function measure(root: string, results: string, words: readonly string[]): Promise<number> {
  const folders = listNightFolders(results);
  const [last, copy] = [`${folders.at(-1)}`, `${results}-last`];
  cpSync(last, copy, { recursive: true });
  const startMs = performance.now();
  const { stdout } = await execaNode('bin/splitbrain.js', [...words, '--results', results], {
    cwd: root,
    reject: false,
  });
  const tookMs = performance.now() - startMs;
  if (!stdout.includes('typeerror-'))
    throw new Error(`${words[0]} has not listed the bugs: ${stdout}`);
  for (const added of listNightFolders(results).slice(folders.length))
    rmSync(added, { recursive: true });
  cpSync(copy, last, { recursive: true });
  return tookMs;
}
