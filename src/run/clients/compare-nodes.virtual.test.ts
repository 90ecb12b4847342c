import { expect, test } from 'vitest';
import { withPlantedBug } from '../../nightly/runs/planted-bug.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';

const RUN = { keys: 1, rate: 500, concurrency: 10 };
const LOCAL = { settings: { reads: 'local' } };
const run = async (store: VirtualStoreOptions, options: object) =>
  (await new VirtualStore(store).run({ ...RUN, ...options })).verdict;

const forgetFirst = (nodes: readonly number[]): Flaws => ({
  answer: ({ f, key, replica }, proceed) =>
    f === 'read' && key === 'k1' && nodes.includes(replica.node) && replica.uptimeMs > 16_000
      ? null
      : proceed(),
});
const listLasting = ({ symptoms = [] }: Awaited<ReturnType<typeof run>>) =>
  symptoms.filter(({ isLasting }) => isLasting).map(({ kind }) => kind);

test.each(['register', 'no-lost-writes'])(
  '%s shows the loss of the oldest key',
  async (workload) => {
    const verdict = await run({ flaws: forgetFirst([1, 2, 3]) }, { workload });
    expect(verdict.check?.partitions).toBeGreaterThan(40);
    expect(listLasting(verdict)).toEqual(['lost write']);
  },
);

test.each([1, 2, 3])(
  'n%d must not differ at the end, although its reads may be stale',
  async (node) => {
    const verdict = await run({ flaws: forgetFirst([node]) }, { consistency: 'sequential' });
    expect(verdict.reasons.at(-1)).toMatch(
      /^the nodes still disagree about 1 key at the end: after 30 s/,
    );
    expect(verdict.reasons.at(-1)).toContain(`n${node} returned null`);
    expect(listLasting(verdict)).toContain('diverged state');
  },
);

test('a node that lags has lost nothing, even if the first final reads come too early', async () => {
  const store = { lagMs: 25_000 };
  expect((await run(store, { workload: 'no-lost-writes', rate: 50, ...LOCAL })).sentence).toMatch(
    /^valid: no acknowledged write is lost/,
  );
  const strict = await run(store, { rate: 50, ...LOCAL });
  expect([strict.symptom?.kind, listLasting(strict)]).toEqual(['stale read', []]);
});

test('nor has it if the run is stopped before it has caught up', async () => {
  const stop = { stopped: false };
  const options = { ...RUN, workload: 'no-lost-writes', rate: 50, ...LOCAL };
  const { verdict } = await new VirtualStore({ lagMs: 25_000 }).run(options, {
    stop,
    onProgress: ({ elapsedMs }) => {
      stop.stopped = elapsedMs > 35_000;
    },
  });
  expect(verdict.phases.at(-1)).toMatchObject({
    name: 'final',
    okReads: expect.toSatisfy((reads) => reads > 0),
  });
  expect(verdict.verdict).toBe('inconclusive');
});

test('a stale read of a key does not hide that the same key is lost later', async () => {
  const store = { flaws: forgetFirst([1, 2, 3]), lagMs: 100 };
  expect(listLasting(await run(store, LOCAL))).toEqual(['lost write']);
});

test('a store that loses only overwrites breaks no-lost-writes', async () => {
  const flaws: Flaws = {
    answer: ({ f, key, set }, proceed) =>
      f === 'write' && set.leader?.data.has(key) ? null : proceed(),
  };
  const { sentence } = await run({ flaws }, { workload: 'no-lost-writes', rate: 50 });
  expect(sentence).toMatch(/^violation: lost write: .* returned \d+, although the write of \d+/);
});

test('the planted bug of a night shows where reads may be stale', async () => {
  const store = new VirtualStore();
  const system = withPlantedBug(await store.load());
  expect((await store.run({ workload: 'no-lost-writes', system })).verdict.verdict).toBe(
    'violation',
  );
});

test('a store that is too slow for all final reads is not accused, and the verdict counts them', async () => {
  const flaws: Flaws = {
    answer: ({ replica, set }, proceed) =>
      replica.uptimeMs > 25_000 ? set.machine.sleep(900).then(proceed) : proceed(),
  };
  expect((await run({ flaws }, { workload: 'no-lost-writes' })).sentence).toMatch(
    /^inconclusive: time ran out after \d+ of [\d,]+ keys were read back/,
  );
});

/** n3 counts too few entries. */
const countFewer = (flaws: Flaws = {}): Flaws => ({
  answer: async (request, proceed) => {
    const answer = await (flaws.answer ? flaws.answer(request, proceed) : proceed());
    const isShort = request.f === 'state' && request.replica.node === 3;
    if (!isShort) return answer;
    const state = answer as { applied: number };
    return { ...state, applied: state.applied - 5 };
  },
});

test.each([0, 3])(
  'a node that has lost writes, and so counts fewer, is no outage (load %d)',
  async (load) => {
    const store = new VirtualStore({ offers: ['state'], flaws: countFewer(forgetFirst([3])) });
    store.machine.loadPerCore = load;
    const { verdict } = await store.run(RUN);
    expect(listLasting(verdict)).toEqual(['lost write', 'diverged state']);
    expect(verdict.symptoms?.map(({ kind }) => kind)).not.toContain('outage');
    expect(verdict.doubts).toBeUndefined();
  },
);

test('a node that stays behind, but answers correctly, is an outage', async () => {
  const verdict = await run({ offers: ['state'], flaws: countFewer() }, {});
  expect(verdict.symptoms).toMatchObject([{ kind: 'outage' }]);
  expect(verdict.sentence).toContain('applied entries differ');
});

test('a node that is still catching up when the wait for its state ends has lost nothing', async () => {
  const store = { offers: ['state'], lagMs: 45_000 } as const;
  const verdict = await run(store, { workload: 'no-lost-writes', rate: 50, ...LOCAL });
  expect(verdict.sentence).toMatch(/^valid: no acknowledged write is lost/);
});
