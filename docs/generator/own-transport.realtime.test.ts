import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../src/base/package-folder.ts';
import { temporaryFolder } from '../../src/cli/testing/command.ts';
import { testNode } from '../../src/test-node.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

/** The first node has all data, and the others ask it. With a cache, they may fall back on old answers. */
const writeStore = (hasCache: boolean) => `
export class Store {
  values = new Map();
  constructor(self, all, request) {
    Object.assign(this, { self, primary: all[0], request });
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

function run(hasCache: boolean) {
  const guide = readFileSync(join(packageFolder(), 'docs/simulate-javascript.md'), 'utf8');
  const name = hasCache ? 'cached' : 'correct';
  const adapter = /```ts\n(\/\/ node\.ts.*?)```/s.exec(guide)?.[1] ?? '';
  writeFileSync(join(path, `${name}.ts`), adapter.replace('./store.ts', `./${name}-store.js`));
  writeFileSync(join(path, `${name}-store.js`), writeStore(hasCache));
  const [node, results] = [`"${join(path, `${name}.ts`)}"`, join(path, 'results')];
  const faults = ['partition'] as const;
  return testNode({
    node,
    results,
    faults,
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
