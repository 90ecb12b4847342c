/** A number with its noun, as in `1 fault` and `3 faults`. */
export function plural(number: number, one: string, many?: string): string {
  return `${number} ${inflect(number, one, many)}`;
}

/** The form of a word for this number: `fault` or `faults`, `is` or `are`. */
export function inflect(number: number, one: string, many: string = `${one}s`): string {
  return number === 1 ? one : many;
}
