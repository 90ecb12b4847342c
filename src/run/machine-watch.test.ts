import { expect, it } from 'vitest';
import { REAL_MACHINE } from '../base/machine.ts';
import { VirtualMachine } from '../testing/virtual/machine.ts';
import { MachineWatch, wasBusy, wasStarved } from './machine-watch.ts';

it('tells how long splitbrain had to wait for a processor', async () => {
  const watch = new MachineWatch(REAL_MACHINE, {});
  watch.noteHealing();
  const untilMs = performance.now() + 800;
  while (performance.now() < untilMs);
  await new Promise((done) => setTimeout(done, 150));
  watch.end();
  expect(watch.read().longestDelayMs).toBeGreaterThan(600);
  expect(wasBusy(watch.read())).toBe(true);
});

it('blames no store for a busy machine', () => {
  expect(wasBusy({ longestDelayMs: 20, loadPerCore: 0.5 })).toBe(false);
  expect(wasBusy({ longestDelayMs: 20, loadPerCore: 3 })).toBe(true);
});

it('a starved engine on an idle computer is a busy machine', () => {
  const read = (loadPerCore: number) =>
    new MachineWatch(new VirtualMachine(), { loadPerCore }).read();
  expect([3, 0.5].map((load) => wasBusy(read(load)))).toEqual([true, false]);
});

it('waits add up, until they are too long ago to explain anything', async () => {
  const machine = new VirtualMachine();
  const watch = new MachineWatch(machine, {});
  for (const delayMs of [4000, 300, 4000]) machine.reportDelay(delayMs);
  expect(wasStarved(watch.read())).toBe(false);
  machine.reportDelay(4000);
  expect(wasStarved(watch.read())).toBe(true);
  await machine.sleep(200_000);
  expect(wasBusy(watch.read())).toBe(false);
});
