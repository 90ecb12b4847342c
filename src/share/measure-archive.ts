import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';
import { createGzip } from 'node:zlib';

/** The most that GitHub takes as an attachment. */
const MAX_ARCHIVE_BYTES = 25e6;
/** An archive also has a header for each file. */
const HEADER_BYTES = 512;

/**
 * Warns if the archive of a folder would be too large for an issue, and names the files to send
 * apart.
 *
 * @param names all its files
 */
export async function warnOfSize(
  folder: string,
  names: readonly string[],
): Promise<readonly string[]> {
  const add = (sizes: readonly number[]) =>
    sizes.reduce((sum, size) => sum + size + HEADER_BYTES, 0);
  if (add(names.map((name) => statSync(join(folder, name)).size)) <= MAX_ARCHIVE_BYTES) return [];
  const files: { name: string; bytes: number }[] = [];
  for (const name of names) files.push({ name, bytes: await measurePacked(join(folder, name)) });
  const measure = () => add(files.map(({ bytes }) => bytes));
  const total = measure();
  const largest: string[] = [];
  files.sort((a, b) => a.bytes - b.bytes);
  while (measure() > MAX_ARCHIVE_BYTES) largest.push(files.pop()?.name ?? '');
  if (largest.length === 0) return [];
  return [
    `An archive of this folder is about ${Math.ceil(total / 1e6)} MB, but GitHub accepts only ${MAX_ARCHIVE_BYTES / 1e6} MB. It fits without these files, which you can send separately: ${largest.join(', ')}`,
  ];
}

async function measurePacked(file: string): Promise<number> {
  let bytes = 0;
  for await (const chunk of createReadStream(file).pipe(createGzip())) bytes += chunk.length;
  return bytes;
}
