import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { CHECK_COMMAND } from '../file-format-error.ts';

/** The file name that stands for standard input, both as an argument and in messages. */
export const STANDARD_INPUT = 'standard input';

const DECODERS: readonly (readonly [beginning: string, program: string])[] = [
  ['\x1f\x8b', 'gzip -dc'],
  ['\x28\xb5\x2f\xfd', 'zstd -dc'],
  ['PK\x03\x04', 'unzip -p'],
  ['\xff\xfe\0\0', 'iconv -f UTF-32 -t UTF-8'],
  ['\0\0\xfe\xff', 'iconv -f UTF-32 -t UTF-8'],
  ['\xff\xfe', 'iconv -f UTF-16 -t UTF-8'],
  ['\xfe\xff', 'iconv -f UTF-16 -t UTF-8'],
];

export function isRegularFile(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isFile() === true;
}

export function formatConverter(program: string, file: string): string {
  const asText = findDecoder(file);
  return asText === null
    ? appendArgument(program, file)
    : `${appendArgument(asText, file)} | ${program}`;
}

export function formatExtraction(program: string, file: string): string {
  return `mkdir unpacked && ${appendArgument(program, file)} && ${CHECK_COMMAND} unpacked`;
}

export function appendArgument(program: string, file: string): string {
  if (file === STANDARD_INPUT) return program;
  const isPlain = /^[\w@%+=:,./-]+$/.test(file);
  return `${program} ${isPlain ? file : `'${file.replaceAll("'", "'\\''")}'`}`;
}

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
