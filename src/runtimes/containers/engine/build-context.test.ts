import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { packContext } from './build-context.ts';

test('everybody can read the files of a build, although only their owner could', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'test-folder-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'a/b'), { recursive: true, mode: 0o700 });
  writeFileSync(join(folder, 'a\\b\\c.js'), 'x'.repeat(513), { mode: 0o600 });
  writeFileSync(join(folder, 'last'), 'end', { mode: 0o600 });
  // Paths from Windows have backslashes.
  const input = await packContext(folder, ['a\\b\\c.js', 'last']);
  const { stdout } = await execa('tar', ['-tvf', '-'], { input });
  expect(stdout.split('\n').map((line) => line.replace(/ .* /, ' '))).toEqual([
    'drwxr-xr-x a/',
    'drwxr-xr-x a/b/',
    '-rw-r--r-- a/b/c.js',
    '-rw-r--r-- last',
  ]);
  expect((await execa('tar', ['-xOf', '-'], { input })).stdout).toBe(`${'x'.repeat(513)}end`);
});
