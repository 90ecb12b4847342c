import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { UsageError } from '../errors.ts';
import { MAX_FILE_MIB } from './limits.ts';

/**
 * Reads a text file as editors save it: in UTF-8, or in UTF-16 with a byte order mark. All lines end with `\n`.
 *
 * @throws UsageError if the file cannot be read, is too large, or has another encoding
 */
export function readText(path: string): string {
  const bytes = readBytes(path);
  const encoding = encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  const fix = 'Save the file as UTF-8.';
  if (text.includes('\0')) {
    throw new UsageError(
      `${path} is in UTF-16 without a byte order mark, or is not a text file. ${fix}`,
    );
  }
  if (encoding === 'utf-8' && !isUtf8(bytes)) {
    const line = text.slice(0, text.indexOf('\uFFFD')).split(/\r\n?|\n/).length;
    throw new UsageError(
      `${path}:${line}: this is not UTF-8, but probably Latin-1 (Windows-1252). ${fix}`,
    );
  }
  return text.replaceAll(/\r\n?/g, '\n');
}

function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

function readBytes(path: string): Uint8Array {
  try {
    if (statSync(path).size <= MAX_FILE_MIB * 2 ** 20) return readFileSync(path);
  } catch (error) {
    const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
    if (isFolder) throw new UsageError(`${path} is a folder, not a file.`);
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new UsageError(`${path} does not exist.`);
    throw new UsageError(`${path} cannot be read: ${code}.`);
  }
  throw new UsageError(
    `${path} has more than ${MAX_FILE_MIB} MiB, which is the limit for settings and scenarios. Is it the right file?`,
  );
}
