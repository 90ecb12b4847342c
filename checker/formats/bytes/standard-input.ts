import { closeSync, openSync, readSync, statSync } from 'node:fs';

/** Pass this as the file name to read standard input. Messages show it too. */
export const STANDARD_INPUT = 'standard input';

/** Files that are read here, but by few other programs: how they begin, as Latin-1, and what makes text of them. */
const PROGRAMS: readonly (readonly [beginning: string, program: string])[] = [
  ['\x1f\x8b', 'gzip -dc'],
  ['\x28\xb5\x2f\xfd', 'zstd -dc'],
  ['PK\x03\x04', 'unzip -p'],
  ['\xff\xfe\0\0', 'iconv -f UTF-32 -t UTF-8'],
  ['\0\0\xfe\xff', 'iconv -f UTF-32 -t UTF-8'],
  ['\xff\xfe', 'iconv -f UTF-16 -t UTF-8'],
  ['\xfe\xff', 'iconv -f UTF-16 -t UTF-8'],
];

/** False for standard input and other pipes, which can be read only once. */
export function isRegularFile(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isFile() === true;
}

/** The command line that checks what a program makes of a file. */
export function pipedThrough(program: string, file: string): string {
  const asText = textProgramFor(file);
  return asText === null ? withFile(program, file) : `${withFile(asText, file)} | ${program}`;
}

/** The command line that checks what a program unpacks from an archive into the folder `unpacked`. */
export function unpackedWith(program: string, file: string): string {
  return `mkdir unpacked && ${withFile(program, file)} && npx splitbrain check unpacked`;
}

/** A program with the file's name, as a shell needs it. */
export function withFile(program: string, file: string): string {
  if (file === STANDARD_INPUT) return program;
  const isPlain = /^[\w@%+=:,./-]+$/.test(file);
  return `${program} ${isPlain ? file : `'${file.replaceAll("'", "'\\''")}'`}`;
}

/** The program that prints a file as UTF-8; null if it is such text already. */
function textProgramFor(file: string): string | null {
  if (!isRegularFile(file)) return null;
  const beginning = Buffer.alloc(4);
  const opened = openSync(file, 'r');
  try {
    readSync(opened, beginning);
  } finally {
    closeSync(opened);
  }
  const text = beginning.toString('latin1');
  return PROGRAMS.find(([magic]) => text.startsWith(magic))?.[1] ?? null;
}
