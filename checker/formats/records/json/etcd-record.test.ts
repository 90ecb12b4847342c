import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { interpretObjects } from '../../testing/interpret.ts';

/** Builds a request as etcd's tests record it. Consecutive requests begin 10 ns apart. */
const request = (client: number, Input: object, Output: object) => ({
  ...{ ClientId: client, Input, Output, Call: 10 * client, Return: 10 * client + 5 },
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
  ...{ Type: 'put-operation', Put: { Key: 'a', Value: { Value }, ...more } },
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
