import { describe, expect, it } from 'vitest';
import { check } from '../../check.ts';
import type { Json } from '../../core/history/event.ts';
import { toBeLinearizable } from '../vitest/to-be-linearizable.ts';
import { Recorder } from './recorder.ts';

expect.extend({ toBeLinearizable });

/** Resolves after everything else that can run now. */
const later = () => new Promise((resolve) => setImmediate(resolve));

/** A store whose reads are `lag` writes behind. */
class Store {
  readonly #values: Json[] = [null];
  readonly lag: number;

  constructor(lag = 0) {
    this.lag = lag;
  }

  async read(_key: string): Promise<Json> {
    await later();
    return this.#values.at(-1 - this.lag) ?? null;
  }

  async write(_key: string, value: Json): Promise<void> {
    await later();
    this.#values.push(value);
  }

  async cas(_key: string, from: Json, to: Json): Promise<boolean> {
    await later();
    const isSame = this.#values.at(-1) === from;
    if (isSame) this.#values.push(to);
    return isSame;
  }
}

/** Some clients, each with a few operations, all at once. */
async function use(recorder: Recorder, store: Store): Promise<void> {
  const clients = [1, 2, 3].map(() => recorder.wrap(store));
  await Promise.all(
    clients.map(async (client, id) => {
      for (let n = 0; n < 10; n++) {
        await client.write('x', `${id}-${n}`);
        await client.cas('x', await client.read('x'), `${id}-${n} again`);
      }
    }),
  );
}

/** What a recorder has recorded, without times. */
const eventsOf = (recorder: Recorder) => [...recorder].map(({ time: _, ...event }) => event);

const about = { process: 0, f: 'write', key: 'x', value: 1 };

