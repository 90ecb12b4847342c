import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { temporaryFolder } from '../../user-stores/programs/simulated/wasi/testing/go-programs.ts';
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
  [2026, 'raft1', '6.5840'],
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
    year >= 2025 ? ['raft.go'] : ['persister.go', 'raft.go'],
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
  expect(() => prepareLab(at('lab/src'), at('lab'))).toThrow(/contains other files/);
  writeFileSync(at('lab/splitbrain.yaml'), 'node: ./other');
  expect(() => prepareLab(at('lab'), at('lab'))).toThrow(/contains other files/);
  prepareLab(at('node'), at('lab'));
  expect(() => prepareLab(at('node'), at('node/copy'))).toThrow(/is the copy/);
});

function listWarnings(): readonly string[] {
  const warnings: string[] = [];
  prepareLab(at('node'), at('lab'), (warning) => warnings.push(warning));
  return warnings;
}

/** A persister with the effects of the course's. Its lines can be replaced. */
function writePersister(path: string, copy: (name: string) => string, change = ['', '']): void {
  const method = (head: string, ...lines: readonly string[]) =>
    `func (d *Persister) ${head} {\r\n\td.lock.Lock() // if {\n\tdefer d.lock.Unlock()\n\t${lines.join('\n\t')}\n}\n`;
  const both = [`d.raftstate = ${copy('a')}`, `d.snapshot = ${copy('b')}`];
  const text = [
    'package raft\n',
    'type Persister struct {\n\tlock sync.Mutex\n\traftstate []byte\n\tsnapshot  []byte // new\n}\n',
    'func MakePersister() *Persister {\n\treturn new(Persister)\n}\n',
    method('Save(a []byte, b []byte)', ...both),
    method('SaveStateAndSnapshot(a, b []byte)', 'DPrintf("saving")', ...both),
    method('SaveRaftState(a []byte)', `d.raftstate = ${copy('a')}`),
    method('ReadSnapshot() []byte', `return ${copy('d.snapshot')}`),
    method('Checkpoint() *Persister', 'return &Persister{}'),
    method('RaftStateSize() int', 'return len(d.raftstate)'),
  ].join('\n');
  writeFileSync(at(`lab/src/${path}`), text.replace(change[0] ?? '', change[1] ?? ''));
}

const cloned = (name: string) => `clone(${name})`;

test.each([
  [2018, 'raft/persister.go', String],
  [2022, 'raft/persister.go', cloned],
  [2025, 'tester1/persister.go', cloned],
  [2026, 'tester1/persister.go', cloned],
] as const)('the persister of %i gets no warning unless it is changed', (year, path, copy) => {
  writeLab(at('lab'), year);
  writePersister(path, copy);
  expect(listWarnings()).toEqual([]);
  writePersister(path, copy, ['d.snapshot = ', 'if b == nil {\n\t\treturn\n\t}\n\td.snapshot = ']);
  expect(listWarnings()).toEqual([
    expect.stringMatching(
      /persister.go differs from the original of the course in Save\. The node uses your/,
    ),
  ]);
});

test('says that it replaces a persister whose data it cannot save', () => {
  writeLab(at('lab'), 2022);
  const term = 'term int\n}\n\nfunc (d *Persister) Term() int { return d.term }';
  writePersister('raft/persister.go', cloned, ['// new\n}', `\n\t${term}`]);
  expect(listWarnings()).toEqual([expect.stringMatching(/in Term\. splitbrain replaces it/)]);
});

test('names an addition to labrpc only if the Raft uses it', () => {
  writeLab(at('lab'), 2022);
  appendFileSync(at('lab/src/labrpc/labrpc.go'), 'func (e *ClientEnd) CallTwice() {}\n');
  expect(listWarnings()).toEqual([]);
  appendFileSync(at('lab/src/raft/raft.go'), 'func ask(e *labrpc.ClientEnd) { e.CallTwice() }\n');
  expect(listWarnings()).toEqual([
    expect.stringMatching(/^your Raft uses CallTwice of .*labrpc\./),
  ]);
});
