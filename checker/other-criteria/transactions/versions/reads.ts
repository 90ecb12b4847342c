import type { Json } from '../../../core/history/event.ts';
import { isList, sameJson } from '../../../core/history/json.ts';
import { READ } from '../../../core/history/steps.ts';
import { INFO } from '../../../core/history/table/outcomes.ts';
import { valueText } from '../../../core/history/text.ts';
import type { AnomalyEvidence, Cycle, WrongRead } from '../anomalies.ts';
import { type ConsistencyRules, RULES, readsAtLeast } from '../consistency.ts';
import type { Key, Transactions } from '../transactions.ts';
import { formatList, ListReads } from './list-reads.ts';
import { KeyVersion, Writes } from './writes.ts';

const NOTHING: readonly Json[] = [];

/**
 * Records which transactions read each version of a key. A version is the key's state after one
 * transaction's writes. Also links versions whose order the reads reveal: a read of `[1, 2]` puts
 * the version that appended 2 right after the version that appended 1.
 *
 * @returns an anomaly that involves only this key, or null
 */
export function addReads(writes: Writes, rules: ConsistencyRules): AnomalyEvidence | null {
  const isRepeatable = readsAtLeast(rules, 'atomic');
  const { keys, kinds, rows, values, nextOfKey } = writes.history;
  const lists = writes.isList ? new ListReads(writes, rules.reads === 'causal') : null;
  let row = -1;
  let own: Json[] = [];
  let before: KeyVersion | null = null;
  let beforeValue: Json = null;
  for (
    let step = (keys[writes.key] as Key).firstStep;
    step >= 0;
    step = nextOfKey[step] as number
  ) {
    const value = values[step] as Json;
    if (rows[step] !== row) {
      row = rows[step] as number;
      before = null;
      if (own.length > 0) own = [];
    }
    if (kinds[step] !== READ) {
      own.push(value);
      continue;
    }
    const version =
      lists?.findVersion(row, value, own) ?? findRegisterVersion(writes, row, value, own);
    if (version === null || version === before) continue;
    if (!(version instanceof KeyVersion)) return version;
    if (before !== null && isRepeatable) {
      const why = `then ${formatRead(writes, value)}, which its own writes do not explain`;
      return writes.reportWrongRead(
        'non-repeatable read',
        row,
        formatRead(writes, beforeValue),
        why,
      );
    }
    version.readers.push(row);
    before = version;
    beforeValue = value;
  }
  return readsAtLeast(rules, 'snapshot') ? addUpdates(writes) : null;
}

function formatRead(writes: Writes, value: Json): string {
  return writes.isList ? formatList(isList(value) ? value : NOTHING) : valueText(value);
}

/**
 * Finds the version that a register read saw. Returns null if the transaction read its own write.
 */
function findRegisterVersion(
  writes: Writes,
  row: number,
  value: Json,
  own: readonly Json[],
): KeyVersion | WrongRead | null {
  const { history, initial } = writes;
  const written = own.at(-1);
  if (written !== undefined) {
    if (sameJson(value, written)) return null;
    const why = `it had just written ${valueText(written)} itself`;
    return writes.reportWrongRead('internal inconsistency', row, valueText(value), why);
  }
  if (writes.isInitial(value)) return initial;
  const version = writes.findWriter(value);
  if (version === undefined) return writes.reportUnwritten(row, value);
  if (version.row === row) {
    return writes.reportWrongRead(
      'internal inconsistency',
      row,
      valueText(value),
      'it wrote that itself only later',
    );
  }
  const last = version.values.at(-1) as Json;
  if (!sameJson(value, last)) {
    const why = `${history.formatName(version.row)} replaced that by ${valueText(last)} before it committed`;
    return writes.reportWrongRead(
      'intermediate read (G1b)',
      row,
      valueText(value),
      why,
      version.row,
    );
  }
  version.seenBy = row;
  return version;
}

/**
 * Orders versions by read-modify-write: a transaction that reads version A and writes version B
 * puts B directly after A.
 *
 * @returns a cycle if two transactions updated the same version (a lost update), otherwise null
 */
function addUpdates(writes: Writes): Cycle | null {
  const { key, initial, versions } = writes;
  for (const version of [initial, ...versions]) {
    let updater = -1;
    for (const row of version.readers) {
      const next = writes.versionBy(row);
      if (next === undefined) continue;
      if (updater >= 0) {
        const edge = { from: updater, to: row, kind: 'rw', key } as const;
        return { edges: [edge, { ...edge, from: row, to: updater }], support: [] };
      }
      updater = row;
      if (version.next === null) version.precede(next);
    }
  }
  return null;
}

/**
 * Finds the `info` transactions that must have committed, because another transaction
 * (the "witness") read one of their writes.
 *
 * @returns a map from the row of each such info transaction to the row of its witness
 */
export function findWitnesses(history: Transactions): ReadonlyMap<number, number> {
  const { table, firstSteps, keyNumbers } = history;
  const keys = new Set<number>();
  for (let row = 0; row < table.length; row++) {
    if (table.outcomes[row] !== INFO) continue;
    for (const key of keyNumbers.subarray(firstSteps[row], firstSteps[row + 1])) keys.add(key);
  }
  const witnesses = new Map<number, number>();
  for (const key of keys) {
    const writes = new Writes(history, key);
    if (writes.repeated !== undefined) continue;
    // Reads that contradict each other are no violation of causal consistency.
    if (addReads(writes, RULES['read-committed']) !== null) addReads(writes, RULES.causal);
    for (const { row, seenBy } of writes.versions) {
      const witness = history.single?.casWitnesses.get(row) ?? seenBy;
      if (witness >= 0 && table.outcomes[row] === INFO) witnesses.set(row, witness);
    }
  }
  return witnesses;
}
