import { expect, test, vi } from 'vitest';
import { Random } from '../../../../base/random.ts';
import { SimClock } from '../../../../runtimes/simulator/sim-clock.ts';
import { VirtualTime } from '../../../../runtimes/simulator/virtual-time.ts';
import { SimProgramDisk } from '../disk/sim-program-disk.ts';
import { ProgramRun } from './program-run.ts';

test('a program that was killed in a pause leaves its thread alone when the pause ends', async () => {
  const virtualTime = new VirtualTime();
  const clock = new SimClock(virtualTime);
  const disk = new SimProgramDisk(virtualTime, clock, new Random(1));
  const request = { kind: 'wait', deadlineNs: Number.POSITIVE_INFINITY, wakesOnInput: true };
  const thread = {
    run: vi.fn(() => ({ endNs: 0, output: [], request })),
    stop: vi.fn(),
  };
  const events = { line: vi.fn(), log: vi.fn(), ended: vi.fn() };
  const program = { args: [], env: {}, seed: 1 };
  const run = new ProgramRun(
    { virtualTime, clock, disk, thread: thread as never },
    events,
    program,
    0,
  );
  await virtualTime.sleep(10);
  run.pause();
  run.write('input');
  await virtualTime.sleep(10);
  run.kill();
  run.resume();
  await virtualTime.sleep(10);
  expect(thread.run).toHaveBeenCalledTimes(1);
});
