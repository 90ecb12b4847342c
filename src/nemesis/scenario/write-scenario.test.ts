import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { toScenarioFile } from './file-schema.ts';
import { readScenario } from './read-scenario.ts';
import { type Scenario, timedScenario } from './scenario.ts';
import { formatScenario } from './write-scenario.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-scenario-'));
afterAll(() => rmSync(folder, { recursive: true }));

function expectRoundTrip(scenario: Scenario, names: readonly string[]) {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, formatScenario(scenario, names));
  const read = readScenario(file, names, {}, ['compact']).scenario;
  expect(toScenarioFile(read)).toEqual(toScenarioFile(scenario));
}

const makeScenario = (name: string, atMs: number, setting: string): Scenario => ({
  ...timedScenario(name, [
    { id: 'f1', atMs: 0, forMs: 1500, kind: 'own', name: 'compact', target: { node: 2 } },
    { id: 'f2', atMs, forMs: 30, kind: 'ambush', target: { nodes: [1, 3] }, point: 'sync:wal/#' },
  ]),
  run: { durationMs: 20_000, settings: { version: setting } },
});

test('a step is one line, with short forms and the names of the nodes', () => {
  expect(
    formatScenario(makeScenario('short', 200, '16.10'), ['a', 'b', 'c']),
  ).toMatchInlineSnapshot(`
    "name: short
    run: { duration: 20s, settings: { version: '16.10' } }
    steps:
      - { at: 0s, compact: b, for: 1.5s }
      - { at: 0.2s, ambush: { target: [ a, c ], point: sync:wal/# }, for: 30ms }
    "
  `);
});

test('whatever nodes and settings are called, the file gives the same scenario', () => {
  const words = [
    'n1',
    'n2',
    'n0',
    'leader',
    'all',
    'db',
    'true',
    '1',
    '1000ms',
    'crash',
    'a: b #c',
  ];
  const word = fc.constantFrom(...words);
  const names = fc.shuffledSubarray(['n1', 'n2', 'n0', 'leader', 'all', 'db', 'true', '1', 'a.b'], {
    minLength: 3,
  });
  fc.assert(
    fc.property(word, fc.nat(2000), word, names, (name, tenths, setting, nodeNames) =>
      expectRoundTrip(makeScenario(name, 50 * tenths, setting), nodeNames),
    ),
    { seed: 1 },
  );
});

test.each(readdirSync('scenarios').filter((name) => name.endsWith('.yaml')))(
  'so does %s',
  (name) => {
    expectRoundTrip(readScenario(join('scenarios', name)).scenario, ['a', 'b', 'c', 'd', 'e']);
  },
);
