import { ArgumentError } from '../../../checker/criteria.ts';
import { type CheckSettings, refuseOptions } from '../../../checker/formats/files/options.ts';
import { requireRoomForPage } from '../../base/page-file.ts';
import { findRunFolder } from './check-files.ts';

/** Whether several files are one history may show only when they are read. */
export const ONE_HISTORY = 'shows one history; check each of these alone';

/** The flags that ask for a page. */
interface PageFlags {
  readonly report?: string | undefined;
  readonly open: boolean;
}

/** The flag with which the user asked for a page, if any. */
export function findPageFlag({ report, open }: PageFlags): string | null {
  if (report !== undefined) return '--report';
  return open ? '--open' : null;
}

/**
 * Decides what the flags of `check` allow, before any history is read or any file is written.
 *
 * @throws ArgumentError if flags contradict each other, or cannot apply to the folder of a run
 * @throws UsageError if the page would replace something else
 */
export async function refuseConflicts(
  paths: readonly string[],
  settings: CheckSettings,
  page: PageFlags,
): Promise<void> {
  const { stream, merge, reading } = settings;
  const runs = paths.filter((path) => findRunFolder(path) !== null);
  const areAllRuns = runs.length === paths.length;
  const areSeveral = new Set(paths).size > 1;
  if (page.report !== undefined) {
    requireRoomForPage(
      page.report,
      '--report takes the name of the page, as in: --report page.html',
    );
  }
  const flag = findPageFlag(page);
  if (flag !== null) {
    refuseIf(stream && !areAllRuns, `${flag} needs the whole history; leave out --stream`);
    refuseIf(areSeveral && (runs.length > 0 || merge === false), `${flag} ${ONE_HISTORY}`);
  }
  refuseIf(
    reading !== undefined && areAllRuns,
    '--fields is for the histories of other programs; leave it out',
  );
  refuseIf(
    merge && areSeveral && runs.length > 0,
    `${runs[0]} is a run, which is judged alone and as a whole; leave out --merge`,
  );
  refuseIf(merge && areSeveral && stream, '--merge reads whole files; leave out --stream');
  await refuseOptions({ ...settings, stream: stream === true && !areAllRuns });
}

function refuseIf(isRefused: boolean | undefined, message: string): void {
  if (isRefused) throw new ArgumentError(message);
}
