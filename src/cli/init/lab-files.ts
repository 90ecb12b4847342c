import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { packageFolder } from '../../base/package-folder.ts';

/** Where the copy of a lab has `examples/raft-go/rpc`. */
const RPC_FOLDER = 'splitbrain/rpc';

/** The Go files that take the place of whole packages of the course, by the package's folder. */
const REPLACEMENTS: ReadonlyMap<string, (module: string) => string> = new Map([
  ['labrpc', (module: string) => formatAlias('labrpc', module, 'ClientEnd')],
  [
    'tester1',
    (module: string) => formatAlias('tester', module, 'Persister') + NEVER_NIL + ANNOTATIONS,
  ],
]);

/** Since 2021, the course's persister returns copies. Solutions rely on these never being nil. */
const NEVER_NIL = '\nfunc init() { splitbrainrpc.NeverNil = true }\n';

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
    `--lab: there is no Raft in '${lab}'. Name the folder whose Go files have the function Make, such as src/raft.`,
  );
}

/**
 * The files of a Go module that runs a lab's Raft as a node: its package, the packages of the lab
 * that it imports, and ours in place of the course's network and persister.
 */
export function listLabFiles(raftFolder: string): Files {
  const raft = resolve(raftFolder);
  const module = findModule(raft);
  const files = new Map([...module.files, ...readRpcPackage()]);
  const toPath = (path: string) => toSlashes(relative(module.root, path));
  const toImport = (folder: string) => `${module.name}/${toPath(folder)}`;
  // The loop also visits the packages that it adds.
  const packages = new Set([raft]);
  for (const folder of packages) {
    const replacement = REPLACEMENTS.get(basename(folder));
    if (replacement !== undefined) {
      files.set(toPath(join(folder, 'adapter.go')), replacement(module.name));
      continue;
    }
    for (const [name, text] of readSources(folder)) {
      const file = join(folder, name);
      if (folder === raft && /^type Persister struct/m.test(text)) {
        files.set(toPath(file), formatPersister(module.name, text));
        continue;
      }
      const changed = replaceImports(replacePersisterFields(text), (path) => {
        const imported = findPackage(path, folder, module);
        if (imported !== null) packages.add(imported);
        return imported === null ? path : toImport(imported);
      });
      // With this line, the compiler and stack traces name the student's file instead of the copy.
      files.set(toPath(file), `//line ${toSlashes(file)}:1:1\n${changed}`);
    }
  }
  return files.set('main.go', formatMain(module.name, toImport(raft)));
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
  const isTester = (text: string) => /^type rfsrv struct|\*testing\.T\b/m.test(text);
  return new Map([...files].filter(([, text]) => !isTester(text)));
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

/** Replaces `persister.go`, which is in the package of the Raft before 2025. */
function formatPersister(module: string, original: string): string {
  const [, name = 'raft'] = /^package (\w+)/m.exec(original) ?? [];
  return (
    formatAlias(name, module, 'Persister') + (/^func clone\(/m.test(original) ? NEVER_NIL : '')
  );
}

/** Some solutions read the private fields of the persister, which ours does not have. */
function replacePersisterFields(text: string): string {
  return text
    .replace(/\.persister\.raftstate\b/g, '.persister.ReadRaftState()')
    .replace(/\.persister\.snapshot\b/g, '.persister.ReadSnapshot()');
}

function formatMain(module: string, raft: string): string {
  return `//go:build go1.22

package main

import (
	raft "${raft}"
	"${module}/${RPC_FOLDER}"
)

func main() { rpc.Serve(raft.Make) }
`;
}

/** The import has an unusual name, because it must differ from all names in the package. */
function formatAlias(name: string, module: string, type: string): string {
  return `package ${name}

import splitbrainrpc "${module}/${RPC_FOLDER}"

type ${type} = splitbrainrpc.${type}
`;
}
