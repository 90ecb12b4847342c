import type { Json } from '../../core/history/event.ts';
import { restoreTime } from '../../core/history/event-order.ts';
import type { Paired } from '../../core/history/paired.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import { registerHolding, writtenValue } from '../../core/models/register/facts.ts';

/** The key of the one register in a history without keys. */
export const NO_KEY = '';

/** An operation that has read or written the whole value of a key. */
export interface Access {
  /** Of the operation. */
  readonly id: number;
  readonly process: number | string;
  readonly key: string;
  readonly value: Json;
  readonly callAt: number;
  /** Infinity if its outcome is unknown. */
  readonly returnAt: number;
}

/** A write of null is a delete. */
export interface Write extends Access {
  readonly hasFailed?: boolean;
  /** The value that a cas has replaced. */
  readonly from?: Json | undefined;
  /** Where the store has put it, if its answer says so. */
  readonly position?: number | undefined;
}

/** All that watches are compared with. A cas is in both lists. */
export interface Accesses {
  readonly writes: readonly Write[];
  readonly reads: readonly Access[];
}

/**
 * The reads and writes of a history of registers, or of the model `kv`.
 *
 * @returns the name of an operation instead, if its argument does not say what it leaves in a key
 */
export function listAccesses({ table }: Paired): Accesses | string {
  const writes: Write[] = [];
  const reads: Access[] = [];
  for (const operation of table) {
    const { id, process, f, outcome } = operation;
    const spec = KNOWN_OPERATIONS.get(f);
    if (spec === undefined || spec.accumulates || spec.isTranslated) return f;
    const key = operation.key ?? NO_KEY;
    const callAt = restoreTime(operation.callAt);
    const returnAt = outcome === 'info' ? Infinity : restoreTime(operation.returnAt);
    const from = registerHolding.asksFor(operation);
    if (outcome === 'ok' && from !== undefined)
      reads.push({ id, process, key, value: from, callAt, returnAt });
    if (spec.isReadOnly) continue;
    const hasFailed = outcome === 'fail' || outcome === 'mismatch';
    writes.push({
      id,
      process,
      key,
      value: writtenValue(operation),
      from,
      callAt,
      returnAt,
      hasFailed,
    });
  }
  return { writes, reads };
}
