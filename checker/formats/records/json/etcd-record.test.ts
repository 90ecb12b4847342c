import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { interpretObjects } from '../../testing/interpret.ts';
import { etcdModel } from './etcd-model.ts';
import { convertEtcdRecord } from './etcd-record.ts';

/** Builds a request as etcd's tests record it. Consecutive requests begin 10 ns apart. */
const request = (client: number, Input: object, Output: object) => ({
  ClientId: client,
  Input,
  Output,
  Call: 10 * client,
  Return: 10 * client + 5,
});
const get = (client: number, Value: string | null, more: object = {}) => {
  const KVs = Value === null ? [] : [{ Key: 'a', Value: { Value } }];
  const Range = { Start: 'a', End: '', ...more };
  return request(client, { Type: 'range', Range }, { Range: { KVs }, Error: '' });
};
const txn = (client: number, steps: readonly object[], Output: object = {}) => {
  const Txn = { Conditions: null, OperationsOnSuccess: steps, OperationsOnFailure: null };
  return request(client, { Type: 'txn', Txn }, Output);
};
const put = (Value: string, more: object = {}) => ({
  Type: 'put-operation',
  Put: { Key: 'a', Value: { Value }, ...more },
});
const REMOVE = { Type: 'delete-operation', Delete: { Key: 'a' } };
const READ = { Type: 'range-operation', Range: { Start: 'a', End: '' } };
const found = (Value: string) => ({ KVs: [{ Key: 'a', Value: { Value } }] });

test.each<[string, readonly object[], 'valid' | 'violation']>([
  ['reads what was written', [txn(0, [put('1')]), get(1, '1')], 'valid'],
  ['misses what was written', [txn(0, [put('1')]), get(1, null)], 'violation'],
  ['misses what was deleted', [txn(0, [put('1')]), txn(1, [REMOVE]), get(2, null)], 'valid'],
  ['finds what was deleted', [txn(0, [put('1')]), txn(1, [REMOVE]), get(2, '1')], 'violation'],
  [
    'finds what was lost',
    [txn(0, [put('1')], { Error: 'timeout' }), get(1, null), get(2, '1')],
    'valid',
  ],
  [
    'finds what was refused',
    [txn(0, [put('1')], { ClientError: 'compacted' }), get(1, '1')],
    'violation',
  ],
  ['misses a key with a lease', [txn(0, [put('1', { LeaseID: 3 })]), get(1, null)], 'valid'],
  ['reads an old revision', [txn(0, [put('1')]), get(1, null, { Revision: 1 })], 'valid'],
  [
    'reads an old value in a transaction',
    [
      txn(0, [put('1')]),
      txn(1, [put('2')]),
      txn(2, [put('3'), READ], { Txn: { Results: [{}, found('1')] } }),
    ],
    'violation',
  ],
  [
    'fails to compare, and reads the value instead',
    [
      txn(0, [put('1')]),
      request(
        1,
        { Type: 'txn', Txn: { OperationsOnSuccess: [put('2')], OperationsOnFailure: [READ] } },
        { Txn: { Failure: true, Results: [found('1')] } },
      ),
      get(2, '2'),
    ],
    'violation',
  ],
  ['reads a range of keys', [txn(0, [put('1')]), get(1, '2', { End: 'b' })], 'violation'],
  ['compacts', [txn(0, [put('1')]), request(1, { Type: 'compact' }, {}), get(2, '1')], 'valid'],
])("a client of etcd's tests that %s", (_, requests, verdict) => {
  expect(check(interpretObjects(requests), 'cas-register').verdict).toBe(verdict);
});

test('a request of etcd with another type is refused by name', () => {
  expect(() => interpretObjects([request(0, { Type: 'watch' }, {})])).toThrow(
    'a request of the type watch',
  );
});

const putKey = (Key: string, Value: string, LeaseID = 0) => ({
  Type: 'put-operation',
  Put: { Key, Value: { Value }, LeaseID },
});
/** A range over all keys. A pair is written as key, value and revision: `a12`. */
const scan = (client: number, Revision: number, pairs: string, Limit = 0, Count?: number) => {
  const KVs = (pairs.match(/\S+/g) ?? []).map(([Key, Value, revision]) => {
    return { Key, Value: { Value }, ModRevision: Number(revision) };
  });
  const Range = { Start: 'a', End: 'z', Limit };
  return request(
    client,
    { Type: 'range', Range },
    { Revision, Range: { KVs, Count: Count ?? KVs.length } },
  );
};
const both = txn(0, [putKey('a', '1'), putKey('b', '2')], { Revision: 2 });
const lost = (client: number, key: string) => txn(client, [putKey(key, '7')], { Error: 'timeout' });
const guarded = (ExpectedRevision: number, Output: object) => {
  const Txn = { Conditions: [{ Key: 'a', ExpectedRevision }], OperationsOnSuccess: [put('3')] };
  return request(1, { Type: 'txn', Txn }, Output);
};
const grant = request(0, { Type: 'leaseGrant', LeaseGrant: { LeaseID: 5 } }, { Revision: 1 });
const leased = [grant, txn(1, [putKey('a', '1', 5)], { Revision: 2 })];
const revoke = (Output = {}) =>
  request(2, { Type: 'leaseRevoke', LeaseRevoke: { LeaseID: 5 } }, Output);
