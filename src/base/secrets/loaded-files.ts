/** Finds the secrets in the files of variables that a command may load. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { splitWords } from '../command-line.ts';
import { isProgram } from './program-text.ts';
import type { Secret } from './secret.ts';
import { listVariableSecrets } from './variables.ts';

const MAX_FILE_BYTES = 256 * 1024;
/** Libraries such as dotenv load these by themselves. A template has no real values. */
const ENV_FILE = /^\.env(\.(?!example|sample|template)|$)|.\.env$/;
/** What separates a path from the flag, the code or the shell's syntax around it. */
const SEPARATOR = /[\s=,;&|<>()'"`]+/;

/**
 * The values that are labelled as secrets in the files that a command names, and in each file such
 * as `.env` that lies in its folder, lies beside one of those files, or is named in one.
 *
 * @param folder in which the command runs
 */
export function findLoadedSecrets(command: string, folder: string): readonly Secret[] {
  const words = splitWords(command).flatMap((word) => [
    word,
    word.replace(/^.*?=/, ''),
    ...word.split(SEPARATOR),
  ]);
  const named = readFiles(words.map((word) => resolve(folder, word)));
  const folders = [...new Set([folder, ...[...named.keys()].map(dirname)])];
  const mentioned = [...named.values()].flatMap((text) => text.split(SEPARATOR));
  const loaded = folders.flatMap((one) =>
    [...listNames(one), ...mentioned]
      .filter((name) => ENV_FILE.test(basename(name)))
      .map((name) => join(one, name)),
  );
  return [...named, ...readFiles(loaded)]
    .filter(([path, text]) => !isProgram(path) && !text.startsWith('#!'))
    .flatMap(([, text]) => listVariableSecrets(parseEnv(text)));
}

/** The contents of those paths that are small text files. */
function readFiles(paths: readonly string[]): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const path of new Set(paths)) {
    try {
      const stats = statSync(path);
      if (!stats.isFile()) continue;
      const text = stats.size <= MAX_FILE_BYTES ? readFileSync(path, 'utf8') : '';
      files.set(path, text.includes('\0') ? '' : text);
    } catch {
      // Most words of a command are no paths.
    }
  }
  return files;
}

function listNames(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
