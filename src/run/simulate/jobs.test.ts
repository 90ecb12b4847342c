import os from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { chooseJobs } from './jobs.ts';

afterEach(() => vi.restoreAllMocks());
const GIB = 1024 ** 3;

test.each([
  [64, 0, 32],
  [4, 2 ** 34, 8],
  [64, 2, 4],
  [64, 0.25, 1],
])('32 cores with %d GiB and a cgroup limit of %d GiB get %d jobs', (total, limit, jobs) => {
  vi.spyOn(os, 'availableParallelism').mockReturnValue(32);
  vi.spyOn(os, 'totalmem').mockReturnValue(total * GIB);
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit * GIB);
  expect([chooseJobs('jobs', undefined), chooseJobs('jobs', 40)]).toEqual([jobs, 40]);
});
