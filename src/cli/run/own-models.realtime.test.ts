import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { MODEL_NAMES } from '../../../checker/formats/files/options.ts';
import type { Json } from '../../../checker/history/event.ts';
import { resolveOwnPackage } from '../../../checker/workers/import-module.ts';
import type { System } from '../../contract/system.ts';
import { readClaims } from '../../nightly/claims/read-claims.ts';
import { withPlantedBug } from '../../nightly/runs/planted-bug.ts';
import { Runner } from '../../nightly/runs/runner.ts';
import { shrinkPlayed } from '../../nightly/runs/shrink-played.ts';
import { planRun, type RunOptions } from '../../run/plan/plan.ts';
import { executeRun } from '../../run/run.ts';
import { type FakeAnswer, fakeStore } from '../../run/testing/fake-store.ts';
import { loadOperations } from '../../systems/own-store/operations/load-operations.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const { path: results, remove } = temporaryFolder();
afterAll(remove);

const REQUEST = { results, command: '', startedAt: new Date(0), stop: { stopped: false } };
const LOAD = {
  seed: 1,
  faults: [],
  durationMs: 10_000,
  nodes: 3,
  concurrency: 4,
  rate: 40,
  keys: 2,
};
const ENQUEUE = "{ f: 'enqueue', value: unique }";
const ADD = "{ f: 'add', value: unique }";

function load(model: string, operation: string, more = '') {
  const file = join(mkdtempSync(join(results, 'module-')), 'operations.mjs');
  const lines = [
    `import { modelByName } from ${JSON.stringify(resolveOwnPackage('splitbrain/checker'))};`,
    `export default modelByName('${model}');`,
    `export const generate = ({ unique, key }) => (${operation});`,
  ];
  writeFileSync(file, [...lines, more].join('\n'));
  return loadOperations(file);
}

/** A store that keeps a list for each key. If it is broken, it forgets every seventh change. */
function startStore(model: string, isBroken: boolean): FakeAnswer {
  const lists = new Map<string, Json[]>();
  let changes = 0;
  const answer = (f: string, key: string, value: Json, list: Json[]): Json => {
    if (f === 'dequeue') return list.shift() ?? null;
    if (f === 'drain') return list.splice(0);
    if (f === 'get') return list.at(-1) ?? null;
    if (f === 'poll') return [['poll', { [key]: list.map((one, offset) => [offset, one]) }]];
    if (f === 'read' && model.includes('counter'))
      return list.reduce((a, b) => Number(a) + Number(b), 0);
    if (f === 'read') return model === 'bank' ? [50, isBroken && changes > 7 ? 49 : 50] : [...list];
    const offset = list.length;
    const message = f === 'send' ? ((value as Json[][])[0]?.[2] ?? null) : value;
    if (++changes % 7 !== 0 || !isBroken) list.push(message);
    if (f === 'send') return [['send', key, [offset, message]]];
    if (f === 'try-acquire') return offset === 0 || isBroken;
    return f === 'generate' ? offset : f === 'echo' ? (list.at(-1) ?? null) : value;
  };
  return ({ f, key = '', value }) => {
    lists.set(key, lists.get(key) ?? []);
    return { type: 'ok', value: answer(f, key, value, lists.get(key) ?? []) };
  };
}

async function describeStore(model: string, operation: string, isBroken: boolean, more = '') {
  const ownOperations = await load(model, operation, more);
  return fakeStore(() => startStore(model, isBroken), { workloads: ['own'], ownOperations });
}

async function run(system: System, options: Partial<RunOptions> = {}) {
  const plan = planRun({ ...LOAD, system, ...options });
  return { plan, ...(await executeRun({ ...plan, ...REQUEST, onProgress: () => {} })) };
}

test.each([
  ['total-queue', ENQUEUE, "export const read = 'drain';"],
  ['unordered-queue', ENQUEUE, "export const read = 'dequeue';"],
  ['fifo-queue', ENQUEUE, ''],
  ['fifo-queue', ENQUEUE, "export const read = 'drain';"],
  ['set-full', ADD, ''],
  ['broadcast', "{ f: 'broadcast', value: unique }", ''],
  ['pn-counter', ADD, ''],
  ['bank', "{ f: 'transfer', value: { from: 0, to: 1, amount: 1 } }", ''],
  ['kafka', "{ f: 'send', value: [['send', key, unique]] }", ''],
  ['unique-ids', "{ f: 'generate' }", ''],
  ['echo', "{ f: 'echo', value: unique }", ''],
  ['kv', "{ f: 'put', value: unique }", ''],
  ['lock', "{ f: 'try-acquire' }", ''],
])('the model %s tells a correct store from a broken one', async (model, operation, more) => {
  const good = await run(await describeStore(model, operation, false, more));
  expect(good.verdict.sentence).toMatch(/^valid/);
  const bad = await run(await describeStore(model, operation, true, more));
  expect(bad.verdict.sentence).toMatch(/^violation/);
});

test('every model that check knows loads, or is refused with its fix', async () => {
  const refused: Record<string, string> = {};
  for (const name of MODEL_NAMES) {
    await load(name, "{ f: 'unknown' }").catch(({ message }) => {
      if (!message.includes("generate returned 'unknown'")) refused[name] = message;
    });
  }
  expect(refused).toEqual({
    etcd: expect.stringContaining("use 'revision-kv'"),
    'rw-register': expect.stringContaining("add 'consistency: serializable'"),
  });
  await expect(load('set-full', ADD, "export const read = 'get';")).rejects.toThrow(
    "set-full reads with 'read'. Remove the export 'read'.",
  );
});

test('check, report and shrink agree with the run of a guarantee, and need no module', async () => {
  // Like any store with a client of its own, it cannot run in memory.
  const { maxLatency: _, ...store } = await describeStore('total-queue', ENQUEUE, true);
  const system: System = { ...store, cluster: 'processes' };
  const failed = await run(system, {
    stopOnViolation: true,
    faults: ['partition'],
    durationMs: 20_000,
  });
  const { folder, verdict } = failed;
  const runner = new Runner(
    { ...REQUEST, systems: [system], source: { definition: null } },
    results,
  );
  const { simplest } = await shrinkPlayed({ folder, system, runner, budgetMs: 3_600_000 }).finally(
    () => runner.close(),
  );
  expect(simplest?.verdict.sentence).toMatch(/^violation: lost value/);
  const copy = join(folder, 'operations.mjs');
  const history = join(folder, 'history.jsonl');
  const page = ['--report', join(results, 'page.html')];
  for (const args of [[folder, '--model', copy], [history, '--model', copy], [history]]) {
    const checked = await commandHere('check', ...args, ...page);
    expect([checked.exitCode, checked.stdout]).toEqual([1, expect.stringContaining('lost value')]);
  }
  rmSync(copy);
  // As if the run had been killed before its verdict.
  writeFileSync(join(folder, 'run.json'), JSON.stringify({ ...failed.run, harness: undefined }));
  rmSync(join(folder, 'verdict.json'));
  expect((await commandHere('check', folder)).stdout).toContain(verdict.summary);
  const reported = await commandHere('report', folder);
  expect(reported.stderr).toMatch(/^violation: lost value/);
  expect(readFileSync(reported.stdout, 'utf8')).toContain('never came out');
});

test('a night claims the guarantee, and finds its planted bug', async () => {
  const system = await describeStore('total-queue', ENQUEUE, false);
  expect(readClaims(null, system)[0]?.name).toBe('No value is lost or made up');
  expect((await run(withPlantedBug(system))).verdict.verdict).toBe('violation');
});
