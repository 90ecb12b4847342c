/** A number with its noun, as in `1 fault` and `3 faults`. */
export function plural(number: number, singular: string, many?: string): string {
  return `${number} ${inflect(number, singular, many)}`;
}

/** The form of a word for this number: `fault` or `faults`, `is` or `are`. */
export function inflect(number: number, singular: string, many: string = `${singular}s`): string {
  return number === 1 ? singular : many;
}
