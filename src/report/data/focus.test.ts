import { expect, test } from 'vitest';
import type { HistoryEvent, Json } from '../../../checker/history/event.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { operationsOf } from './operations.ts';
import { violationOf } from './violation.ts';

const input = violationRun();
const operations = operationsOf(input.events);
const counterexample = input.verdict.check?.counterexamples[0] ?? null;
const violation = violationOf(operations, counterexample);

test('finds the violating operation, others of its key, and the writer of the value', () => {
  expect(violation?.operation.index).toBe(counterexample?.violatingOperation);
  const relations = violation?.related.map(({ relation }) => relation) ?? [];
  expect(relations.filter((relation) => relation === 'violating')).toHaveLength(1);
  expect(relations.filter((relation) => relation === 'writer')).toHaveLength(1);
  const keys = new Set(violation?.related.map(({ operation }) => operation.key));
  expect([...keys]).toEqual([counterexample?.key]);
});

test('finds the writes before and after that of the value that was read', () => {
  const call = (process: number, startNs: number, f: string, input: Json, output = input) => [
    { index: 2 * process, process, type: 'invoke', f, key: 'x', value: input, time: startNs },
    { index: 2 * process + 1, process, type: 'ok', f, key: 'x', value: output, time: startNs + 5 },
  ];
  const events = [
    ...call(0, 0, 'write', 1),
    ...call(1, 10, 'cas', [1, 2]),
    ...call(2, 20, 'read', null, 2),
    ...call(3, 30, 'write', 3),
    ...call(4, 40, 'read', null, 2),
  ] as HistoryEvent[];
  const stale = {
    key: 'x',
    atNs: 45,
    explanation: '',
    partialLinearization: [],
    violatingOperation: 8,
  };
  const related = violationOf(operationsOf(events), stale)?.related;
  expect(related?.map(({ relation }) => relation)).toEqual([
    ...['origin', 'writer', 'before', 'replacer', 'violating'],
  ]);
});

test('leaves out failed operations', () => {
  const outcomes = violation?.related.map(({ operation }) => operation.outcome);
  expect(outcomes).not.toContain('fail');
});

test('the timeline first shows the violation and the write of its value', () => {
  const writer = violation?.related.find(({ relation }) => relation === 'writer')?.operation;
  expect(violation?.fromNs).toBeLessThan(writer?.startNs ?? 0);
  expect(violation?.toNs).toBeGreaterThan(violation?.operation.endNs ?? Number.POSITIVE_INFINITY);
});

test('the timeline first shows all operations that the verdict is about, also a read after the violation', () => {
  if (counterexample === null || violation === null) throw new Error('expected a violation');
  const { startNs, key } = violation.operation;
  const next = operations.filter((one) => one.key === key && one.startNs > startNs)[1];
  const conflictingOperations = [counterexample.violatingOperation, next?.index ?? -1];
  const found = violationOf(operations, { ...counterexample, conflictingOperations });
  expect(found?.toNs).toBeGreaterThan(next?.endNs ?? Number.POSITIVE_INFINITY);
});

test('is null without a counterexample, and if the history lacks the operation', () => {
  expect(violationOf(operations, null)).toBeNull();
  expect(violationOf([], counterexample)).toBeNull();
});

test('includes a few conflicting operations, however long ago, but not hundreds', () => {
  if (counterexample === null) throw new Error('expected a counterexample');
  const sameKey = operations.filter(({ key }) => key === counterexample.key);
  const conflicting = (conflictingOperations: readonly number[]) =>
    violationOf(operations, { ...counterexample, conflictingOperations })?.related.filter(
      ({ isConflicting }) => isConflicting,
    );
  const [first] = sameKey;
  expect(conflicting([first?.index ?? -1, counterexample.violatingOperation])).toHaveLength(2);
  expect(sameKey.length).toBeGreaterThan(12);
  expect(conflicting(sameKey.map(({ index }) => index).slice(0, 13))).toHaveLength(0);
});
