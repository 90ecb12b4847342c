/** The package of ours that has the network and the disk, under a name that no solution uses. */
export const RPC_NAME = 'splitbrainrpc';
/** The function that loads a solution's own persister from the disk. */
export const OPEN = 'SplitbrainOpen';

/**
 * The effect of each function that the course has put into `persister.go` in some year, as
 * `summarize` writes it. Null if no Raft depends on it.
 */
const EFFECTS: Readonly<Record<string, string | null>> = {
  Save: 'state=$0 snapshot=$1',
  SaveStateAndSnapshot: 'state=$0 snapshot=$1',
  SaveRaftState: 'state=$0',
  SaveSnapshot: 'snapshot=$0',
  ReadRaftState: 'return state',
  ReadSnapshot: 'return snapshot',
  RaftStateSize: 'return len(state)',
  SnapshotSize: 'return len(snapshot)',
  MakePersister: null,
  Copy: null,
  Checkpoint: null,
  clone: null,
};

const STRUCT = /^type Persister struct\s*\{([^}]*)\}/m;
/** The receiver, the name, the parameters and the body. It relies on the layout of gofmt. */
const FUNCTION =
  /^func (?:\(([^)]*)\)\s*)?(\w+)\(([^)]*)\)[^{\n]*\{(.*(?=\}[ \t\r]*$)|[\s\S]*?^(?=\}))/gm;
const METHOD = /^func \((\w+) \*Persister\).*?\)[^{\n]*\{(?!\})/gm;
const WITHOUT_EFFECT = /^(defer )?[\w.]+\.R?(Lock|Unlock)\(\)$|^(DPrintf|(fmt|log)\.Print\w*)\(/;

/** What a solution has done to the course's persister. */
export interface PersisterChanges {
  /** The functions that are new, or have another effect. */
  readonly functions: readonly string[];
  /** The names of the state and the snapshot. Null if it has other data, which we cannot save. */
  readonly fields: readonly [state: string, snapshot: string] | null;
}

export function hasPersister(text: string): boolean {
  return /^type Persister struct/m.test(text);
}

/** Go source without its comments. */
export function stripComments(text: string): string {
  return text.replace(/("(?:\\.|[^"\\\n])*")|\/\/.*|\/\*[\s\S]*?\*\//g, '$1');
}

/**
 * Compares a persister with that of the course. Comments, names, locks and logging do not count.
 */
export function findChanges(source: string): PersisterChanges {
  const text = stripComments(source);
  const declarations = (STRUCT.exec(text)?.[1] ?? '')
    .split(/[\n;]/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !/(^|\s)sync\.(RW)?Mutex$/.test(line));
  const names = declarations.flatMap(
    (line) => /^(.*?)\s+\[\]byte$/.exec(line)?.[1]?.split(/,\s*/) ?? [],
  );
  const [state = '', snapshot = ''] = names.toSorted(
    (a, b) => Number(/snap/i.test(a)) - Number(/snap/i.test(b)),
  );
  const functions = [...text.matchAll(FUNCTION)].flatMap(
    ([, , name = '', parameters = '', body = '']) => {
      const effect = EFFECTS[name];
      return effect === null || effect === summarize(body, parameters, [state, snapshot])
        ? []
        : name;
    },
  );
  const hasOnlyBytes = names.length === 2 && declarations.every((line) => line.endsWith('[]byte'));
  const usesFiles = /"(os|io\/ioutil)"/.test(text);
  return { functions, fields: hasOnlyBytes && !usesFiles ? [state, snapshot] : null };
}

function summarize(body: string, parameters: string, fields: readonly string[]): string {
  const names = parameters.split(',').map((parameter) => parameter.trim().split(/\s/)[0]);
  return body
    .split(/[\n;]/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !WITHOUT_EFFECT.test(line))
    .map((line) =>
      line
        .replace(/\bclone\(([\w.]+)\)/, '$1')
        .replace(/\s*=\s*(\w+)$/, (_, name: string) => `=$${names.indexOf(name)}`)
        .replace(
          /\w+\.(\w+)/,
          (all, name: string) => ['state', 'snapshot'][fields.indexOf(name)] ?? all,
        ),
    )
    .join(' ');
}

/**
 * Makes each method of a solution's own persister save its data before it returns. No line moves.
 */
export function addSaves(text: string): string {
  return text.replace(METHOD, '$& defer $1.splitbrainSave();');
}

/** The rest of a Go file that connects a solution's own persister to the disk. */
export function formatDisk([state, snapshot]: readonly [string, string]): string {
  return `
var splitbrainDisk *${RPC_NAME}.Persister
var splitbrainOpened *Persister

func ${OPEN}(disk *${RPC_NAME}.Persister) *Persister {
	splitbrainDisk = disk
	splitbrainOpened = &Persister{${state}: disk.ReadRaftState(), ${snapshot}: disk.ReadSnapshot()}
	return splitbrainOpened
}

// It needs no lock, because WebAssembly switches goroutines only when one blocks.
func (p *Persister) splitbrainSave() {
	if p == splitbrainOpened {
		splitbrainDisk.Save(p.${state}, p.${snapshot})
	}
}
`;
}
