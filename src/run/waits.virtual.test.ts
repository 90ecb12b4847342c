import { expect, test } from 'vitest';
import { describeWait } from '../base/waits.ts';
import { refuse } from '../testing/virtual/server.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';

/** The faults and the waits that a run shows, the latter without the time that has passed. */
async function watch(store: VirtualStore, options: Parameters<VirtualStore['run']>[0] = {}) {
  const shown = new Set<string>();
  await store.run(options, {
    onProgress: ({ faults }) => {
      for (const text of [faults, describeWait()?.replace(/\d+ of/, '… of') ?? []].flat())
        shown.add(text);
    },
  });
  expect(describeWait()).toBeUndefined();
  return [...shown];
}

test('a healthy run shows no wait', async () => {
  expect(await watch(new VirtualStore())).toEqual([]);
});

test('a store that stops answering shows the limit and the error of each wait', async () => {
  const store: VirtualStore = new VirtualStore({
    flaws: {
      answer: ({ f }, proceed) =>
        f === 'read' && store.machine.nowMs() > 10_000 ? refuse('bad signature') : proceed(),
    },
  });
  expect(await watch(store)).toMatchInlineSnapshot(`
    [
      "waiting for the store to recover, … of at most 30 s; most often: bad signature",
      "waiting for the final reads, … of at most 30 s; most often: bad signature",
      "waiting for the store to answer a single client, … of at most 50 s",
      "waiting for the final reads through one node, … of at most 30 s; most often: bad signature",
    ]
  `);
});

test('a replacement is shown from its beginning, with the step that fails', async () => {
  const store = new VirtualStore({
    offers: ['retireNode', 'enrollNode', 'promoteNode'],
    flaws: {
      answer: ({ f }, proceed) => (f === 'promoteNode' ? refuse('not in sync') : proceed()),
    },
  });
  const shown = await watch(store, { steps: [{ 'replace-node': 'n2' }] });
  expect(shown.slice(0, 2)).toMatchInlineSnapshot(`
    [
      "injecting replace-node on n2",
      "waiting for the replacement, … of at most 75 s; most often: promoteNode threw: not in sync",
    ]
  `);
});

test('each move of an upgrade is shown', async () => {
  const shown = await watch(new VirtualStore(), { upgrade: 'release=1..2', durationMs: 60_000 });
  expect(shown).toMatchInlineSnapshot(`
    [
      "injecting upgrade-node on n1",
      "injecting upgrade-node on n2",
      "injecting upgrade-node on n3",
    ]
  `);
});
