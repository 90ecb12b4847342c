import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { loadSystem } from '../../systems/index.ts';
import { planRun } from './plan.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

let count = 0;
function write(extension: string, text: string): string {
  const file = join(path, `${count++}.${extension}`);
  writeFileSync(file, text);
  return file;
}

/** A store in containers whose client has one fault. */
function load(keys = '', fault = 'compact') {
  const client = write(
    'mjs',
    `export const connect = () => ({}), leads = () => false;
    export const faults = { '${fault}': { inject() {}, effect() {} } };`,
  );
  const compose = write('yaml', 'services: { a: { image: x }, b: { image: x }, c: { image: x } }');
  const usual = `name: mine\ncompose: ${compose}\nnodes: [a, b, c]\nport: 1\nclient: ${client}\n`;
  return loadSystem(write('yaml', usual + keys));
}

async function planSeeds(keys: string) {
  const system = await load(keys);
  return Array.from({ length: 30 }, (_, seed) => planRun({ seed, system }));
}

const listKinds = (plans: Awaited<ReturnType<typeof planSeeds>>) =>
  [...new Set(plans.flatMap(({ config }) => config.faults))].sort();

test("a file without a list keeps its kinds, gets its client's, and a pass names the others", async () => {
  const plans = await planSeeds('');
  expect(listKinds(plans)).toEqual([
    'compact',
    'crash',
    'hold',
    'partition',
    'pause',
    'restart',
    'slow',
  ]);
  const others = ['power-cut', 'ambush', 'slow-disk', 'stalled-disk', 'disk-error', 'skew'];
  expect(Object.keys(plans[0]?.config.leftOut ?? {})).toEqual([...others, 'transfer']);
});

test("seeds draw only what is listed, and a client's fault never without an ambush", async () => {
  const plans = await planSeeds('faults: [crash, ambush, compact]');
  expect(listKinds(plans)).toEqual(['ambush', 'compact', 'crash']);
  for (const { config, scenario } of plans) {
    if (config.faults.includes('compact')) expect(config.faults).toContain('ambush');
    expect(JSON.stringify(scenario.steps)).not.toContain('power-cut');
    expect(config.leftOut?.skew).toBe("not listed under 'faults' in splitbrain.yaml");
  }
});

test('seeds draw reactions, bursts, absences and majorities, and their scenarios can be run again', async () => {
  const plans = await planSeeds(
    'quorum: majority\nsnapshotAfter: 700\nfaults: [partition, crash, power-cut, ambush, compact]',
  );
  const texts = plans.map(({ scenario }) => JSON.stringify(toScenarioFile(scenario)));
  for (const part of [
    '"until":"reaction"',
    '"until":"700 writes"',
    '"rate":1000',
    '"majorities"',
    '"how":"power-cut"',
  ]) {
    expect(texts.join()).toContain(part);
  }
  for (const [seed, { system, scenario }] of plans.entries()) {
    const again = planRun({ seed, system, scenario: write('json', texts[seed] ?? '') });
    expect(faultActions(again.scenario)).toEqual(faultActions(scenario));
  }
});

test("a scenario names a client's fault like any other", async () => {
  const system = await load();
  const scenario = write(
    'yaml',
    'name: x\nsteps:\n  - compact: b\n  - wait: 1s\n    heal: compact',
  );
  const plan = planRun({ seed: 1, system, scenario });
  expect(faultActions(plan.scenario)).toMatchObject([
    { fault: { name: 'compact', target: { node: 2 } } },
  ]);
  expect(plan.config.faults).toEqual(['compact']);
});

test.each([
  [
    'faults: [crash, compcat]',
    'compact',
    /yaml:6: faults: there is no fault 'compcat'. Did you mean 'compact'/,
  ],
  ['faults: [damage]', 'compact', /seeds never draw 'damage'/],
  ['', 'crash', /has a fault 'crash', but splitbrain uses that word itself/],
  ['', 'wait', /has a fault 'wait'/],
])('%j with a fault %s is refused', async (keys, fault, message) => {
  const system = await load(keys, fault);
  expect(() => planRun({ seed: 1, system })).toThrow(message);
});

test('a seed that draws failed syncs adds power cuts, unless the list lacks them', async () => {
  const plans = await planSeeds('faults: [crash, disk-error, power-cut]');
  const failing = plans.filter(({ config }) => config.faults.includes('disk-error'));
  expect(failing).not.toEqual([]);
  for (const { config } of failing) expect(config.faults).toContain('power-cut');
  expect(listKinds(await planSeeds('faults: [crash, disk-error]'))).not.toContain('power-cut');
});
