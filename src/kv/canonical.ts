import type { Value } from './command.ts';

/** Converts a value to JSON with sorted keys, so that equal values give equal texts. */
export function canonical(value: Value): string {
  if (isScalar(value)) return JSON.stringify(value);
  if (Array.isArray(value) && value.every(isScalar)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  const object = value as { readonly [key: string]: Value };
  const fields = Object.keys(object)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${canonical(object[key] as Value)}`);
  return `{${fields.join(',')}}`;
}

function isScalar(value: Value): boolean {
  return value === null || typeof value !== 'object';
}
