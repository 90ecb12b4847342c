import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isRunning, thisProcess } from './process-identity.ts';

const OWNER_FILE = 'owner.json';

/**
 * Gives some work a folder that no other process or call has, and removes it afterwards. It also
 * removes the folders that killed processes have left under the same name.
 *
 * @param start the path of the folder, without its random end
 */
export async function withWorkFolder<T>(
  start: string,
  work: (folder: string) => Promise<T>,
): Promise<T> {
  const prefix = `${start}-`;
  const others = readdirSync(dirname(prefix))
    .filter((name) => name.startsWith(basename(prefix)))
    .map((name) => join(dirname(prefix), name));
  for (const other of others.filter(isAbandoned)) rmSync(other, { recursive: true, force: true });
  const folder = mkdtempSync(prefix);
  try {
    writeFileSync(join(folder, OWNER_FILE), JSON.stringify(thisProcess()));
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function isAbandoned(folder: string): boolean {
  try {
    return isRunning(JSON.parse(readFileSync(join(folder, OWNER_FILE), 'utf8'))) === false;
  } catch {
    // Its owner may be just about to write the file.
    return false;
  }
}
