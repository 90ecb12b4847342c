import { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { readTar } from './volume-files.ts';

test('the files of a node keep their names, and links are no files', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'splitbrain-tar-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const long = `/wal/${'segment-'.repeat(20)}`;
  const written = { '/wal/a\\b.log': 'one', '/c:d e': 'two', [long]: 'three', '/empty': '' };
  mkdirSync(join(cwd, 'wal'));
  for (const [path, content] of Object.entries(written)) writeFileSync(cwd + path, content);
  symlinkSync(`.${long}`, join(cwd, 'current'));
  linkSync(cwd + long, join(cwd, 'same'));
  const names = [...Object.keys(written), '/current', '/same'].map((path) => `.${path}`);
  const input = names.join('\0');
  const args = ['--create', '--file=-', '--null', '--files-from=-'];
  const { stdout } = await execa('tar', args, { cwd, input, encoding: 'buffer' });
  const files = [...(await readTar(stdout))].map(([path, bytes]) => [
    path,
    `${Buffer.from(bytes)}`,
  ]);
  expect(Object.fromEntries(files)).toEqual(written);
});
