/**
 * `doctor` breaks real connections, and waits for their timeouts. So each of these tests has many
 * features.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';
import type { ClientFinding } from '../../user-stores/common/check-client/check-client.ts';
import { combine, FEATURES } from './testing/features.ts';

const ALL = combine(...Object.values(FEATURES));

function makeStore(options: VirtualStoreOptions): VirtualStore {
  const store = new VirtualStore({ ...ALL, operationMs: 2, hasSockets: true, ...options });
  // The command expects its process to end with it.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    const before = process.listeners(signal);
    onTestFinished(() => {
      for (const listener of process.listeners(signal))
        if (!before.includes(listener)) process.off(signal, listener);
    });
  }
  return store;
}

async function doctor(options: VirtualStoreOptions) {
  const findings = await makeStore(options).ask<ClientFinding[]>('doctor');
  const problems = findings.flatMap(({ name, problem }) => (problem ? `${name}: ${problem}` : []));
  return { names: findings.map(({ name }) => name), problems };
}

test('doctor passes a correct store with all features', async () => {
  const { names, problems } = await doctor({});
  expect(problems).toEqual([]);
  expect(names.slice(-9)).toMatchInlineSnapshot(`
    [
      "a watch shows each kind of change, and resumes",
      "a value of 1000 bytes is read back",
      "your own operations fit their model",
      "the client connects to a node that is cut off",
      "the client handles connection errors",
      "each client uses its own links",
      "a node can be replaced",
      "the failover time can be measured",
      "the store works with its clock sped up 5 times",
    ]
  `);
});

test('doctor names a watch, a delete, a large value and an own operation that do not work', async () => {
  const { problems } = await doctor({
    flaws: {
      answer: async ({ f, value }, proceed) => {
        if (f === 'delete' || f === 'add') return value;
        const answer = await proceed();
        if (f === 'changes') return { ...Object(answer), events: [] };
        return typeof answer === 'string' ? answer.slice(0, 100) : answer;
      },
    },
  });
  expect(problems).toEqual([
    expect.stringContaining('read returned 1 after delete(key)'),
    expect.stringContaining('watch yielded no event'),
    expect.stringContaining('another text, of 100 bytes'),
    expect.stringContaining('model'),
  ]);
});

test('doctor names a replacement and a speed that do not work', async () => {
  const { problems } = await doctor({
    failoverMs: 1000,
    flaws: {
      answer: ({ f }, proceed) => (f === 'promoteNode' ? refuse('not in sync') : proceed()),
    },
  });
  expect(problems).toEqual([
    expect.stringContaining('for n1, promoteNode threw: not in sync'),
    expect.stringContaining('speed'),
  ]);
});

test('doctor prints each check once, when it ends', async () => {
  const printedAt = new Map<string, string>();
  const note = (moment: string) => {
    if (!printedAt.has(moment))
      printedAt.set(moment, vi.mocked(process.stdout.write).mock.calls.join(''));
  };
  let clusters = 0;
  const { stdout } = await makeStore({
    onCluster: () => note(`start ${++clusters}`),
    flaws: {
      answer: ({ f }, proceed) => {
        note(f);
        return proceed();
      },
    },
  }).command('doctor');
  expect(printedAt.get('delete')).toContain('ok      a read fails if no answer arrived');
  expect(printedAt.get('retireNode')).toContain('ok      the failover time can be measured');
  expect(printedAt.get('start 2')).toContain('ok      a node can be replaced');
  const lines = stdout.split('\n');
  expect(lines).toEqual([...new Set(lines)]);
  expect(lines).toContain('ok      the store works with its clock sped up 5 times');
});

test.each([true, false])(
  'doctor warns about writes without syncs (the store syncs: %s)',
  async (syncs) => {
    const { names, problems } = await doctor({
      keys: { faults: ['crash', 'ambush'] },
      offers: [],
      onCluster: ({ set }) =>
        syncs || set.replicas.map(({ disk }) => Object.assign(disk, { call: async () => true })),
    });
    expect(names).toContain('the nodes sync at least once for each write');
    expect(problems).toEqual(
      syncs ? [] : [expect.stringContaining('acknowledged 20 writes, but never synced')],
    );
  },
);
