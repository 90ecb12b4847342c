import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../base/package-folder.ts';

/**
 * Reads a script or style sheet that `npm run build` built from `browser/` or `style/`. It
 * is always in `dist/`, even if a test runs this file from the sources.
 *
 * @param path for example `browser/report.js`
 */
export function asset(path: string): string {
  return readFileSync(join(packageFolder(), 'dist/src/report', path), 'utf8');
}
