import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../src/base/errors.ts';
import { hasTakenEffect, nameCell } from '../../src/contract/tried.ts';
import { readNightFolders, type StoredNight } from '../../src/nightly/night-folder.ts';
import type { NightRecord } from '../../src/nightly/records.ts';
import { readRuns } from '../../src/nightly/run-list.ts';
import { joinReasons, runsIn } from '../../src/nightly/tally.ts';
import { median } from '../checker/measure.ts';
import { Publisher } from '../page.ts';
import { formatPage, type LongNight, type Period } from './long-night-page.ts';
import { countHoldings, type Watch, watchNight } from './watch-night.ts';

const NIGHTS = [
  { id: 'etcd', options: ['--system', 'examples/etcd'], minutes: 90, isKilled: false },
  { id: 'bundled', options: ['--docker', 'always'], minutes: 30, isKilled: true },
] as const;
const PERIOD_MINUTES = 10;
/** With `--quick`, a minute has so many ms. */
const QUICK_MINUTE_MS = 4_000;

/**
 * `npm run bench -- long-night`: runs nights of the length that people use, and shows whether
 * anything grows or stays behind. Their folders stay in `results/`. With `--quick`, the nights are
 * 15 times shorter, and it writes no page.
 *
 * @param only the id of one night. The page keeps the other one
 */
export async function benchLongNight(
  root: string,
  folder: string,
  { only, quick }: { readonly only?: string | undefined; readonly quick: boolean },
): Promise<void> {
  const chosen = NIGHTS.filter(({ id }) => id === (only ?? id));
  if (chosen.length === 0)
    throw new UsageError(`--only takes ${NIGHTS.map(({ id }) => id).join(' or ')}.`);
  const publisher = quick ? null : await Publisher.begin(root);
  const file = join(root, 'results/benchmarks/long-night.json');
  for (const night of chosen) {
    const measured = await measureNight(root, folder, night, quick ? QUICK_MINUTE_MS : 60_000);
    const stamp = await publisher?.stamp();
    const stored: LongNight[] =
      stamp && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).nights : [];
    const all = [{ ...measured, ...stamp }, ...stored];
    const page = formatPage(
      NIGHTS.flatMap(({ id }) => all.find((listed) => listed.id === id) ?? []),
    );
    process.stdout.write(`${page.lead}\n`);
    await publisher?.writePage(page, stamp);
  }
}

async function measureNight(
  root: string,
  folder: string,
  { id, options, minutes, isKilled }: (typeof NIGHTS)[number],
  minuteMs: number,
): Promise<LongNight> {
  const results = join(root, 'results', `long-night-${id}`);
  rmSync(results, { recursive: true, force: true });
  const scratch = mkdtempSync(join(folder, 'night-'));
  const budgetMs = minutes * minuteMs;
  const words = [...options, '--budget', `${budgetMs / 60_000}m`, '--seed', '1'];
  const kills = isKilled ? [budgetMs / 2, Infinity] : [Infinity];
  const before = await countHoldings(scratch);
  const starts = kills.map((killAfterMs) => ({ options: words, results, scratch, killAfterMs }));
  const watch = await watchNight(root, starts);
  const after = await countHoldings(scratch);
  const nights = readNightFolders(results);
  const [stored] = nights;
  if (stored?.night.endedAt == null || nights.length > 1)
    throw new UsageError(`Nothing is published: ${results} does not hold one finished night.`);
  const count = minutes / PERIOD_MINUTES;
  const periods = Array.from({ length: count }, (_, index) => {
    const fromMs = index * PERIOD_MINUTES * minuteMs;
    const isLast = index === count - 1;
    const period = sumUp(watch, fromMs, isLast ? Infinity : fromMs + PERIOD_MINUTES * minuteMs);
    const progress = readProgress(isLast ? stored.night : period.night);
    return { minute: (index + 1) * PERIOD_MINUTES, ...period.figures, ...progress };
  });
  return {
    id,
    command: `npx splitbrain nightly ${words.join(' ')}`,
    isKilled,
    sentence: stored.night.sentence,
    before,
    after,
    periods,
    notValid: listNotValid(stored),
  };
}

function sumUp({ samples, runs }: Watch, fromMs: number, toMs: number) {
  const isIn = ({ atMs }: { readonly atMs: number }) => fromMs <= atMs && atMs < toMs;
  const some = samples.filter(isIn);
  const names = Object.keys(some[0]?.holdings ?? {});
  const findPeak = (name: string) => Math.max(...some.map(({ holdings }) => holdings[name] ?? 0));
  // A run that has ended early says nothing about the time between runs.
  const extras = runs.filter((run) => isIn(run) && run.extraMs > 0).map(({ extraMs }) => extraMs);
  const figures = {
    memoryBytes: median(some.map(({ memoryBytes }) => memoryBytes)),
    openFiles: median(some.map(({ openFiles }) => openFiles)),
    holdings: Object.fromEntries(names.map((name) => [name, findPeak(name)])),
    extraMs: extras.length === 0 ? null : Math.round(median(extras)),
  };
  return { figures, night: some.at(-1)?.night };
}

function readProgress(night: NightRecord | undefined): Pick<Period, 'runs' | 'tried'> {
  const tallies = night?.tallies ?? [];
  const cells = tallies.flatMap(({ tried }) => Object.values(tried?.cells ?? {}));
  const listCells = (grid: string) =>
    cells.filter((cell) => cell.grid === grid && hasTakenEffect(cell)).map(nameCell);
  const listCounted = (counts = {}) =>
    Object.entries(counts).flatMap(([name, count]) => (count ? name : []));
  const tried = {
    'kinds of fault': tallies.flatMap(({ faults }) => listCounted(faults)),
    situations: tallies.flatMap(({ situations }) => listCounted(situations)),
    'single faults': listCells('single'),
    'rare moments': listCells('moment'),
  };
  return {
    runs: tallies.reduce((sum, tally) => sum + runsIn(tally), 0),
    tried: Object.fromEntries(
      Object.entries(tried).map(([sort, all]) => [sort, [...new Set(all)]]),
    ),
  };
}

/** Without the violations that a claim expects, and without replays. */
function listNotValid({ folder, night, failures }: StoredNight): LongNight['notValid'] {
  const failed = failures
    .filter(({ isRepeated, verdict }) => !isRepeated && verdict !== 'inconclusive')
    .map((line) => ({ ...line, runs: 1, seeds: [line.seed] }));
  // The tallies have the inconclusive runs of claims. Those of scenarios are only in the list.
  const ofScenarios = readRuns(folder)
    .filter(({ purpose, verdict }) => purpose === 'bug' && verdict === 'inconclusive')
    .map(({ seed, summary }) => ({ runs: 1, seeds: [seed], sentence: `inconclusive: ${summary}` }));
  const inconclusive = night.tallies.flatMap((tally) => tally.inconclusive ?? []);
  const groups = [...joinReasons([...failed, ...inconclusive]), ...ofScenarios];
  return groups.map(({ runs, seeds, sentence }) => ({ runs, seeds, sentence }));
}
