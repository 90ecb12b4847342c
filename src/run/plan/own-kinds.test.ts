import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { describeRemarks } from '../../cli/run/output.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { drawChains } from '../../nemesis/testing/draw-chains.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import type { PlannedRun } from './plan.ts';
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

test("a file without a list gets the safe kinds and its client's, and a pass names the others", async () => {
  const plans = await planSeeds('');
  expect(listKinds(plans)).toEqual([
    'compact',
    'connection-reset',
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

function formatChains({ scenario, system }: PlannedRun): string {
  const chains = Object.values(drawChains({ scenario, system }, 5)).flat();
  return JSON.stringify(
    toScenarioFile({ ...scenario, steps: chains.flatMap(({ steps }) => steps) }),
  );
}

test('seeds draw only what is listed', async () => {
  const plans = await planSeeds('faults: [crash, ambush, compact]');
  expect(listKinds(plans)).toEqual(['ambush', 'compact', 'crash']);
  for (const plan of plans) {
    expect(formatChains(plan)).not.toContain('power-cut');
    expect(plan.config.leftOut?.skew).toBe("not listed under 'faults' in splitbrain.yaml");
  }
});

test('seeds draw reactions, bursts, absences and majorities', async () => {
  const plans = await planSeeds(
    'quorum: majority\nsnapshotAfter: 700\nfaults: [partition, crash, power-cut, ambush, compact]',
  );
  const texts = plans.map(formatChains);
  for (const part of [
    '"until":"reaction"',
    '"wait-until":"700 writes succeed"',
    '"rate":1000',
    '"majorities"',
    '"how":"power-cut"',
  ]) {
    expect(texts.join()).toContain(part);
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
  ['faults: [damage]', 'compact', /no run uses 'damage' by default/],
  ['', 'crash', /has a fault 'crash', but splitbrain uses that word itself/],
  ['', 'wait', /has a fault 'wait'/],
  ['', 'background', /has a fault 'background'/],
  ['', 'replace-node', /has a fault 'replace-node'/],
  ['', 'upgrade-node', /has a fault 'upgrade-node'/],
])('%j with a fault %s is refused', async (keys, fault, message) => {
  const system = await load(keys, fault);
  expect(() => planRun({ seed: 1, system })).toThrow(message);
});

test.each([
  ['arm64', { faults: ['skew'] }, true],
  ['arm64', { faults: ['crash'], speed: 5 }, true],
  ['arm64', { faults: ['crash'] }, false],
  ['x64', { faults: ['skew'] }, false],
] as const)(
  'on %s, a run with %j warns of the timers of Redis: %s',
  async (arch, options, warns) => {
    const spy = vi.spyOn(process, 'arch', 'get').mockReturnValue(arch);
    onTestFinished(() => spy.mockRestore());
    const plan = planRun({ seed: 1, system: await load(), ...options });
    expect(describeRemarks(plan, false).join().includes('Redis')).toBe(warns);
  },
);
