import { describe, expect, test } from 'vitest';
import { UsageError } from '../../base/errors.ts';
import type { Fault } from '../faults/list.ts';
import { possibleFaults } from '../needs.ts';
import { clockProfiles } from '../targets/clock-profiles.ts';
import type { Target } from '../targets/target.ts';
import { offerOf } from '../testing/offer.ts';
import { checkScenario, type Environment } from './check-scenario.ts';
import type { ConditionName } from './conditions.ts';
import { timedScenario } from './scenario.ts';

const GROUND: Environment = {
  system: offerOf({
    abilities: [
      ...(['block', 'crash', 'pause', 'skew-wall', 'skew-rate'] as const),
      ...(['transfer', 'membership'] as const),
    ],
  }),
  nodes: [1, 2, 3],
  clientHosts: ['c0', 'c1'],
  faultPhaseMs: 10_000,
};

function check(...faults: readonly Fault[]) {
  return () => checkScenario(timedScenario('test', faults), GROUND);
}

const at = (atMs: number, forMs: number, id = 'f1') => ({ id, atMs, forMs });
const crash = (target: Target) => ({ kind: 'crash' as const, target });
const step = (target: Target) => ({ kind: 'skew' as const, target, offset: 100 });
const removal = (target: Target) => ({ kind: 'membership' as const, target });
const drift = (target: Target) => ({ kind: 'skew' as const, target, rate: 0.8 });

describe('a scenario is refused', () => {
  test('if it depends on what the system cannot report', () => {
    const system = offerOf({ evidence: [] });
    const check = (fault: Fault) => () =>
      checkScenario(timedScenario('test', [fault]), { system, nodes: [1, 2, 3] });
    expect(check({ ...at(0, 100), ...crash('leader') })).toThrow(
      "'crash' depends on which node leads, but teststore cannot tell. Let its client or its program answer 'leads', or choose a node by its number.",
    );
    expect(check({ ...at(0, 100), ...step({ node: 1 }) })).toThrow(
      "'skew' does not work with teststore in containers. These faults do: partition,",
    );
    expect(check({ ...at(0, 100), ...crash({ node: 1 }) })).not.toThrow();
  });

  test('with a list of what the system supports, if a fault needs more', () => {
    const fault = { ...at(0, 100, 'f3'), kind: 'power-cut', target: 'leader' } as const;
    expect(check(fault)).toThrow(UsageError);
    expect(check(fault)).toThrow(
      `'power-cut' does not work with teststore in containers. These faults do: ${possibleFaults(GROUND.system).join(', ')}.`,
    );
  });

  test('with a list of the nodes, if it names another one', () => {
    expect(check({ ...at(0, 100), ...crash({ node: 4 }) })).toThrow(
      "'crash' names n4, but the nodes are n1, n2, n3",
    );
    expect(
      check({ ...at(0, 100), kind: 'partition', split: 'halves' as const, order: [1, 2, 3, 4] }),
    ).toThrow('names n4');
  });

  test.each([
    [
      'a node that does not exist',
      [{ ...at(0, 100), ...crash({ node: 4 }) }],
      "steps.0.crash: 'crash' names n4",
    ],
    [
      'a start after the fault phase',
      [{ ...at(10_000, 100), ...crash('all') }],
      'steps.0: it starts after 10000 ms',
    ],
    [
      'an overlap',
      [
        { ...at(0, 1000), ...crash('all') },
        { ...at(500, 1000, 'f2'), ...crash('all') },
      ],
      "steps.1: 'crash' (f2) overlaps in time with 'crash' (f1)",
    ],
    [
      'a clock that is skewed in two ways',
      [
        { ...at(0, 100), ...step('all') },
        { ...at(5000, 100, 'f2'), ...drift('all') },
      ],
      'faults f1 (skew by wall) and f2',
    ],
    [
      'an order that lacks a node',
      [{ ...at(0, 100), kind: 'partition' as const, split: 'halves' as const, order: [1, 2] }],
      "steps.0.partition: partition: 'order' must list",
    ],
    [
      'a transfer to a node that does not exist',
      [{ ...at(0, 100), kind: 'transfer' as const, order: [1, 4] }],
      "steps.0.transfer: 'transfer' names n4",
    ],
    [
      'a node twice in the order of a transfer',
      [{ ...at(0, 100), kind: 'transfer' as const, order: [1, 2, 1] }],
      'transfer: it lists n1 twice. Remove one.',
    ],
    [
      'a partition between clients',
      [{ ...at(0, 100), kind: 'partition', from: 'clients', to: 'clients' } as const],
      'partition: clients have no links to clients',
    ],
    [
      'a removal that leaves no majority',
      [{ ...at(0, 100), ...removal({ nodes: [1, 2] }) }],
      'membership: it removes 2 of 3 nodes, but a majority must stay. Remove at most 1.',
    ],
    [
      'a removal of a node that is already removed',
      [
        { ...at(0, 1000), ...removal({ node: 1 }) },
        { ...at(500, 1000, 'f2'), ...removal({ node: 1 }) },
      ],
      "'membership' (f2) overlaps in time with 'membership' (f1), and both may hit n1",
    ],
  ])('with the place and the fault, if it has %s', (_what, faults, message) => {
    const error = (path: readonly PropertyKey[], message: string) =>
      new UsageError(`${path.join('.')}: ${message}`);
    const fromFile = () => checkScenario(timedScenario('test', faults), { ...GROUND, error });
    expect(fromFile).toThrow(UsageError);
    expect(fromFile).toThrow(message);
  });

  test('if more clients must write or read than there are', () => {
    const steps = [{ action: { type: 'clients', writers: 60, readers: 50 } }] as const;
    expect(() => checkScenario({ name: 'test', steps, expect: [] }, GROUND)).toThrow(
      'clients: 60% writers and 50% readers are more than all clients',
    );
  });

  test('if a condition names a node that does not exist', () => {
    const waiting = (waitUntil: ConditionName) => () =>
      checkScenario({ name: 'test', steps: [{ waitUntil }], expect: [] }, GROUND);
    expect(waiting('n3 leads')).not.toThrow();
    expect(waiting('n4 leads')).toThrow('there is no n4. The nodes are n1, n2, n3.');
  });

  test('with a list of the client hosts, if it names another one', () => {
    const links = [{ from: 'c7', to: 1, carries: 'both' }] as const;
    expect(check({ ...at(0, 100), kind: 'partition', links })).toThrow(
      'names c7, but the client hosts are c0, c1',
    );
  });

  test('if a fault begins after the fault phase', () => {
    expect(check({ ...at(10_000, 100), ...crash('all') })).toThrow('Raise --duration');
  });

  test('if two faults have the same id', () => {
    expect(
      check({ ...at(0, 100), ...crash('leader') }, { ...at(500, 100), ...crash('leader') }),
    ).toThrow("step 1 also has the id 'f1'");
  });

  test.each([
    ['one node is crashed twice at once', crash({ node: 1 }), crash({ nodes: [2, 1] }), 'n1'],
    ['a node is crashed while all are', crash('all'), crash('leader'), 'n1, n2 and n3'],
    [
      'a node is paused while it is down',
      crash({ node: 1 }),
      { kind: 'pause', target: { node: 1 } } as const,
      'n1',
    ],
    ['one clock is skewed twice at once', step('leader'), step({ node: 2 }), 'n2'],
  ])('if %s', (_what, first, second, common) => {
    const faults = [
      { ...at(0, 1000), ...first },
      { ...at(500, 1000, 'f2'), ...second },
    ] as const;
    expect(check(...faults)).toThrow(`both may hit ${common}.`);
  });

  test('if one clock is skewed in two ways, even at different times', () => {
    const faults = [
      { ...at(0, 100), ...step({ node: 2 }) },
      { ...at(5000, 100, 'f2'), ...drift('leader') },
    ] as const;
    expect(check(...faults)).toThrow(
      'faults f1 (skew by wall) and f2 (skew by rate) may both hit n2',
    );
  });
});

