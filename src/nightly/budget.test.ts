import { expect, it } from 'vitest';
import { Stop } from '../run/stop.ts';
import { VirtualMachine } from '../testing/virtual/machine.ts';
import { NightBudget } from './budget.ts';

const MINUTE_MS = 60_000;

/**
 * The runs in containers that a night of an hour makes. Each is a minute long, and takes 15 s more
 * to start and stop.
 */
async function runsOfAnHour(machine: VirtualMachine, stop: Stop): Promise<number> {
  const budget = new NightBudget(
    { budgetMs: 60 * MINUTE_MS, spentMs: 0, busyMs: 0 },
    MINUTE_MS,
    machine,
  );
  let runs = 0;
  while (budget.hasTimeFor('docker') && !stop.stopped) {
    await budget.measure('docker', 0, () => machine.sleep(1.25 * MINUTE_MS));
    runs++;
    await budget.pause('docker', stop);
  }
  return runs;
}

it('leaves more than half of the time to the simulator, and ends within the budget', async () => {
  const machine = new VirtualMachine();
  expect(await runsOfAnHour(machine, new Stop())).toBe(19);
  expect(machine.nowMs()).toBeLessThanOrEqual(60 * MINUTE_MS);
});

it('ends a pause when the night is stopped', async () => {
  const [machine, stop] = [new VirtualMachine(), new Stop()];
  machine.setTimer(1.5 * MINUTE_MS, () => stop.set());
  expect(await runsOfAnHour(machine, stop)).toBe(1);
  expect(machine.nowMs()).toBeLessThanOrEqual(1.5 * MINUTE_MS + 100);
});

it('runs in containers fill a night evenly, and each claim gets one', async () => {
  const listLengths = async (claims: number) => {
    const machine = new VirtualMachine();
    const budget = new NightBudget(
      { budgetMs: 10 * MINUTE_MS, spentMs: 0, busyMs: 0 },
      40_000,
      machine,
    );
    const lengthsS: number[] = [];
    while (budget.hasTimeFor('docker')) {
      const lengthMs = budget.stretchMs('docker', 40_000, claims);
      await budget.measure('docker', 1, () => machine.sleep(lengthMs + 30_000), lengthMs);
      lengthsS.push(lengthMs / 1000);
    }
    return lengthsS;
  };
  expect(await listLengths(1)).toEqual([170, 170, 170]);
  expect(await listLengths(5)).toEqual([90, 90, 90, 90, 90]);
});

it('a store with long final reads gets a shorter last run, and the night ends in time', async () => {
  const machine = new VirtualMachine();
  const budget = new NightBudget(
    { budgetMs: 10 * MINUTE_MS, spentMs: 0, busyMs: 0 },
    40_000,
    machine,
  );
  for (;;) {
    const lengthMs = budget.stretchMs('docker', 40_000, 1);
    if (lengthMs < 10_000 || !budget.hasTimeFor('docker', lengthMs)) break;
    await budget.measure('docker', 1, () => machine.sleep(1.9 * lengthMs + 15_000), lengthMs);
  }
  expect(budget.leftMs).toBeGreaterThanOrEqual(0);
  expect(budget.leftMs).toBeLessThan(50_000);
});
