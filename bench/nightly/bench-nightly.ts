import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseDurationMs } from '../../src/base/duration.ts';
import { NIGHT_DURATION } from '../../src/cli/nightly/options.ts';
import { readStore } from '../../src/cli/nightly/store.ts';
import { runNight } from '../../src/nightly/night.ts';
import {
  readNights,
  type StoredNight,
  saveFailures,
  saveNight,
} from '../../src/nightly/night-folder.ts';
import { pageOf, writeIndex } from '../../src/nightly/page.ts';
import { gainOfTwoShards } from './shards.ts';

const BUDGET_MS = { quick: 60_000, whole: 300_000 };
const NIGHTS = 100;

/**
 * `npm run bench -- nightly [--quick]`: measures which part of a night's time goes into runs, how long it takes
 * to write the page of a hundred nights, and how much more two machines do than one.
 */
export async function benchNightly(folder: string, isQuick: boolean): Promise<void> {
  const { system, claims } = await readStore();
  const results = join(folder, 'nights');
  const budgetMs = isQuick ? BUDGET_MS.quick : BUDGET_MS.whole;
  const { page } = await runNight({
    ...{ results, claims, systems: [system], version: 'bench', commit: null, definition: null },
    ...{
      command: 'npm run bench -- nightly',
      budgetMs,
      durationMs: parseDurationMs(NIGHT_DURATION, '--duration'),
      firstSeed: 1,
    },
    stop: { stopped: false },
    commandOf: () => '',
    onBegin: () => {},
    onRun: () => {},
  });
  const runs = page.nights.at(-1)?.runs ?? 0;
  const share = (100 * page.busyMs) / budgetMs;
  print(
    `${runs} runs in ${budgetMs / 1000} s; ${share.toFixed(1)} % of the budget in runs`,
    share >= 95,
  );
  const [first] = readNights(results, { name: system.name, definition: null });
  if (first === undefined) throw new Error('the night left no record');
  for (let number = 2; number <= NIGHTS; number++) copyNight(first, number);
  const startMs = performance.now();
  const [latest, ...earlier] = readNights(results, {
    name: system.name,
    definition: null,
  }).toReversed();
  if (latest === undefined) throw new Error('there are no nights');
  writeIndex(latest.folder, pageOf([...earlier.reverse(), latest], claims));
  const ms = performance.now() - startMs;
  print(`the page of ${NIGHTS} nights is written in ${ms.toFixed(0)} ms`, ms <= 1000);
  const gain = await gainOfTwoShards(folder, isQuick ? 20_000 : 60_000);
  print(`two shards on two cores make ${gain.toFixed(2)} times the runs of one`, gain >= 1.9);
}

function copyNight({ folder, night, failures }: StoredNight, number: number): void {
  const copy = `${folder}-${number}`;
  mkdirSync(copy);
  saveNight(copy, { ...night, number });
  saveFailures(copy, failures);
}

function print(text: string, isMet: boolean): void {
  process.stdout.write(`${isMet ? 'ok    ' : 'missed'}  ${text}\n`);
  if (!isMet) process.exitCode = 1;
}
