export const NS_PER_MS = 1_000_000;
export const NS_PER_S = 1_000_000_000;

/** Formats a time or a duration in seconds, such as `12.345 s`. */
export function formatSeconds(ns: number, decimals = 3): string {
  return `${(ns / NS_PER_S).toFixed(decimals)} s`;
}

/** A time of ISO 8601 in ms since 1970. Undefined if the text is none. */
export function parseTimestamp(text: string): number | undefined {
  const timeMs = Date.parse(text);
  return Number.isNaN(timeMs) ? undefined : timeMs;
}

/** As Docker writes it before a line of a log: `2026-01-02T03:04:05.123000000Z`. */
export function formatTimestamp(timeMs: number): string {
  return new Date(timeMs).toISOString().replace('Z', '000000Z');
}
