import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { FailureRow, NightPage } from '../report/night/night-page-data.ts';
import { renderFailure } from '../report/night/render-night.ts';
import { writeWhole } from '../run/records/folder.ts';
import { failureKey } from './failures.ts';

/**
 * Gives each failure a page. Most have the report of a run. But a run may have failed before it recorded anything, and the
 * reports of earlier nights may have been deleted.
 *
 * @param folder that of the night
 */
export function writeMissingReports(folder: string, page: NightPage): NightPage {
  const complete = (failure: FailureRow): FailureRow => {
    if (failure.href !== null && existsSync(join(folder, failure.href))) return failure;
    const hash = createHash('sha256').update(failureKey(failure)).digest('hex');
    const href = `failure-${hash.slice(0, 8)}.html`;
    writeWhole(join(folder, href), renderFailure(page.system, failure));
    return { ...failure, href };
  };
  return { ...page, failures: page.failures.map(complete) };
}
