import { describe, expect, test } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import { Random } from '../../../base/random.ts';
import type { MessageBody } from '../../common/maelstrom-messages.ts';
import { isService, type ServiceName, Services } from './services.ts';

const SEEDS = Array.from({ length: 200 }, (_, seed) => seed);

/** Calls one service. */
function start(name: ServiceName, seed = 1) {
  const services = new Services(new Random(seed));
  const ask = (src: string, body: MessageBody) => services.reply(name, src, body);
  return {
    ask,
    read: (src: string, key: Json = 'x') => ask(src, { type: 'read', key }).value,
    write: (src: string, value: Json, key: Json = 'x') => ask(src, { type: 'write', key, value }),
    cas: (src: string, from: Json, to: Json) => ask(src, { type: 'cas', key: 'x', from, to }),
  };
}

/** The results with the first 200 seeds. */
function results<T>(of: (seed: number) => T): Set<T> {
  return new Set(SEEDS.map(of));
}

test('only services have the names of services', () => {
  const names = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso', 'n1', 'toString'];
  expect(names.filter(isService)).toEqual(['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']);
});

test('a reply names the request', () => {
  const { ask } = start('lin-tso');
  expect(ask('n1', { type: 'ts', msg_id: 7 })).toEqual({ type: 'ts_ok', ts: 0, in_reply_to: 7 });
  expect(ask('n2', { type: 'ts' })).toEqual({ type: 'ts_ok', ts: 1 });
});

test('services have no data in common', () => {
  const services = new Services(new Random(1));
  services.reply('lin-kv', 'n1', { type: 'write', key: 'x', value: 1 });
  expect(services.reply('seq-kv', 'n1', { type: 'read', key: 'x' }).code).toBe(20);
});

describe.each<ServiceName>(['lin-kv', 'seq-kv', 'lww-kv'])(
  '%s, used for the first time',
  (name) => {
    test('has the errors of Maelstrom', () => {
      const { ask, cas, write } = start(name);
      const missing = { type: 'error', code: 20, text: 'key does not exist' };
      expect(ask('n1', { type: 'read', key: 'x' })).toEqual(missing);
      expect(cas('n1', 1, 2)).toEqual(missing);
      expect(write('n1', 1)).toEqual({ type: 'write_ok' });
      expect(ask('n1', { type: 'add', key: 'x' })).toMatchObject({ type: 'error', code: 10 });
    });
  },
);

