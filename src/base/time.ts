export const NS_PER_MS = 1_000_000;
export const NS_PER_S = 1_000_000_000;

/** Formats a time or a duration in seconds, such as `12.345 s`. */
export function formatSeconds(ns: number, decimals = 3): string {
  return `${(ns / NS_PER_S).toFixed(decimals)} s`;
}
