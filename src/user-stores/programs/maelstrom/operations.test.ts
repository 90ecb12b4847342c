import { describe, expect, test } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import { createTransaction } from '../../../../workloads/transactions/transactions.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import { UsageError } from '../../../base/errors.ts';
import { makeGrid, setupRequests, toCompletion, toRequest, withoutReply } from './operations.ts';

const error = (code: number, text?: string) => ({
  type: 'error',
  code,
  ...(text !== undefined && { text }),
});

describe('the key-value store', () => {
  const read = { f: 'read', key: 'k12', value: null };
  const write = { f: 'write', key: 'k12', value: 7 };
  const cas = (from: Json) => ({ f: 'cas', key: 'k12', value: [from, 8] });
  const end = (operation: typeof read | typeof write | ReturnType<typeof cas>, reply: object) =>
    toCompletion('register', operation, reply as never, 'n1');

  test('has the requests of Maelstrom, with integers as keys', () => {
    expect(toRequest('register', read)).toEqual({ type: 'read', key: 12 });
    expect(toRequest('register', write)).toEqual({ type: 'write', key: 12, value: 7 });
    expect(toRequest('register', cas(7))).toEqual({ type: 'cas', key: 12, from: 7, to: 8 });
    expect(toRequest('register', { ...read, key: 'a b' })).toEqual({ type: 'read', key: 'a b' });
  });

  test('answers', () => {
    expect(end(read, { type: 'read_ok', value: 5 })).toEqual({ type: 'ok', value: 5 });
    expect(end(read, { type: 'read_ok' })).toEqual({ type: 'ok', value: null });
    expect(end(write, { type: 'write_ok' })).toEqual({ type: 'ok', value: 7 });
    expect(end(cas(7), { type: 'cas_ok' })).toEqual({ type: 'ok', value: [7, 8] });
  });

  test('tells a missing key from a comparison that failed', () => {
    expect(end(read, error(20))).toEqual({ type: 'ok', value: null });
    const mismatch = { type: 'fail', value: [7, 8], error: 'mismatch' };
    expect(end(cas(7), error(20))).toEqual(mismatch);
    expect(end(cas(7), error(22, 'current value 6 is not 7'))).toEqual(mismatch);
    // The key has no value, as expected, but this store creates none by cas.
    const refused = { type: 'fail', value: [null, 8], error: 'no such key', isRefused: true };
    expect(end(cas(null), error(20, 'no such key'))).toEqual(refused);
  });

  test('knows after which errors an operation may have been done', () => {
    for (const code of [1, 10, 11, 12, 14, 21, 30]) {
      expect(end(write, error(code)).type, `${code}`).toBe('fail');
    }
    for (const code of [0, 13, 15, 1000]) {
      expect(end(write, error(code)).type, `${code}`).toBe('info');
      expect(end(read, error(code)).type, `${code}`).toBe('fail');
    }
    expect(end(write, error(11, 'no leader')).error).toBe('no leader');
    expect(end(cas(1), error(10)).error).toBe('not supported');
    expect(withoutReply(write, 'timeout')).toEqual({ type: 'info', value: 7, error: 'timeout' });
    expect(withoutReply(read, 'timeout').type).toBe('fail');
  });
});

describe('other workloads', () => {
  test.each<[string, string, Json, object, object, Json]>([
    ['g-set', 'add', 4, { element: 4 }, {}, 4],
    ['g-set', 'read', null, {}, { value: [4, 1] }, [4, 1]],
    ['broadcast', 'broadcast', 4, { message: 4 }, {}, 4],
    ['broadcast', 'read', null, {}, { messages: [] }, []],
    ['g-counter', 'add', 3, { delta: 3 }, {}, 3],
    ['pn-counter', 'add', -3, { delta: -3 }, {}, -3],
    ['pn-counter', 'read', null, {}, { value: 0 }, 0],
    ['unique-ids', 'generate', null, {}, { id: 'n1-1' }, 'n1-1'],
    ['echo', 'echo', 'hi', { echo: 'hi' }, { echo: 'ho' }, 'ho'],
  ])('%s: %s', (workload, f, value, request, reply, answer) => {
    const operation = { f, value };
    expect(toRequest(workload, operation)).toEqual({ type: f, ...request });
    const body = { type: `${f}_ok`, in_reply_to: 3, ...reply };
    expect(toCompletion(workload, operation, body, 'n1')).toEqual({ type: 'ok', value: answer });
  });

  test('show a reply that does not have what the workload needs', () => {
    const read = { f: 'read', value: null };
    const end = (workload: string, reply: object) => () =>
      toCompletion(workload, read, { in_reply_to: 3, msg_id: 4, ...reply } as never, 'n2');
    expect(end('broadcast', { type: 'read_ok', value: [1] })).toThrow(
      new UsageError(
        `n2 answered 'read' with {"type":"read_ok","value":[1]}. ` +
          `The workload 'broadcast' needs an answer such as {"type":"read_ok","messages":[1,2]}.`,
      ),
    );
    expect(end('g-counter', { type: 'read_ok', value: '3' })).toThrow(/"value":3/);
    expect(end('g-set', { type: 'read', value: [] })).toThrow(/"type":"read_ok"/);
  });

  test('do not mistake error 20 for an empty key', () => {
    const read = { f: 'read', value: null };
    expect(toCompletion('g-counter', read, error(20), 'n1').type).toBe('fail');
  });

  test('refuse an operation that the protocol lacks', () => {
    expect(() => toRequest('kv', { f: 'append', key: 'k1', value: 1 })).toThrow(
      /no operation 'append' for the workload 'kv', only read, write, cas/,
    );
  });
});

