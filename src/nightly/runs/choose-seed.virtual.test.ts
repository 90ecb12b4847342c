import { expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import { listUnchecked } from '../../report/night/scope.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

const faults =
  'partition slow hold crash restart power-cut ambush pause slow-disk stalled-disk disk-error skew'.split(
    ' ',
  );

async function playNight(keys: object, seed: number, budget = '10m') {
  const store = new VirtualStore({
    keys: { faults, ...keys },
    offers: ['leads'],
    operationMs: 300,
  });
  return (await store.night(budget, '--seed', `${seed}`)).page;
}

test.each(repetitions([{ electionTimeout: '3s' }, { claims: [{ name: 'a' }, { name: 'b' }] }]))(
  'a first default night of a healthy store with %j passes, and has ambushes',
  async (keys) => {
    for (const seed of repetitions([100, 200, 300, 400, 500])) {
      const { sentence, undrawn } = await playNight(keys, seed);
      expect(sentence, `seed ${seed}`).toMatch(/^valid/);
      expect(undrawn, `seed ${seed}`).not.toContain('ambush');
    }
  },
);

test('a night that is too short names the faults that it never drew', async () => {
  const page = await playNight({}, 1, '80s');
  expect(page.sentence).toMatch(/^inconclusive: '.*' needs /);
  expect(page.undrawn?.length).toBeLessThan(faults.length);
  const waiting = listUnchecked(page).find((phrase) => phrase.endsWith(': not injected yet'));
  expect(page.undrawn?.length).toBeGreaterThan(0);
  for (const kind of page.undrawn ?? []) expect(waiting).toContain(kind);
});
