import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { listPublicNames } from './testing/public-names.ts';

const FILE = fileURLToPath(new URL('names.txt', import.meta.url));
const promised = readFileSync(FILE, 'utf8').split('\n').filter(Boolean);

let current: string[];
beforeAll(async () => {
  current = await listPublicNames();
});

test('no public name has disappeared', () => {
  expect(promised.filter((name) => !current.includes(name))).toEqual([]);
});

test('every public name is listed; vitest -u adds new ones, and removes none', async () => {
  const all = [...new Set([...promised, ...current])].sort();
  await expect(`${all.join('\n')}\n`).toMatchFileSnapshot(FILE);
});
