import { inspect, types } from 'node:util';
import type { Json } from '../../../../../checker/core/history/event.ts';
import { UsageError } from '../../../../base/errors.ts';

/** What a client has returned, for a message. */
export function showAnswer(answer: unknown): string {
  return inspect(answer, { breakLength: Infinity, compact: true, maxStringLength: 80 });
}

/**
 * A copy of what a client has returned. The history must hold what the checker sees, whatever the
 * client does with it later.
 *
 * @param tell says who has returned it: `client.js: read returned NaN`
 * @throws UsageError if it is no value
 */
export function toValue(answer: unknown, tell: (shown: string) => string): Json {
  if (typeof answer === 'string') return answer;
  const refuse = (fix: string) => new UsageError(`${tell(showAnswer(answer))}. ${fix}`);
  const fix = [answer].flat().map(findFix).find(Boolean);
  if (fix) throw refuse(`That is no value, so it is a mistake in the client. ${fix}`);
  try {
    return JSON.parse(JSON.stringify(answer));
  } catch {
    throw refuse('Return a value that JSON can hold.');
  }
}

/** For what JSON would turn into something else in silence. */
function findFix(answer: unknown): string | null {
  if (typeof answer === 'number' && !Number.isFinite(answer))
    return 'Return null for a missing key, and return non-numeric strings unchanged.';
  if (ArrayBuffer.isView(answer) || types.isAnyArrayBuffer(answer))
    return 'Decode the bytes, as in: JSON.parse(bytes.toString())';
  return types.isMap(answer) || types.isSet(answer) ? 'Return a list or a plain object.' : null;
}
