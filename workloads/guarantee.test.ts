import { expect, test } from 'vitest';
import type { Json } from '../checker/core/history/event.ts';
import type { TransactionStep } from '../checker/core/history/steps.ts';
import { workloadByName } from './list.ts';
import { drive } from './testing/drive.ts';
import type { Invocation } from './workload.ts';

/** @param lost the number of the write that is acknowledged but not done; 0 for none */
function makeRegisters(lost: number) {
  const values = new Map<string | undefined, Json>();
  let writes = 0;
  return ({ f, key, value }: Invocation): Json => {
    if (f === 'read') return values.get(key) ?? null;
    if (++writes !== lost) values.set(key, (value as readonly [Json, Json])[1]);
    return value;
  };
}

/** @param lost the number of the append that is acknowledged but not done; 0 for none */
function makeLists(lost: number) {
  const lists = new Map<Json, Json[]>();
  let appends = 0;
  return ({ value }: Invocation): Json =>
    (value as readonly TransactionStep[]).map(([f, key, element = null]) => {
      const list = lists.get(key) ?? [];
      if (f === 'r') return [f, key, list];
      if (++appends !== lost) lists.set(key, [...list, element]);
      return [f, key, element];
    });
}

/** Logs with gaps between their offsets. A poll returns at most two of the `visible` entries. */
function makeLogs(visible: (entries: readonly number[][]) => readonly number[][]) {
  const logs = new Map<string, number[][]>();
  const committed = {};
  return ({ f, value }: Invocation): Json => {
    if (f === 'commit_offsets') Object.assign(committed, value);
    if (f.endsWith('offsets')) return { ...committed };
    const [[, target, message]] = value as readonly [readonly [string, Json, number]];
    if (f === 'send') {
      const log = logs.get(String(target)) ?? [];
      const entry = [10 * log.length, message];
      logs.set(String(target), [...log, entry]);
      return [[f, target, entry]];
    }
    const polled = Object.entries(target as Record<string, number>).map(([key, from]) => {
      const entries = visible(logs.get(key) ?? []).filter(([offset = 0]) => offset >= from);
      return [key, entries.slice(0, 2)];
    });
    return [[f, Object.fromEntries(polled)]];
  };
}

test.each([
  ['set-full', 'is right', makeRegisters(0), 'valid'],
  ['set-full', 'loses a write', makeRegisters(7), 'lost element'],
  ['unordered-queue', 'is right', makeRegisters(0), 'valid'],
  ['unordered-queue', 'loses a write', makeRegisters(1), 'lost value'],
  ['bank', 'is right', makeLists(0), 'valid'],
  ['bank', 'does half of a transaction', makeLists(7), 'wrong total'],
  ['kafka', 'is right', makeLogs((all) => all), 'valid'],
  ['kafka', 'loses a message', makeLogs((all) => all.toSpliced(7, 1)), 'skipped message'],
  ['kafka', 'hides the end of each log', makeLogs((all) => all.slice(0, 60)), 'were never polled'],
])('the workload %s on a store that %s', async (name, _, store, expected) => {
  expect(await drive(workloadByName(name), store)).toContain(expected);
});
