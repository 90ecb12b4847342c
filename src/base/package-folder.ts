import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The fields of a `package.json` that we read. */
interface PackageFile {
  readonly name?: string;
  readonly version?: string;
}

/** The folder of this package, whether it runs from the sources or from `dist/`. */
export function packageFolder(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (packageFileIn(folder)?.name !== 'splitbrain') {
    const parent = dirname(folder);
    if (parent === folder)
      throw new Error("splitbrain's package.json was not found above its code");
    folder = parent;
  }
  return folder;
}

/** This package's version. */
export function packageVersion(): string {
  return packageFileIn(packageFolder())?.version ?? 'unknown';
}

function packageFileIn(folder: string): PackageFile | null {
  try {
    return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as PackageFile;
  } catch {
    return null;
  }
}
