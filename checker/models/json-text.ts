/**
 * Serializes a value as JSON with sorted properties; undefined becomes `null`. The search compares
 * values with `jsonKey`. The code that verifies its orders (`Model.firstWrong`) uses this function
 * instead, so that a bug in `jsonKey` cannot go unnoticed.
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
