import { describe, expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import type { Step } from '../scenario/scenario.ts';
import { offerOf } from '../testing/offer.ts';
import { drawScenario } from './draw.ts';
import type { DrawOptions } from './options.ts';

const SEEDS = 100;
const ELECTION_TIMEOUT_MS = 150;

/** The steps of many drawn scenarios that wait for a moment. */
function waitingSteps(options: Partial<DrawOptions> = {}): readonly Step[] {
  const context = {
    nodes: [1, 2, 3, 4, 5],
    faultPhaseMs: 45_000,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
  };
  const kinds = ['partition', 'crash', 'transfer', 'membership'] as const;
  return Array.from({ length: SEEDS }, (_, seed) =>
    drawScenario(new Random(seed), { ...context, kinds, ...options }),
  ).flatMap(({ steps }) => steps.filter(({ waitUntil }) => waitUntil !== undefined));
}

const momentsIn = (steps: readonly Step[]) =>
  [...new Set(steps.map(({ waitUntil }) => waitUntil))].sort();

describe('disruptions wait for moments', () => {
  test('at which stores often have bugs', () => {
    const steps = waitingSteps();
    expect(steps.length).toBeGreaterThan(3 * SEEDS);
    expect(momentsIn(steps)).toEqual([
      'a node leads',
      'a snapshot is being sent',
      'another node leads',
      'leadership is being transferred',
      'the leader has uncommitted entries',
      'the members are changing',
    ]);
  });

  test('that the system reports', () => {
    const system = offerOf({ evidence: ['leader', 'members'] });
    expect(momentsIn(waitingSteps({ system }))).toEqual([
      'a node leads',
      'another node leads',
      'the members are changing',
    ]);
  });

  test('in a series of leader faults, for the next leader, but not for long', () => {
    const steps = waitingSteps().filter(({ waitUntil }) => waitUntil === 'another node leads');
    expect(steps.length).toBeGreaterThan(SEEDS);
    for (const { limitMs } of steps) expect(limitMs).toBeLessThanOrEqual(3 * ELECTION_TIMEOUT_MS);
  });
});
