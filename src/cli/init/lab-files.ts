import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { packageFolder } from '../../base/package-folder.ts';
import {
  addSaves,
  findChanges,
  formatDisk,
  hasPersister,
  OPEN,
  type PersisterChanges,
  RPC_NAME,
  stripComments,
} from './lab-persister.ts';

/** Where the copy of a lab has `examples/raft-go/rpc`. */
const RPC_FOLDER = 'splitbrain/rpc';

/** Since 2021, the course's persister returns copies. Solutions rely on these never being nil. */
const NEVER_NIL = `\nfunc init() { ${RPC_NAME}.NeverNil = true }\n`;

/** Since 2025, a Raft can add notes to the timeline of the course's tester. */
const ANNOTATIONS = `
func Annotate(tag, desp, details string) {}
func AnnotatePointColor(tag, desp, details, color string) {}
func AnnotateInterval(tag string, start int64, desp, details string) {}
func AnnotateIntervalColor(tag string, start int64, desp, details, color string) {}
func AnnotateContinuous(tag, desp, details string) {}
func AnnotateContinuousColor(tag, desp, details, color string) {}
func AnnotateContinuousEnd(tag string) {}
func AnnotateInfo(desp, details string) {}
func AnnotateInfoInterval(start int64, desp, details string) {}
func GetAnnotateTimestamp() int64 { return 0 }
`;

/**
 * Matches the course's helpers for tests: they run a test, wrap a Raft, or since 2026 connect the
 * tester with the process of a server.
 */
const TESTER_CODE = /\*testing\.T\b|^type rfsrv struct|\*\w+\.(?:Daemon|Tester)Clnt\b/m;

/** Texts by their paths. */
type Files = Map<string, string>;

/** Users name the repository, its folder `src`, or the package. It is `raft1` since 2025. */
const RAFT_FOLDERS = ['.', 'raft1', 'raft', 'src/raft1', 'src/raft'];

/**
 * Finds the package with the Raft of a lab.
 *
 * @throws UsageError if there is none
 */
