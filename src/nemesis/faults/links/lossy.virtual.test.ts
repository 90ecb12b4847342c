import { expect, test } from 'vitest';
import { VirtualStore } from '../../../testing/virtual/virtual-store.ts';

test('a random run in containers only drops packets, and counts them', async () => {
  const { verdict } = await new VirtualStore({}).run({
    seed: 1,
    faults: ['lossy'],
    rate: 10,
    durationMs: 30_000,
  });
  expect(verdict.verdict).toBe('valid');
  for (const { what } of verdict.faults)
    expect(what).toContain(', 0% delivered twice, up to 0 ms late');
  expect(verdict.faults.find(({ hadEffect }) => hadEffect)?.evidence).toMatch(
    /^\d+ packets? dropped$/,
  );
});

test.each([{ duplicate: 5 }, { reorder: '5ms' }])('containers refuse %j', async (field) => {
  const steps = [{ lossy: { target: 'all', drop: 5, ...field }, for: '2s' }];
  await expect(async () => new VirtualStore({}).run({ steps })).rejects.toThrow("use only 'drop'");
});
