import { describe, expect, it } from 'vitest';
import type { Command, KvResult, Value } from './command.ts';
import { KvStore } from './store.ts';

/** A store after these commands, and the result of the last one. */
function storeAfter(...commands: readonly Command[]): {
  store: KvStore;
  result: KvResult | undefined;
} {
  const store = new KvStore();
  let result: KvResult | undefined;
  for (const [i, command] of commands.entries()) result = store.apply(i + 1, { command });
  return { store, result };
}

const DONE = { ok: true, value: null };
const MISMATCH = { ok: false, error: 'mismatch' };

/** Values that a sloppy comparison would confuse with others. */
const TRICKY: readonly Value[] = [
  0,
  '',
  false,
  '0',
  'null',
  1e21,
  -1.5,
  [],
  {},
  [null],
  { a: null },
  '\u0000\ud800',
  { ['__proto__']: 1 },
];

describe('the store', () => {
  it('reads null for a key without a value', () => {
    expect(storeAfter({ op: 'get', key: 'x' }).result).toEqual({ ok: true, value: null });
    expect(new KvStore().get('constructor')).toBeNull();
  });

  it.each(TRICKY.map((value) => [JSON.stringify(value), value] as const))(
    'returns %s as it was written',
    (_text, value) => {
      const { store, result } = storeAfter({ op: 'put', key: 'x', value }, { op: 'get', key: 'x' });
      expect(result).toEqual({ ok: true, value });
      expect(store.get('y')).toBeNull();
    },
  );

  it('distinguishes similar keys, including the empty one', () => {
    const keys = ['', ' ', '0', 'x', 'x ', '__proto__', 'constructor'];
    const { store } = storeAfter(...keys.map((key, value) => ({ op: 'put', key, value }) as const));
    expect(keys.map((key) => store.get(key))).toEqual(keys.map((_key, i) => i));
  });

  it('deletes a key that is set to null', () => {
    const put = { op: 'put', key: 'x', value: 1 } as const;
    const byNull = storeAfter(put, { op: 'put', key: 'x', value: null });
    const byDelete = storeAfter(put, { op: 'delete', key: 'x' });
    expect(byNull.store.stateHash).toBe(new KvStore().stateHash);
    expect(byDelete.store.stateHash).toBe(new KvStore().stateHash);
    expect(byDelete.result).toEqual(DONE);
  });

  it('can delete a key without a value', () => {
    expect(storeAfter({ op: 'delete', key: 'x' }).result).toEqual(DONE);
  });
});

describe('cas', () => {
  const put = { op: 'put', key: 'x', value: 1 } as const;

  it('writes if the current value is the expected one', () => {
    const { store, result } = storeAfter(put, { op: 'cas', key: 'x', from: 1, to: 2 });
    expect(result).toEqual(DONE);
    expect(store.get('x')).toBe(2);
  });

  it('changes nothing if the current value is another one', () => {
    const { store, result } = storeAfter(put, { op: 'cas', key: 'x', from: 2, to: 3 });
    expect(result).toEqual(MISMATCH);
    expect(store.get('x')).toBe(1);
    expect(store.stateHash).toBe(storeAfter(put).store.stateHash);
  });

  it('from null writes only if the key has no value', () => {
    const create = { op: 'cas', key: 'x', from: null, to: 1 } as const;
    expect(storeAfter(create).result).toEqual(DONE);
    expect(storeAfter(put, create).result).toEqual(MISMATCH);
  });

  it('to null deletes the key', () => {
    const { store } = storeAfter(put, { op: 'cas', key: 'x', from: 1, to: null });
    expect(store.stateHash).toBe(new KvStore().stateHash);
  });

  it.each(TRICKY.map((value) => [JSON.stringify(value), value] as const))(
    'from %s matches only that value',
    (_text, value) => {
      for (const other of [...TRICKY, null]) {
        const write = { op: 'put', key: 'x', value: other } as const;
        const { result } = storeAfter(write, { op: 'cas', key: 'x', from: value, to: 'new' });
        const isSame = JSON.stringify(other) === JSON.stringify(value);
        expect(result).toEqual(isSame ? DONE : MISMATCH);
      }
    },
  );

  it('ignores the order of keys in objects, but not the order of lists', () => {
    const object = { op: 'put', key: 'x', value: { a: 1, b: { c: 2, d: 3 } } } as const;
    const from = { b: { d: 3, c: 2 }, a: 1 };
    expect(storeAfter(object, { op: 'cas', key: 'x', from, to: 0 }).result).toEqual(DONE);
    const list = { op: 'put', key: 'x', value: [1, 2] } as const;
    expect(storeAfter(list, { op: 'cas', key: 'x', from: [2, 1], to: 0 }).result).toEqual(MISMATCH);
  });
});

describe('append', () => {
  it('creates a list or adds to its end', () => {
    const append = (value: Value) => ({ op: 'append', key: 'x', value }) as const;
    const { store } = storeAfter(append(1), append(null), append([2]), append(''));
    expect(store.get('x')).toEqual([1, null, [2], '']);
  });

  it('refuses a value that is not a list, and changes nothing', () => {
    for (const value of [0, '', false, {}]) {
      const put = { op: 'put', key: 'x', value } as const;
      const { store, result } = storeAfter(put, { op: 'append', key: 'x', value: 1 });
      expect(result).toEqual({ ok: false, error: 'bad_request' });
      expect(store.stateHash).toBe(storeAfter(put).store.stateHash);
    }
  });

  it('does not change a list that was read before', () => {
    const store = new KvStore();
    store.apply(1, { command: { op: 'append', key: 'x', value: 1 } });
    const before = store.get('x');
    store.apply(2, { command: { op: 'append', key: 'x', value: 2 } });
    expect(before).toEqual([1]);
  });
});
