import { NONE } from './columns.ts';
import type { ReplacedTwice } from './conflict.ts';
import type { Register } from './register.ts';

/** The operations that read each value. All arrays except `next` are indexed by the value's id. */
export interface Readers {
  /** For each value, its read that was called first; NONE if nothing read it. */
  readonly firstCalled: Int32Array;
  /** For each read, the next read of the same value in call order, or NONE. */
  readonly next: Int32Array;
  /** For each value, its read that was called last. */
  readonly lastCalled: Int32Array;
  /** For each value, its read that returned first. */
  readonly firstReturned: Int32Array;
  /** For each value, the cas that replaced it, or NONE. */
  readonly replacedBy: Int32Array;
  /** The number of cas operations that certainly took effect. */
  readonly casCount: number;
}

/** Finds the readers of each value, or two cas operations that replaced the same value. */
export function findReaders({ columns, writers, required }: Register): Readers | ReplacedTwice {
  const { valueRead, valueWritten, calledAtReturn } = columns;
  const { isRequired } = required;
  const perVersion = () => new Int32Array(writers.writerByVersion.length).fill(NONE);
  const firstCalled = perVersion();
  const lastCalled = perVersion();
  const firstReturned = perVersion();
  const replacedBy = perVersion();
  const next = new Int32Array(valueRead.length).fill(NONE);
  let casCount = 0;
  for (let at = valueRead.length - 1; at >= 0; at--) {
    const value = valueRead[at] as number;
    if (isRequired[at] === 0 || value === NONE) continue;
    if (valueWritten[at] !== NONE) {
      const other = replacedBy[value] as number;
      if (other !== NONE) return { kind: 'replaced twice', first: at, other };
      replacedBy[value] = at;
      casCount += 1;
      continue;
    }
    next[at] = firstCalled[value] as number;
    firstCalled[value] = at;
    if (lastCalled[value] === NONE) lastCalled[value] = at;
    const best = firstReturned[value] as number;
    const isEarlier =
      best === NONE || (calledAtReturn[at] as number) <= (calledAtReturn[best] as number);
    if (isEarlier) firstReturned[value] = at;
  }
  return { firstCalled, next, lastCalled, firstReturned, replacedBy, casCount };
}
