import { distance } from 'fastest-levenshtein';

/**
 * ` Did you mean 'crash'?` after a name that looks like a typo of a known one; otherwise nothing.
 */
export function suggest(name: string, known: readonly string[]): string {
  const intended = findIntended(name, known);
  return intended === undefined ? '' : ` Did you mean '${intended}'?`;
}

/** Returns the closest known name that differs in at most a third of its characters. */
export function findIntended(name: string, known: readonly string[]): string | undefined {
  const candidates = known.flatMap((candidate) => {
    const maxEdits = Math.max(name.length, candidate.length) / 3;
    if (Math.abs(name.length - candidate.length) > maxEdits) return [];
    const edits = countEdits(name, candidate);
    return edits <= maxEdits ? { candidate, edits } : [];
  });
  return candidates.sort((a, b) => a.edits - b.edits)[0]?.candidate;
}

/** The Levenshtein distance, except that one swap of neighbours, as in `rnu`, is a single edit. */
function countEdits(typed: string, known: string): number {
  let edits = distance(typed, known);
  for (let at = 1; at < typed.length; at++) {
    const swapped = `${typed.slice(0, at - 1)}${typed[at]}${typed[at - 1]}${typed.slice(at + 1)}`;
    edits = Math.min(edits, 1 + distance(swapped, known));
  }
  return edits;
}
