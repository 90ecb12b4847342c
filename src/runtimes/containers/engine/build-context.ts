import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { baseImage } from './images.ts';

const BLOCK_BYTES = 512;
const MAX_NAME_BYTES = 100;

/**
 * Packs the files of a build into a tar archive. Docker reads it from its standard input, so it
 * needs no access to our folders. Everybody can read the files, whatever the user's umask.
 *
 * @param files relative to `folder`, with slashes or backslashes
 */
export async function packContext(folder: string, files: readonly string[]): Promise<Buffer> {
  const toName = (file: string) => file.replaceAll('\\', '/');
  const folders = [...new Set(files.map(toName).flatMap(listParents))].sort();
  const blocks = folders.map((name) => makeHeader(`${name}/`, 0));
  for (const file of files) {
    const content = await readFile(join(folder, file));
    const padding = Buffer.alloc((BLOCK_BYTES - (content.length % BLOCK_BYTES)) % BLOCK_BYTES);
    blocks.push(makeHeader(toName(file), content.length), content, padding);
  }
  return Buffer.concat([...blocks, Buffer.alloc(2 * BLOCK_BYTES)]);
}

/** A tag that changes with everything that goes into an image. */
export function hashContext(context: Buffer): string {
  return createHash('sha256').update(baseImage()).update(context).digest('hex').slice(0, 12);
}

function listParents(path: string): string[] {
  const parent = posix.dirname(path);
  return parent === '.' ? [] : [parent, ...listParents(parent)];
}

/** The header of a file in the format ustar, or of a folder if the name ends with a slash. */
function makeHeader(name: string, size: number): Buffer {
  if (Buffer.byteLength(name) > MAX_NAME_BYTES) throw new RangeError(`too long for tar: ${name}`);
  const isFolder = name.endsWith('/');
  const header = Buffer.alloc(BLOCK_BYTES);
  const writeOctal = (value: number, at: number, digits: number) =>
    header.write(value.toString(8).padStart(digits, '0'), at);
  header.write(name, 0);
  writeOctal(isFolder ? 0o755 : 0o644, 100, 7);
  writeOctal(size, 124, 11);
  header.write(isFolder ? '5' : '0', 156);
  header.write('ustar\x0000', 257);
  // The checksum counts its own field as spaces.
  header.fill(' ', 148, 156);
  writeOctal(
    header.reduce((sum, byte) => sum + byte, 0),
    148,
    7,
  );
  return header;
}
