import type { Subject } from '../engines/engine.ts';
import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import { callText, keyText, momentText, valueText } from '../history/text.ts';

/** Phrases for explanations about one object. */
export interface Wording {
  /** The object's key; `the queue` or the like if the history has no keys. */
  readonly where: string;
  /** `1.204 s`, or `event 12`. */
  at(moment: number): string;
  /** `enqueue(5) by process 2`. */
  by(operation: Operation): string;
  /** `(called at 1.201 s, answered at 1.204 s)`. */
  when(operation: Operation): string;
  /** A value as JSON, shortened if it is long. */
  value(value: Json | undefined): string;
}

/**
 * @param what names the object if it has no key: `the queue`
 * @param operations those that the sentence is about. Times get enough digits to distinguish them.
 */
export function wordingOf(
  { key, clock }: Subject,
  what: string,
  operations: readonly Operation[],
): Wording {
  const moments = operations.flatMap(({ callAt, returnAt }) =>
    Number.isFinite(returnAt) ? [callAt, returnAt] : [callAt],
  );
  const at = momentText(clock, moments);
  return {
    where: keyText(key, what),
    at,
    by: (operation) => `${callText(operation)} by process ${operation.process}`,
    when: ({ callAt, returnAt }) =>
      Number.isFinite(returnAt)
        ? `(called at ${at(callAt)}, answered at ${at(returnAt)})`
        : `(called at ${at(callAt)}, never answered)`,
    value: valueText,
  };
}
