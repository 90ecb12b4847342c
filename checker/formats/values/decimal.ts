/** Sign, whole part, fraction and exponent. */
const DECIMAL = /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;
/** A number with a larger exponent keeps it. */
const MAX_ZEROS = 400;

/**
 * Writes a decimal number without an exponent and without zeros that add nothing, so that equal
 * numbers have equal texts. Nothing is rounded.
 */
export function plainDecimal(number: string): string {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] = DECIMAL.exec(number) ?? [];
  const digits = `${whole}${fraction}`.replace(/^0+/, '');
  const significant = digits.replace(/0+$/, '');
  if (significant === '') return '0';
  const power = Number(exponent) - fraction.length + digits.length - significant.length;
  const minus = sign === '-' ? '-' : '';
  if (Math.abs(power) > MAX_ZEROS) return `${minus}${significant}e${power}`;
  if (power >= 0) return `${minus}${significant}${'0'.repeat(power)}`;
  const padded = significant.padStart(1 - power, '0');
  return `${minus}${padded.slice(0, power)}.${padded.slice(power)}`;
}
