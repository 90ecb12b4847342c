import { describe, expect, test } from 'vitest';
import { Random } from '../src/base/random.ts';
import { INFO_WRITES_PER_KEY, OPERATIONS_PER_KEY } from './keyed-generator.ts';
import { kv } from './kv/kv.ts';
import { register } from './register/register.ts';
import type { Generator, Invocation } from './workload.ts';

function make(seed: number, keys: number): Generator {
  return register.generator(new Random(seed), { keys });
}

function complete(generator: Generator, operation: Invocation, type: 'ok' | 'fail' | 'info') {
  const value = operation.f === 'read' ? null : operation.value;
  generator.completed(operation, { type, value });
}

/** Draws `count` operations, each completed before the next. */
function draw(generator: Generator, count: number): Invocation[] {
  return Array.from({ length: count }, () => {
    const operation = generator.next(0);
    complete(generator, operation, 'ok');
    return operation;
  });
}

function written(operation: Invocation): unknown {
  return operation.f === 'cas' ? (operation.value as readonly unknown[])[1] : operation.value;
}

describe('a generator of operations on keys', () => {
  test('never writes the same value twice, even to different keys', () => {
    const writes = draw(make(1, 5), 5000).filter((each) => each.f !== 'read');
    expect(new Set(writes.map(written)).size).toBe(writes.length);
  });

  test('stops using operations that the store does not support', () => {
    const generator = make(6, 5);
    const first = Array.from({ length: 100 }, () => generator.next(0)).find(({ f }) => f === 'cas');
    if (first === undefined) throw new Error('no cas in 100 operations');
    generator.completed(first, { type: 'fail', value: first.value, error: 'not supported' });
    const later = draw(generator, 1000).map(({ f }) => f);
    expect(new Set(later)).toEqual(new Set(['read', 'write']));
  });

  test('mixes about 55 % reads, 31 % writes and 14 % cas', () => {
    const operations = draw(make(2, 5), 100_000);
    const share = (f: string) => operations.filter((each) => each.f === f).length / 1000;
    expect(share('read')).toBeCloseTo(55, -0.5);
    expect(share('write')).toBeCloseTo(31, -0.5);
    expect(share('cas')).toBeCloseTo(14, -0.5);
  });

  test('writes all the time if operations are few', () => {
    const generator = register.generator(new Random(1), { keys: 5, rate: 20 });
    const writes = draw(generator, 600)
      .slice(500)
      .filter(({ f }) => f !== 'read');
    expect(writes.length).toBeGreaterThan(30);
  });

  test('only reads for a while, so that the log of a store rests', () => {
    const operations = draw(make(2, 5), 2000).map(({ f }) => (f === 'read' ? 'r' : 'w'));
    expect(operations.join('').match(/r{140,}/g)).toHaveLength(3);
  });

  test('can give a process only reads, or only writes that the store supports', () => {
    const generator = make(6, 2);
    generator.completed(
      { f: 'cas', value: null },
      { type: 'fail', value: null, error: 'not supported' },
    );
    const [reads, writes] = (['reads', 'writes'] as const).map((only) =>
      Array.from({ length: 1000 }, () => generator.next(0, only).f),
    );
    expect(new Set(reads)).toEqual(new Set(['read']));
    expect(new Set(writes)).toEqual(new Set(['write']));
  });

  test('draws the same operations from the same seed, and others from another seed', () => {
    expect(draw(make(3, 4), 300)).toEqual(draw(make(3, 4), 300));
    expect(draw(make(3, 4), 300)).not.toEqual(draw(make(4, 4), 300));
  });

  test('uses each key for at most 200 operations, including the final read', () => {
    const generator = make(5, 3);
    const uses = new Map<string, number>();
    const all = [...draw(generator, 4000), ...generator.finalOperations()];
    for (const { key = '' } of all) uses.set(key, (uses.get(key) ?? 0) + 1);
    expect(Math.max(...uses.values())).toBe(OPERATIONS_PER_KEY);
  });

  test('replaces used keys with new ones, and keeps the number of keys', () => {
    const generator = make(6, 3);
    const keys = new Set(draw(generator, 4000).map((each) => each.key));
    expect(keys).toContain('k1');
    expect(keys).toContain('k20');
    // In 100 operations, each of the three keys is replaced at most once.
    expect(new Set(draw(generator, 100).map((each) => each.key)).size).toBeLessThanOrEqual(6);
  });

  test('never has more than 5 info writes on a key, however many are in progress', () => {
    const generator = make(7, 2);
    const infos = new Map<string, number>();
    for (let round = 0; round < 100; round++) {
      const inProgress = Array.from({ length: 20 }, (_, process) => generator.next(process));
      for (const operation of inProgress) {
        if (operation.f === 'read') {
          complete(generator, operation, 'fail');
          continue;
        }
        complete(generator, operation, 'info');
        const { key = '' } = operation;
        infos.set(key, (infos.get(key) ?? 0) + 1);
      }
    }
    expect(Math.max(...infos.values())).toBe(INFO_WRITES_PER_KEY);
  });

  test('makes a cas expect the last known value', () => {
    const generator = make(8, 1);
    let known: unknown = null;
    for (let i = 0; i < 150; i++) {
      const operation = generator.next(0);
      if (operation.f === 'cas') expect((operation.value as unknown[])[0]).toBe(known);
      const fails = i % 3 === 0;
      complete(generator, operation, fails ? 'fail' : 'ok');
      if (!fails) known = operation.f === 'read' ? null : written(operation);
    }
  });

  test('at the end, reads each key that a write may have changed, once', () => {
    const generator = make(9, 3);
    const unknown = Array.from({ length: 50 }, () => generator.next(0, 'writes'));
    for (const write of unknown) complete(generator, write, 'info');
    const writes = [...unknown, ...draw(generator, 200 * 60)].filter(({ f }) => f !== 'read');
    const final = generator.finalOperations();
    const keys = new Set(final.map((each) => each.key));
    expect(writes.filter(({ key }) => !keys.has(key))).toEqual([]);
    expect(final.every((each) => each.f === 'read')).toBe(true);
    expect(keys.size).toBe(final.length);
  });

  test('ignores an outcome if its key has been retired', () => {
    const generator = make(10, 1);
    const first = generator.next(0);
    draw(generator, 400);
    complete(generator, first, 'ok');
    expect(generator.finalOperations()[0]?.key).not.toBe('k1');
  });

  test('leaves the key of a late change to the final read', () => {
    const generator = make(10, 2);
    const late = generator.next(0, 'writes');
    generator.retireKeyOf?.(late);
    expect(draw(generator, 50).filter(({ key }) => key === late.key)).toEqual([]);
    expect(generator.finalOperations()).toContainEqual(generator.readOf?.(late.key ?? ''));
  });

  test('uses some keys more often than others', () => {
    const keys = draw(make(11, 10), 100).map((each) => each.key);
    const uses = (name: string) => keys.filter((key) => key === name).length;
    expect(uses('k1')).toBeGreaterThan(3 * uses('k10'));
  });
});

