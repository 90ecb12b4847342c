import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { HarnessError, messageOf, UsageError } from '../base/errors.ts';
import { makeFolders } from '../run/records/folder.ts';

/** Whether `share` has written this folder. */
export function isSharedFolder(folder: string): boolean {
  try {
    return JSON.parse(readFileSync(join(folder, 'share.json'), 'utf8')).kind === 'splitbrain share';
  } catch {
    return false;
  }
}

/**
 * Fills a hidden folder, and then gives it its name, so that a killed process leaves no half of it.
 * The next call removes the hidden one.
 *
 * @throws UsageError if something else than an empty or a shared folder has that name
 * @throws HarnessError if it cannot be written
 */
export async function replaceFolder<T>(
  folder: string,
  fill: (draft: string) => Promise<T>,
): Promise<T> {
  const isFree =
    !existsSync(folder) || (statSync(folder).isDirectory() && readdirSync(folder).length === 0);
  if (!isFree && !isSharedFolder(folder)) {
    throw new UsageError(
      `${folder} exists, and is no folder of splitbrain share. Choose another one with --out.`,
    );
  }
  const work = join(dirname(folder), `.${basename(folder)}.splitbrain-draft`);
  const draft = join(work, 'new');
  try {
    rmSync(work, { recursive: true, force: true });
    makeFolders(work);
    mkdirSync(draft);
    const result = await fill(draft);
    if (existsSync(folder)) renameSync(folder, join(work, 'old'));
    renameSync(draft, folder);
    return result;
  } catch (error) {
    if (!('syscall' in Object(error))) throw error;
    throw new HarnessError(
      `cannot write ${folder}: ${messageOf(error)}. Choose another folder with --out.`,
    );
  } finally {
    if (existsSync(work)) rmSync(work, { recursive: true });
  }
}