describe('a scenario is accepted', () => {
  test.each([
    ['two faults of a node follow each other', crash({ node: 1 }), crash({ node: 1 }), 1000],
    ['two faults of different nodes overlap', crash({ node: 1 }), crash({ node: 2 }), 500],
    ['the leader crashes while another node is down', crash({ node: 1 }), crash('leader'), 500],
    ['a crash and a skew of one node overlap', crash({ node: 1 }), step({ node: 1 }), 500],
    ['a removed node crashes', removal({ node: 1 }), crash({ node: 1 }), 500],
    ['the leader is removed while another node is', removal({ node: 1 }), removal('leader'), 500],
  ])('if %s', (_what, first, second, atMs) => {
    expect(
      check({ ...at(0, 1000), ...first }, { ...at(atMs, 1000, 'f2'), ...second }),
    ).not.toThrow();
  });

  test('if partitions overlap', () => {
    const isolate = { kind: 'partition', target: { node: 1 } } as const;
    expect(
      check({ ...at(0, 1000), ...isolate }, { ...at(500, 1000, 'f2'), ...isolate }),
    ).not.toThrow();
  });
});

describe('clockProfiles', () => {
  test('gives a profile to the nodes that a skew may hit, and none to others', () => {
    const faults = [
      { ...at(0, 100), ...step({ node: 2 }) },
      { ...at(0, 100, 'f2'), ...drift({ nodes: [3] }) },
    ];
    expect(clockProfiles(timedScenario('test', faults), [1, 2, 3])).toEqual({
      1: 'none',
      2: 'wall',
      3: 'rate',
    });
  });

  test('gives one to all nodes if the clock of the leader is skewed', () => {
    const faults = [{ ...at(0, 100), ...drift('leader') }];
    expect(clockProfiles(timedScenario('test', faults), [1, 2])).toEqual({ 1: 'rate', 2: 'rate' });
  });
});