describe('the kv workload', () => {
  const operations = draw(kv.generator(new Random(1), { keys: 5 }), 5000);

  test('writes values of every JSON type and of many sizes', () => {
    const values = operations.filter(({ f }) => f === 'put').map(({ value }) => value);
    const types = new Set(values.map((value) => (Array.isArray(value) ? 'list' : typeof value)));
    expect([...types].sort()).toEqual(['boolean', 'list', 'number', 'object', 'string']);
    const sizes = values.map((value) => JSON.stringify(value).length);
    expect(Math.max(...sizes)).toBeGreaterThan(3000);
    expect(sizes.filter((size) => size < 50).length).toBeGreaterThan(sizes.length / 2);
  });

  test('appends only to keys that hold lists', () => {
    const appended = new Set(operations.filter(({ f }) => f === 'append').map(({ key }) => key));
    expect(appended.size).toBeGreaterThan(3);
    const puts = operations.filter(({ f }) => f === 'put');
    expect(puts.filter(({ key }) => appended.has(key))).toEqual([]);
    expect(operations.some(({ f }) => f === 'delete')).toBe(true);
  });
});

test('the stretch of reads ends after its usual time if the store is slow', () => {
  const countReadsInARow = (nsPerOperation: number) => {
    let calls = 0;
    const options = { keys: 5, rate: 100, nowNs: () => calls * nsPerOperation };
    const generator = register.generator(new Random(1), options);
    const kinds = Array.from({ length: 600 }, () => {
      calls += 1;
      return draw(generator, 1)[0]?.f === 'read' ? 'r' : ' ';
    });
    return Math.max(
      ...kinds
        .join('')
        .split(' ')
        .map(({ length }) => length),
    );
  };
  expect(countReadsInARow(1e7)).toBeGreaterThanOrEqual(149);
  expect(countReadsInARow(1e8)).toBeLessThan(30);
});
