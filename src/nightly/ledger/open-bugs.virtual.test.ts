/** An open bug stops counting only if it is fixed, quiet or listed. */

import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import { Random } from '../../base/random.ts';
import type { NightPage } from '../../report/night/night-page-data.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';
import { type Flaw, FlawedCode } from '../testing/lives/flaws.ts';

const SHORT = ['--duration', '30s'];
const evidence = { operations: 50, time: '20s', faults: {} };
const keys = { claims: [{ name: 'It works', faults: ['crash', 'pause'], evidence }] };

function makeStore(flaws: readonly Flaw[], options: VirtualStoreOptions = {}) {
  const code = new FlawedCode(new Random(1));
  code.flaws = flaws;
  return { code, store: new VirtualStore({ ...code.options, keys, operationMs: 400, ...options }) };
}

const ONE_LOSS: Flaw = { symptom: 'loss', kinds: ['crash'], percent: 'once' };

test('a new name neither hides a bug nor counts as a change of the store', async () => {
  const { store } = makeStore([ONE_LOSS]);
  await store.night('3m', ...SHORT);
  store.change({ keys: { ...keys, name: 'better' } });
  expect((await store.night('2m', ...SHORT)).page.sentence).toMatch(/still open: lost-write$/);
});

test.each(['night.json', 'failures.jsonl'])('a bug survives a cut %s', async (file) => {
  const { store } = makeStore([ONE_LOSS]);
  const { folder } = await store.night('3m', ...SHORT);
  truncateSync(join(folder, file), 400);
  const { stderr } = await store.command('bugs');
  expect(stderr).toContain(`${file} is damaged`);
  expect(await store.ask('repeat', 'lost-write', '--budget', '1m')).toMatchObject({
    result: 'cannot tell yet',
  });
  const { page } = await store.night('2m', ...SHORT);
  expect(page).toMatchObject({ verdict: 'violation', bugs: [{ name: 'lost-write' }] });
});

test.each(repetitions(['loss', 'panic in apply'] as const))(
  'a %s after another fault gets its own scenario, so half a fix is none',
  async (symptom) => {
    const flaw: Flaw = { symptom, kinds: ['crash', 'pause'], percent: 100 };
    const { store, code } = makeStore([flaw]);
    await store.night('30m', ...SHORT);
    const [bug] = (await store.ask<NightPage>('bugs')).bugs;
    expect(bug?.triggers?.flat().sort()).toEqual(['crash', 'pause']);
    const repeat = async (flaws: readonly Flaw[]) => {
      code.flaws = flaws;
      store.change({ build: `with ${flaws.length} flaws` });
      return (await store.ask<{ result: string }>('repeat', bug?.name ?? '', '--budget', '30m'))
        .result;
    };
    expect(await repeat([{ ...flaw, kinds: ['pause'] }])).toBe('reproduced');
    expect(await repeat([])).toBe('fixed');
  },
);

test('repeat recognises the stale read of a single run in a lost write', async () => {
  const { store, code } = makeStore([{ symptom: 'stale read', kinds: ['crash'], percent: 100 }]);
  const { folder, verdict } = await store.run({ steps: [{ crash: 'n1', at: '3s', for: '1s' }] });
  expect(verdict.symptom?.kind).toBe('stale read');
  code.flaws = [{ symptom: 'loss', kinds: ['crash'], percent: 100 }];
  expect(await store.ask('repeat', folder, '--budget', '1m')).toMatchObject({
    result: 'reproduced',
  });
});

test('a setup that is slow once gets a second try', async () => {
  let clusters = 0;
  const store = new VirtualStore({
    keys,
    offers: ['setup'],
    onCluster: () => clusters++,
    flaws: {
      answer: ({ f }, proceed) => (f === 'setup' && clusters === 2 ? refuse('timeout') : proceed()),
    },
  });
  expect((await store.night('6m', ...SHORT)).page.verdict).toBe('valid');
});
