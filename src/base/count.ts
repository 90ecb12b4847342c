import { UsageError } from './errors.ts';

/**
 * Checks an option that is a count, and returns it.
 *
 * @throws UsageError that names the option, unless its value is a whole number within these limits
 */
export function checkCount(option: string, value: unknown, least: number, most: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most) {
    return value;
  }
  const not = Number.isNaN(value) ? '' : `, not ${value}`;
  throw new UsageError(`${option} must be a whole number from ${least} to ${most}${not}`);
}
