import { expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import type { RuntimeName } from '../../contract/runtime.ts';
import { offerOf } from '../testing/offer.ts';
import { at, runFaults } from '../testing/run-faults.ts';
import { powerCut } from './power-cut.ts';

test('seeds tear some power cuts, and only in containers', () => {
  const measureShare = (cluster: RuntimeName) => {
    const random = new Random(1);
    const system = { ...offerOf(), cluster };
    const draw = powerCut.drawing.begin(random, { nodes: [1], electionTimeoutMs: 100, system });
    return Array.from({ length: 1000 }).filter(() => draw(random, 'any').torn).length / 1000;
  };
  expect(measureShare('docker')).toBeCloseTo(0.3, 1);
  expect(measureShare('sim')).toBe(0);
});

test('the simulator plays a torn power cut as its usual one', async () => {
  const { cluster, only } = await runFaults([
    { ...at(500, 1000), kind: 'power-cut', target: { node: 2 }, torn: true },
  ]);
  expect(cluster.calls).toContain('powerCut 2');
  expect(only).toMatchObject({ evidence: 'n2 went down and started again' });
});
