import { closest, distance } from 'fastest-levenshtein';

/**
 * ` Did you mean 'crash'?` after a name that looks like a typo of a known one; otherwise nothing.
 */
export function suggest(name: string, known: readonly string[]): string {
  if (known.length === 0) return '';
  const nearest = closest(name, known);
  const isTypo = distance(name, nearest) <= Math.max(name.length, nearest.length) / 2;
  return isTypo ? ` Did you mean '${nearest}'?` : '';
}
