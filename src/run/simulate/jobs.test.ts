import { expect, test, vi } from 'vitest';
import { chooseJobs } from './jobs.ts';

const machine = vi.hoisted(() => ({ availableParallelism: () => 32, totalmem: vi.fn() }));
vi.mock('node:os', () => machine);
const GIB = 1024 ** 3;

test.each([
  [64, 0, 32],
  [4, 2 ** 34, 8],
  [64, 2, 4],
  [64, 0.25, 1],
])('32 cores with %d GiB and a cgroup limit of %d GiB get %d jobs', (total, limit, jobs) => {
  machine.totalmem.mockReturnValue(total * GIB);
  const cgroup = vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit * GIB);
  expect([chooseJobs('jobs', undefined), chooseJobs('jobs', 40)]).toEqual([jobs, 40]);
  cgroup.mockRestore();
});
