import { describe, expect, test } from 'vitest';
import { Random } from '../base/random.ts';
import { listReplicas } from '../base/roles.ts';
import { drawScenario } from './draw/draw.ts';
import { checkScenario } from './scenario/check-scenario.ts';
import { faultActions, type Step } from './scenario/scenario.ts';
import { mayHit } from './targets/clock-profiles.ts';
import { listTargets } from './targets/fault-aim.ts';
import { offerOf } from './testing/offer.ts';
import { at, runFaults } from './testing/run-faults.ts';

const nodes = [1, 2, 3, 4, 5];
const roles = {
  servers: { nodes: [1, 2, 3], clients: false },
  proxies: { nodes: [4, 5], disk: false },
};
const system = { ...offerOf(), roles };

describe('with three servers behind two proxies', () => {
  test('a split counts only the servers, and gives each proxy a side', async () => {
    const split = { kind: 'partition', split: 'leader-minority' } as const;
    const { records } = await runFaults(
      [
        { ...split, ...at(100, 50, 'f1') },
        { ...split, order: [5, 1, 2, 3], ...at(200, 50, 'f2') },
      ],
      { roles },
    );
    expect(records).toMatchObject([
      { what: 'split n3 (leader) | n1 n2 n4 n5', withoutMajority: [3] },
      { what: 'split n3 (leader) n5 | n1 n2 n4', withoutMajority: [3, 5] },
    ]);
  });

  test('a proxy that is in no group is named, because it may pass messages on', async () => {
    const groups = [
      [1, 4],
      [2, 3],
    ];
    const { only } = await runFaults([{ kind: 'partition', groups, ...at(100, 500) }], { roles });
    expect(only.what).toBe('split n1 n4 | n2 n3, with a path through n5');
    expect(only).not.toHaveProperty('withoutMajority');
  });

  test('a power cut of all nodes crashes the proxies', async () => {
    const calls: string[] = [];
    const { only } = await runFaults([{ kind: 'power-cut', target: 'all', ...at(100, 500) }], {
      roles,
      meanwhile: (cluster) => {
        const powerCut = cluster.powerCut.bind(cluster);
        cluster.powerCut = (node) => {
          calls.push(`n${node}`);
          return powerCut(node);
        };
      },
    });
    expect(calls).toEqual(['n1', 'n2', 'n3']);
    expect(only.evidence).toBe('n1, n2, n3, n4 and n5 went down and started again');
  });

  test('the seed crashes proxies too, but gives orders only about servers', () => {
    const kinds = ['crash', 'partition', 'transfer', 'membership'] as const;
    const hit = new Set<string>();
    for (let seed = 1; seed <= 20; seed++) {
      const options = { nodes, system, kinds, faultPhaseMs: 30_000, electionTimeoutMs: 150 };
      const scenario = drawScenario(new Random(seed), options);
      checkScenario(scenario, options);
      for (const { fault } of faultActions(scenario)) {
        const named = listTargets(fault).flatMap((target) => mayHit(target, []));
        if (named.some((node) => node > 3)) hit.add(fault.kind);
      }
    }
    expect(hit).toEqual(new Set(['crash', 'partition']));
  });

  test.each<[NonNullable<Step['action']>, string]>([
    [{ type: 'clients', only: 'leader' }, 'they cannot use n1, n2 and n3, only n4 and n5'],
    [
      { type: 'fault', id: 'f1', fault: { kind: 'transfer', order: [4] } },
      "'transfer' names n4, which holds no data",
    ],
    [
      { type: 'fault', id: 'f1', fault: { kind: 'membership', target: { nodes: [1, 2] } } },
      'it removes 2 of 3 nodes',
    ],
  ])('a scenario is refused for %j', (action, message) => {
    const scenario = { name: 'test', steps: [{ action }], expect: [] };
    expect(() => checkScenario(scenario, { system, nodes })).toThrow(message);
  });
});

test('coordinators are no replicas, whether the store keeps its data on disk or in memory', () => {
  const keepers = { nodes: [4, 5], replica: false };
  const inMemory = { nodes: [1, 2, 3], disk: false };
  expect(listReplicas({ roles: { keepers } }, nodes)).toEqual([1, 2, 3]);
  expect(listReplicas({ roles: { keepers, inMemory } }, nodes)).toEqual([1, 2, 3]);
  expect(listReplicas({ roles: { cache: { ...inMemory, replica: true } } }, nodes)).toEqual(nodes);
});
