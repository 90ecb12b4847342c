import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { WATCHES_FILE } from '../../other-criteria/watches/records.ts';
import { isRegularFile } from '../bytes/standard-input.ts';
import type { FilePart } from '../file-part.ts';
import { ETCD_CLIENT_FILE, findFirstFile, RUN_MARKER } from '../files/find-history.ts';
import type { CheckSettings } from '../files/options.ts';
import type { CheckedHistory, HistorySource } from '../files/result.ts';

/** Any JSON Lines, and other data with `watch` in its name. */
const LIKE_WATCHES =
  /^(?!\.)(?:.*\.(?:jsonl|ndjson)|.*watch.*\.(?:json|edn|log|txt|csv|tsv))(?:\.|$)/i;

/**
 * Adds the check of the watches in the folder of a history, or says why they were not checked.
 *
 * @param parts the files of the history. None for a stream
 * @throws FileFormatError if `watches.jsonl` is malformed
 */
export async function addWatches<Checked extends HistorySource & CheckedHistory>(
  checked: Checked,
  parts: readonly FilePart[],
  settings: CheckSettings,
): Promise<Checked> {
  const found = checked.verdict === 'violation' ? null : findWatchFiles(checked.file);
  if (found === null) return checked;
  const { checkWatchFiles } = await import('./check-watch-files.ts');
  const { watches, remarks, unused } = await checkWatchFiles(found, checked, parts, settings);
  return {
    ...checked,
    ...(watches && { watches }),
    verdict: watches?.wrong ? 'violation' : checked.verdict,
    notes: {
      ...checked.notes,
      unused: [...checked.notes.unused, ...unused],
      remarks: [...checked.notes.remarks, ...remarks],
    },
  };
}

/**
 * Names the other files beside the history of a folder that may have been meant to hold its
 * watches.
 */
export function describeUnreadFiles(file: string): string[] {
  const folder = dirname(file);
  if (basename(file) === ETCD_CLIENT_FILE || existsSync(join(folder, RUN_MARKER))) return [];
  const read = [file, ...(findWatchFiles(file)?.files ?? [])].map((path) => basename(path));
  const names = readdirSync(folder).filter(
    (name) => LIKE_WATCHES.test(name) && !read.includes(name),
  );
  return names.length === 0
    ? []
    : [`not read: ${names.sort().join(', ')}; watches are read only from ${WATCHES_FILE}`];
}

/** Looks beside a file, and one folder up, because each client may have a folder of its own. */
export function findWatchFiles(file: string) {
  if (!isRegularFile(file)) return null;
  const isEtcd = basename(file) === ETCD_CLIENT_FILE;
  const folders = [dirname(file), join(dirname(file), '..')];
  for (const folder of isEtcd ? folders.toReversed() : folders) {
    const places = [
      '',
      ...(isEtcd
        ? readdirSync(folder)
            .filter((name) => name.startsWith('client-'))
            .sort()
        : []),
    ];
    const [first, ...others] = places.flatMap(
      (place) => findFirstFile(join(folder, place), [isEtcd ? 'watch.json' : WATCHES_FILE]) ?? [],
    );
    if (first !== undefined && resolve(first) !== resolve(file))
      return { folder, isEtcd, files: [first, ...others] as const };
  }
  return null;
}
