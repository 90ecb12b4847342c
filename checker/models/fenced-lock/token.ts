import { isMap } from '../../history/json.ts';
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
