import type { Verdict } from '../../../run/records/results.ts';

/**
 * The exit codes of the pod that merges. They end the Job, so they differ from 1 and 3, with which
 * any pod can crash and should be tried again.
 */
export const POD_CODES: Readonly<Record<Verdict, number>> = {
  valid: 0,
  violation: 11,
  inconclusive: 12,
  error: 13,
};

/** A shard was stopped, and another pod has to continue it (EX_TEMPFAIL of sysexits.h). */
export const EXIT_UNFINISHED = 75;
