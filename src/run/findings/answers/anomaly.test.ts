import { expect, test } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { pairEvents } from '../../../../workloads/pair-events.ts';
import { nameProblems, ONLY_ANSWERS } from './anomaly.ts';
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
  return Object.values(nameProblems(problems, { ...ONLY_ANSWERS, ...context })).join(' ');
}

const write = (value: number, answer = {}): Step => ['write', value, answer];
const read = (value: Json, answer = {}): Step => ['read', value, answer];
const cas = (from: number, to: number, answer = {}): Step => ['cas', [from, to], answer];
const append = (value: number): Step => ['append', value];
const MISMATCH = { type: 'fail', error: 'mismatch' };

test.each<[string, readonly Step[]]>([
  ['stale read', [write(1), write(2), read(1), read(2)]],
  ['missed write', [write(1), read(1), read(null)]],
  ['missed write', [write(1), write(2), read(1), read(1), write(3), read(3)]],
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
  expect(title(steps.slice(0, -1), { finalNs: 3e9 })).toBe('missed write');
  expect(title(steps)).toBe('missed write');
  expect(title(steps, { finalNs: 3e9 })).toBe('lost write that clients had seen');
});

test('an old value whose request arrived twice was written again', () => {
  const steps = [write(1), write(2), read(2), read(1)];
  const repeat = (text: string) => ({ repeats: [{ atNs: 2e9, from: 1, to: 2, key: '1', text }] });
  expect(title(steps, repeat('{"key":1,"value":1}'))).toBe('write executed twice');
  expect(title(steps, repeat('{"key":1,"value":2}'))).toBe('missed write');
});

test('stale reads that the leader never gives are another symptom', () => {
  const steps = [write(1), write(2), read(1), read(2)];
  const ledBy = (node: number) => ({ leaders: [{ atNs: 0, node, term: null }] });
  expect(title(steps, ledBy(1))).toBe('stale read');
  expect(title(steps, ledBy(2))).toBe('stale read from a node that does not lead');
});

const replicas = [1, 2, 3];
const readAt = (...nodes: readonly number[]) => nodes.map((node) => read(1, { node }));
const cutOff = (node: number, toNs = Infinity) => ({
  replicas,
  isolations: [{ node, fromNs: 0, toNs }],
});

test('reads are stale if only nodes without a majority missed the write', () => {
  const steps = [write(1), write(2, { node: 2 }), ...readAt(1, 1)];
  expect(title(steps, cutOff(1))).toBe('stale read');
  expect(title(steps.slice(0, -1), cutOff(1))).toBe('stale read');
  expect(title(steps, cutOff(3))).toBe('missed write');
  expect(title(steps, cutOff(1, 1.5e9))).toBe('missed write');
  expect(title([...steps, ...readAt(2)], cutOff(1))).toBe('missed write');
});

test('the old value of a node without a majority was not written again', () => {
  const steps = [write(1, { type: 'info' }), read(1), write(2, { node: 2 }), read(1)];
  expect(title(steps, cutOff(1))).toBe('stale read');
});

test('a write is lost if no node has it, unless it reappears', () => {
  const name = (...later: readonly Step[]) => title([write(1), write(2), ...later], { replicas });
  expect(name(...readAt(1, 2, 3), write(3))).toBe('lost write that nobody saw');
  expect(name(...readAt(1, 2, 2), write(3))).toBe('missed write');
  expect(name(...readAt(1, 2, 3), read(2))).toBe('stale read');
});

test('stale reads at a node without a majority hide no loss on the others', () => {
  const steps = [write(1), write(2, { node: 2 }), ...readAt(1, 1)];
  expect(title([...steps, ...readAt(2)], { ...cutOff(1), finalNs: 4e9 })).toMatch(/^lost write/);
  expect(title([...steps, cas(1, 3, { node: 2 })], cutOff(1))).toMatch(/^lost write/);
});
