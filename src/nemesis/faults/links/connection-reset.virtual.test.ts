import { expect, test } from 'vitest';
import { VirtualStore } from '../../../testing/virtual/virtual-store.ts';
import { drawableFaults } from '../../needs.ts';

const RUN = { seed: 1, rate: 20, durationMs: 40_000 };

test('containers draw it by default', async () => {
  expect(drawableFaults(await new VirtualStore({}).load())).toContain('connection-reset');
});

test('a run resets the connections of nodes and of clients, and counts them', async () => {
  const store = new VirtualStore({ operationMs: 100 });
  const { verdict } = await store.run({ ...RUN, faults: ['connection-reset', 'crash'] });
  const resets = verdict.faults.filter(({ kind }) => kind === 'connection-reset');
  expect(verdict.verdict).toBe('valid');
  expect(new Set(resets.map(({ what }) => what.includes('from clients')))).toHaveLength(2);
  for (const { evidence } of resets) expect(evidence).toMatch(/^\d+ connections? closed$/);
});

test('the writes that a reset interrupts have an unknown outcome', async () => {
  const steps = [
    { clients: { writers: 100 } },
    { at: '2s', 'connection-reset': { from: 'clients' }, for: '1s' },
  ];
  const store = new VirtualStore({ operationMs: 400 });
  const { verdict } = await store.run({ ...RUN, steps });
  expect(verdict.operations.info).toBeGreaterThan(0);
  expect(verdict.verdict).toBe('valid');
});

test('a reset that finds no connection blocks no pass', async () => {
  const store = new VirtualStore({
    onCluster: (cluster) => Object.assign(cluster, { resetConnections: async () => 0 }),
  });
  const { verdict } = await store.run({ ...RUN, faults: ['connection-reset', 'crash'] });
  expect(verdict.effects['connection-reset']?.effective).toBe(0);
  expect(verdict.verdict).toBe('valid');
});
