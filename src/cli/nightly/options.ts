import type { Options } from 'yargs';
import { TARGET_OPTIONS } from '../run/target.ts';
import { RESULTS_OPTION } from '../usage/help.ts';

/**
 * Many short runs find more than a few long ones, because each seed draws other settings and
 * faults. In a shorter run, the time after the last fault is too short to show that a store no
 * longer serves.
 */
export const NIGHT_DURATION = '40s';

/** The options of `nightly`, as yargs returns them. */
export interface NightlyArguments {
  readonly budget: string;
  readonly system?: string | undefined;
  readonly docker: 'auto' | 'always' | 'never';
  readonly duration?: string | undefined;
  readonly seed?: number | undefined;
  readonly shard?: string | undefined;
  readonly 'on-failure'?: string | undefined;
  readonly results: string;
  readonly quiet: boolean;
  readonly json: boolean;
}

export const NIGHTLY_OPTIONS: Readonly<Record<keyof NightlyArguments, Options>> = {
  budget: {
    type: 'string',
    requiresArg: true,
    default: '10m',
    describe: 'Real time for all runs together, such as 90m or 6h',
  },
  system: TARGET_OPTIONS.system,
  docker: {
    type: 'string',
    requiresArg: true,
    choices: ['auto', 'always', 'never'],
    default: 'auto',
    describe:
      'Whether the bundled store also runs in containers: auto (if Docker works), always (or end with an error), never',
  },
  duration: {
    type: 'string',
    requiresArg: true,
    defaultDescription: `${NIGHT_DURATION}, or as long as the faults need`,
    describe: 'Length of one run, such as 90s or 10m, at least 10s; virtual time in the simulator',
  },
  seed: {
    type: 'number',
    requiresArg: true,
    defaultDescription: 'random',
    describe:
      'Seed of the first new run; each further one takes the next number. Seeds that failed in earlier nights come first',
  },
  shard: {
    type: 'string',
    requiresArg: true,
    describe:
      'Do only one part, such as 2/8, while other machines do the others. See nightly merge',
  },
  'on-failure': {
    type: 'string',
    requiresArg: true,
    describe:
      'Shell command to run if the night ends with a violation or an error. Its environment has the result (SPLITBRAIN_SENTENCE), the path of the page (SPLITBRAIN_PAGE), and more',
  },
  results: RESULTS_OPTION,
  quiet: {
    type: 'boolean',
    default: false,
    describe: 'Print only the result',
  },
  json: { type: 'boolean', default: false, describe: 'Print the result as JSON' },
};
