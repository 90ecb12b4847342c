import { expect, test } from 'vitest';
import type { Json } from '../../../checker/history/event.ts';
import { withPlantedBug } from '../../nightly/runs/planted-bug.ts';
import { type Caller, fakeStore } from '../testing/fake-store.ts';
import { runInFolder } from '../testing/run-in-folder.ts';

const runAny = runInFolder();
const RUN = { seed: 1, nodes: 3, keys: 1, rate: 500, durationMs: 20_000, faults: [] };
const run = async (options: object) => (await runAny({ ...RUN, ...options })).verdict;

type Writes = readonly { readonly value: Json; readonly atNs: number }[];
type Read = (writes: Writes, key: string, caller: Caller) => Writes | Promise<Writes>;

/** A store in which `read` chooses the writes that a node knows. */
function makeStore(read: Read) {
  return fakeStore(() => {
    const all = new Map<string, Writes>();
    return async ({ f, key = '', value }, caller) => {
      const writes = all.get(key) ?? [];
      if (f === 'cas') return { type: 'fail', value, error: 'not supported' };
      if (f === 'read')
        return { type: 'ok', value: (await read(writes, key, caller)).at(-1)?.value ?? null };
      all.set(key, [...writes, { value, atNs: caller.clock.nowNs() }]);
      return { type: 'ok', value };
    };
  });
}

const isOld = (writes: Writes, { clock }: Caller) =>
  clock.nowNs() - (writes.at(-1)?.atNs ?? 0) > 15e9;
const forgetFirst =
  (nodes: readonly number[]): Read =>
  (writes, key, caller) =>
    key === 'k1' && nodes.includes(caller.node) && isOld(writes, caller) ? [] : writes;
const lagBy =
  (lagNs: number): Read =>
  (writes, _, { node, clock }) =>
    writes.filter(({ atNs }) => node !== 2 || atNs + lagNs < clock.nowNs());
const listLasting = ({ symptoms = [] }: Awaited<ReturnType<typeof run>>) =>
  symptoms.filter(({ isLasting }) => isLasting).map(({ kind }) => kind);

test.each(['register', 'no-lost-writes'])(
  '%s shows the loss of the oldest key',
  async (workload) => {
    const verdict = await run({ workload, system: makeStore(forgetFirst([1, 2, 3])) });
    expect(verdict.check?.partitions).toBeGreaterThan(40);
    expect(listLasting(verdict)).toEqual(['lost write']);
  },
);

test.each([1, 2, 3])(
  'n%d must not differ at the end, although its reads may be stale',
  async (node) => {
    const verdict = await run({
      consistency: 'sequential',
      system: makeStore(forgetFirst([node])),
    });
    expect(verdict.reasons.at(-1)).toMatch(
      /^the nodes still disagree about 1 key at the end: after 30 s/,
    );
    expect(verdict.reasons.at(-1)).toContain(`n${node} returned null`);
    expect(listLasting(verdict)).toContain('diverged state');
  },
);

test('a node that lags has lost nothing, even if the first final reads come too early', async () => {
  const system = makeStore(lagBy(25e9));
  expect((await run({ workload: 'no-lost-writes', rate: 50, system })).sentence).toMatch(
    /^valid: no acknowledged write is lost/,
  );
  const strict = await run({ workload: 'register', system });
  expect([strict.symptom?.kind, listLasting(strict)]).toEqual(['stale read', []]);
});

test('nor has it if the run is stopped before it has caught up', async () => {
  const stop = { stopped: false };
  const options = { ...RUN, workload: 'no-lost-writes', rate: 50, system: makeStore(lagBy(25e9)) };
  const { verdict } = await runAny(options, {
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
  const system = makeStore(async (writes, ...rest) =>
    lagBy(1e8)(await forgetFirst([1, 2, 3])(writes, ...rest), ...rest),
  );
  expect(listLasting(await run({ workload: 'register', system }))).toEqual(['lost write']);
});

test('a store that loses only overwrites breaks no-lost-writes', async () => {
  const system = makeStore((writes) => writes.slice(0, 1));
  const { sentence } = await run({ workload: 'no-lost-writes', rate: 50, system });
  expect(sentence).toMatch(/^violation: lost write: .* returned \d+, although the write of \d+/);
});

test('the planted bug of a night shows where reads may be stale', async () => {
  const system = withPlantedBug(makeStore((writes) => writes));
  expect((await run({ workload: 'no-lost-writes', rate: 50, system })).verdict).toBe('violation');
});

test('a store that is too slow for all final reads is not accused, and the verdict counts them', async () => {
  const system = makeStore(async (writes, _, { clock }) => {
    if (clock.nowNs() > 25e9) await clock.sleep(900);
    return writes;
  });
  expect((await run({ workload: 'no-lost-writes', system })).sentence).toMatch(
    /^inconclusive: time ran out after \d+ of [\d,]+ keys were read back/,
  );
});
