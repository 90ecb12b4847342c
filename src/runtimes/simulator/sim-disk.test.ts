import { expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import { SimDisk } from './sim-disk.ts';

test('a failed append is not written again if the process dies in its callback', () => {
  const bytes = Uint8Array.from({ length: 100 }, (_, place) => place);
  for (let seed = 0; seed < 20; seed++) {
    const alwaysFull = { fullPer10k: 10_000, syncFailsPer10k: 0 };
    const disk = new SimDisk(new Random(seed), (_, action) => action(), alwaysFull);
    disk.append('log', bytes, () => disk.kill());
    const written = disk.content.get('log')?.bytes ?? [];
    expect([...written]).toEqual([...bytes.subarray(0, written.length)]);
  }
});
