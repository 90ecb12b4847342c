/**
 * Serializes a value as JSON with sorted properties; undefined becomes `null`. `Model.firstWrong`
 * compares values with this function, not with the search's `jsonKey`, so that a bug in `jsonKey`
 * cannot go unnoticed.
 */
export function toJsonText(value: unknown): string {
  // The replacer below is slow, and most values do not need it.
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}
