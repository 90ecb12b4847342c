import { expect, test } from 'vitest';
import { Random } from '../../../../base/random.ts';
import { SimClock } from '../../../../runtimes/simulator/sim-clock.ts';
import { VirtualTime } from '../../../../runtimes/simulator/virtual-time.ts';
import {
  type DiskAnswer,
  type DiskCall,
  diskCall,
  END,
  OPEN,
  type ProgramDiskOperation,
} from './disk-call.ts';
import { SimProgramDisk } from './sim-program-disk.ts';
import { ROOT } from './testing.ts';

const SYNCED_BYTES = 4000;

/** How many bytes of a write are in its file after a fault, for many seeds. */
async function lengthsAfter(
  fault: 'kill' | 'cutPower' | 'full disk',
  position: number,
  length: number,
): Promise<number[]> {
  const lengths = new Set<number>();
  for (let seed = 0; seed < 200; seed++) {
    const virtualTime = new VirtualTime();
    const disk = new SimProgramDisk(virtualTime, new SimClock(virtualTime), new Random(seed));
    const call = (operation: ProgramDiskOperation, args: Partial<DiskCall>) =>
      virtualTime.wait<DiskAnswer>((done) => disk.call(diskCall(operation, args), 0, done));
    const open = () => call('open', { node: ROOT, path: Buffer.from('a'), length: OPEN.create });
    const { node } = await open();
    await call('write through', { node, position: 0, bytes: Buffer.alloc(SYNCED_BYTES) });
    const write = { node, position, bytes: Buffer.alloc(length, 1) };
    if (fault === 'full disk') {
      disk.setProblem({ isFull: true });
      await call('write', write);
    } else {
      disk.call(diskCall('write', write), 0, () => {});
      disk[fault]();
    }
    const { bytes } = await call('read', { node: (await open()).node, length: 20_000 });
    lengths.add(bytes.filter((byte) => byte === 1).length);
  }
  return [...lengths].sort((a, b) => a - b);
}

test.each(['kill', 'cutPower'] as const)(
  '%s never tears a write within a sector',
  async (fault) => {
    expect(await lengthsAfter(fault, 64, 32)).toEqual([0, 32]);
    expect(await lengthsAfter(fault, 512, 512)).toEqual([0, 512]);
  },
);

test('a kill tears between the pages of the file', async () => {
  expect(await lengthsAfter('kill', 500, 1000)).toEqual([0, 1000]);
  expect(await lengthsAfter('kill', END, 5000)).toEqual([0, 96, 4192, 5000]);
});

test('a power cut tears between the sectors of the file', async () => {
  expect(await lengthsAfter('cutPower', 500, 1000)).toEqual([0, 12, 524, 1000]);
});

test('a full disk takes only whole pages of a write', async () => {
  expect(await lengthsAfter('full disk', END, 32)).toEqual([0]);
  expect(await lengthsAfter('full disk', END, 5000)).toEqual([0, 96, 4192]);
});
