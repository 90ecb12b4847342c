/** Where the copy of a lab has `examples/raft-go/rpc`. */
export const RPC_FOLDER = 'splitbrain/rpc';

/** The Go files that take the place of whole packages of the course, by the package's folder. */
export const REPLACEMENTS: ReadonlyMap<string, (module: string) => string> = new Map([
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

/** Replaces `persister.go`, which is in the package of the Raft before 2025. */
export function formatPersister(module: string, original: string): string {
  const [, name = 'raft'] = /^package (\w+)/m.exec(original) ?? [];
  return (
    formatAlias(name, module, 'Persister') + (/^func clone\(/m.test(original) ? NEVER_NIL : '')
  );
}

/** Some solutions read the private fields of the persister, which ours does not have. */
export function replacePersisterFields(text: string): string {
  return text
    .replace(/\.persister\.raftstate\b/g, '.persister.ReadRaftState()')
    .replace(/\.persister\.snapshot\b/g, '.persister.ReadSnapshot()');
}

export function formatMain(module: string, raft: string): string {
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
