import type { Verdict } from '../../src/run/records/results.ts';
import { writePage } from '../page.ts';
import { LEGAL } from './catalogue/index.ts';
import { refuse, untilMsOf } from './options.ts';
import { withPool } from './pool.ts';
import { table } from './table.ts';
import type { SeedResult, SeedTask } from './worker.ts';

const SEEDS_PER_VARIATION = 1000;
const UNCHANGED_PER_ROUND = 10;
const UNCHANGED = { id: null, change: 'The store as it is.', why: '' };

type Run = Omit<SeedTask, 'untilEpochMs'> & SeedResult;

/**
 * `npm run bench -- false-alarms`: runs of a night with a correct store, and with each legal variation of its
 * algorithm. Prints every run that is not valid, and writes the page to `results/benchmarks/`.
 *
 * @param minutes no run begins later than this
 */
export async function benchFalseAlarms(root: string, minutes: string | undefined): Promise<void> {
  const untilEpochMs = performance.timeOrigin + untilMsOf(minutes);
  if (Number.isNaN(untilEpochMs)) return refuse(`--minutes: '${minutes}' is not a number.`);
  // The stores take turns, so each has its share if the time is up. No two runs have the same seed.
  const round = [...Array<null>(UNCHANGED_PER_ROUND).fill(null), ...LEGAL.map(({ id }) => id)];
  const ids = Array.from({ length: SEEDS_PER_VARIATION }, () => round).flat();
  const runs: Run[] = [];
  await withPool(async (pool) => {
    const all = ids.map(async (id, i) => {
      const task: SeedTask = { id, seed: i + 1, untilEpochMs };
      const result: SeedResult | null = await pool.run(task, { name: 'runSeed' });
      if (result === null) return;
      runs.push({ id, seed: task.seed, ...result });
      if (result.verdict !== 'valid')
        print(`${id ?? 'unchanged'}, seed ${task.seed}: ${result.sentence}`);
      if (runs.length % 1000 === 0) print(`${runs.length} of ${ids.length} runs`);
    });
    await Promise.all(all);
  });
  const rows = [UNCHANGED, ...LEGAL].map(({ id, change, why }) => {
    const own = runs.filter((run) => run.id === id);
    const count = (verdict: Verdict) => own.filter((run) => run.verdict === verdict).length;
    const alarms = count('violation') + count('error');
    return [id ?? '', change, why, own.length, count('inconclusive'), alarms];
  });
  const alarms = runs.filter(({ verdict }) => verdict === 'violation' || verdict === 'error');
  const page = writePage(root, {
    name: 'false-alarms',
    title: 'Does a night report a correct store?',
    command: `npm run bench -- false-alarms${minutes === undefined ? '' : ` --minutes ${minutes}`}`,
    other: 'the bundled store',
    intro: `Each run is one that \`splitbrain nightly\` makes
in the simulator with default options, and has a seed of its own. A \`violation\` or an \`error\` is a false alarm.`,
    body: `**${alarms.length} of ${runs.length.toLocaleString('en')} runs were false alarms.**

${table(['id', 'change', 'why it is safe', 'runs', 'inconclusive', 'false alarms'], rows)}`,
    data: { runs: runs.length, alarms },
  });
  print(page);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
