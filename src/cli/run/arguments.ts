import type { CommonArguments } from '../options.ts';
import { type Flags, JOBS_OPTION, OPEN_OPTION } from '../usage/help.ts';
import type { TargetArguments } from './target.ts';

/** The flags that only `run` has. */
export const OPTIONS = {
  seeds: {
    type: 'number',
    default: 1,
    describe: 'Number of runs, with consecutive seeds starting at --seed',
  },
  jobs: JOBS_OPTION,
  open: {
    ...OPEN_OPTION,
    describe:
      'Show the report in your browser; with --seeds, show the first run with the most serious verdict',
  },
  shrink: {
    type: 'boolean',
    default: true,
    describe:
      'After a violation in the simulator, shrink the run to fewer faults and operations; --no-shrink skips this',
  },
  'default-faults': {
    type: 'string',
    describe:
      'Faults for the bundled store when neither --faults nor --scenario is given. Used by npm start',
  },
} as const;

export type RunArguments = CommonArguments & TargetArguments & Flags<typeof OPTIONS>;
