import { basename, resolve } from 'node:path';
import type { Paired } from '../../history/paired.ts';
import { listAccesses } from '../../watches/accesses.ts';
import { checkWatches, describeWatches, type WatchResult } from '../../watches/check-watches.ts';
import { FileFormatError } from '../file-format-error.ts';
import type { FilePart } from '../file-part.ts';
import { findHistory } from '../files/find-history.ts';
import type { CheckSettings } from '../files/options.ts';
import type { CheckedHistory } from '../files/result.ts';
import { ETCD } from '../records/json/etcd-model.ts';
import { readEtcdAccesses, readEtcdWatches } from './etcd-watches.ts';
import { readWatches } from './read-watches.ts';

/** The models in which a key holds the value that was last written. */
const MODELS = ['register', 'cas-register', 'kv', ETCD];
const ETCD_UNCHECKED = 'not checked: IsCreate and PrevValue in the events of watches';

/** The files with watches, and the folder to whose history they belong. */
interface WatchFiles {
  readonly folder: string;
  readonly files: readonly [string, ...string[]];
  readonly isEtcd: boolean;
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
): Promise<{ readonly watches?: WatchResult; readonly remarks: readonly string[] }> {
  const { history } = checked;
  const check = found.isEtcd ? checkEtcdFiles : checkOwnFile;
  const watches =
    history === null
      ? 'they need the whole history; leave out --stream'
      : (findObstacle(found, checked, parts, settings) ??
        (await check(found, history, parts, settings)));
  if (typeof watches === 'string')
    return {
      remarks: [`not checked: the watches in ${basename(found.files[0])}, because ${watches}`],
    };
  if (watches.watches === 0) return { remarks: [] };
  return {
    watches,
    remarks: [describeWatches(watches), ...(found.isEtcd ? [ETCD_UNCHECKED] : [])],
  };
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
  if (parts.some(({ isSorted, origin }) => !isSorted && origin !== 0n))
    return 'the history is not sorted by time';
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

/** @returns why they cannot be checked, if so */
async function checkOwnFile(
  { files: [file] }: WatchFiles,
  history: Paired,
  parts: readonly FilePart[],
  { allowTruncated }: CheckSettings,
): Promise<WatchResult | string> {
  const accesses = listAccesses(history);
  if (typeof accesses === 'string') return `no event can be matched with '${accesses}'`;
  const { times } = parts.reduce((a, b) => (b.origin < a.origin ? b : a));
  return checkWatches(
    accesses,
    await readWatches(file, (time) => times.convert(time), allowTruncated),
  );
}

/** The form of these files changes between releases, so an unknown one does not stop the check of the history. */
async function checkEtcdFiles(
  { files }: WatchFiles,
  history: Paired,
  parts: readonly FilePart[],
): Promise<WatchResult | string> {
  try {
    const accesses = await readEtcdAccesses(
      parts.map(({ file }) => file),
      history,
    );
    return checkWatches(accesses, await readEtcdWatches(files));
  } catch (error) {
    if (error instanceof FileFormatError) return `${error.file} ${error.problem}`;
    throw error;
  }
}
