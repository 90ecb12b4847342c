import { expect, test } from 'vitest';
import { planRun } from '../../index.ts';
import type { Step } from './scenario.ts';

function planNested(levels: number, ...inner: readonly Step[]) {
  let steps = inner;
  for (let i = 0; i < levels; i++) steps = [{ action: { type: 'repeat', times: 10, steps } }];
  return planRun({ seed: 1, durationMs: 10_000, scenario: { name: 'nested', steps, expect: [] } });
}

test('repetitions may begin only so many steps in the background', () => {
  const background = { waitMs: 1000, isInBackground: true };
  expect(() => planNested(9, background)).toThrow('more than 200,000 steps');
  expect(() => planNested(5, background)).not.toThrow();
  // Only a few of these fit into the run.
  expect(() => planNested(9, background, { waitMs: 1000 })).not.toThrow();
});
