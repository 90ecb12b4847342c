import { RUN_OPTIONS } from '../../contract/run-options.ts';
import type { StoreSource } from '../../contract/store-choice.ts';
import type { System } from '../../contract/system.ts';
import { countDefaultClusters } from '../../nightly/runs/cluster-threads.ts';
import { chooseJobs } from '../../run/simulate/jobs.ts';
import { type Flags, JOBS_OPTION, JSON_OPTION, RESULTS_OPTION } from '../usage/help.ts';
import { STORE_FLAGS } from './store.ts';

/**
 * Many short runs find more than a few long ones, because each seed draws other settings and
 * faults. In a shorter run, the time after the last fault is too short to show that a store no
 * longer serves.
 */
export const NIGHT_DURATION = '40s';

/** The time of a night without `--budget`, besides its tour. */
export const NIGHT_BUDGET = '10m';

export type NightlyArguments = Flags<typeof NIGHTLY_OPTIONS>;

export const NIGHTLY_OPTIONS = {
  budget: {
    type: 'string',
    defaultDescription: `${NIGHT_BUDGET}, plus three laps of the tour, up to 1h in total`,
    describe: 'Wall-clock time for all runs, such as 90m or 6h',
  },
  ...STORE_FLAGS,
  claim: {
    type: 'string',
    defaultDescription: 'all claims',
    describe: 'Test only the claim with this name. Other claims and their bugs keep their state',
  },
  jobs: {
    ...JOBS_OPTION,
    defaultDescription: 'as many as cores and memory allow',
    describe:
      'How many runs to execute in parallel: in the simulator, or of your own store in containers',
  },
  docker: {
    type: 'string',
    choices: ['auto', 'always', 'never'],
    default: 'auto',
    describe:
      'Whether the bundled store also runs in containers: auto (if Docker works), always (an error if Docker does not work), or never',
  },
  duration: {
    ...RUN_OPTIONS.duration,
    defaultDescription: `${NIGHT_DURATION}, or as long as the faults need; up to 3m for your own store in containers`,
  },
  speed: { ...RUN_OPTIONS.speed, defaultDescription: 'as in splitbrain.yaml, or 1' },
  seed: {
    ...RUN_OPTIONS.seed,
    describe:
      'Seed of the first new run; later runs use higher seeds. Seeds that failed in earlier nights run first',
  },
  shard: {
    type: 'string',
    describe:
      'Run only one shard, such as 2/8, while other machines run the others. See nightly merge',
  },
  'on-failure': {
    type: 'string',
    describe:
      'Shell command to run if the night ends with a violation or an error. Its environment has the result (SPLITBRAIN_SENTENCE), the path of the report (SPLITBRAIN_PAGE), and more',
  },
  results: RESULTS_OPTION,
  quiet: {
    type: 'boolean',
    default: false,
    describe: 'Print only the result',
  },
  json: JSON_OPTION,
} as const;

/** @throws UsageError if `--jobs` is out of range */
export function readJobs({ jobs }: Pick<NightlyArguments, 'jobs'>): number {
  return chooseJobs('--jobs', jobs);
}

/**
 * How many clusters of a store run at the same time. Only a user's own store in containers has
 * several.
 *
 * @throws UsageError if `--jobs` is out of range
 */
export async function countClusters(
  args: Pick<NightlyArguments, 'jobs'>,
  { cluster }: System,
  { definition }: StoreSource,
): Promise<number> {
  readJobs(args);
  if (cluster !== 'docker' || definition === null) return 1;
  return args.jobs ?? (await countDefaultClusters());
}
