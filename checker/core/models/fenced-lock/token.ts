import { isMap } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/** Properties that may hold the token. Keys from EDN files are keywords and keep their colon. */
const TOKEN_PROPERTIES = ['fence', 'token', ':fence', ':token'];

/** Returns the fencing token in an acquire's answer; null if there is none. */
export function readToken({ f, output }: Pick<Operation, 'f' | 'output'>): number | null {
  if (f !== 'acquire') return null;
  const token = isMap(output)
    ? TOKEN_PROPERTIES.map((name) => output[name]).find(Number.isFinite)
    : output;
  return typeof token === 'number' ? token : null;
}
