/** A listed bug makes a night green only beside the evidence that the claim needs. */

import { describe, expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import type { NightPage } from '../../report/night/night-page-data.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

const LINK = 'https://example.com/issues/1';
const PANIC = ['panic: nil map', '', 'goroutine 1 [running]:', 'main.stop()', '\t/main.go:1'];
const faults = ['partition', 'crash', 'restart'];

function listOutcomes({ claims: [claim] }: NightPage, row: string): readonly string[] {
  const cells = Object.values(claim?.tried?.cells ?? {});
  const tried = cells.filter((cell) => cell.row === row && cell.outcome !== 'not tried');
  return [...new Set(tried.map(({ outcome }) => outcome))];
}

describe('a store that panics at each shutdown', () => {
  const flaws: Flaws = {
    onStop: ({ how, replica }) => how === 'shutdown' && replica.exit(2, ...PANIC),
  };

  test('lacks the restarts that its claim asks for, and fails their cells', async () => {
    const claims = [
      { name: 'a', evidence: { operations: 1, time: '1s', faults: { restart: 50 } } },
    ];
    const store = new VirtualStore({ keys: { faults, claims }, flaws, operationMs: 400 });
    const { name = '' } = (await store.night('10m')).page.bugs[0] ?? {};
    store.change({ build: 'second', keys: { faults, claims, knownBugs: { [name]: LINK } } });
    const { page } = await store.night('10m', '--seed', '100');
    expect(page.avoided).toEqual(['restart']);
    expect(page.sentence).toMatch(/^inconclusive: .*restart faults: \d+ of 50/);
    expect(listOutcomes(page, 'restart')).toEqual(['failed']);
    expect(listOutcomes(page, 'crash')).toEqual(['passed']);
  });

  test('passes those cells if allowedExits lists the panic from the start', async () => {
    const keys = { faults, allowedExits: ['nil map'] };
    const { page } = await new VirtualStore({ keys, flaws, operationMs: 400 }).night('5m');
    expect(page.verdict).toBe('valid');
    expect(listOutcomes(page, 'restart')).toEqual(['passed']);
  });
});

test.each(
  repetitions([
    ['default', {}],
    ['written', { evidence: { operations: 1, time: '1s', faults: {} } }],
  ]),
)('a listed loss that spoils every run leaves %s evidence lacking', async (_, evidence) => {
  const broken = new WeakSet<object>();
  const flaws: Flaws = {
    onStop: ({ set }) => broken.add(set),
    answer: ({ f, set }, proceed) => (f === 'read' && broken.has(set) ? null : proceed()),
  };
  const knownBugs = { 'lost-write': LINK };
  const keys = { faults: ['crash'], claims: [{ name: 'a', ...evidence }], knownBugs };
  const store = new VirtualStore({ keys, flaws, operationMs: 400 });
  expect((await store.night('10m')).page.sentence).toMatch(
    /^inconclusive: .*faults that the store survived: 0 of 1/,
  );

  // Runs without a crash show that the store survives other faults.
  store.change({ keys: { ...keys, faults: ['crash', 'partition', 'pause'] } });
  const { page } = await store.night('15m', '--seed', '100');
  expect(page.verdict).toBe('valid');
  expect(listOutcomes(page, 'pause')).toEqual(['passed']);
});
