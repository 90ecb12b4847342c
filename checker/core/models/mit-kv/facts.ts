import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

export const MIT_KV = 'mit-kv';

/** The answer of a put that has ended, but whose client does not know whether the version matched. */
export const MAYBE = 'ErrMaybe';
/** The answer of a put that found no key. The course's model accepts it in no state. */
export const NO_KEY = 'ErrNoKey';

/** The value and the version that a put sent or a get returned. A get may lack the version. */
export function readVersioned({ f, input, output }: Operation): {
  readonly value: Json;
  readonly version: number | null;
} {
  const given = f === 'get' ? output : input;
  if (!isList(given)) return { value: given ?? '', version: null };
  return { value: given[0] ?? '', version: Number(given[1]) };
}