export function findRaft(lab: string): string {
  const hasMake = (folder: string) => {
    return [...readSources(folder).values()].some((text) => /^func Make\(/m.test(text));
  };
  const raft = RAFT_FOLDERS.map((name) => join(lab, name)).find(hasMake);
  if (raft !== undefined) return raft;
  throw new UsageError(
    `--lab: there is no Raft in '${lab}'. Name the folder whose Go files define the Make function, such as src/raft.`,
  );
}

/** A Go module that runs a lab's Raft as a node. */
export interface LabFiles {
  readonly files: Files;
  /** One for each file of the course that the solution has changed in a way that matters. */
  readonly warnings: readonly string[];
}

/**
 * Lists the Raft's package, the packages of the lab that it imports, and ours in place of the
 * course's network and persister. A persister that the solution has changed is kept if possible.
 */
export function listLabFiles(raftFolder: string): LabFiles {
  const raft = resolve(raftFolder);
  const module = findModule(raft);
  const files = new Map([...module.files, ...readRpcPackage()]);
  const warnings: string[] = [];
  const toPath = (path: string) => toSlashes(relative(module.root, path));
  const toImport = (folder: string) => `${module.name}/${toPath(folder)}`;
  const write = (file: string, name: string, text: string) =>
    files.set(toPath(file), formatHeader(name, module.name) + text);
  // The loop below also visits the packages that this adds.
  const packages = new Set([raft]);
  const copy = (file: string, text: string) => {
    const changed = replaceImports(text, (path) => {
      const imported = findPackage(path, dirname(file), module);
      if (imported !== null) packages.add(imported);
      return imported === null ? path : toImport(imported);
    });
    // With this line, the compiler and stack traces name the student's file instead of the copy.
    files.set(toPath(file), `//line ${toSlashes(file)}:1:1\n${changed}`);
  };
  let ownPersister: string | null = null;
  for (const folder of packages) {
    if (basename(folder) === 'labrpc') {
      write(join(folder, 'adapter.go'), 'labrpc', formatAlias('ClientEnd'));
      warnings.push(...warnOfNetwork(folder, raft));
      continue;
    }
    const isTester = basename(folder) === 'tester1';
    if (isTester) write(join(folder, 'adapter.go'), 'tester', NEVER_NIL + ANNOTATIONS);
    for (const [name, text] of readSources(folder)) {
      const file = join(folder, name);
      if (!hasPersister(text) || !(isTester || folder === raft)) {
        if (!isTester) copy(file, replacePersisterFields(text));
        continue;
      }
      const [, owner = 'raft'] = /^package (\w+)/m.exec(text) ?? [];
      const neverNil = /^func clone\(/m.test(text) && !isTester ? NEVER_NIL : '';
      const changes = findChanges(text);
      const fields = changes.functions.length > 0 ? changes.fields : null;
      if (changes.functions.length > 0) warnings.push(warnOfPersister(file, changes));
      if (fields === null) {
        write(file, owner, formatAlias('Persister') + neverNil);
        continue;
      }
      copy(file, addSaves(text));
      write(join(folder, 'splitbrain-disk.go'), owner, formatDisk(fields));
      ownPersister = toImport(folder);
    }
  }
  const isVariadic = /^func Make\([^{]*\.\.\./m.test(readCode(raft));
  files.set('main.go', formatMain(module.name, toImport(raft), ownPersister, isVariadic));
  return { files, warnings };
}

function warnOfPersister(file: string, { functions, fields }: PersisterChanges): string {
  const difference = `${relative('.', file)} differs from the original of the course in ${functions.join(', ')}.`;
  return fields === null
    ? `${difference} splitbrain replaces it with one that behaves like the course's, because it can save only a persister that keeps two byte slices in memory. If your Raft relies on your changes, it will not compile, or will get a false violation. Move them into your Raft.`
    : `${difference} The node uses your version, and saves its data to disk. The course's own tests may replace this file.`;
}

/** Raft must cope with any network, so a changed `labrpc` matters only if it has more to call. */
function warnOfNetwork(labrpc: string, raft: string): readonly string[] {
  const code = readCode(raft);
  const methods = [...readCode(labrpc).matchAll(/^func \(\w+ \*?ClientEnd\) (\w+)/gm)]
    .map(([, name = '']) => name)
    .filter((name) => name !== 'Call' && code.includes(`.${name}(`));
  const names = [...code.matchAll(/\blabrpc\.(\w+)/g)].map(([, name]) => name);
  const missing = [...new Set([...methods, ...names])].filter((name) => name !== 'ClientEnd');
  if (missing.length === 0) return [];
  return [
    `your Raft uses ${missing.join(', ')} of ${relative('.', labrpc)}. splitbrain replaces that package with one that has only ClientEnd and its method Call. Move the rest into your Raft.`,
  ];
}

/** All code of a package, without comments. */
function readCode(folder: string): string {
  return stripComments([...readSources(folder).values()].join('\n'));
}

/** The Go module that a lab is part of. */
interface GoModule {
  readonly root: string;
  readonly name: string;
  /** `go.mod` and `go.sum`. */
  readonly files: Files;
}

/** The lab keeps its version of Go, which decides how loop variables and timers behave. */
function findModule(raft: string): GoModule {
  const source = dirname(raft);
  const root = [source, dirname(source)].find((folder) => existsSync(join(folder, 'go.mod')));
  if (root === undefined) {
    // Labs before 2021 have no module. Go compiles such code as version 1.21.
    return { root: source, name: 'lab', files: new Map([['go.mod', 'module lab\n\ngo 1.21\n']]) };
  }
  const files = readFiles(root, (name) => name === 'go.mod' || name === 'go.sum');
  const [, name = 'lab'] = /^module\s+"?([^\s"]+)/m.exec(files.get('go.mod') ?? '') ?? [];
  return { root, name, files };
}

/**
 * The folder of an imported package; null if it is not part of the lab. Labs import "labrpc" in
 * 2018, "../labrpc" in 2020, and "6.824/labrpc" or "6.5840/labrpc" later.
 */
function findPackage(path: string, importer: string, { root, name }: GoModule): string | null {
  const folder = path.startsWith(`${name}/`)
    ? join(root, path.slice(name.length))
    : path.startsWith('.')
      ? join(importer, path)
      : findInGoPath(path, root);
  return folder !== null && isFolder(folder) && folder.startsWith(root + sep) ? folder : null;
}

/**
 * Without a module, an import is "labrpc", or "github.com/me/labs/src/labrpc" if the whole
 * repository is in the GOPATH. In a module, "log" never means the lab's folder of that name.
 */
function findInGoPath(path: string, root: string): string | null {
  const folder = join(root, path.replace(/^.*\/src\//, ''));
  return existsSync(join(root, 'go.mod')) || readSources(folder).size === 0 ? null : folder;
}

/** An import declaration: a list in brackets, whose comments may have brackets, or one path. */
const IMPORTS = /^import\s*(?:\((?:\/\/.*|\/\*[\s\S]*?\*\/|[^)/]|\/(?![/*]))*\)|.*)/gm;
const COMMENT_OR_PATH = /\/\/.*|\/\*[\s\S]*?\*\/|"([^"\n]+)"/g;

function replaceImports(text: string, replace: (path: string) => string): string {
  return text.replace(IMPORTS, (imports) =>
    imports.replace(COMMENT_OR_PATH, (all, path?: string) => (path ? `"${replace(path)}"` : all)),
  );
}

/** The Go files of a package, without the tests and the course's helpers for them. */
function readSources(folder: string): Files {
  const files = readFiles(folder, (name) => name.endsWith('.go') && !name.endsWith('_test.go'));
  return new Map([...files].filter(([, text]) => !TESTER_CODE.test(stripComments(text))));
}

/** The first line lets these files use generics, even if the lab's `go.mod` is older. */
function readRpcPackage(): Files {
  const sources = readSources(join(packageFolder(), 'examples/raft-go/rpc'));
  return new Map(
    [...sources].map(([name, text]) => [`${RPC_FOLDER}/${name}`, `//go:build go1.22\n\n${text}`]),
  );
}

function readFiles(folder: string, isWanted: (name: string) => boolean): Files {
  const names = isFolder(folder) ? readdirSync(folder).filter(isWanted) : [];
  return new Map(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** Go and GitHub want slashes, also on Windows. */
export function toSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}

/** Some solutions read the private fields of the persister, which ours does not have. */
function replacePersisterFields(text: string): string {
  return text
    .replace(/\.persister\.raftstate\b/g, '.persister.ReadRaftState()')
    .replace(/\.persister\.snapshot\b/g, '.persister.ReadSnapshot()');
}

/**
 * Only type inference can name the type of the messages, so a generic function adapts `Make`.
 *
 * @param ownPersister the package with the solution's own persister, if that is kept
 */
function formatMain(
  module: string,
  raft: string,
  ownPersister: string | null,
  isVariadic: boolean,
): string {
  const [type, value] =
    ownPersister === null ? ['rpc.Persister', 'disk'] : ['own.Persister', `own.${OPEN}(disk)`];
  return `//go:build go1.22

package main

import (
	raft "${raft}"
	"${module}/${RPC_FOLDER}"${ownPersister === null ? '' : `\n\town "${ownPersister}"`}
)

func main() { serve(raft.Make) }

func serve[R rpc.Raft, M${isVariadic ? ', O' : ''} any](makeRaft func([]*rpc.ClientEnd, int, *${type}, chan M${isVariadic ? ', ...O' : ''}) R) {
	rpc.Serve(func(peers []*rpc.ClientEnd, me int, disk *rpc.Persister, applyCh chan M) R {
		return makeRaft(peers, me, ${value}, applyCh)
	})
}
`;
}

function formatHeader(name: string, module: string): string {
  return `package ${name}\n\nimport ${RPC_NAME} "${module}/${RPC_FOLDER}"\n`;
}

function formatAlias(type: string): string {
  return `\ntype ${type} = ${RPC_NAME}.${type}\n`;
}
