import ms, { type StringValue } from 'ms';
import { UsageError } from './errors.ts';

/**
 * Converts a duration such as `60s`, `1.5m`, `1m30s` or `-250ms` to ms. Undefined if it is not a
 * duration or has no unit.
 */
export function durationMsOf(text: string): number | undefined {
  const parts = /^([\d.]+[a-z]+){2,}$/i.test(text) ? (text.match(/[\d.]+[a-z]+/gi) ?? []) : [text];
  const value = parts.reduce((sum, part) => sum + msOf(part), 0);
  return Number.isFinite(value) ? value : undefined;
}

function msOf(text: string): number {
  return (/[a-z]\s*$/i.test(text) ? ms(text as StringValue) : undefined) ?? Number.NaN;
}

/**
 * Parses a duration such as `60s`, `1.5m` or `250ms`.
 *
 * @param name the option that it belongs to, for the error message
 * @throws UsageError if the text is not a positive duration with a unit
 */
export function parseDurationMs(text: string, name: string): number {
  const value = durationMsOf(text);
  if (value === undefined || value <= 0) {
    throw new UsageError(
      `${name}: '${text}' is not a duration. Write it with a unit, such as 60s, 10m or 500ms.`,
    );
  }
  return Math.round(value);
}
