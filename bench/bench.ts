import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { UsageError } from '../src/base/errors.ts';
import { benchChecker } from './checker/bench-checker.ts';
import { benchCoincidences } from './coincidences/bench-coincidences.ts';
import { benchFalseAlarms } from './mutants/bench-false-alarms.ts';
import { benchFreshSeeds } from './mutants/bench-fresh-seeds.ts';
import { benchMutants } from './mutants/bench-mutants.ts';
import { benchCauses } from './mutants/causes/bench-causes.ts';
import { benchContainers } from './mutants/containers/bench-containers.ts';
import { benchDocker } from './mutants/docker/bench-docker.ts';
import { refuse } from './mutants/options.ts';
import { benchPrograms } from './mutants/programs/bench-programs.ts';
import { benchLongNight } from './nights/bench-long-night.ts';
import { benchNights } from './nights/bench-nights.ts';
import { benchNodes } from './nodes/bench-nodes.ts';
import { benchRecorder } from './recorder/bench-recorder.ts';
import { benchReport } from './report/bench-report.ts';
import { makePictures } from './report/pictures.ts';
import { benchShrink } from './shrink/bench-shrink.ts';
import { benchTrackRecord } from './track-record/bench-track-record.ts';
import { benchTransactions } from './transactions/bench-transactions.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

const OPTIONS = {
  quick: { type: 'boolean', default: false },
  full: { type: 'boolean' },
  seeds: { type: 'string' },
  nights: { type: 'string' },
  jobs: { type: 'string' },
  only: { type: 'string' },
  budget: { type: 'string' },
  minutes: { type: 'string' },
  json: { type: 'boolean' },
  node: { type: 'boolean' },
  containers: { type: 'boolean' },
  docker: { type: 'boolean' },
  fast: { type: 'boolean' },
} as const;

type Arguments = ReturnType<typeof parseArgs<{ allowPositionals: true; options: typeof OPTIONS }>>;

/** One thing that `npm run bench` can measure. */
interface Benchmark {
  /** Its options, one entry for each line of the usage. */
  readonly usage: readonly string[];
  /** @param folder for temporary files; it is removed afterwards */
  run(folder: string, options: Arguments['values']): Promise<void>;
}

/**
 * What `npm run bench -- NAME` runs. A benchmark that writes a page refuses to start on a tree with
 * changes, or on a busy machine: see `page.ts`.
 */
const BENCHMARKS: Readonly<Record<string, Benchmark>> = {
  checker: {
    usage: ['[--quick | --full | --only SHAPE]'],
    run: (folder, options) => benchChecker(ROOT, folder, options),
  },
  transactions: { usage: ['[--quick]'], run: (_, { quick }) => benchTransactions(ROOT, quick) },
  recorder: {
    usage: ['[--quick]'],
    run: (folder, { quick }) => benchRecorder(ROOT, folder, quick),
  },
  nodes: { usage: ['[--quick]'], run: (folder, { quick }) => benchNodes(ROOT, folder, quick) },
  coincidences: { usage: ['[--quick]'], run: (_, { quick }) => benchCoincidences(ROOT, quick) },
  nights: { usage: ['[--quick]'], run: (folder, { quick }) => benchNights(ROOT, folder, quick) },
  'long-night': {
    usage: ['[--quick] [--only etcd | bundled]'],
    run: (folder, options) => benchLongNight(ROOT, folder, options),
  },
  shrink: { usage: ['[--jobs N]'], run: (folder, { jobs }) => benchShrink(ROOT, folder, jobs) },
  report: { usage: ['[--quick]'], run: (folder, { quick }) => benchReport(ROOT, folder, quick) },
  pictures: {
    usage: ['[--only NAME,…]'],
    run: (folder, { only }) => makePictures(ROOT, folder, only),
  },
  'track-record': {
    usage: ['[--quick] [--only BUG,…] [--seeds N] [--nights N] [--jobs N] [--minutes N]'],
    run: (folder, options) => benchTrackRecord(ROOT, folder, options),
  },
  mutants: {
    usage: [
      '[--only ID | rare] [--budget SECONDS] [--minutes N] [--json]',
      '--node [--only ID,…]',
      '--containers [--fast] [--only ID,…]',
      '--docker [--only ID,…] [--jobs N]',
    ],
    run: (folder, options) => {
      if (options.containers) return benchContainers(ROOT, options.only, options.fast);
      if (options.docker) return benchDocker(ROOT, folder, options);
      return options.node ? benchPrograms(ROOT, folder, options.only) : benchMutants(ROOT, options);
    },
  },
  causes: {
    usage: ['[--only store | program]'],
    run: (folder, { only }) => benchCauses(ROOT, folder, only),
  },
  'false-alarms': {
    usage: ['[--minutes N]'],
    run: (_, { minutes }) => benchFalseAlarms(ROOT, minutes),
  },
  'fresh-seeds': {
    usage: ['--seeds FIRST..LAST [--docker]'],
    run: (_, { seeds, docker }) => benchFreshSeeds(ROOT, seeds, docker),
  },
};

async function main(folder: string): Promise<void> {
  const given = parseArguments();
  const name = given?.positionals.join() ?? '';
  if (given === null || !Object.hasOwn(BENCHMARKS, name)) return refuse(formatUsage());
  await BENCHMARKS[name]?.run(folder, given.values);
}

/** Null if there is an unknown option. */
function parseArguments(): Arguments | null {
  try {
    return parseArgs({ allowPositionals: true, options: OPTIONS });
  } catch {
    return null;
  }
}

function formatUsage(): string {
  const lines = Object.entries(BENCHMARKS).flatMap(([name, { usage }]) =>
    usage.map((options) => `npm run bench -- ${name} ${options}`.trimEnd()),
  );
  return `usage: ${lines.join('\n       ')}`;
}

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'));
try {
  await main(folder);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  refuse(error.message);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
