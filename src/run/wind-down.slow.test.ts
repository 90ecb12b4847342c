import { expect, test } from 'vitest';
import { runInFolder } from './testing/run-in-folder.ts';

const run = runInFolder();

test.each([1, 2, 3])(
  'a run that winds down ends soon after its first wrong answer, with its final reads: seed %i',
  async (seed) => {
    const { verdict } = await run(
      { seed, durationMs: 180_000, rate: 20, settings: { reads: 'stale' } },
      { windsDown: true },
    );
    const foundNs = verdict.stream?.violation?.foundNs ?? Number.NaN;
    expect(verdict.phases.map(({ name }) => name)).toEqual([
      'warm-up',
      'faults',
      'healed',
      'final',
    ]);
    expect(verdict.ending.atNs).toBeLessThan(Math.min(foundNs + 15e9, 100e9));
    expect(verdict.convergence.reached).toBe(true);
    expect(
      verdict.symptoms?.filter(({ group, isLasting }) => group !== 'answer' || isLasting),
    ).toEqual([]);
  },
);

test('without a wrong answer, it is the same run', async () => {
  const [plain, watched] = [await run({ seed: 1 }), await run({ seed: 1 }, { windsDown: true })];
  expect(watched.verdict.verdict).toBe('valid');
  expect(watched.verdict.phases).toEqual(plain.verdict.phases);
});
