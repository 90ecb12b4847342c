import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeptOperations } from './partitions.ts';

const SEED = 20_261_224;

test(`an object with the most operations forgets them once there are too many (seed ${SEED})`, () => {
  const steps = fc.array(fc.record({ object: fc.nat(5), isGivenUp: fc.nat(9) }), { maxLength: 60 });
  fc.assert(
    fc.property(fc.nat(12), steps, (most, drawn) => {
      const kept = new KeptOperations<number>(most);
      const counts = new Map<number, number>();
      for (const { object, isGivenUp } of drawn) {
        if (isGivenUp === 0) {
          kept.remove(object);
          counts.delete(object);
          continue;
        }
        counts.set(object, (counts.get(object) ?? 0) + 1);
        const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
        const forgetting = kept.add(object);
        expect(forgetting !== null).toBe(total > most);
        if (forgetting === null) continue;
        expect(counts.get(forgetting)).toBe(Math.max(...counts.values()));
        counts.delete(forgetting);
      }
    }),
    { seed: SEED, numRuns: 500 },
  );
});