const compact = (client: number, Revision: number, Output: object = { Revision: -1 }) =>
  request(client, { Type: 'compact', Compact: { Revision } }, Output);
/** A read of a key that does not exist yet, at a revision. */
const missAt = (Revision: number, Output: object = { Revision: 2, Range: {} }) =>
  request(2, { Type: 'range', Range: { Start: 'a', Revision } }, Output);
const COMPACTED = { ClientError: 'mvcc: required revision has been compacted' };

test.each<[string, readonly object[], 'valid' | 'violation']>([
  ['a range that sees a whole transaction', [both, scan(1, 2, 'a12 b22')], 'valid'],
  ['a range that misses a key', [both, scan(1, 2, 'a12')], 'violation'],
  ['a range with a limit', [both, scan(1, 2, 'a12', 1, 2)], 'valid'],
  [
    'a revision that goes back on another key',
    [both, txn(1, [putKey('c', '3')], { Revision: 2 })],
    'violation',
  ],
  ['a condition that holds', [both, guarded(2, { Revision: 3 })], 'valid'],
  ['a condition that passes wrongly', [both, guarded(1, { Revision: 3 })], 'violation'],
  ['a condition that fails', [both, guarded(1, { Revision: 2, Txn: { Failure: true } })], 'valid'],
  ['lost puts in any order', [lost(0, 'a'), lost(1, 'b'), scan(2, 3, 'a73 b72')], 'valid'],
  ['a revision that no put explains', [lost(0, 'a'), scan(2, 3, 'a72')], 'violation'],
  ['a revoked lease', [...leased, revoke(), scan(3, 3, '')], 'valid'],
  ['a key that outlives its lease', [...leased, revoke(), scan(3, 2, 'a12')], 'violation'],
  ['a revoke that keeps the revision', [...leased, revoke({ Revision: 2 })], 'violation'],
  ['a put with an unknown lease', leased.slice(1), 'violation'],
  [
    'a put with a revoked lease',
    [grant, revoke(), txn(3, [putKey('a', '1', 5)], { Revision: 2 })],
    'violation',
  ],
  ['a result without a step', [txn(0, [], { Revision: 1, Txn: { Results: [{}] } })], 'violation'],
  ['a read of an old revision', [both, missAt(1)], 'valid'],
  ['a wrong read of the current revision', [both, missAt(2)], 'violation'],
  ['a read of a future revision', [both, missAt(3)], 'violation'],
  ['a read of a compacted revision', [both, compact(1, 2), missAt(1)], 'violation'],
  ['a refused read of a compacted revision', [both, compact(1, 2), missAt(1, COMPACTED)], 'valid'],
  ['a repeated compaction', [both, compact(1, 2), compact(2, 2)], 'violation'],
  ['a first compaction that is refused', [both, compact(1, 2, COMPACTED)], 'violation'],
])('the model etcd judges %s', (_, requests, verdict) => {
  const operations = requests.flatMap(
    (record) => convertEtcdRecord(record as never, true) as never[],
  );
  expect(check(operations, etcdModel).verdict).toBe(verdict);
});

test('the model etcd orders many lost puts by the revisions that a range shows', () => {
  const keys = [...'abcdefghijklmnopqrstuvwx'];
  const KVs = keys.map((Key, at) => ({
    Key,
    Value: { Value: '7' },
    ModRevision: 2 + ((7 * at) % 24),
  }));
  const Output = { Revision: 25, Range: { KVs, Count: 24 } };
  const all = request(24, { Type: 'range', Range: { Start: 'a', End: 'z' } }, Output);
  const requests = [...keys.map((key, at) => lost(at, key)), all];
  const operations = requests.flatMap(
    (record) => convertEtcdRecord(record as never, true) as never[],
  );
  expect(check(operations, etcdModel).verdict).toBe('valid');
});
