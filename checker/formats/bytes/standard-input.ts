import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { quote } from 'shlex';
import { CHECK_COMMAND } from '../file-format-error.ts';

/** The file name that stands for standard input, both as an argument and in messages. */
export const STANDARD_INPUT = 'standard input';

/** Pairs the magic bytes of a file type with the command that converts it to UTF-8 text. */
const DECODERS: readonly (readonly [beginning: string, program: string])[] = [
  ['\x1f\x8b', 'gzip -dc'],
  ['\x28\xb5\x2f\xfd', 'zstd -dc'],
  ['PK\x03\x04', 'unzip -p'],
  ['\xff\xfe', 'iconv -f UTF-16 -t UTF-8'],
  ['\xfe\xff', 'iconv -f UTF-16 -t UTF-8'],
];

/** Whether `file` is a file on disk. Unlike a pipe, such a file can be read more than once. */
export function isRegularFile(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isFile() === true;
}

/**
 * Returns a shell command that runs `program` on the file's text. For a compressed file, this may
 * be `gzip -dc FILE | program`.
 */
export function formatConverter(program: string, file: string): string {
  const asText = findDecoder(file);
  return asText === null
    ? appendArgument(program, file)
    : `${appendArgument(asText, file)} | ${program}`;
}

/** Returns a shell command that extracts an archive into the folder `unpacked` and checks it. */
export function formatExtraction(program: string, file: string): string {
  return `mkdir unpacked && ${appendArgument(program, file)} && ${CHECK_COMMAND} unpacked`;
}

/** Appends a shell-quoted argument to a command. Appends nothing for standard input. */
export function appendArgument(program: string, file: string): string {
  return file === STANDARD_INPUT ? program : `${program} ${quote(file)}`;
}

/** Returns the command that prints the file as UTF-8, or null if it needs no decoding. */
function findDecoder(file: string): string | null {
  if (!isRegularFile(file)) return null;
  const beginning = Buffer.alloc(4);
  const opened = openSync(file, 'r');
  try {
    readSync(opened, beginning);
  } finally {
    closeSync(opened);
  }
  const text = beginning.toString('latin1');
  return DECODERS.find(([magic]) => text.startsWith(magic))?.[1] ?? null;
}
