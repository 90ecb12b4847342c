import type { Verdict } from '../../src/run/records/results.ts';
import { NOT_RUN, Publisher, table } from '../page.ts';
import { LEGAL } from './catalogue/index.ts';
import { refuse, toDeadlineMs } from './options.ts';
import { withPool } from './search-all.ts';
import type { SeedResult, SeedTask } from './worker.ts';

/** The stores take turns, so each has its share if the time is up. */
const ROUNDS = 500;
const UNCHANGED_PER_ROUND = 20;
const UNCHANGED = { id: null, change: 'The store as it is.', why: '' };

type Run = Omit<SeedTask, 'untilEpochMs'> & SeedResult;

/**
 * `npm run bench -- false-alarms`: runs of a night with a correct store, and with each legal
 * variation of its algorithm. Prints every run that is not valid, and writes the page to
 * `results/benchmarks/`.
 *
 * @param minutes no run begins later than this
 */
export async function benchFalseAlarms(root: string, minutes: string | undefined): Promise<void> {
  const untilEpochMs = performance.timeOrigin + toDeadlineMs(minutes);
  if (Number.isNaN(untilEpochMs)) return refuse(`--minutes: '${minutes}' is not a number.`);
  const publisher = await Publisher.begin(root);
  const stores = Array.from({ length: ROUNDS }, (_, round) => storesIn(round)).flat();
  const runs: Run[] = [];
  await withPool(async (pool) => {
    const all = stores.map(async (ids, i) => {
      const task: SeedTask = { ids, seed: i + 1, untilEpochMs };
      const result: SeedResult | null = await pool.run(task, { name: 'runSeed' });
      if (result === null) return;
      runs.push({ ids, seed: task.seed, ...result });
      if (result.verdict !== 'valid')
        print(`${ids.join(' and ') || 'unchanged'}, seed ${task.seed}: ${result.sentence}`);
      if (runs.length % 1000 === 0) print(`${runs.length} of ${stores.length} runs`);
    });
    await Promise.all(all);
  });
  const rows = [UNCHANGED, ...LEGAL].map(({ id, change, why }) => {
    const own = runs.filter(({ ids }) => (id === null ? ids.length === 0 : ids.includes(id)));
    if (own.length === 0) return [id ?? '', change, why, 0, NOT_RUN, NOT_RUN];
    const count = (verdict: Verdict) => own.filter((run) => run.verdict === verdict).length;
    const alarms = count('violation') + count('error');
    return [id ?? '', change, why, own.length, count('inconclusive'), alarms];
  });
  const alarms = runs.filter(({ verdict }) => verdict === 'violation' || verdict === 'error');
  const page = await publisher.writePage({
    name: 'false-alarms',
    title: 'Does a night report a correct store?',
    command: `npm run bench -- false-alarms${minutes === undefined ? '' : ` --minutes ${minutes}`}`,
    other: 'the bundled store',
    intro: `Each run is one that \`splitbrain nightly\` makes
in the simulator with default options, and has a seed of its own. A \`violation\` or an \`error\` is a false alarm.
A changed store has two changes at once, so its run counts in two rows. Each change meets all others equally often.`,
    body: `**${alarms.length} of ${runs.length.toLocaleString('en')} runs were false alarms.**

${table(['id', 'change', 'why it is safe', 'runs', 'inconclusive', 'false alarms'], rows)}`,
    data: { runs: runs.length, alarms },
  });
  print(page);
}

/**
 * The variations of each store of a round. Each is in two stores, with other partners than in the
 * round before.
 */
function storesIn(round: number): readonly (readonly string[])[] {
  const ids = LEGAL.map(({ id }) => id);
  const distance = 1 + (round % (ids.length - 1));
  const pairs = ids.map((id, i) => [id, ids[(i + distance) % ids.length] ?? id]);
  return [...Array<readonly string[]>(UNCHANGED_PER_ROUND).fill([]), ...pairs];
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
