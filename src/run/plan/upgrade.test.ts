import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { REPLACEMENT_STEPS } from '../../contract/replacement.ts';
import { scenarioFile, toScenario, toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import { planRun, type RunOptions } from './plan.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

let count = 0;
function write(extension: string, text: string): string {
  const file = join(path, `${count++}.${extension}`);
  writeFileSync(file, text);
  return file;
}

/** A store whose client changes members, has faults with likely names, and has these functions. */
function load(...functions: readonly string[]) {
  const names = ['connect', 'status', 'addMember', 'removeMember', ...functions];
  const client = write(
    'mjs',
    `${names.map((name) => `export function ${name}() {}`).join('\n')}
    const fault = { inject() {}, effect() {} };
    export const faults = { replace: fault, upgrade: fault };`,
  );
  const compose = write('yaml', 'services: { a: { image: x }, b: { image: x }, c: { image: x } }');
  const keys = { name: 'mine', compose, client, nodes: ['a', 'b', 'c'], port: 1 };
  return loadSystem(write('yaml', JSON.stringify({ ...keys, settings: { version: ['2', '1'] } })));
}

async function drawKinds(...functions: readonly string[]) {
  const system = await load(...functions);
  return Array.from({ length: 30 }, (_, seed) => planRun({ seed, system }).config.faults);
}

test('a run starts with the first release, and its stored scenario repeats the upgrade', async () => {
  const system = await load();
  const first = planRun({ seed: 1, system, upgrade: 'version=1..2' });
  const scenario = toScenario(scenarioFile.parse(toScenarioFile(first.scenario)));
  for (const { config } of [first, planRun({ seed: 1, system, scenario })]) {
    expect(config).toMatchObject({ upgrade: 'version=1..2', settings: { version: '1' } });
    expect(config.faults).toContain('upgrade-node');
  }
});

test.each<[Partial<RunOptions>, string]>([
  [{ upgrade: 'version=1' }, '--upgrade: expected a setting and two different values'],
  [{ upgrade: 'version=1..1' }, 'two different values'],
  [{ upgrade: 'version=1..3' }, "no value '3'"],
  [{ upgrade: 'version=1..2', settings: { version: '2' } }, "'version' is set to 2"],
  [{ faults: ['upgrade-node'] }, 'needs two releases'],
  [{ faults: ['replace-node', 'damage'] }, 'two copies'],
])('%j is refused', async (options, message) => {
  const system = await load(...REPLACEMENT_STEPS);
  expect(() => planRun({ seed: 1, ...options, system })).toThrow(message);
});

test('seeds draw replacements and changes of the members, but never both', async () => {
  const runs = await drawKinds(...REPLACEMENT_STEPS);
  const drawn = runs.map((kinds) => kinds.filter((kind) => /-node|membership/.test(kind)).join());
  expect(new Set(drawn)).toEqual(new Set(['membership', 'replace-node']));
});

test('a client without all three functions loses no disk, and keeps its own faults', async () => {
  const kinds = (await drawKinds('retireNode', 'promoteNode')).flat();
  expect(kinds).toEqual(expect.arrayContaining(['replace', 'upgrade']));
  expect(kinds).not.toContain('replace-node');
});
