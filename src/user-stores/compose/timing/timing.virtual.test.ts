import { rmSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Flaws } from '../../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../../testing/virtual/virtual-store.ts';
import { prepareCheck } from '../../common/check-client/check-system.ts';
import { readDefinition } from '../read-definition.ts';
import { adviseTiming } from './advise-timing.ts';
import { tryFutureDate } from './future-date.ts';
import { type Failover, measureFailover } from './measure-failover.ts';

/** Measures a store whose leader stays for so long after it was cut off. */
async function measure(failoverMs: number, knowsLeader: boolean, flaws: Flaws = {}) {
  const store = new VirtualStore({ failoverMs, flaws, offers: knowsLeader ? ['leads'] : [] });
  const definition = readDefinition(store.folder);
  const { folder, config } = prepareCheck(definition, {}, () => {});
  const cluster = (await store.load()).makeCluster(config);
  onTestFinished(() => cluster.stop().finally(() => rmSync(folder, { recursive: true })));
  await cluster.start();
  return (await measureFailover(cluster, definition, knowsLeader)).ms;
}

describe('a failover', () => {
  test.each([true, false])(
    'is measured if it happens (the client knows the leader: %s)',
    async (knows) => {
      expect(Math.abs(Number(await measure(4000, knows)) - 4000)).toBeLessThan(100);
      expect(await measure(Infinity, knows)).toBeNull();
    },
  );

  test('is not made up for a store that needs none', async () => {
    expect(await measure(0, false, { answer: () => null })).toBeNull();
  });
});

test.each([
  [15, { obstacle: expect.stringMatching(/^with its date 40 minutes ahead.*skewed/s) }],
  [60, null],
])(
  'doctor tries the date of a long run on a store that allows %i minutes',
  async (minutes, result) => {
    const store = new VirtualStore({
      flaws: {
        answer: ({ set }, proceed) =>
          set.clock.aheadMs > minutes * 60_000 ? Promise.reject(new Error('skewed')) : proceed(),
      },
    });
    const definition = readDefinition(store.folder);
    const { folder, config } = prepareCheck(definition, {}, () => {});
    const cluster = (await store.load()).makeCluster({ ...config, speed: 5 });
    onTestFinished(() => cluster.stop().finally(() => rmSync(folder, { recursive: true })));
    await cluster.start();
    expect([await tryFutureDate(cluster, definition)]).toMatchObject([result]);
  },
);

describe('the advice', () => {
  const took = (ms: number): Failover => ({ ms, sign: 'leader' });
  const advise = async (store: Parameters<typeof adviseTiming>[0], ms: number, fast: Failover) => {
    const findings = await adviseTiming(store, took(ms), async () => fast);
    return findings.flatMap(({ problem, detail }) => problem ?? detail?.split('\n  ')[1] ?? []);
  };

  test('has only the lines that the file lacks', async () => {
    expect(await advise({ electionTimeoutMs: 1000 }, 6200, took(1300))).toEqual([
      'electionTimeout: 6s',
      'speed: 5',
    ]);
    expect(await advise({ electionTimeoutMs: 4000, speed: 3 }, 6200, took(2000))).toEqual([]);
    expect(await advise({ electionTimeoutMs: 1000 }, 280, took(100))).toEqual([
      'electionTimeout: 300ms',
    ]);
  });

  test('has no speed that did not work', async () => {
    for (const fast of [took(6300), { ms: null, obstacle: 'b is static' }]) {
      expect(await advise({ electionTimeoutMs: 4000 }, 6200, fast)).toEqual([
        expect.stringContaining('Runs will use normal speed'),
      ]);
    }
  });
});
