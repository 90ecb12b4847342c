import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { renderFolder } from '../../report/write.ts';
import { deliver, type Flaws } from '../../testing/virtual/flaws.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { readRecords } from '../records/run-records.ts';
import { conclude } from '../verdict/conclude.ts';

function run(flaws: Flaws) {
  const store = new VirtualStore({
    keys: { maxValueSize: '1kB' },
    offers: ['delete', 'watch'],
    flaws,
  });
  return store.run({ rate: 100 });
}

test('a correct store passes with deletes, large values and watches, and its records have only numbers', async () => {
  const { verdict, folder } = await run({});
  expect(verdict.sentence).toMatch(/^valid/);
  expect(verdict.coverage?.delete).toBeGreaterThan(5);
  expect(verdict.watches).toMatchObject({ level: 'every', ambiguous: 0, wrong: null });
  expect(verdict.watches?.resumed).toBeGreaterThan(3);
  for (const file of ['history.jsonl', 'watches.jsonl'])
    expect(readFileSync(join(folder, file), 'utf8')).not.toMatch(/"\d+-/);
});

test.each<[string, Flaws]>([
  ['missing event', deliver((events) => events.filter(({ value }) => value !== null))],
  [
    'repeated event',
    {
      answer: ({ f, value }, proceed) =>
        f === 'watch' && value !== null ? Number(value) - 1 : proceed(),
    },
  ],
  ['misplaced event', deliver((events) => events.toReversed())],
  [
    'made-up event',
    deliver((events) =>
      events.map((event) =>
        event.position === 19 ? { ...event, value: `${event.value}x` } : event,
      ),
    ),
  ],
  [
    'silent watch',
    deliver((events, { replica }) =>
      events.filter(({ position }) => replica.node !== 2 || position < 50),
    ),
  ],
  [
    'value never written',
    {
      answer: (_, proceed) =>
        proceed().then((value) => (typeof value === 'string' ? value.slice(0, 500) : value)),
    },
  ],
  [
    'deleted value came back',
    {
      answer: ({ f, key, replica, set }, proceed) =>
        f === 'read' && replica.uptimeMs > 15_000
          ? (set.changes.findLast((change) => change.key === key && change.value !== null)?.value ??
            null)
          : proceed(),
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
  const flaws: Flaws = { answer: ({ f }, proceed) => (f === 'delete' ? refuse('404') : proceed()) };
  const { verdict } = await new VirtualStore({ offers: ['delete'], flaws }).run();
  expect(verdict).toMatchObject({ verdict: 'valid', leftOut: { delete: 'delete failed: 404' } });
  expect(verdict.coverage).toEqual({ delete: { missing: 'delete failed: 404' } });
});
