import { linkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isFileName } from './network.ts';

/**
 * Gives a log such as `nodes/5.log` the name of its node as a second name. It makes a hard link,
 * which survives any way of copying a folder. Never replaces a file, and never throws.
 */
export function linkLog(file: string, name: string): void {
  if (!isFileName(name)) return;
  try {
    linkSync(file, join(dirname(file), `${name}.log`));
  } catch {
    // The name is taken, or the file system has no links. The log still has its number.
  }
}
