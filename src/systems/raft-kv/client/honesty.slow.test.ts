import { expect, test } from 'vitest';
import { register } from '../../../../workloads/register/register.ts';
import type { Completion, Invocation } from '../../../../workloads/workload.ts';
import { Random } from '../../../base/random.ts';
import { openSession } from './operations.ts';
import { FlakyStore } from './testing/flaky-store.ts';

const SEEDS = 1000;
const OPERATIONS = 60;

/** Runs operations one by one on a flaky store. After an `info`, a new process takes over. */
async function run(seed: number) {
  const random = new Random(seed);
  const store = new FlakyStore(random.fork('store'));
  const generator = register.generator(random.fork('generator'), { keys: 1 });
  const options = { timeoutMs: 400, random: random.fork('process') };
  let session = openSession(store, { ...options, home: 1 });
  const results: { operation: Invocation; outcome: Completion }[] = [];
  for (let i = 0; i < OPERATIONS; i++) {
    const operation = generator.next(0);
    const outcome = await session.invoke(operation);
    generator.completed(operation, outcome);
    results.push({ operation, outcome });
    if (outcome.type === 'info') session = openSession(store, { ...options, home: 2 });
  }
  store.settle();
  return { store, results };
}

function valueToWrite({ f, value }: Invocation): unknown {
  return f === 'cas' ? (value as readonly unknown[])[1] : value;
}

test(`every reported outcome is true, no matter which messages were lost (${SEEDS} seeds)`, async () => {
  const counts = { ok: 0, fail: 0, info: 0, infoApplied: 0, mismatch: 0 };
  for (let seed = 0; seed < SEEDS; seed++) {
    const { store, results } = await run(seed);
    for (const { operation, outcome } of results) {
      if (operation.f === 'read') {
        expect(outcome.type, `seed ${seed}`).not.toBe('info');
        continue;
      }
      const times = store.applied.get(valueToWrite(operation)) ?? 0;
      counts[outcome.type] += 1;
      if (outcome.error === 'mismatch') counts.mismatch += 1;
      if (outcome.type === 'ok') expect(times, `seed ${seed}`).toBe(1);
      if (outcome.type === 'fail') expect(times, `seed ${seed}`).toBe(0);
      if (outcome.type === 'info') {
        expect(times, `seed ${seed}`).toBeLessThanOrEqual(1);
        counts.infoApplied += times;
      }
    }
  }
  // Each kind of outcome must be common, or the test proves little.
  for (const count of Object.values(counts)) expect(count).toBeGreaterThan(100);
});