test('only broadcast tells nodes their neighbours', () => {
  expect(setupRequests('register', ['n1', 'n2'])).toEqual([]);
  expect(setupRequests('broadcast', ['n1', 'n2'])).toEqual([
    { type: 'topology', topology: { n1: ['n2'], n2: ['n1'] } },
  ]);
});

test('arranges five nodes in rows of three', () => {
  // a b c
  // d e
  expect(makeGrid(['a', 'b', 'c', 'd', 'e'])).toEqual({
    a: ['d', 'b'],
    b: ['e', 'c', 'a'],
    c: ['b'],
    d: ['a', 'e'],
    e: ['b', 'd'],
  });
});

test('knows no neighbours of a single node', () => {
  expect(makeGrid(['n1'])).toEqual({ n1: [] });
});

describe('kafka', () => {
  const send = { f: 'send', value: [['send', '7', 41]] };
  const poll = { f: 'poll', value: [['poll', { 7: 2 }]] };
  const list = { f: 'list_committed_offsets', value: ['7'] };
  const end = (operation: Invocation, fields: object) =>
    toCompletion('kafka', operation, { type: `${operation.f}_ok`, ...fields }, 'n1').value;

  test('has the requests of Maelstrom', () => {
    const commit = { f: 'commit_offsets', value: { 7: 2 } };
    expect([send, poll, commit, list].map((invocation) => toRequest('kafka', invocation))).toEqual([
      { type: 'send', key: '7', msg: 41 },
      { type: 'poll', offsets: { 7: 2 } },
      { type: 'commit_offsets', offsets: { 7: 2 } },
      { type: 'list_committed_offsets', keys: ['7'] },
    ]);
  });

  test("records the answers as Jepsen's steps, and null as empty", () => {
    expect(end(send, { offset: 2 })).toEqual([['send', '7', [2, 41]]]);
    expect(end(poll, { msgs: { 7: [[2, 41]] } })).toEqual([['poll', { 7: [[2, 41]] }]]);
    expect(end(poll, { msgs: null })).toEqual([['poll', {}]]);
    expect(end(list, { offsets: null })).toEqual({});
    expect(withoutReply(poll, 'timeout').type).toBe('fail');
  });

  test('refuses other answers', () => {
    expect(() => end(send, { offset: '2' })).toThrow(UsageError);
    expect(() => end(poll, { msgs: { 7: [41] } })).toThrow('"msgs":{"7":[[3,41]]}');
    expect(() => end(list, {})).toThrow(UsageError);
  });
});

test('txn-rw-register reads numbers, and takes 0 for a key without a value', () => {
  const txn = createTransaction(
    ['w', 'k1', 5],
    ['r', 'k1', null],
    ['r', 'k2', null],
    ['r', 'k3', null],
  );
  const end = (...reads: Json[]) => {
    const steps = [['w', 1, 5], ...reads.map((value, at) => ['r', at + 1, value])];
    return toCompletion('txn-rw-register', txn, { type: 'txn_ok', txn: steps }, 'n1').value;
  };
  expect(toRequest('txn-rw-register', txn).txn).toContainEqual(['w', 1, 5]);
  expect(end(5, null, 0)).toEqual([
    ['w', 'k1', 5],
    ['r', 'k1', 5],
    ['r', 'k2', null],
    ['r', 'k3', null],
  ]);
  expect(() => end(5, null)).toThrow(UsageError);
  expect(() => end([5], null, null)).toThrow('{"type":"txn_ok","txn":[["w",1,3],["r",2,4]]}');
});
