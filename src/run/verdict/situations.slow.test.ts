import { describe, expect, it } from 'vitest';
import { countSituations, SITUATION_NAMES } from '../../contract/situations.ts';
import type { Cluster, System } from '../../contract/system.ts';
import { planRun, simulate } from '../../index.ts';
import { scenarioFile, toScenario } from '../../nemesis/scenario/file-schema.ts';
import { raftKv } from '../../systems/raft-kv/raft-kv.ts';

const LOAD = {
  seed: 1,
  nodes: 3,
  durationMs: 15_000,
  workload: 'register',
  concurrency: 6,
  rate: 30,
};

function run(file: object, options: object = {}) {
  const scenario = toScenario(scenarioFile.parse({ name: 'test', steps: [], ...file }));
  return simulate(planRun({ ...LOAD, settings: { reads: 'index' }, scenario, ...options }));
}

function changedStore(change: (cluster: Cluster) => void): System {
  const store = raftKv('sim') as Required<System>;
  return {
    ...store,
    makeClusterInMemory: (config) => {
      const made = store.makeClusterInMemory(config);
      change(made.cluster);
      return made;
    },
  };
}

describe('situations', () => {
  it('are not reached without faults, except for the repeated messages of any network', async () => {
    const { situations = {} } = await run({});
    expect(SITUATION_NAMES.filter((name) => situations[name] !== false)).toEqual([
      'repeated-reply',
    ]);
  });

  it('are all reached by default runs (seeds 1 to 25)', async () => {
    const runs = [];
    for (let seed = 1; seed <= 25; seed++) {
      runs.push((await simulate(planRun({ seed, durationMs: 20_000, rate: 40 }))).situations);
    }
    const counts = countSituations(runs);
    expect(SITUATION_NAMES.filter((name) => !counts[name])).toEqual([]);
  });

  it('count a restart in a bare majority only while the third node lacks entries', async () => {
    const crash = { at: '3s', crash: { target: 'n2' }, for: '100ms' };
    const partition = { at: '0s', partition: { target: 'n1' }, for: '5s' };
    const alone = await run({ steps: [crash] });
    const both = await run({ steps: [partition, crash] });
    expect([alone, both].map((verdict) => verdict.situations?.['bare-majority-restart'])).toEqual([
      false,
      true,
    ]);
  });
});

it('scouts find the stale read of a deposed leader while no other client works', async () => {
  const find = (scouts: number) => {
    const steps = [
      { clients: { rate: 0, scouts } },
      { wait: '1s', partition: { target: 'leader' }, for: '3s' },
    ];
    return run({ steps }, { settings: { reads: 'stale' }, rate: 5, keys: 50 });
  };
  expect(await find(3)).toMatchObject({
    verdict: 'violation',
    situations: { 'deposed-read': true },
  });
  expect((await find(0)).situations?.['deposed-read']).toBe(false);
});

it('scouts read after each silence, although all other clients write', async () => {
  const countReads = async (scouts: number) => {
    const steps = [{ clients: { rate: 3, writers: 100, scouts } }, { wait: '10990ms' }];
    const { phases } = await run({ steps });
    return phases.find(({ name }) => name === 'faults')?.okReads ?? 0;
  };
  expect(await countReads(0)).toBeLessThan(2);
  expect(await countReads(3)).toBeGreaterThanOrEqual(6);
});

describe('a bare majority', () => {
  it.each(['crash', 'partition', 'pause'])('serves after a %s of the others', async (by) => {
    const verdict = await run({ majorities: { by, without: [['n1'], ['n2']] } });
    expect(verdict).toMatchObject({
      verdict: 'valid',
      situations: { 'bare-majority-serves': true },
    });
  });

  it('shows a node that is of no use to the others', async () => {
    // After its restart, n1 hears nobody until all faults have healed.
    const system = changedStore((cluster) => {
      const crash = cluster.crash.bind(cluster);
      cluster.crash = async (node) => {
        await crash(node);
        await cluster.block([2, 3].map((from) => ({ from, to: 1, carries: 'both' })));
      };
    });
    const { reasons } = await run(
      { majorities: { by: 'crash', without: [['n1'], ['n2']] } },
      { system },
    );
    expect(reasons).toEqual([expect.stringMatching(/^no service: .* n1 and n3 /)]);
  });

  it('can leave out one leader after the other', async () => {
    const verdict = await run({
      majorities: { by: 'partition', without: [['n1'], ['n2']], leaders: true },
    });
    expect(verdict.faults.map(({ leaderChanged }) => leaderChanged)).toEqual([true, true]);
    expect(verdict.situations).toMatchObject({
      'bare-majority-serves': true,
      'replaced-entries': true,
    });
  });

  it('must be one', () => {
    expect(() => run({ majorities: { by: 'crash', without: [['n1', 'n2']] } })).toThrow(
      'no majority',
    );
  });
});

it('faults that follow the cluster wait for slow restarts, and still include each kind', async () => {
  const system = changedStore((cluster) => {
    const restart = cluster.restart.bind(cluster);
    cluster.restart = (node) => cluster.clock.sleep(2000).then(() => restart(node));
  });
  const crashes = [0, 2, 4, 6, 8, 10].map((s) => ({
    at: `${s}s`,
    crash: { target: 'all' },
    for: '500ms',
  }));
  const steps = [...crashes, { at: '12s', pause: { target: 'n1' }, for: '1s' }];
  const options = { system, durationMs: 80_000 };
  const timed = await run({ steps }, options);
  const following = await run({ steps, 'follow-cluster': true }, options);
  expect(timed.effects.crash?.effective).toBeLessThan(3);
  expect(following.effects).toEqual({
    crash: { injected: 6, effective: 6 },
    pause: { injected: 1, effective: 1 },
  });
  const short = await run({ steps, 'follow-cluster': true }, { system, durationMs: 20_000 });
  expect(short.effects.pause?.injected).toBe(1);
});
