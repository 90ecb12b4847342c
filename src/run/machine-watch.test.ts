import { expect, it } from 'vitest';
import { REAL_MACHINE } from '../base/machine.ts';
import { wasIdleEnough, watchMachine } from './machine-watch.ts';

it('tells how long splitbrain had to wait for a processor', async () => {
  const lookBack = watchMachine(REAL_MACHINE, {});
  await new Promise((done) => setTimeout(done, 50));
  const untilMs = performance.now() + 700;
  while (performance.now() < untilMs);
  await new Promise((done) => setTimeout(done, 50));
  const machine = lookBack();
  expect(machine.longestDelayMs).toBeGreaterThan(600);
  expect(wasIdleEnough(machine)).toBe(false);
});

it('blames no store for a busy machine', () => {
  expect(wasIdleEnough({ longestDelayMs: 20, loadPerCore: 0.5 })).toBe(true);
  expect(wasIdleEnough({ longestDelayMs: 20, loadPerCore: 3 })).toBe(false);
});

it('a starved engine on an idle computer is a busy machine', () => {
  const idle = { ...REAL_MACHINE, measureLoad: () => 0, watchDelays: () => () => 0 };
  expect(wasIdleEnough(watchMachine(idle, { loadPerCore: 3 })())).toBe(false);
  expect(wasIdleEnough(watchMachine(idle, { loadPerCore: 0.5 })())).toBe(true);
});
