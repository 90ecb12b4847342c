import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Json } from '../../../checker/history/event.ts';
import type { WatchEvent } from '../../../checker/watches/records.ts';
import type { WatchStream } from '../../../workloads/workload.ts';
import type { Clock, System } from '../../contract/system.ts';
import { renderFolder } from '../../report/write.ts';
import { readRecords } from '../records/run-records.ts';
import { type FakeAnswer, fakeStore } from '../testing/fake-store.ts';
import { runInFolder } from '../testing/run-in-folder.ts';
import { conclude } from '../verdict/conclude.ts';

const runAny = runInFolder();

type Flaws = {
  deliver?(events: readonly WatchEvent[], node: number): readonly WatchEvent[];
  resumeAfter?(position: number): number;
  read?(changes: readonly WatchEvent[], clock: Clock): Json | undefined;
};

function run(flaws: Flaws, changes: Partial<System> = {}) {
  const {
    deliver = (events) => events,
    resumeAfter = (at) => at,
    read = (all) => all.at(-1)?.value,
  } = flaws;
  const start = (): FakeAnswer => {
    const log: WatchEvent[] = [];
    const watch = (after: number, clock: Clock, node: number): WatchStream => {
      let [sent, isReady, isClosed] = [after, false, false];
      return {
        close: () => {
          isClosed = true;
        },
        next: async () => {
          while (isReady && !isClosed) {
            await clock.sleep(50);
            const events = deliver(log.slice(sent), node);
            sent = log.length;
            if (events.length > 0) return { type: 'events', events };
          }
          isReady = true;
          return isClosed ? { type: 'end' } : { type: 'ready', level: 'every' };
        },
      };
    };
    return ({ f, key = '', value }, { clock, node }) => {
      if (f === 'cas') return { type: 'fail', value, error: 'not supported' };
      if (f === 'read')
        return {
          type: 'ok',
          value:
            read(
              log.filter((one) => one.key === key),
              clock,
            ) ?? null,
        };
      if (f === 'watch')
        return {
          type: 'ok',
          value,
          stream: watch(value === null ? log.length : resumeAfter(Number(value)), clock, node),
        };
      log.push({ key, value, position: log.length + 1 });
      return { type: 'ok', value };
    };
  };
  const tryMethods = async () => ({ delete: null, watch: null });
  const system = fakeStore(start, { tryMethods, maxValueBytes: 1000, ...changes });
  return runAny({ seed: 1, nodes: 3, keys: 3, workload: 'register', faults: [], system });
}

test('a correct store passes with deletes, large values and watches, and its records have only numbers', async () => {
  const { verdict, folder } = await run({});
  expect(verdict.sentence).toMatch(/^valid/);
  expect(verdict.usage?.deletes).toBeGreaterThan(5);
  expect(verdict.watches).toMatchObject({ level: 'every', ambiguous: 0, wrong: null });
  expect(verdict.watches?.resumed).toBeGreaterThan(3);
  for (const file of ['history.jsonl', 'watches.jsonl'])
    expect(readFileSync(join(folder, file), 'utf8')).not.toMatch(/"\d+-/);
});

test.each<[string, Flaws]>([
  ['missing event', { deliver: (events) => events.filter(({ value }) => value !== null) }],
  ['repeated event', { resumeAfter: (position) => position - 1 }],
  ['misplaced event', { deliver: (events) => events.toReversed() }],
  [
    'made-up event',
    {
      deliver: (events) =>
        events.map((one) => (one.position === 9 ? { ...one, value: `${one.value}x` } : one)),
    },
  ],
  [
    'silent watch',
    {
      deliver: (events, node) =>
        events.filter(({ position }) => node !== 2 || Number(position) < 50),
    },
  ],
  ['value never written', { read: (all) => all.at(-1)?.value?.toString().slice(0, 500) }],
  [
    'deleted value came back',
    {
      read: (all, clock) =>
        all.findLast(({ value }) => value !== null || clock.nowNs() < 15e9)?.value,
    },
  ],
])('finds a %s, also from the folder alone', async (kind, flaws) => {
  const { verdict, folder } = await run(flaws);
  expect([verdict.verdict, verdict.failure?.name, verdict.symptoms?.[0]?.kind]).toEqual([
    'violation',
    kind,
    kind,
  ]);
  expect(conclude(await readRecords(folder, () => null)).sentence).toBe(verdict.sentence);
  const page = await renderFolder(folder, verdict);
  expect(page).toContain(kind);
  if (kind.endsWith('event')) expect(page).toMatch(/event [^<]*, position \d+/);
});

test('a method that does not work is left out, and the verdict says why', async () => {
  const { verdict } = await run({}, { tryMethods: async () => ({ delete: 'delete failed: 404' }) });
  expect(verdict).toMatchObject({ verdict: 'valid', leftOut: { delete: 'delete failed: 404' } });
  expect([verdict.usage?.deletes, verdict.watches]).toEqual([undefined, undefined]);
});
