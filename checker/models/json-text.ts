/**
 * JSON text with sorted properties; `null` for undefined. The models' `firstWrong` compare values
 * by this instead of `jsonKey`, so that a mistake in `jsonKey` cannot verify itself.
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
