import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { makeGrid } from './maelstrom/operations.ts';
import { listNodeNames, readProgramDefinition, sortNodeNames } from './program-definition.ts';
import { temporaryFolder } from './simulated/wasi/testing/go-programs.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

function read(lines: string) {
  const file = join(folder, 'splitbrain.yaml');
  writeFileSync(file, `name: gossip\nnode: ./gossip\n${lines}\n`);
  return readProgramDefinition(file);
}

test("25 nodes have the names and the grid of Maelstrom's exercises", () => {
  const names = sortNodeNames(listNodeNames(25));
  expect(names).toEqual(Array.from({ length: 25 }, (_, i) => `n${i}`));
  expect(makeGrid(names).n12).toEqual(['n17', 'n7', 'n13', 'n11']);
});

test('a definition can have many nodes and a latency', () => {
  expect(read('nodes: 25\nlatency: 100ms')).toMatchObject({ nodeCount: 25, latencyMs: 100 });
  expect(() => read('nodes: 51')).toThrow(/:3.*from 1 to 50/);
  expect(() => read('latency: 100')).toThrow(/:3.*such as 100ms/);
});

test('a definition can say whether any majority must serve', () => {
  const values = ['quorum: majority', 'quorum: other', ''].map((line) => read(line));
  expect(values.map((value) => value.servesWithMajority)).toEqual([true, false, undefined]);
  expect(() => read('quorum: 2')).toThrow(/:3.*majority/);
});

test('a definition can state the clock drift that it tolerates, and when it needs a snapshot', () => {
  const drifts = ['10%', '2.5 %', '500ppm', '0%'].map((text) => read(`maxClockDrift: ${text}`));
  expect(drifts.map(({ maxClockDriftPercent }) => maxClockDriftPercent)).toEqual([
    10, 2.5, 0.05, 0,
  ]);
  expect(read('').maxClockDriftPercent).toBeUndefined();
  for (const text of ['0.1', '100%', '-5%', '0.5ppm'])
    expect(() => read(`maxClockDrift: ${text}`)).toThrow(/:3.*such as 10% or 500ppm/);
  expect(read('snapshotAfter: 40').snapshotWrites).toBe(40);
});

test('a definition can have the keys that advice names', () => {
  const keys = 'allowedExits: [3, stopping]\nlogFindings: [mismatch]\ntimeouts: { operation: 5s }';
  expect(read(keys)).toMatchObject({
    allowedExits: ['3', 'stopping'],
    logFindings: ['mismatch'],
    operationTimeoutMs: 5000,
  });
  expect(() => read("allowedExits: ['exit (']")).toThrow(/:3.*not a regular expression/);
  expect(() => read('timeouts: { setup: 5s }')).toThrow(/:3.*setup/);
});
