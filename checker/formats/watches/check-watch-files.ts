import { basename, resolve } from 'node:path';
import type { Paired } from '../../core/history/paired.ts';
import { listAccesses } from '../../other-criteria/watches/accesses.ts';
import {
  checkWatches,
  describeWatches,
  type WatchResult,
} from '../../other-criteria/watches/check-watches.ts';
import { FileFormatError } from '../file-format-error.ts';
import type { FilePart } from '../file-part.ts';
import { findHistory } from '../files/find-history.ts';
import type { CheckSettings } from '../files/options.ts';
import type { CheckedHistory } from '../files/result.ts';
import type { ReadingNotes } from '../reading/notes.ts';
import { ETCD } from '../records/json/etcd-model.ts';
import { readEtcdAccesses, readEtcdWatches } from './etcd-watches.ts';
import { readWatches } from './read-watches.ts';

/** The models in which a key holds the value that was last written. */
const MODELS = ['register', 'cas-register', 'kv', ETCD];
const SILENCE_UNCHECKED =
  'not checked: whether a watch fell silent and missed the last changes; only a run waits for late events';
const ETCD_UNCHECKED = 'not checked: IsCreate and PrevValue in the events of watches';

/** The files with watches, and the folder to whose history they belong. */
interface WatchFiles {
  readonly folder: string;
  readonly files: readonly [string, ...string[]];
  readonly isEtcd: boolean;
}

/** The result, or why there is none, and the fields of the files that were not used. */
interface Outcome {
  readonly watches: WatchResult | string;
  readonly unused?: readonly string[];
}

/**
 * Checks watches against a history that has been read.
 *
 * @throws FileFormatError if `watches.jsonl` is malformed
 */
export async function checkWatchFiles(
  found: WatchFiles,
  checked: CheckedHistory,
  parts: readonly FilePart[],
  settings: CheckSettings,
): Promise<{ readonly watches?: WatchResult } & Pick<ReadingNotes, 'remarks' | 'unused'>> {
  const { history } = checked;
  const check = found.isEtcd ? checkEtcdFiles : checkOwnFile;
  const obstacle = history && findObstacle(found, checked, parts, settings);
  const outcome =
    history === null || obstacle !== null
      ? { watches: obstacle ?? 'they need the whole history; leave out --stream' }
      : await check(found, history, parts, settings);
  const { watches, unused: names = [] }: Outcome = outcome;
  const file = basename(found.files[0]);
  const unused = names.map((name) => `${name} in ${file}`);
  if (typeof watches === 'string')
    return { unused, remarks: [`not checked: the watches in ${file}, because ${watches}`] };
  if (watches.watches === 0)
    return { unused, remarks: found.isEtcd ? [] : [`no watch in ${file} became ready`] };
  const remarks = [
    describeWatches(watches),
    ...(found.isEtcd ? [ETCD_UNCHECKED] : []),
    ...(watches.wrong ? [] : [SILENCE_UNCHECKED]),
  ];
  return { watches, unused, remarks };
}

function findObstacle(
  { folder }: WatchFiles,
  { result, history }: CheckedHistory,
  parts: readonly FilePart[],
  settings: CheckSettings,
): string | null {
  const { initialValue, initialValues, isInitialUnknown } = settings;
  if (!hasAllFiles(folder, parts)) return `they need all histories in ${folder} as one`;
  if (!MODELS.includes(result.model) || 'consistency' in result)
    return `they need linearizability, with one of the models ${MODELS.join(', ')}`;
  if (result.verdict !== 'valid') return 'the history is not known to be linearizable';
  if (history?.clock !== 'time') return 'the history has no times';
  const isEmpty = (initialValue ?? initialValues ?? null) === null && !isInitialUnknown;
  return isEmpty ? null : 'the store was not empty when the test began';
}

/** Without the file of one client, the events of its writes would look made up. */
function hasAllFiles(folder: string, parts: readonly FilePart[]): boolean {
  const read = new Set(parts.map(({ file }) => resolve(file)));
  try {
    return findHistory(folder).every((file) => read.has(resolve(file)));
  } catch {
    return false;
  }
}

async function checkOwnFile(
  { files: [file] }: WatchFiles,
  history: Paired,
  parts: readonly FilePart[],
  settings: CheckSettings,
): Promise<Outcome> {
  const accesses = listAccesses(history);
  if (typeof accesses === 'string')
    return { watches: `no event can be matched with '${accesses}'` };
  // The times of several files count from the start of the earliest.
  const { conventions } = parts.reduce((a, b) => (b.origin < a.origin ? b : a));
  const { records, unused } = await readWatches(file, settings, conventions);
  return { watches: checkWatches(accesses, records), unused };
}

/**
 * The form of these files changes between releases, so an unknown one does not stop the check of
 * the history.
 */
async function checkEtcdFiles(
  { files }: WatchFiles,
  history: Paired,
  parts: readonly FilePart[],
  { beforeParse }: CheckSettings,
): Promise<Outcome> {
  try {
    const accesses = await readEtcdAccesses(
      parts.map(({ file }) => file),
      history,
    );
    return { watches: checkWatches(accesses, await readEtcdWatches(files, beforeParse)) };
  } catch (error) {
    if (error instanceof FileFormatError) return { watches: `${error.file} ${error.problem}` };
    throw error;
  }
}
