import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../src/base/package-folder.ts';
import { runFolder, temporaryFolder } from '../../src/cli/testing/command.ts';
import { readVerdictFile } from '../../src/run/records/folder.ts';
import { testNode } from '../../src/test-node.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

/**
 * The first node has all data, and the others ask it. With a cache, they may fall back on old
 * answers.
 */
const writeStore = (hasCache: boolean, primary: string) => `
export class Store {
  values = new Map();
  constructor(self, all, request) {
    Object.assign(this, { self, primary: ${primary}, request });
  }
  async handle({ type, key, value, from, to }) {
    if (!['read', 'write', 'cas'].includes(type)) return { type: 'error', code: 10 };
    if (this.self !== this.primary) {
      const asked = this.request(this.primary, { type, key, value, from, to });
      if (type !== 'read' || !${hasCache}) return await asked;
      this.values.set(key, await asked.catch((error) => this.values.get(key) ?? Promise.reject(error)));
      return this.values.get(key);
    }
    if (type !== 'write' && !this.values.has(key)) return { type: 'error', code: 20 };
    if (type === 'read') return { value: this.values.get(key) };
    if (type === 'cas' && this.values.get(key) !== from) return { type: 'error', code: 22 };
    this.values.set(key, type === 'cas' ? to : value);
    return {};
  }
}`;

function run(hasCache: boolean, primary = 'all[0]') {
  const guide = readFileSync(join(packageFolder(), 'docs/simulate-javascript.md'), 'utf8');
  const name = hasCache ? 'cached' : primary === 'self' ? 'self' : 'correct';
  const adapter = /```ts\n(\/\/ node\.ts.*?)```/s.exec(guide)?.[1] ?? '';
  writeFileSync(join(path, `${name}.ts`), adapter.replace('./store.ts', `./${name}-store.js`));
  writeFileSync(join(path, `${name}-store.js`), writeStore(hasCache, primary));
  const [node, results] = [`"${join(path, `${name}.ts`)}"`, join(path, `results-${name}`)];
  const faults = name === 'self' ? undefined : (['partition'] as const);
  return testNode({
    node,
    results,
    ...(faults && { faults }),
    seeds: 1,
    seed: 1,
    nodes: 3,
    durationMs: 30_000,
    rate: 30,
  });
}

test("with the guide's adapter, partitions reach a store that has its own transport", async () => {
  expect(await run(false)).toEqual({ valid: 1, inconclusive: 0 });
  await expect(run(true)).rejects.toThrow(/not linearizable/);
});

test('a store whose nodes send no messages is told what that leaves untested', async () => {
  await expect(run(false, 'self')).rejects.toThrow();
  const folder = runFolder(join(path, 'results-self'));
  expect(readVerdictFile(folder)?.leftOut?.['network faults']).toContain(
    '#a-store-with-its-own-transport',
  );
});
