import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../../src/base/errors.ts';
import type { Verdict } from '../../src/run/records/results.ts';
import { type Page, Publisher, table } from '../page.ts';
import { runCommand } from '../track-record/run-command.ts';
import { listNightlyArguments } from './nightly-plan.ts';
import { withPool } from './search-all.ts';
import type { SeedResult, SeedTask } from './worker.ts';

const NAME = 'fresh-seeds';
const PLACES = { sim: 'simulator', docker: 'Docker' } as const;

type Run = SeedResult & { readonly seed: number };

/** Some seeds in a row, on one commit. */
interface Batch {
  readonly cluster: keyof typeof PLACES;
  readonly first: number;
  readonly last: number;
  readonly commit: string;
  /** The runs that were not valid. */
  readonly others: readonly Run[];
}

/**
 * `npm run bench -- fresh-seeds`: runs of a default night on the unchanged bundled store. Each call
 * adds one batch to the page, in place of those that share a seed with it.
 *
 * @param range such as `1..1000`
 * @throws UsageError if it is no range
 */
export async function benchFreshSeeds(root: string, range = '', isDocker = false): Promise<void> {
  const [first = 1, last = 0] = /^(\d+)\.\.(\d+)$/.exec(range)?.slice(1).map(Number) ?? [];
  if (first > last) throw new UsageError('--seeds: name the first and the last, as in 1..1000.');
  // No verdict in the simulator depends on how busy the machine is.
  const publisher = await (isDocker ? Publisher.begin(root) : Publisher.begin(root, null));
  const seeds = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const runs = await (isDocker ? runInDocker(root, seeds) : simulateAll(seeds));
  const stamp = await publisher.stamp();
  const cluster = isDocker ? 'docker' : 'sim';
  const others = runs.filter(({ verdict }) => verdict !== 'valid');
  const kept = readBatches(root).filter(
    (batch) => batch.cluster !== cluster || batch.last < first || batch.first > last,
  );
  const batches = [...kept, { cluster, first, last, commit: stamp.commit, others } as const];
  batches.sort((a, b) => b.cluster.localeCompare(a.cluster) || a.first - b.first);
  process.stdout.write(`${await publisher.writePage(makePage(batches), stamp)}\n`);
}

function simulateAll(seeds: readonly number[]): Promise<readonly Run[]> {
  return withPool((pool) =>
    Promise.all(
      seeds.map(async (seed) => {
        const task: SeedTask = { ids: [], seed, untilEpochMs: Number.MAX_SAFE_INTEGER };
        return report({ seed, ...(await pool.run(task, { name: 'runSeed' })) });
      }),
    ),
  );
}

/**
 * One at a time, as a night on two cores makes them. The folder of a run that is not valid stays in
 * `results/`.
 */
async function runInDocker(root: string, seeds: readonly number[]): Promise<readonly Run[]> {
  const runs: Run[] = [];
  for (const seed of seeds) {
    const command = [...listNightlyArguments(seed), '--cluster', 'docker'];
    const { verdict, sentence, report: page } = await runCommand(root, command);
    if (verdict === 'valid') rmSync(dirname(resolve(root, page)), { recursive: true });
    runs.push(report({ seed, verdict, sentence }));
  }
  return runs;
}

function report(run: Run): Run {
  if (run.verdict !== 'valid') process.stdout.write(`seed ${run.seed}: ${run.sentence}\n`);
  return run;
}

function readBatches(root: string): readonly Batch[] {
  const file = join(root, 'results', 'benchmarks', `${NAME}.json`);
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).batches : [];
}

function makePage(batches: readonly Batch[]): Page {
  const count = (some: readonly Batch[], ...verdicts: readonly Verdict[]) =>
    some.flatMap(({ others }) => others).filter((run) => verdicts.includes(run.verdict)).length;
  const totals = Object.entries(PLACES).map(([cluster, place]) => {
    const own = batches.filter((batch) => batch.cluster === cluster);
    const runs = own.reduce((sum, { first, last }) => sum + last - first + 1, 0);
    const counts = [count(own, 'violation', 'error'), count(own, 'inconclusive')];
    return [place, runs.toLocaleString('en'), ...counts];
  });
  const rows = batches.map((batch) => [
    PLACES[batch.cluster],
    `${batch.first} to ${batch.last}`,
    batch.commit,
    count([batch], 'violation', 'error'),
    count([batch], 'inconclusive'),
  ]);
  const others = batches.flatMap(({ cluster, others }) =>
    others.map(({ seed, sentence }) => [
      PLACES[cluster],
      seed,
      sentence.split('\n')[0]?.replaceAll('|', '\\|') ?? '',
    ]),
  );
  return {
    name: NAME,
    title: 'Is a night of the correct store green?',
    command: `npm run bench -- ${NAME} --seeds FIRST..LAST [--docker]`,
    other: 'the bundled store',
    lead: table(['runs in', 'runs', 'false alarms', 'inconclusive'], totals),
    intro: `Each run tests the unchanged bundled store, with the length and the claims of a default night. A \`violation\` or an \`error\` is a false alarm.
Each command adds one batch of seeds. Those in Docker ran on an idle machine, and chose their faults as a lone run does. In the simulator, no verdict depends on the machine's load.`,
    body: [
      table(['runs in', 'seeds', 'commit', 'false alarms', 'inconclusive'], rows),
      '## Runs that were not valid',
      table(['runs in', 'seed', 'verdict'], others),
    ].join('\n\n'),
    data: { batches },
  };
}
