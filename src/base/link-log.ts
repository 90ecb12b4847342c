import { constants, copyFileSync, existsSync, linkSync, symlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isFileName } from './network.ts';

/**
 * Gives a log such as `nodes/5.log` the name of its node as a second name. A hard link comes first,
 * because it survives any way of copying a folder. Never replaces a file, and never throws.
 *
 * @param isComplete whether a copy will do if the file system has no links
 */
export function linkLog(file: string, name: string, isComplete: boolean): void {
  const named = join(dirname(file), `${name}.log`);
  if (!isFileName(name) || !existsSync(file)) return;
  const ways = [
    () => linkSync(file, named),
    () => symlinkSync(basename(file), named),
    ...(isComplete ? [() => copyFileSync(file, named, constants.COPYFILE_EXCL)] : []),
  ];
  for (const way of ways) {
    if (existsSync(named)) return;
    try {
      way();
    } catch {
      // The log still has its number.
    }
  }
}
