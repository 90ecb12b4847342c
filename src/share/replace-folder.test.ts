import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../cli/testing/command.ts';
import { replaceFolder } from './replace-folder.ts';

it('a shared folder is moved aside when a new one is whole, and no other folder is', async () => {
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
  expect((await replaceFolder(out, fill('first'))).earlier).toBeNull();
  await expect(
    replaceFolder(
      out,
      fill('failed', () => Promise.reject(new Error('no'))),
    ),
  ).rejects.toThrow('no');
  let finish = (): void => {};
  const slow = replaceFolder(
    out,
    fill('slow', () => new Promise<void>((resolve) => (finish = resolve))),
  );
  expect(readdirSync(out)).toEqual(['first', 'share.json']);
  expect((await replaceFolder(out, fill('second'))).earlier).toBe(`${out}.earlier`);
  expect(readdirSync(out)).toEqual(['second', 'share.json']);
  finish();
  expect((await slow).earlier).toBe(`${out}.earlier-2`);
  expect(readdirSync(`${out}.earlier`)).toEqual(['first', 'share.json']);
  expect(readdirSync(`${out}.earlier-2`)).toEqual(['second', 'share.json']);
  await expect(replaceFolder(path, fill('other'))).rejects.toThrow(
    'was not created by splitbrain share',
  );
  expect(readdirSync(path)).toEqual(['out', 'out.earlier', 'out.earlier-2']);
});
