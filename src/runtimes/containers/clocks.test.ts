import { expect, test, vi } from 'vitest';
import { ClusterClocks, explainUnusedClocks, hasSkewedGoProgram } from './clocks.ts';

const SERVER = 'began\t/server\t\n';
const HELPER = 'began\t/gosu\t\nended\t\t\n';
const STATIC = 'static\t/db\t\n';

test('a node that has read no clock yet is accepted only while a Go program has its clocks', () => {
  expect([SERVER, HELPER + SERVER].map(hasSkewedGoProgram)).toEqual([true, true]);
  expect(['', HELPER, SERVER + STATIC].map(hasSkewedGoProgram)).toEqual([false, false, false]);
  expect(explainUnusedClocks(STATIC + HELPER)).toContain('Link /db dynamically');
});

test("a node's clock file is read only while its offsets can change", async () => {
  const run = vi.fn(async () => '1 0 0 1');
  const clocks = new ClusterClocks({ nodes: [], run });
  const countReadings = async () => {
    run.mockClear();
    for (let i = 0; i < 5; i++) await clocks.read(1);
    return run.mock.calls.length;
  };
  // The node has not asked since the last change.
  expect(await countReadings()).toBe(5);
  run.mockResolvedValue('1 0 0 2');
  expect(await countReadings()).toBe(2);
  await clocks.skew(1, { rate: 2 });
  await clocks.skew(1, { offsetMs: 5 });
  expect(await countReadings()).toBe(5);
  await clocks.skew(1, { rate: 1 });
  expect(await countReadings()).toBe(2);
});
