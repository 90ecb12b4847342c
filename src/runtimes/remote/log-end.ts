import { mentionsFullDisk } from '../../base/failed-restart.ts';

const SHOWN_LINES = 20;

/**
 * The last lines of a log, with a sentence that introduces them. An earlier line about a full disk
 * is shown too, because it decides whether the store is to blame.
 */
export function describeLogEnd(lines: readonly string[]): string {
  if (lines.length === 0) return 'It printed nothing.';
  const last = lines.slice(-SHOWN_LINES);
  const cause = last.some(mentionsFullDisk) ? undefined : lines.findLast(mentionsFullDisk);
  const shown = cause === undefined ? last : [cause, '…', ...last];
  return `The end of its log:\n${shown.join('\n')}`;
}
