import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Json } from '../../../checker/core/history/event.ts';
import { resolveOwnPackage } from '../../../checker/faster/workers/import-module.ts';
import { MODEL_NAMES } from '../../../checker/formats/files/options.ts';
import { readClaims } from '../../nightly/claims/read-claims.ts';
import { withPlantedBug } from '../../nightly/runs/planted-bug.ts';
import { readVerdictFile } from '../../run/records/folder.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { loadOperations } from '../../user-stores/common/operations/load-operations.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const { path: results, remove } = temporaryFolder();
afterAll(remove);

const LOAD = { durationMs: 10_000, concurrency: 4, rate: 40, keys: 2 };
const ENQUEUE = "{ f: 'enqueue', value: unique }";
const ADD = "{ f: 'add', value: unique }";

function formatModule(model: string, operation: string, more = ''): string {
  const lines = [
    `import { modelByName } from ${JSON.stringify(resolveOwnPackage('splitbrain/checker'))};`,
    `export default modelByName('${model}');`,
    `export const generate = ({ unique, key }) => (${operation});`,
  ];
  return [...lines, more].join('\n');
}

function load(...module: Parameters<typeof formatModule>) {
  const file = join(mkdtempSync(join(results, 'module-')), 'operations.mjs');
  writeFileSync(file, formatModule(...module));
  return loadOperations(file);
}

/**
 * Teaches the store the operations of all models, on a list for each key. If it is broken, it
 * forgets every seventh change.
 */
function teach(model: string, isBroken: boolean): Flaws {
  let changes = 0;
  const answer = (f: string, key: string, value: Json, list: Json[]): Json => {
    if (f === 'dequeue') return list.shift() ?? null;
    if (f === 'drain') return list.splice(0);
    if (f === 'get') return list.at(-1) ?? null;
    if (f === 'poll')
      return [['poll', { [key]: list.map((element, offset) => [offset, element]) }]];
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
  return {
    answer: ({ f, key, value, replica, set }, proceed) => {
      if (f === 'write') return proceed();
      set.catchUp(replica);
      const list = [...((replica.data.get(key) ?? []) as Json[])];
      const result = answer(f, key, value, list);
      set.commit(key, list);
      return result;
    },
  };
}

function makeStore(model: string, operation: string, isBroken: boolean, more = '') {
  return new VirtualStore({
    keys: { operations: 'operations.mjs', electionTimeout: '300ms' },
    files: { 'operations.mjs': formatModule(model, operation, more) },
    offers: ['perform'],
    flaws: teach(model, isBroken),
  });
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
  const good = await makeStore(model, operation, false, more).run(LOAD);
  expect(good.verdict.sentence).toMatch(/^valid/);
  const bad = await makeStore(model, operation, true, more).run(LOAD);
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
  const store = makeStore('total-queue', ENQUEUE, true);
  const failed = await store.run({
    ...LOAD,
    stopOnViolation: true,
    faults: ['partition'],
    durationMs: 20_000,
  });
  const { folder, verdict } = failed;
  const [simplest = ''] =
    /\S+report\.html/.exec((await store.command('shrink', folder)).stdout) ?? [];
  expect(readVerdictFile(join(simplest, '..'))?.sentence).toMatch(/^violation: lost value/);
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
  const store = makeStore('total-queue', ENQUEUE, false);
  const system = await store.load();
  expect(readClaims(null, system)[0]?.name).toBe('No value is lost or made up');
  expect((await store.run({ ...LOAD, system: withPlantedBug(system) })).verdict.verdict).toBe(
    'violation',
  );
});
