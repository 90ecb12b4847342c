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
import { benchSources } from './mutants/sources/bench-sources.ts';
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
  sources: { type: 'string' },
  json: { type: 'boolean' },
  node: { type: 'boolean' },
  containers: { type: 'boolean' },
  docker: { type: 'boolean' },
  fast: { type: 'boolean' },
} as const;

type Arguments = ReturnType<typeof parseArgs<{ allowPositionals: true; options: typeof OPTIONS }>>;

/** One thing that `npm run bench` can measure. */
interface Benchmark {
  /** Each way to call it: its options, what it measures, and what it needs besides Node. */
  readonly usage: readonly (readonly [options: string, what: string, needs?: string])[];
  /** @param folder for temporary files; it is removed afterwards */
  run(folder: string, options: Arguments['values']): Promise<void>;
}

/**
 * What `npm run bench -- NAME` runs. A benchmark that writes a page refuses to start on a tree with
 * changes, or on a busy machine: see `page.ts`.
 */
const BENCHMARKS: Readonly<Record<string, Benchmark>> = {
  checker: {
    usage: [
      [
        '[--quick | --full | --only SHAPE]',
        'time and memory of the checker, beside Porcupine',
        'Go',
      ],
    ],
    run: (folder, options) => benchChecker(ROOT, folder, options),
  },
  transactions: {
    usage: [['[--quick]', 'time and memory for up to a million transactions']],
    run: (_, { quick }) => benchTransactions(ROOT, quick),
  },
  recorder: {
    usage: [['[--quick]', 'what recording costs a store', 'Docker']],
    run: (folder, { quick }) => benchRecorder(ROOT, folder, quick),
  },
  nodes: {
    usage: [['[--quick]', 'how fast programs run as nodes', 'Go']],
    run: (folder, { quick }) => benchNodes(ROOT, folder, quick),
  },
  coincidences: {
    usage: [
      [
        '[--quick]',
        'which share of generated flaws a night reaches. Tune with --quick, which has other flaws',
      ],
    ],
    run: (_, { quick }) => benchCoincidences(ROOT, quick),
  },
  nights: {
    usage: [['[--quick]', 'what `bugs` and the start of a night cost after a year of nights']],
    run: (folder, { quick }) => benchNights(ROOT, folder, quick),
  },
  'long-night': {
    usage: [
      [
        '[--quick] [--only etcd | bundled]',
        'whether anything grows or stays behind in nights of 90 and 30 minutes',
        'Docker and Linux',
      ],
    ],
    run: (folder, options) => benchLongNight(ROOT, folder, options),
  },
  shrink: {
    usage: [['[--jobs N]', 'how soon and how far failed runs of etcd and NATS shrink', 'Docker']],
    run: (folder, { jobs }) => benchShrink(ROOT, folder, jobs),
  },
  report: {
    usage: [['[--quick]', 'how fast a browser opens the pages of long histories', 'Chromium']],
    run: (folder, { quick }) => benchReport(ROOT, folder, quick),
  },
  pictures: {
    usage: [
      [
        '[--only NAME,…]',
        "renews the manual's pictures and results/samples/, and prints the output that the guides quote",
        'Docker and Chromium',
      ],
    ],
    run: (folder, { only }) => makePictures(ROOT, folder, only),
  },
  'track-record': {
    usage: [
      [
        '[--quick] [--only BUG,…] [--seeds N] [--nights N] [--jobs N] [--minutes N]',
        'whether default nights and scenarios find known bugs in releases of other stores',
        'Docker and Go',
      ],
    ],
    run: (folder, options) => benchTrackRecord(ROOT, folder, options),
  },
  mutants: {
    usage: [
      [
        '[--only ID | rare] [--budget SECONDS] [--minutes N] [--json]',
        'which bugs of a catalogue a default night finds in the simulator',
      ],
      [
        '--sources all | NAME,… [--only ID,… | tuned | unseen] [--budget SECONDS]',
        "which of those bugs each source of faults finds, such as 'random chains' or 'without rivals'",
      ],
      [
        '--node [--only ID,…]',
        'which mistakes in small Rafts are found with default options',
        'Go',
      ],
      [
        '--containers [--fast] [--only ID,…]',
        'which mistakes in a small replicated store default runs find, and whether its correct twins pass',
        'Docker',
      ],
      [
        '--docker [--only ID,…] [--jobs N]',
        "which mistakes in the bundled store README's command for Docker finds",
        'Docker',
      ],
    ],
    run: (folder, options) => {
      if (options.containers) return benchContainers(ROOT, options.only, options.fast);
      if (options.sources) return benchSources(ROOT, options.sources, options);
      if (options.docker) return benchDocker(ROOT, folder, options);
      return options.node ? benchPrograms(ROOT, folder, options.only) : benchMutants(ROOT, options);
    },
  },
  causes: {
    usage: [
      [
        '[--only store | program]',
        'how often a probable cause is right. Delete one that is wrong more than once in ten',
        'Go',
      ],
    ],
    run: (folder, { only }) => benchCauses(ROOT, folder, only),
  },
  'false-alarms': {
    usage: [['[--minutes N]', 'whether nights report the bundled store, or a safe change of it']],
    run: (_, { minutes }) => benchFalseAlarms(ROOT, minutes),
  },
  'fresh-seeds': {
    usage: [['--seeds FIRST..LAST [--docker]', 'whether one more batch of seeds has false alarms']],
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
    usage.flatMap(([options, what, needs]) => [
      `  ${name} ${options}`,
      `      ${what}${needs === undefined ? '' : ` (needs ${needs})`}`,
    ]),
  );
  return ['usage: npm run bench -- NAME [OPTIONS]', '', ...lines].join('\n');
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
