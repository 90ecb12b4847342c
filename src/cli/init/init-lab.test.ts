import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { temporaryFolder } from '../../runtimes/simulator/wasi/testing/go-programs.ts';
import { writeLab } from '../testing/lab.ts';
import { prepareLab } from './init-lab.ts';

let temporary: ReturnType<typeof temporaryFolder>;
beforeEach(() => {
  temporary = temporaryFolder();
});
afterEach(() => temporary.remove());

const at = (path: string) => join(temporary.folder, path);
const read = (path: string) => readFileSync(at(path), 'utf8');

test.each([
  [2018, 'raft', 'lab'],
  [2019, 'raft', 'lab'],
  [2020, 'raft', 'lab'],
  [2022, 'raft', '6.824'],
  [2025, 'raft1', '6.5840'],
] as const)('copies only what the Raft of %i needs', (year, raft, module) => {
  writeLab(at('lab'), year);
  const original = read(`lab/src/${raft}/raft.go`);
  expect(prepareLab(at('node'), at('lab'))).toBe(at(`lab/src/${raft}`));
  const copy = read(`node/copy/${raft}/raft.go`);
  expect(copy.split('\n')[0]).toBe(`//line ${at(`lab/src/${raft}/raft.go`)}:1:1`);
  expect(copy).toContain(`import "${module}/labrpc"`);
  expect(copy).toContain(`\t"${module}/util"`);
  expect(copy).toContain('Println("util"');
  expect(readdirSync(at(`node/copy/${raft}`)).sort()).toEqual(
    year === 2025 ? ['raft.go'] : ['persister.go', 'raft.go'],
  );
  expect(existsSync(at('node/copy/util/util.go'))).toBe(true);
  expect(existsSync(at('node/copy/mr'))).toBe(false);
  expect(read(`lab/src/${raft}/raft.go`)).toBe(original);
});

test('renews the copy and keeps the splitbrain.yaml, also after a checkout', () => {
  writeLab(at('lab'), 2022);
  writeFileSync(at('lab/src/raft/old.go'), 'package raft');
  prepareLab(at('node'), at('lab/src/raft'));
  expect(read('node/splitbrain.yaml')).toContain('\nnode: raft.wasm\n');
  writeFileSync(at('node/splitbrain.yaml'), 'node: raft.wasm # mine');
  rmSync(at('lab/src/raft/old.go'));
  prepareLab(at('node'), at('lab/src'));
  expect(existsSync(at('node/copy/raft/old.go'))).toBe(false);
  rmSync(at('node/copy'), { recursive: true });
  prepareLab(at('node'), at('lab'));
  expect(read('node/splitbrain.yaml')).toBe('node: raft.wasm # mine');
});

test('refuses a folder without a Raft, and never replaces files of the student', () => {
  writeLab(at('lab'), 2022);
  expect(() => prepareLab(at('node'), at('lab/src/mr'))).toThrow(/there is no Raft in '.*mr'/);
  expect(() => prepareLab(at('lab/src'), at('lab'))).toThrow(/has other files/);
  writeFileSync(at('lab/splitbrain.yaml'), 'node: ./other');
  expect(() => prepareLab(at('lab'), at('lab'))).toThrow(/has other files/);
  prepareLab(at('node'), at('lab'));
  expect(() => prepareLab(at('node'), at('node/copy'))).toThrow(/is the copy/);
});
