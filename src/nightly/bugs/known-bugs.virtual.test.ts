/**
 * What users do about a bug without fixing it. None of that may pass for a fix, or hide another
 * bug.
 */
import { expect, test } from 'vitest';
import type { NightPage } from '../../report/night/night-page-data.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

const LINK = 'https://example.com/issues/1';
const SHORT = ['--duration', '30s'];
const listClaims = (more: object) => [
  { name: 'It works', evidence: { operations: 50, time: '20s', faults: {} }, ...more },
];

test('an allowed exit fails no night, and is fixed only when it no longer happens', async () => {
  const panic = ['panic: nil map', '', 'goroutine 1 [running]:', 'main.stop()', '\t/main.go:1'];
  const flaws: Flaws = {
    onStop: ({ how, replica }) => how === 'shutdown' && replica.exit(2, ...panic),
  };
  const keys = { claims: listClaims({ faults: ['restart'] }) };
  const store = new VirtualStore({ keys, flaws, operationMs: 300 });
  const { name = '' } = (await store.night('4m', ...SHORT)).page.bugs[0] ?? {};

  store.change({ build: 'unrelated', keys: { ...keys, allowedExits: ['nil map'] } });
  expect(await store.ask('repeat', name, '--bisect')).toMatchObject({ result: 'reproduced' });
  expect((await store.night('3m', ...SHORT)).page).toMatchObject({
    verdict: 'valid',
    bugs: [{ name, state: 'open', isAllowed: true }],
  });

  store.change({ build: 'repaired', flaws: {} });
  expect(await store.ask('repeat', name)).toMatchObject({ result: 'fixed' });
});

test('an exit that was allowed from the start is no bug', async () => {
  const flaws: Flaws = {
    onStop: ({ how, replica }) => how === 'shutdown' && replica.exit(139, 'going down'),
  };
  const keys = { claims: listClaims({ faults: ['restart'] }), allowedExits: ['going down'] };
  const { page } = await new VirtualStore({ keys, flaws, operationMs: 300 }).night('2m', ...SHORT);
  expect(page).toMatchObject({ verdict: 'valid', bugs: [] });
});

/** A crash loses all data, unless the setting `sync` is on. */
const LOSS: Flaws = {
  onStop: ({ set }) => set.config.settings.sync !== 'on' && set.forget(),
};

test('a bug follows the settings that runs really have', async () => {
  const makeKeys = (sync: readonly string[], set?: object) => ({
    settings: { release: ['1'], sync },
    claims: listClaims({ faults: ['crash'], set }),
  });
  const store = new VirtualStore({ keys: makeKeys(['off', 'on']), flaws: LOSS, operationMs: 300 });
  const readStates = async () =>
    (await store.ask<NightPage>('bugs')).bugs.map(({ name, state }) => `${name}: ${state}`);
  await store.night('5m', ...SHORT);

  store.change({ keys: makeKeys(['off', 'on'], { sync: 'off' }) });
  expect(await readStates()).toEqual(['lost-write: open']);

  store.change({ keys: makeKeys(['on', 'off']) });
  expect((await store.command('repeat', 'lost-write')).stdout).toMatch(/^fixed: .* with sync=on$/m);
  expect((await store.command('claims')).stdout).toMatch(
    /^needs more runs .*The store has changed/s,
  );
  expect((await store.night('2m', ...SHORT)).page.sentence).toMatch(
    /^valid: .*fixed: lost-write with sync=on$/,
  );

  store.change({ keys: makeKeys(['off', 'on'], { sync: 'on' }) });
  expect((await store.night('2m', ...SHORT)).page.sentence).toMatch(
    /^valid: .*no claim tests lost-write any more$/,
  );
});

test('a known bug does not hide that deletes have stopped working', async () => {
  const keys = {
    claims: listClaims({ faults: ['crash', 'partition'] }),
    knownBugs: { 'lost-write': LINK },
  };
  const store = new VirtualStore({ keys, offers: ['delete'], flaws: LOSS, operationMs: 300 });
  expect((await store.night('4m', ...SHORT)).page.verdict).toBe('valid');
  store.change({
    build: 'worse',
    flaws: { ...LOSS, answer: ({ f }, proceed) => (f === 'delete' ? null : proceed()) },
  });
  expect((await store.night('5m', ...SHORT)).page.sentence).toMatch(
    /^inconclusive: .*'delete' worked in earlier nights/,
  );
});
