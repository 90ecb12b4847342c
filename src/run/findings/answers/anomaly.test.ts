import { expect, test } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { pairEvents } from '../../../../workloads/pair-events.ts';
import { nameProblems } from './anomaly.ts';
import { findKeyProblems } from './misses.ts';

type Step = readonly [f: string, value: Json, answer?: Partial<HistoryEvent>];
type Context = Parameters<typeof nameProblems>[1];

/** One operation a second, one after the other. */
function title(steps: readonly Step[], context: Partial<Context> = {}): string {
  const events = steps.flatMap(([f, value, answer], i): HistoryEvent[] => [
    {
      index: 2 * i,
      time: i * 1e9,
      process: i,
      type: 'invoke',
      f,
      value: f === 'read' ? null : value,
    },
    { index: 2 * i + 1, time: i * 1e9 + 1, process: i, type: 'ok', f, value, node: 1, ...answer },
  ]);
  const problems = [findKeyProblems(pairEvents(events), ['read'])];
  const usual = { finalNs: Infinity, repeats: [], leaders: [] };
  return Object.values(nameProblems(problems, { ...usual, ...context })).join(' ');
}

const write = (value: number, answer = {}): Step => ['write', value, answer];
const read = (value: Json, answer = {}): Step => ['read', value, answer];
const cas = (from: number, to: number, answer = {}): Step => ['cas', [from, to], answer];
const append = (value: number): Step => ['append', value];
const MISMATCH = { type: 'fail', error: 'mismatch' };

test.each<[string, readonly Step[]]>([
  ['stale read', [write(1), write(2), read(1), read(2)]],
  ['stale read', [write(1), read(1), read(null)]],
  ['stale read', [append(1), append(2), read([1]), read([1, 2])]],
  ['lost write that nobody saw', [write(1), write(2), read(1), read(1)]],
  ['lost write that nobody saw', [append(1), append(2), append(3), read([1, 3]), read([1, 3])]],
  ['lost write of a cas', [write(1), cas(1, 2), read(1), read(1)]],
  ['missed write', [write(1), write(2), read(1), write(3)]],
  ['lost write that clients had seen', [write(1), write(2), read(2), read(1), cas(1, 3)]],
  ['value never written', [write(1), read(7)]],
  ['failed write took effect', [write(1, { type: 'fail' }), read(1)]],
  ['failed write took effect after a mismatch', [write(1), cas(5, 2, MISMATCH), read(2)]],
  ['write executed twice', [append(1), read([1, 1])]],
  ['write executed twice', [write(1, { type: 'info' }), read(1), write(2), read(1)]],
  ['not linearizable', [write(1), write(2), cas(1, 3)]],
  ['not linearizable', [write(1), ['delete', null], read(null)]],
])('%s: %j', (expected, steps) => {
  expect(title(steps)).toBe(expected);
});

test('a write that the final reads miss is lost, unless only one read does', () => {
  const steps = [write(1), write(2), read(2), read(1), read(1)];
  expect(title(steps.slice(0, -1), { finalNs: 3e9 })).toBe('stale read');
  expect(title(steps)).toBe('stale read');
  expect(title(steps, { finalNs: 3e9 })).toBe('lost write that clients had seen');
});

test('an old value whose request arrived twice was written again', () => {
  const steps = [write(1), write(2), read(2), read(1)];
  const repeat = (text: string) => ({ repeats: [{ atNs: 2e9, from: 1, to: 2, key: '1', text }] });
  expect(title(steps, repeat('{"key":1,"value":1}'))).toBe('write executed twice');
  expect(title(steps, repeat('{"key":1,"value":2}'))).toBe('stale read');
});

test('stale reads that the leader never gives are another symptom', () => {
  const steps = [write(1), write(2), read(1), read(2)];
  const ledBy = (node: number) => ({ leaders: [{ atNs: 0, node, term: null }] });
  expect(title(steps, ledBy(1))).toBe('stale read');
  expect(title(steps, ledBy(2))).toBe('stale read from a node that does not lead');
});
