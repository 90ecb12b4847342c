import { createConversionError } from '../file-format-error.ts';
import { pipedThrough, unpackedWith, withFile } from './standard-input.ts';

/** Kinds of files that are not read here: what they are, how they begin as Latin-1, and what unpacks them. */
const COMPRESSED = [
  ['compressed with xz', '\xfd7zXZ\0', 'xz -dc'],
  ['compressed with lzma', ']\0\0', 'xz -dc'],
  ['compressed with bzip2', 'BZh', 'bzip2 -dc'],
  ['compressed with lz4', '\x04"M\x18', 'lz4 -dc'],
  ['a 7z archive', "7z\xbc\xaf'\x1c", '7z x -so'],
] as const;

/**
 * Refuses files that need another program, with its command.
 *
 * @throws Error if it is such a file
 */
export function refuseKnown(beginning: Buffer, file: string): void {
  const text = beginning.toString('latin1', 0, 512);
  if (file.endsWith('.fressian') || text.startsWith('JEPSEN')) {
    throw new Error('it is a Jepsen binary file; use history.edn from the same folder');
  }
  if (text.startsWith('SQLite format 3')) {
    const command = withFile('sqlite3 -json', file);
    throw new Error(`it is a database of SQLite; write its table as JSON: ${command} 'SELECT …'`);
  }
  if (text.startsWith('ustar', 257)) {
    throw new Error(`it is a tar archive; unpack it: ${unpackedWith('tar -C unpacked -xf', file)}`);
  }
  const [what, , program] = COMPRESSED.find(([, magic]) => text.startsWith(magic)) ?? [];
  if (program === undefined) return;
  const advice = `cannot be read: it is ${what}; unpack it`;
  throw createConversionError(
    { file, line: null },
    { advice, converter: pipedThrough(program, file) },
  );
}