describe('a recorder', () => {
  it('records a history that gets the verdict which the store deserves', async () => {
    const good = new Recorder();
    const bad = new Recorder();
    await use(good, new Store());
    await use(bad, new Store(4));
    expect([...good]).toHaveLength(180);
    expect(good).toBeLinearizable();
    expect(bad).not.toBeLinearizable();
  });

  it('goes on as a new process after an error, because nobody knows what happened', async () => {
    const recorder = new Recorder();
    const write = async (_key: string, value: number) => {
      if (value === 1) throw new Error('timeout');
    };
    const client = recorder.wrap({ write });
    await expect(client.write('x', 1)).rejects.toThrow('timeout');
    await client.write('x', 2);
    expect(eventsOf(recorder)).toEqual([
      { type: 'invoke', ...about },
      { type: 'info', ...about, error: 'timeout' },
      { type: 'invoke', ...about, process: 1, value: 2 },
      { type: 'ok', ...about, process: 1, value: 2 },
    ]);
  });

  it('records `fail` for an error that is definite, and for a failed read', async () => {
    const recorder = new Recorder();
    const refuse = async (_key: string, _value?: number) => {
      throw Object.assign(new Error('refused'), { definite: true });
    };
    const lose = async (_key: string) => {
      throw new Error('lost');
    };
    const client = recorder.wrap({ write: refuse, read: lose });
    await expect(client.write('x', 1)).rejects.toThrow('refused');
    await expect(client.read('x')).rejects.toThrow('lost');
    const ends = eventsOf(recorder).filter(({ type }) => type !== 'invoke');
    expect(ends).toEqual([
      { type: 'fail', ...about, error: 'refused' },
      { type: 'fail', process: 0, f: 'read', key: 'x', error: 'lost' },
    ]);
  });

  it('gives each of the operations that one client runs at once a process of its own', async () => {
    const recorder = new Recorder();
    const client = recorder.wrap(new Store());
    await Promise.all([client.write('x', 1), client.write('x', 2)]);
    await client.read('x');
    expect(new Set(eventsOf(recorder).map(({ process }) => process))).toEqual(new Set([0, 1]));
    expect(recorder).toBeLinearizable('register');
  });

  it('refuses an answer of cas that does not say whether it swapped', async () => {
    const recorder = new Recorder();
    const client = recorder.wrap({ cas: async (_key: string, _from: Json, _to: Json) => 'queued' });
    await expect(client.cas('x', 1, 2)).rejects.toThrow('expected cas to return true if');
    expect(eventsOf(recorder).at(-1)).toMatchObject({ type: 'info', f: 'cas', value: [1, 2] });
  });

  it('keeps values as they were, though the store changes them later', async () => {
    const list: number[] = [];
    const recorder = new Recorder();
    const client = recorder.wrap({
      append: async (_key: string, value: number) => void list.push(value),
      read: async (_key: string) => list,
    });
    for (const value of [1, 2, 3]) {
      await client.append('x', value);
      await client.read('x');
    }
    expect(recorder).toBeLinearizable('list-append');
  });

  it('leaves everything else of a client alone, also if it is frozen or has private parts', async () => {
    const store = new Store(7);
    const client = new Recorder().wrap(Object.freeze(store));
    expect(client).toBeInstanceOf(Store);
    expect(client.lag).toBe(7);
    expect(await client.read('x')).toBeNull();
  });

  it('records methods of other names if it is told them', () => {
    const recorder = new Recorder();
    let sum = 0;
    const account = {
      deposit: (_key: string, by: number, _note: string) => (sum += by),
      close() {},
    };
    const client = recorder.wrap(account, ['deposit']);
    client.close();
    expect(client.deposit('x', 5, 'cash')).toBe(5);
    expect(eventsOf(recorder)).toEqual([
      { type: 'invoke', process: 0, f: 'deposit', key: 'x', value: [5, 'cash'] },
      { type: 'ok', process: 0, f: 'deposit', key: 'x', value: 5 },
    ]);
  });

  it('treats every method that you name as your own, even `add` and `get`', () => {
    const recorder = new Recorder();
    const get = () => {
      throw new Error('lost');
    };
    const account = { add: (_key: string, by: number) => 2 + by, get };
    const client = recorder.wrap(account, ['add', 'get']);
    client.add('x', 5);
    expect(client.get).toThrow('lost');
    const ends = eventsOf(recorder).filter(({ type }) => type !== 'invoke');
    expect(ends).toMatchObject([
      { type: 'ok', f: 'add', value: 7 },
      { type: 'info', f: 'get' },
    ]);
  });

  it('takes clients of a single object, whose methods have no key', async () => {
    const values: number[] = [];
    const recorder = new Recorder();
    const queue = recorder.wrap({
      enqueue: async (value: number) => void values.push(value),
      dequeue: async () => values.pop() ?? null,
    });
    for (const value of [1, 2]) await queue.enqueue(value);
    expect(recorder).toBeLinearizable('fifo-queue');
    await queue.dequeue();
    expect(recorder).not.toBeLinearizable('fifo-queue');
  });

  it('tells keys, maps, sets and large integers apart', async () => {
    const different = [
      ...[{ id: 1 }, { id: 2 }, [1, 2], '1,2', 2n ** 53n, 2n ** 53n + 1n],
      ...[new Map([['a', 1]]), new Map([['a', 2]]), new Set([1]), new Set([2])],
    ];
    for (const [first, other] of different.flatMap((a) => different.map((b) => [a, b] as const))) {
      const recorder = new Recorder();
      const client = recorder.wrap({ write: (..._: unknown[]) => {}, read: (_: unknown) => other });
      client.write('x', first);
      client.read('x');
      if (first === other) expect(recorder).toBeLinearizable('register');
      else expect(recorder).not.toBeLinearizable('register');
    }
    const keys = new Recorder();
    const client = keys.wrap({ write: (_key: unknown, _value: number) => {} });
    for (const key of different.slice(0, 6)) client.write(key, 1);
    expect(new Set([...keys].map(({ key }) => key)).size).toBe(6);
  });

  it.each<[string, (client: object, calls: number) => unknown]>([
    ['the client', (client) => client],
    ['a revision', (_, calls) => calls],
    ['a result object', () => ({ acknowledged: true })],
    ['a list', () => ['OK']],
    ['a function', () => () => {}],
  ])('names writes that return %s, and checks the rest', (_, respond) => {
    let calls = 0;
    const change = (..._args: unknown[]): unknown => respond(store, calls++);
    const store = { put: change, delete: change };
    const recorder = new Recorder();
    const client = recorder.wrap(store);
    for (const value of [2, 1, 4]) client.put('x', value);
    for (const key of ['x', 'x']) client.delete(key);
    expect(check(recorder, 'kv')).toMatchObject({
      verdict: 'valid',
      uncheckedAnswers: ['put', 'delete'],
    });
    expect([...recorder]).toBeLinearizable('kv');
  });

  it('names the methods that were called but not recorded', () => {
    const recorder = new Recorder();
    const client = recorder.wrap({ set() {}, drain() {}, close() {}, get: () => 5 });
    client.set();
    client.drain();
    client.get();
    expect(check(recorder, 'kv').unrecordedMethods).toEqual(['set', 'drain']);
    expect(() => expect(recorder).toBeLinearizable('kv')).toThrow('not recorded: set, drain.');
  });

  it.each([
    ['keeps', 5],
    ['loses', null],
  ])('does not judge a store that %s writes that were not recorded', (_, value) => {
    const recorder = new Recorder();
    const client = recorder.wrap({
      set(_key: string, _value: number) {},
      get: (_: string) => value,
    });
    client.set('x', 5);
    client.get('x');
    expect(check(recorder, 'kv')).toMatchObject({ verdict: 'inconclusive', counterexample: null });
  });

  it('does not save the size of a set as the sum of a counter', () => {
    const set = new Set<number>();
    const recorder = new Recorder();
    const client = recorder.wrap({ add: (value: number) => set.add(value).size, read: () => set });
    for (const value of [7, 8]) client.add(value);
    client.read();
    expect([...recorder]).toBeLinearizable('set');
  });

  it('does not pass because an answer could not be recorded', async () => {
    const answer: { self?: object } = {};
    answer.self = answer;
    const recorder = new Recorder();
    const client = recorder.wrap({ write: async () => {}, read: async () => answer });
    await client.write();
    await client.read().catch(() => {});
    expect(() => check(recorder, 'register')).toThrow('expected');
  });
});

it('an add of 0 that returns nothing is no refusal, although remove counts its changes', () => {
  const recorder = new Recorder();
  const client = recorder.wrap({ add(_: number) {}, remove: (_: number) => 0 });
  client.add(0);
  client.remove(5);
  expect(check(recorder, 'set').verdict).toBe('valid');
});
