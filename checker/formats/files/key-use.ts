import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import { type FormatName, isJepsenFormat } from '../records/format.ts';

/** The keys that a history reads and those that it may change. */
export interface KeyUse {
  readonly read: ReadonlySet<string>;
  readonly written: ReadonlySet<string>;
}

/** An operation, or the event that calls it. */
interface Call {
  readonly f: string;
  readonly key?: unknown;
  readonly input?: unknown;
  readonly value?: unknown;
}

/** Whether a history has operations, and none of them changes anything. */
export function isOnlyReading(calls: Iterable<Call>): boolean {
  let hasCalls = false;
  for (const call of calls) {
    if (listSteps(call).some(({ isRead }) => !isRead)) return false;
    hasCalls = true;
  }
  return hasCalls;
}

/** Lists the keys of a history. A file of Jepsen without keys is a whole test, and shares none. */
export function findKeyUse(calls: Iterable<Call>, format: FormatName | null): KeyUse {
  const use = { read: new Set<string>(), written: new Set<string>() };
  for (const call of calls) {
    for (const { key = null, isRead } of listSteps(call)) {
      if (key === null && format !== null && isJepsenFormat(format)) continue;
      use[isRead ? 'read' : 'written'].add(String(key));
    }
  }
  return use;
}

/** Whether one history writes a key that another one reads. */
export function writesFor(writer: KeyUse, reader: KeyUse): boolean {
  return [...reader.read].some((key) => writer.written.has(key));
}

/** The steps of a transaction, or else the operation itself. An unknown one may write. */
function listSteps({ f, key, value, input = value }: Call) {
  if (f === 'txn' && Array.isArray(input) && input.every(Array.isArray))
    return input.map(([step, stepKey]) => ({ key: stepKey as unknown, isRead: step === 'r' }));
  return [{ key, isRead: KNOWN_OPERATIONS.get(f)?.isReadOnly === true }];
}
