import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { shellWord } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { readProgramWords } from '../../systems/maelstrom/index.ts';
import { readLabPath } from './init-lab.ts';
import { toSlashes } from './lab-files.ts';

/**
 * The command that builds the program of a store after a checkout. Null if there is nothing to
 * build.
 * @param project the folder in which the command will run
 * @param store the folder with the `splitbrain.yaml`, relative to the project
 * @param root the root of the repository
 */
export function findBuild(project: string, store: string, root: string): string | null {
  const folder = resolve(project, store);
  const toWord = (path: string) => {
    if (relative(root, path).startsWith('..')) {
      throw new UsageError(
        `${path} is not in this repository, so GitHub cannot build it. Move it here, or say how to get it with --build.`,
      );
    }
    return shellWord(toSlashes(relative(project, path)) || '.');
  };
  const lab = readLabPath(folder);
  if (lab !== null) {
    return `npx splitbrain init ${toWord(folder)} --lab ${toWord(resolve(folder, lab))}`;
  }
  const program = readProgramWords(folder)
    .filter((word, i) => isBuilt(word, i === 0, folder))
    .map((word) => resolve(folder, word))
    .at(0);
  if (program === undefined) return null;
  const command = findGoBuild(program, toWord) ?? findCargoBuild(program, toWord);
  if (command !== null || askGit(folder, 'ls-files', '--error-unmatch', program)) return command;
  throw new UsageError(
    `${relative(project, program)} is not in Git, so GitHub has to build it before the night. Say how, as in: --build 'make'`,
  );
}

/** Whether a word of a node's command is a file that a compiler writes. */
function isBuilt(word: string, isFirst: boolean, folder: string): boolean {
  // An absolute path names a program of the machine, such as /usr/bin/python3.
  if (word.startsWith('/') || word.startsWith('-')) return false;
  if (word.endsWith('.wasm')) return true;
  const path = resolve(folder, word);
  if (!existsSync(path)) return isFirst && word.includes('/');
  const isBinary = isFirst && word.includes('/') && readFileSync(path).includes(0);
  return isBinary || askGit(folder, 'check-ignore', '--quiet', path);
}

function findGoBuild(program: string, toWord: (path: string) => string): string | null {
  const folder = dirname(program);
  const isMain = (name: string) => {
    return (
      name.endsWith('.go') && /^package main\b/m.test(readFileSync(join(folder, name), 'utf8'))
    );
  };
  if (!existsSync(folder) || !readdirSync(folder).some(isMain)) return null;
  const target = program.endsWith('.wasm') ? 'GOOS=wasip1 GOARCH=wasm ' : '';
  return `${target}go build -C ${toWord(folder)} -o ${shellWord(basename(program))} .`;
}

function findCargoBuild(program: string, toWord: (path: string) => string): string | null {
  const [, crate, target, profile] =
    /^(.*)\/target\/(?:([^/]+)\/)?(debug|release)\/[^/]+$/.exec(toSlashes(program)) ?? [];
  const manifest = join(crate ?? '', 'Cargo.toml');
  if (crate === undefined || !existsSync(manifest)) return null;
  const build = `cargo build --manifest-path ${toWord(manifest)}${profile === 'release' ? ' --release' : ''}`;
  if (target === undefined) return build;
  return `rustup target add ${shellWord(target)} && ${build} --target ${shellWord(target)}`;
}

function askGit(cwd: string, ...args: readonly string[]): boolean {
  return spawnSync('git', args, { cwd, stdio: 'ignore' }).status === 0;
}
