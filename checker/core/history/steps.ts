import type { Json } from './event.ts';
import { isList, sameJson } from './json.ts';

/** One operation of a transaction: `["append","x",1]`, `["w","x",1]` or `["r","x",[1]]`. */
export type TransactionStep = readonly [f: string, key: Json, value: Json];

/** The operation name that marks an event as a transaction: `"f":"txn"`. */
export const TXN = 'txn';

export const READ = 0;
export const APPEND = 1;
export const WRITE = 2;

const KINDS: ReadonlyMap<unknown, number> = new Map(
  Object.entries({ r: READ, read: READ, append: APPEND, w: WRITE, write: WRITE }).flatMap(
    // Also accept EDN keywords, such as `:append`.
    ([name, kind]) => [name, `:${name}`].map((spelling) => [spelling, kind] as const),
  ),
);

/**
 * Returns the kind of a transaction step: `READ`, `APPEND` or `WRITE`. Returns undefined for
 * anything that is not a step. A step is `[f, key, value]`; a read may also be `[f, key]`.
 */
export function kindOf(step: unknown): number | undefined {
  if (!Array.isArray(step)) return undefined;
  const f: unknown = step[0];
  const kind = KINDS.get(f) ?? (typeof f === 'string' ? KINDS.get(f.toLowerCase()) : undefined);
  return step.length === 3 || (step.length === 2 && kind === READ) ? kind : undefined;
}

/** True if the value is a non-empty list of transaction steps. */
export function areSteps(value: unknown): value is readonly TransactionStep[] {
  return (
    Array.isArray(value) && value.length > 0 && value.every((step) => kindOf(step) !== undefined)
  );
}

/**
 * Whether a step in a transaction's completion matches `asked`, the same step in its invocation.
 * Writes and appends must be equal. The read `["r","x",5]` matches `["r","x",null]`, and also
 * `["r",null,null]`, which leaves the key open.
 */
export function repeats(step: TransactionStep, kind: number, asked: Json): boolean {
  if (kind !== READ) return sameJson(asked, step);
  if (!isList(asked) || (asked[0] !== step[0] && kindOf(asked) !== READ)) return false;
  return asked[1] === null || sameJson(asked[1] as Json, step[1]);
}

/** Returns a transaction's steps as they were invoked: `["r","x",5]` becomes `["r","x",null]`. */
export function stripAnswers(steps: readonly TransactionStep[]): readonly TransactionStep[] {
  return steps.map((step) => (kindOf(step) === READ ? [step[0], step[1], null] : step));
}

/**
 * Whether a transaction's input (`asked`) equals its output (`steps`) with the result of each read
 * set to null, as in `[["r","x",null]]` and `[["r","x",5]]`. Lists and objects inside a step are
 * compared by reference.
 */
export function isWithoutAnswers(asked: Json | undefined, steps: Json | undefined): boolean {
  if (!isList(asked) || !isList(steps) || asked.length !== steps.length) return false;
  for (let at = 0; at < steps.length; at++) {
    const request = asked[at];
    const step = steps[at] as TransactionStep;
    const kind = kindOf(step);
    if (kind === undefined || !isList(request) || request.length !== 3) return false;
    const value = kind === READ ? null : step[2];
    if (request[0] !== step[0] || !Object.is(request[1], step[1]) || !Object.is(request[2], value))
      return false;
  }
  return true;
}

/** Converts 7 to "7" and "7" to 7. Database drivers often return one in place of the other. */
export function swapNumberAndString(value: Json): string | number | undefined {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && String(Number(value)) === value ? Number(value) : undefined;
}

/** True if `f` is one of the usual names for a transaction. */
export function isTransaction(f: string): boolean {
  return /^(?:txn|tx|transact|transaction)$/i.test(f);
}

/** True if the value is a read-only transaction. */
export function onlyReads(value: Json | undefined): boolean {
  return isList(value) && value.every((step) => kindOf(step) === READ);
}
