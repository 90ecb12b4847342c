import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/** Keys from EDN files are keywords and keep their colon. */
const TOKEN_PROPERTIES = ['fence', 'token', ':fence', ':token'];

export function readToken({ f, output }: Pick<Operation, 'f' | 'output'>): number | null {
  if (f !== 'acquire') return null;
  const token = isMap(output)
    ? TOKEN_PROPERTIES.map((name) => output[name]).find(Number.isFinite)
    : output;
  return typeof token === 'number' ? token : null;
}

function isMap(value: Json | undefined): value is { readonly [name: string]: Json } {
  return typeof value === 'object' && value !== null && !isList(value);
}
