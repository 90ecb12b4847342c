export function plural(number: number, one: string, many?: string): string {
  return `${number} ${inflect(number, one, many)}`;
}

export function inflect(number: number, one: string, many: string = `${one}s`): string {
  return number === 1 ? one : many;
}
