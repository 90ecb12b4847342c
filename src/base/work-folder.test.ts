import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { thisProcess } from './process-identity.ts';
import { withWorkFolder } from './work-folder.ts';

let parent: string;
beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'splitbrain-work-'));
});
afterEach(() => rmSync(parent, { recursive: true }));

test('a second call neither gets nor removes the folder of the first', async () => {
  await withWorkFolder(join(parent, 'work'), async (first) => {
    await withWorkFolder(join(parent, 'work'), async (second) => expect(second).not.toBe(first));
    expect(existsSync(first)).toBe(true);
  });
  expect(readdirSync(parent)).toEqual([]);
});

test('the folder of a killed process is removed, and one of a user stays', async () => {
  for (const name of ['work-killed', 'work-notes']) mkdirSync(join(parent, name));
  const killed = { ...thisProcess(), pid: 2 ** 30 };
  writeFileSync(join(parent, 'work-killed/owner.json'), JSON.stringify(killed));
  await withWorkFolder(join(parent, 'work'), async () => {});
  expect(readdirSync(parent)).toEqual(['work-notes']);
});
