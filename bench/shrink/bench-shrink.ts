import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { execaNode } from 'execa';
import { checkCount } from '../../src/base/count.ts';
import { accountsFor } from '../../src/run/findings/same-failure.ts';
import { toOwnKind } from '../../src/run/findings/symptom.ts';
import { listRuns } from '../../src/run/records/list.ts';
import type { VerdictFile } from '../../src/run/records/results.ts';
import { listPlayed } from '../../src/run/shrink/played/played.ts';
import { readFailure } from '../../src/run/shrink/played/read-failure.ts';
import { locateShrunkScenario, type ShrunkFile } from '../../src/run/shrink/shrunk-folder.ts';
import { NOT_RUN, type Page, Publisher, table } from '../page.ts';
import type { DefaultNight } from '../track-record/bugs.ts';
import { runCommand } from '../track-record/run-command.ts';
import { runNight } from '../track-record/run-night.ts';

/** A bug that default faults find. */
interface DrawnBug {
  readonly id: string;
  readonly system: string;
  readonly options: readonly string[];
  /** Set if only nights find it, because it needs a rare moment. */
  readonly night?: DefaultNight;
}

const OLD_ETCD = ['--set', 'version=v3.5.4'];
const BUGS: readonly DrawnBug[] = [
  {
    id: 'etcd-14685',
    system: 'examples/etcd',
    options: OLD_ETCD,
    night: {
      system: 'examples/etcd',
      version: 'v3.5.4',
      signs: /^not linearizable| event$/,
      after: 'db.tmp',
    },
  },
  { id: 'etcd-14370', system: 'examples/etcd/one-node', options: OLD_ETCD },
  { id: 'nats-stale-read', system: 'examples/nats', options: ['--workload', 'register'] },
];
const FAILURES = 2;
const MAX_SEEDS = 30;
const DRAWN = ['--duration', '150s', '--stop-on-violation'];
const FRESH_SEEDS = [1001, 1002, 1003];
const MARK = { seconds: 300, faults: 3, failed: 2 };
/** Finding failures takes longer than shrinking them, so they are kept for the next measurement. */
const KEPT = 'results/failures-to-shrink';

/** What became of one failed run. */
interface Row {
  readonly bug: string;
  readonly seed: number;
  readonly played: number;
  readonly seconds: number;
  /** Null if the search found nothing. `failed` counts the fresh runs. */
  readonly result:
    | (Omit<ShrunkFile, 'run'> & { readonly scenario: string; readonly failed: number })
    | null;
}

/**
 * Shrinks failed runs of real stores with default options, and tests each result with fresh runs.
 */
export async function benchShrink(root: string, folder: string, jobsText = '1'): Promise<void> {
  const jobs = checkCount('--jobs', Number(jobsText), 1, FAILURES * BUGS.length);
  const publisher = await Publisher.begin(root);
  const queue: { bug: DrawnBug; run: string; place: number }[] = [];
  for (const bug of BUGS) {
    queue.push(...(await findFailures(root, bug)).map((run, place) => ({ bug, run, place })));
  }
  queue.sort((a, b) => a.place - b.place);
  const rows: Row[] = [];
  const work = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      rows.push(await measure(root, folder, next.bug, next.run));
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  rows.sort((a, b) => a.bug.localeCompare(b.bug) || a.seed - b.seed);
  process.stdout.write(`${await publisher.writePage(makePage(rows, jobs))}\n`);
}

/** The folders of the first seeds that fail. */
async function findFailures(
  root: string,
  { id, system, options, night }: DrawnBug,
): Promise<readonly string[]> {
  const results = join(root, KEPT, id);
  const point = night?.after;
  // The runs with which a night shrinks have no table.
  const shows = ({ failure, faults, tried }: VerdictFile) =>
    (failure?.kind === 'answer' || failure?.kind === 'event') &&
    (point === undefined ||
      (tried &&
        faults.some(({ strikes }) => strikes?.some((strike) => strike.point.includes(point)))));
  mkdirSync(results, { recursive: true });
  for (;;) {
    const runs = listRuns(results);
    const failed = runs
      .flatMap(({ folder, verdict }) => (verdict && shows(verdict) ? folder : []))
      .sort();
    if (failed.length >= FAILURES || runs.length >= MAX_SEEDS) return failed.slice(0, FAILURES);
    const flags = [...options, ...DRAWN, '--seed', `${runs.length + 1}`, '--results', results];
    if (night) await runNight(root, results, [night], readdirSync(results).length + 1);
    else await runCommand(root, ['run', '--system', system, ...flags]);
  }
}

