import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { execa } from 'execa';
import { ProgramError, UsageError } from '../../base/errors.ts';
import { findDefinitionIn } from '../../systems/find-definition.ts';
import { initProgram, readProgramWords } from '../../user-stores/programs/index.ts';
import { findRaft, listLabFiles, toSlashes } from './lab-files.ts';

/** The folder with the copy. It is replaced as a whole each time. */
const COPY = 'copy';
/** A file in the copy that has the path of the lab. Only a folder with this file is replaced. */
const ORIGIN = join(COPY, 'copied-from');
const PROGRAM = 'raft.wasm';

/**
 * Copies the Raft of a lab of MIT's course 6.5840 into a folder, with all that makes it a node.
 * The lab is only read. A second call renews the copy, and keeps the `splitbrain.yaml`.
 *
 * @param warn is told about the solution's changes to files of the course
 * @returns the folder of the lab's Raft
 * @throws UsageError if there is no Raft, or the folder has other files
 */
export function prepareLab(folder: string, lab: string, warn?: (warning: string) => void): string {
  const raft = findRaft(lab);
  if (!canPrepare(folder)) {
    throw new UsageError(`'${folder}' contains other files. Name a new folder, such as my-raft.`);
  }
  const copy = join(folder, COPY);
  if (!relative(copy, raft).startsWith('..')) {
    throw new UsageError(`--lab: '${lab}' is the copy. Name the lab itself.`);
  }
  const { files, warnings } = listLabFiles(raft);
  for (const warning of warnings) warn?.(warning);
  rmSync(copy, { recursive: true, force: true });
  mkdirSync(copy, { recursive: true });
  writeFileSync(join(folder, ORIGIN), `${toSlashes(relative(folder, lab))}\n`);
  writeFileSync(join(copy, '.gitignore'), '*\n');
  for (const [path, text] of files) {
    mkdirSync(dirname(join(copy, path)), { recursive: true });
    writeFileSync(join(copy, path), text);
  }
  if (findDefinitionIn(folder) === null) initProgram(folder, PROGRAM);
  return raft;
}

/** Whether a folder is new, or was prepared before. */
function canPrepare(folder: string): boolean {
  if (!existsSync(folder) || readdirSync(folder).length === 0) return true;
  if (existsSync(join(folder, COPY))) return readLabPath(folder) !== null;
  // A checkout has only the `splitbrain.yaml`.
  const words = findDefinitionIn(folder) !== null ? readProgramWords(folder) : [];
  return basename(words[0] ?? '') === PROGRAM;
}

/** The lab that a folder was prepared from, relative to the folder. Null if there is none. */
export function readLabPath(folder: string): string | null {
  const file = join(folder, ORIGIN);
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : null;
}

/**
 * Compiles a prepared lab to WebAssembly.
 *
 * @returns the path of the program
 * @throws UsageError if Go is missing, or with the errors of the compiler
 */
export async function buildLab(folder: string): Promise<string> {
  const copy = join(folder, COPY);
  const program = join(folder, PROGRAM);
  // After a failed build, a run must not test the previous version.
  rmSync(program, { force: true });
  const { failed, code, stderr } = await execa(
    'go',
    ['build', '-buildvcs=false', '-o', resolve(program), '.'],
    {
      cwd: copy,
      env: { GOOS: 'wasip1', GOARCH: 'wasm', GO111MODULE: 'on', GOWORK: 'off' },
      reject: false,
    },
  );
  if (!failed) return program;
  if (code === 'ENOENT') {
    throw new UsageError('--lab needs the go command. Install Go 1.22 or later, and try again.');
  }
  // The compiler's paths begin in the copy.
  const errors = stderr.replace(/^[./][^:\n]*(?=:\d)/gm, (path) =>
    relative('.', resolve(copy, path)),
  );
  throw new ProgramError(`Go cannot compile the lab. Fix this, and try again:\n${errors}`);
}