describe('lin-kv', () => {
  test('compares and sets values of every type', () => {
    const { cas, read, write } = start('lin-kv');
    write('n1', { a: 1, b: [2] });
    expect(cas('n2', { b: [2], a: 1 }, 'y')).toEqual({ type: 'cas_ok' });
    expect(cas('n1', 3, 4)).toEqual({
      type: 'error',
      code: 22,
      text: 'current value "y" is not 3',
    });
    expect(read('n1')).toBe('y');
  });

  test('tells the key 1 from the key "1"', () => {
    const { read, write } = start('lin-kv');
    write('n1', 'number', 1);
    write('n1', 'text', '1');
    expect([read('n1', 1), read('n1', '1')]).toEqual(['number', 'text']);
  });

  test('creates a key by cas only if told to', () => {
    const { ask, read } = start('lin-kv');
    const cas = { type: 'cas', key: 'x', from: 0, to: 5 };
    expect(ask('n1', cas).code).toBe(20);
    expect(ask('n1', { ...cas, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
    expect(read('n1')).toBe(5);
    expect(ask('n1', { ...cas, create_if_not_exists: true }).code).toBe(22);
  });
});

describe('seq-kv', () => {
  test('may answer a node with outdated values, but never goes back in time', () => {
    const values = SEEDS.map((seed) => {
      const { read, write } = start('seq-kv', seed);
      for (let i = 1; i <= 10; i++) write('n1', i);
      const seen = Array.from({ length: 5 }, () => (read('n2') as number | undefined) ?? 0);
      expect(seen, `seed ${seed}`).toEqual(seen.toSorted((a, b) => a - b));
      return seen[0] ?? 0;
    });
    // One state before the first write, and one after each.
    expect([...new Set(values)].sort((a, b) => a - b)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  });

  test('never goes back in time for a node that is many states behind', () => {
    for (const seed of SEEDS) {
      const { read, write } = start('seq-kv', seed);
      let last = 0;
      for (let i = 1; i <= 300; i++) {
        write('n1', i);
        if (i % 40 !== 0) continue;
        const seen = read('n2') as number;
        expect(seen, `seed ${seed}`).toBeGreaterThanOrEqual(Math.max(last, i - 31));
        last = seen;
      }
    }
  });

  test('shows a node its own writes, and with them everything before', () => {
    for (const seed of SEEDS) {
      const { read, write } = start('seq-kv', seed);
      for (let i = 1; i <= 10; i++) write('n1', i);
      write('n2', seed, 'anything new');
      expect(read('n2'), `seed ${seed}`).toBe(10);
    }
  });

  test('may do a write in the past if that changes nothing', () => {
    // This is the example in Maelstrom's documentation.
    const seen = results((seed) => {
      const { read, write, cas } = start('seq-kv', seed);
      write('n1', 1);
      if (cas('n2', 1, 2).type !== 'cas_ok') return 'n2 met the state before the first write';
      write('n1', 1);
      return read('n2');
    });
    expect(seen).toEqual(new Set(['n2 met the state before the first write', 1, 2]));
  });

  test('lets a counter fail whose nodes trust that a read is recent', () => {
    const sums = results((seed) => {
      const { read, write, cas } = start('seq-kv', seed);
      write('n1', 0);
      for (const node of ['n1', 'n2', 'n3']) {
        for (let done = false; !done; ) {
          const before = (read(node) as number | undefined) ?? 0;
          done = cas(node, before, before + 1).type === 'cas_ok';
        }
      }
      return read('n1');
    });
    // Every addition is done once, but n1 may not see those of others.
    expect(sums).toEqual(new Set([1, 2, 3]));
  });
});

describe('lww-kv', () => {
  test('can lose an acknowledged write, and show it before it is lost', () => {
    const seen = results((seed) => {
      const { read, write } = start('lww-kv', seed);
      write('n1', 'first');
      write('n1', 'second');
      return [1, 2, 3, 4].map(() => read('n1') ?? 'none').join(' ');
    });
    expect(seen).toContain('second second second second');
    expect(seen).toContain('first first first first');
    expect([...seen].some((reads) => /second.*first/.test(reads))).toBe(true);
    expect([...seen].some((reads) => reads.includes('none'))).toBe(true);
  });

  test('comes to agree once nobody writes', () => {
    for (const seed of SEEDS) {
      const { read, write } = start('lww-kv', seed);
      for (let i = 0; i < 10; i++) write('n1', i, i % 2);
      for (let i = 0; i < 100; i++) read('n1');
      for (const key of [0, 1]) {
        const seen = Array.from({ length: 20 }, () => read('n1', key));
        expect(new Set(seen).size, `seed ${seed}`).toBe(1);
      }
    }
  });

  test('creates no key by cas, even if told to', () => {
    const { ask } = start('lww-kv');
    const cas = { type: 'cas', key: 'x', from: null, to: 1, create_if_not_exists: true };
    expect(ask('n1', cas).code).toBe(20);
  });
});

test.each<ServiceName>(['seq-kv', 'lww-kv'])('%s repeats itself with the same seed', (name) => {
  const run = (seed: number) => {
    const { read, write } = start(name, seed);
    return Array.from({ length: 50 }, (_, i) => {
      if (i % 3 === 0) write('n1', i);
      return read('n2') ?? null;
    });
  };
  expect(run(5)).toEqual(run(5));
  expect(run(5)).not.toEqual(run(6));
});
