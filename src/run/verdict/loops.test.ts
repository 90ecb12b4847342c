import { expect, test } from 'vitest';
import { findLoop, type LoggedMessage } from './loops.ts';

type Exchange = readonly [request: object, reply?: object];

/** n1 sends n2 a request every 100 ms. */
function find(exchange: (i: number) => Exchange, { hasIds = true, healedNs = 0 } = {}) {
  const messages = Array.from({ length: 40 }, (_, i): LoggedMessage[] => {
    const [request, reply] = exchange(i);
    const atNs = i * 1e8;
    const asked = {
      atNs,
      from: 'n1',
      to: 'n2',
      body: { ...request, ...(hasIds && { msg_id: i }) },
    };
    const body = { ...reply, ...(hasIds && { in_reply_to: i }) };
    return reply === undefined ? [asked] : [asked, { atNs, from: 'n2', to: 'n1', body }];
  });
  const loop = findLoop(messages.flat(), healedNs);
  return loop && `${loop.kind} ${loop.count}`;
}

const append = (PrevLogIndex: number, Entries: readonly number[] = []) => ({
  type: 'AppendEntries',
  PrevLogIndex,
  Entries,
});
const SNAPSHOT = { type: 'InstallSnapshot', LastIncludedIndex: 50 };

const CASES: readonly (readonly [string, (i: number) => Exchange, string | null])[] = [
  [
    'the same request',
    (i) => [{ ...append(7), Term: i }, { Success: false }],
    'refused request 40',
  ],
  ['the same reply', (i) => [append(i), { reject: true, hint: 3 }], 'same refusal 40'],
  ['a wrapped refusal', () => [{ m: append(7) }, { m: { ok: false } }], 'refused request 40'],
  [
    'a snapshot among refusals',
    (i) => (i % 4 === 0 ? [SNAPSHOT, { type: 'Reply' }] : [append(7), { Success: false }]),
    'snapshot 10',
  ],
  ['the same entries', () => [append(7, [1]), { Success: true }], 'entries 40'],
  ['heartbeats', () => [append(7), { Success: true }], null],
  ['new snapshots', (i) => [{ ...SNAPSHOT, LastIncludedIndex: i }, { type: 'Reply' }], null],
  ['refusals between progress', (i) => [append(i, [1]), { Success: i % 2 === 0 }], null],
  ['requests of clients', () => [{ type: 'forward' }, { type: 'error', code: 11 }], null],
];

test.each(CASES)('finds what repeats, with and without ids: %s', (_, exchange, loop) => {
  expect([find(exchange), find(exchange, { hasIds: false })]).toEqual([loop, loop]);
});

test('a request without a reply counts only after the faults', () => {
  expect(find(() => [SNAPSHOT])).toBe('snapshot 40');
  expect(find(() => [SNAPSHOT], { healedNs: 4e9 })).toBeNull();
});
