import { expect, test } from 'vitest';
import { Processes } from './event-pairing.ts';

test.each([0, 63, 64, 5_000, 2 ** 20, 2 ** 45])(
  'process %s can be open, free and retired',
  (process) => {
    const processes = new Processes();
    expect(processes.getRow(process)).toBe(Processes.FREE);
    processes.open(process, 0);
    expect(processes.getRow(process)).toBe(0);
    processes.close(process);
    expect(processes.getRow(process)).toBe(Processes.FREE);
    processes.open(process, 7);
    processes.retire(process);
    expect(processes.getRow(process)).toBeLessThan(Processes.FREE);
  },
);

test('processes do not get in each other’s way while the table grows', () => {
  const processes = new Processes();
  for (let process = 0; process < 300; process++) processes.open(process, process * 2);
  for (let process = 0; process < 300; process++)
    expect(processes.getRow(process)).toBe(process * 2);
});
