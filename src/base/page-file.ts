import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { UsageError } from './errors.ts';

const SAMPLE_BYTES = 1024;
/** How an HTML document begins. `\s` includes the byte order mark. */
const HTML_START = /^\s*(?:<!--[^>]*>\s*)*<(?:!doctype html|html)\b/i;

/**
 * Keeps a page from replacing anything but a page. An empty file has nothing to lose, and neither
 * has a device or a pipe.
 *
 * @param fix what the user can do instead, as a sentence
 * @throws UsageError if the path is that of a folder, or of a file that is not HTML
 */
export function requireRoomForPage(path: string, fix: string): void {
  const content = describeContent(path);
  if (content !== null)
    throw new UsageError(`${path} ${content}, so it will not be overwritten. ${fix}`);
}

function describeContent(path: string): string | null {
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) return 'is a folder';
    if (!stats.isFile() || stats.size === 0) return null;
    return HTML_START.test(readStart(path)) ? null : 'exists and is not an HTML page';
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    // If the path leads nowhere, there is no file, or writing will say what is wrong.
    return syscall === 'stat' ? null : `cannot be read (${code})`;
  }
}

function readStart(path: string): string {
  const descriptor = openSync(path, 'r');
  try {
    const bytes = Buffer.alloc(SAMPLE_BYTES);
    return bytes.toString('utf8', 0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}
