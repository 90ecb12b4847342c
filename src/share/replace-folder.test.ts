import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../cli/testing/command.ts';
import { replaceFolder } from './replace-folder.ts';

it('a folder is replaced whole or not at all, and only if it is a shared one', async () => {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const out = join(path, 'out');
  const fill =
    (name: string, end: () => unknown = () => {}) =>
    async (draft: string) => {
      writeFileSync(join(draft, 'share.json'), '{"kind":"splitbrain share"}');
      writeFileSync(join(draft, name), '');
      await end();
    };
  await replaceFolder(out, fill('first'));
  await expect(
    replaceFolder(
      out,
      fill('failed', () => Promise.reject(new Error('no'))),
    ),
  ).rejects.toThrow('no');
  void replaceFolder(
    out,
    fill('killed', () => new Promise(() => {})),
  );
  expect(readdirSync(out)).toEqual(['first', 'share.json']);
  await replaceFolder(out, fill('second'));
  expect(readdirSync(out)).toEqual(['second', 'share.json']);
  await expect(replaceFolder(path, fill('other'))).rejects.toThrow(
    'is no folder of splitbrain share',
  );
  expect(readdirSync(path)).toEqual(['out']);
});