async function measure(
  root: string,
  results: string,
  { id, system, options: own }: DrawnBug,
  kept: string,
): Promise<Row> {
  const run = join(results, basename(kept));
  cpSync(kept, run, { recursive: true });
  const original = await readFailure(run);
  const startMs = performance.now();
  const { all } = await execaNode('bin/splitbrain.js', ['shrink', run], {
    cwd: root,
    all: true,
    reject: false,
  });
  const seconds = Math.round((performance.now() - startMs) / 1000);
  process.stdout.write(`${all}\n`);
  const row = { bug: id, seed: original.config.seed, played: listPlayed(original).length, seconds };
  const file = locateShrunkScenario(run);
  if (!existsSync(file)) return { ...row, result: null };
  const [failure = { kind: toOwnKind('') }] = original.verdict.symptoms ?? [];
  let failed = 0;
  for (const seed of FRESH_SEEDS) {
    const options = [
      '--system',
      system,
      ...own,
      '--scenario',
      file,
      '--seed',
      `${seed}`,
      '--stop-on-violation',
    ];
    const { symptoms = [], verdict } = await runCommand(root, [
      'run',
      ...options,
      '--results',
      results,
    ]);
    process.stdout.write(`${id}, seed ${row.seed}, fresh run: ${verdict}\n`);
    failed += Number(
      symptoms.some(
        (symptom) => accountsFor(failure, symptom, true) || accountsFor(symptom, failure, true),
      ),
    );
  }
  const { run: _, ...shrunk } = JSON.parse(
    readFileSync(join(file, '../shrunk.json'), 'utf8'),
  ) as ShrunkFile;
  return { ...row, result: { ...shrunk, scenario: readFileSync(file, 'utf8'), failed } };
}

function makePage(rows: readonly Row[], jobs: number): Page {
  const met = rows.filter(
    ({ seconds, result }) =>
      result !== null &&
      seconds <= MARK.seconds &&
      result.faults.left <= MARK.faults &&
      result.failed >= MARK.failed,
  );
  const cells = rows.map(({ bug, seed, played, seconds, result }) => [
    bug,
    seed,
    played,
    `${seconds} s`,
    result?.faults.left ?? '**none found**',
    result ? `${result.repeated?.failed} of ${result.repeated?.runs}` : NOT_RUN,
    result ? `${result.failed} of ${FRESH_SEEDS.length}` : NOT_RUN,
  ]);
  return {
    name: 'shrink',
    title: 'How well do failures in containers shrink?',
    command: `npm run bench -- shrink --jobs ${jobs}`,
    other: 'unmodified etcd 3.5.4 and NATS 2.12.1',
    intro: `Each bug gets runs with the default faults of its example and \`${DRAWN.join(' ')}\`, seed after seed,
until ${FAILURES} have a wrong answer or a wrong event. A lone run hardly reaches the moment of etcd-14685, so default nights find its failures. We developed the search with these three bugs in view.
\`splitbrain shrink\` gets each with default options, ${jobs} at a time. Fresh runs then test its scenario, because a search favours a lucky one.`,
    body: [
      `${met.length} of ${rows.length} failures shrank within ${MARK.seconds / 60} minutes to at most ${MARK.faults} faults that fail in ${MARK.failed} of ${FRESH_SEEDS.length} fresh runs.`,
      table(
        [
          'bug',
          'seed',
          'faults played',
          'time',
          'faults left',
          'failed in the search',
          'failed in fresh runs',
        ],
        cells,
      ),
      ...rows.flatMap(({ bug, seed, result }) =>
        result ? `## ${bug}, seed ${seed}\n\n\`\`\`yaml\n${result.scenario}\`\`\`` : [],
      ),
    ].join('\n\n'),
    data: { rows },
  };
}
