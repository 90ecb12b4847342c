import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeNewStore } from '../user-stores/common/new-store.ts';
import { initProgram } from '../user-stores/programs/program-definition.ts';
import { definitionFile, findLocalDefinition } from './find-definition.ts';
import { listSourceFiles } from './version/source-files.ts';

/** Creates empty files in a new folder, and changes to its subfolder `a/b`. */
function enterTree(files: string): void {
  const before = process.cwd();
  const top = mkdtempSync(join(tmpdir(), 'definition-'));
  onTestFinished(() => {
    process.chdir(before);
    rmSync(top, { recursive: true });
  });
  for (const file of [...files.split(' '), 'a/b/node.js']) {
    mkdirSync(dirname(join(top, file)), { recursive: true });
    writeFileSync(join(top, file), '');
  }
  process.chdir(join(top, 'a/b'));
}

test.each([
  ['a/b/splitbrain.yml', 'splitbrain.yml'],
  ['.git splitbrain.yaml a/splitbrain.yml', '../splitbrain.yml'],
  ['.git/HEAD splitbrain.yaml a/package.json', '../../splitbrain.yaml'],
  ['package.json splitbrain.yml a/package.json', '../../splitbrain.yml'],
  ['package.json splitbrain.yaml a/.git', null],
  ['splitbrain.yaml a/package.json', null],
  ['other/splitbrain.yaml', null],
])('among %s, a command in a/b finds %s', (files, found) => {
  enterTree(files);
  expect(findLocalDefinition()).toBe(found);
});

test('outside of a project, a file above is neither used nor ignored', () => {
  enterTree('a/splitbrain.yml');
  expect(findLocalDefinition).toThrow(/add: --system .*splitbrain\.yml/);
});

test('a folder with both names is refused', () => {
  enterTree('a/b/splitbrain.yml a/b/splitbrain.yaml');
  expect(findLocalDefinition).toThrow('both splitbrain.yaml and splitbrain.yml exist');
  expect(() => definitionFile('.')).toThrow('both');
});

test('init writes no file beside splitbrain.yml, and versions do not hash it as a source', () => {
  enterTree('a/b/splitbrain.yml');
  expect(() => initProgram('.', 'node.js')).toThrow('splitbrain.yml already exists');
  expect(() => writeNewStore('.', '')).toThrow('splitbrain.yml already exists');
  expect(listSourceFiles('.')).toEqual(['node.js']);
});
