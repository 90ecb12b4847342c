import { plural } from '../../../checker/plural.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import type { TornFile } from '../../contract/torn-file.ts';

const MAX_NAMED = 3;

/** `n1 kept 2 of 5 unsynced pages of wal/1.log`. Files that were kept in part come first. */
export function describeTornFiles(files: readonly TornFile[], names: NodeNames): string {
  const isPartial = (file: TornFile) => file.keptPages > 0 && file.keptPages < file.unsyncedPages;
  const phrases = files
    .toSorted((a, b) => Number(isPartial(b)) - Number(isPartial(a)))
    .slice(0, MAX_NAMED)
    .map(
      ({ node, path, keptPages, unsyncedPages }) =>
        `${nodeName(node, names)} kept ${keptPages} of ${plural(unsyncedPages, 'unsynced page')} of ${path}`,
    );
  const more = files.length - MAX_NAMED;
  if (more > 0) phrases.push(`and ${plural(more, 'more file')} had such pages`);
  return phrases.join(', ') || 'there was no unsynced page to tear';
}
