import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { HarnessError, messageOf, UsageError } from '../base/errors.ts';
import { withWorkFolder } from '../base/work-folder.ts';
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
 * An earlier folder is moved aside, because the user may have edited it.
 *
 * @returns the result of `fill`, and where the earlier folder is now; null if there was none
 * @throws UsageError if something else than an empty or a shared folder has that name
 * @throws HarnessError if it cannot be written
 */
export async function replaceFolder<T>(
  folder: string,
  fill: (draft: string) => Promise<T>,
): Promise<{ readonly result: T; readonly earlier: string | null }> {
  const isFree =
    !existsSync(folder) || (statSync(folder).isDirectory() && readdirSync(folder).length === 0);
  if (!isFree && !isSharedFolder(folder)) {
    throw new UsageError(
      `${folder} already exists and was not created by splitbrain share. Choose another one with --out.`,
    );
  }
  const hidden = join(dirname(folder), `.${basename(folder)}.splitbrain-draft`);
  try {
    makeFolders(dirname(folder));
    return await withWorkFolder(hidden, async (work) => {
      const draft = join(work, 'new');
      mkdirSync(draft);
      const result = await fill(draft);
      const earlier = isSharedFolder(folder) ? moveAside(folder) : null;
      if (existsSync(folder)) rmdirSync(folder);
      renameSync(draft, folder);
      return { result, earlier };
    });
  } catch (error) {
    if (!('syscall' in Object(error))) throw error;
    throw new HarnessError(
      `cannot write ${folder}: ${messageOf(error)}. Choose another folder with --out.`,
    );
  }
}

function moveAside(folder: string): string {
  let aside = `${folder}.earlier`;
  for (let copy = 2; existsSync(aside); copy++) aside = `${folder}.earlier-${copy}`;
  renameSync(folder, aside);
  return aside;
}
