import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../base/package-folder.ts';
import { temporaryFolder } from './testing/command.ts';

test.each([
  ['start', null],
  ['start', "import 'a-dependency';"],
  ['test', null],
])('npm %s before npm ci prints one line, with this build: %s', async (script, bundle) => {
  const { path: cwd, remove } = temporaryFolder();
  onTestFinished(remove);
  for (const name of ['bin', 'scripts', 'package.json'])
    cpSync(join(packageFolder(), name), join(cwd, name), { recursive: true });
  if (bundle !== null) {
    mkdirSync(join(cwd, 'dist/bundle'), { recursive: true });
    writeFileSync(join(cwd, 'dist/bundle/command.js'), bundle);
  }
  const options = { cwd, reject: false, all: true, lines: true } as const;
  const { exitCode, all } = await execa('npm', [script, '--silent'], options);
  expect(all).toEqual([expect.stringContaining('Run npm ci')]);
  expect(exitCode).toBe(3);
});
