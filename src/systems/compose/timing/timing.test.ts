import { describe, expect, test } from 'vitest';
import { NS_PER_MS } from '../../../base/time.ts';
import type { Cluster, Link } from '../../../contract/system.ts';
import type { StoreDefinition } from '../../own-store/definition.ts';
import { adviseTiming } from './advise-timing.ts';
import { type Failover, measureFailover } from './measure-failover.ts';

const STORE = { nodes: ['a', 'b', 'c'], port: 1 } as unknown as StoreDefinition;

/** Node 2 leads. After it was cut off for so long, node 3 leads too. */
function fakeCluster(failoverMs: number): Cluster {
  let [nowMs, cutMs] = [0, Infinity];
  const isReplaced = () => nowMs - cutMs >= failoverMs;
  const nodes = [1, 2, 3];
  return {
    nodes,
    clock: {
      nowNs: () => nowMs * NS_PER_MS,
      sleep: async (ms: number) => {
        nowMs += ms;
      },
    },
    heal: async () => {
      cutMs = Infinity;
    },
    block: async ([link]: readonly Link[]) => {
      if (link?.from === 2) cutMs = nowMs;
    },
    observe: async () =>
      nodes.map((node) => ({
        node,
        status: { role: node === 2 || (node === 3 && isReplaced()) ? 'leader' : 'follower' },
      })),
    session: () => ({
      invoke: async () => ({ type: cutMs === Infinity || isReplaced() ? 'ok' : 'info' }),
    }),
  } as unknown as Cluster;
}

describe('a failover', () => {
  test.each([true, false])(
    'is measured if it happens (the client knows the leader: %s)',
    async (knows) => {
      expect((await measureFailover(fakeCluster(4000), STORE, knows)).ms).toBe(4000);
      expect((await measureFailover(fakeCluster(Infinity), STORE, knows)).ms).toBeNull();
    },
  );

  test('is not made up for a store that needs none', async () => {
    expect((await measureFailover(fakeCluster(0), STORE, false)).ms).toBeNull();
  });
});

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
        expect.stringContaining('Runs keep the true time'),
      ]);
    }
  });
});
