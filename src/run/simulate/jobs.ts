import os from 'node:os';
import { checkCount } from '../../base/count.ts';

const MAX_JOBS = 256;
/**
 * A usual run takes half of this, with the threads of its nodes. The rest is for everything else.
 */
const BYTES_PER_JOB = 512 * 1024 ** 2;

/**
 * How many runs in the simulator fit this machine: one for each core, as far as the memory allows.
 */
export function countDefaultJobs(): number {
  // Without the limit of a cgroup, Node returns 0, undefined or 2^64.
  const bytes = Math.min(os.totalmem(), process.constrainedMemory() || Infinity);
  return Math.max(1, Math.min(os.availableParallelism(), Math.floor(bytes / BYTES_PER_JOB)));
}

/**
 * The number of jobs that a user asked for, or the default.
 *
 * @throws UsageError that names the option, if it is out of range
 */
export function chooseJobs(option: string, jobs: number | undefined): number {
  return jobs === undefined ? countDefaultJobs() : checkCount(option, jobs, 1, MAX_JOBS);
}
