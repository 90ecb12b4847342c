import { expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import { SimDisk } from './sim-disk.ts';

test('a failed append is not written again if the process dies in its callback', () => {
  const bytes = Uint8Array.from({ length: 100 }, (_, place) => place);
  let tornAppends = 0;
  for (let seed = 0; seed < 20; seed++) {
    const alwaysFull = { fullPer10k: 10_000, syncFailsPer10k: 0 };
    const disk = new SimDisk(new Random(seed), (_, action) => action(), alwaysFull);
    const read = () => [...(disk.content.get('log')?.bytes ?? [])];
    const seen: { error: Error | null; written: number[] }[] = [];
    disk.append('log', bytes, (error) => {
      seen.push({ error, written: read() });
      disk.kill();
    });
    expect(seen).toEqual([{ error: expect.any(Error), written: read() }]);
    expect(read()).toEqual([...bytes.subarray(0, read().length)]);
    if (read().length > 0) tornAppends += 1;
  }
  expect(tornAppends).toBeGreaterThan(5);
});
