import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { checkWatches } from './check-watches.ts';
import type { WatchEvent, WatchRecord } from './records.ts';
import { anyRun, anyWatcher, type ToyRun, type Watcher, watch } from './testing/toy-store.ts';

const CASES = randomCases(50_000, 1);
const anyPositions = fc.constantFrom<Watcher['positions']>('numbers', 'tokens', 'none');

test(`a correct store is never accused, whatever its watchers' styles (${CASES.title})`, () => {
  const property = fc.property(
    fc.oneof(
      anyRun(['unique', 'unique', null], ['write', 'cas', 'read'], 4),
      anyRun(['unique', null, 0], ['write', 'write', 'cas', 'read'], 35),
      anyRun(
        ['unique', 'unique', null, 0],
        ['write', 'write', 'cas', 'read', 'timed out', 'timed out without effect', 'failed'],
        25,
      ),
    ),
    fc.array(anyWatcher('log', 'changes', 'notices', 'snapshots', 'lookups'), { maxLength: 4 }),
    anyPositions,
    fc.constantFrom<Watcher['style']>('log', 'changes'),
    (run, watchers, positions, ofStore) => {
      const records = watchers.flatMap(({ style, ...watching }, name) => {
        // A store reports the writes that change nothing to all watchers of every change, or to
        // none.
        const isEvery = style === 'log' || style === 'changes';
        return watch(run, name, { ...watching, positions, style: isEvery ? ofStore : style });
      });
      expect(checkWatches(run, records).wrong).toBeNull();
    },
  );
  fc.assert(property, CASES);
});

type Events = Extract<WatchRecord, { readonly type: 'events' }>;
/**
 * Spoils a watch at one record with events. `next` is the following one with the same key. Null if
 * it cannot.
 */
type Mistake = (records: WatchRecord[], batch: Events, next: Events) => WatchRecord[] | null;

const replace = (records: WatchRecord[], old: WatchRecord, ...others: WatchRecord[]) =>
  records.flatMap((record) => (record === old ? others : record));
const swap: Mistake = (records, batch, next) =>
  replace(replace(records, batch), next, next, { ...batch, time: next.time });
const goBack: Mistake = (records, batch, next) => {
  const [old, newer] = [batch.events[0] as WatchEvent, next.events[0] as WatchEvent];
  // A looked-up value may be ahead of a delete, and null may be that of a later delete.
  if (old.value === newer.value || old.value === null || newer.value === null) return null;
  return replace(records, next, next, { ...next, events: [{ ...newer, value: old.value }] });
};

const MISTAKES: readonly (readonly [string, Watcher['style'], Mistake])[] = [
  ['a lost event', 'changes', (records, batch) => replace(records, batch)],
  [
    'an event that comes twice',
    'changes',
    (records, batch) =>
      batch.events[0]?.value === null ? null : replace(records, batch, batch, batch),
  ],
  ['two events in the wrong order', 'changes', swap],
  ['a value that goes back after a notice', 'notices', goBack],
  ['a value that goes back in a watch with lookups', 'lookups', goBack],
  ['a value that goes back in a list of all keys', 'snapshots', goBack],
];

const anySequentialRun = anyRun(['unique', 'unique', null], ['write', 'cas', 'read'], 4);
const watchAll = (run: ToyRun, name: number, watcher: Watcher) =>
  watch(run, name, { ...watcher, start: 0, length: Infinity, resumes: false });

test.each(MISTAKES)(`%s is found, also if keys are deleted again and again`, (_, style, spoil) => {
  const property = fc.property(
    anySequentialRun,
    anyWatcher(style),
    anyPositions,
    fc.nat(),
    (run, watcher, positions, place) => {
      const records = watchAll(run, 1, { ...watcher, positions, prefix: 'x' });
      const lists = records.filter((record): record is Events => record.type === 'events');
      const [batch, next] = lists.slice(place % Math.max(1, lists.length - 1));
      const spoiled = batch && next && spoil(records, batch, next);
      fc.pre(Boolean(spoiled));
      expect(checkWatches(run, spoiled as WatchRecord[]).wrong).not.toBeNull();
    },
  );
  fc.assert(property, randomCases(10_000, 1));
});

test('a mark is found that has passed a change which only another watch got', () => {
  const property = fc.property(
    anyRun(['unique'], ['write', 'cas', 'read', 'timed out'], 25),
    anyWatcher('changes'),
    fc.constantFrom<Watcher['positions']>('numbers', 'tokens'),
    fc.nat(),
    (run, watcher, positions, place) => {
      const [right, other] = [1, 2].map((name) =>
        watchAll(run, name, { ...watcher, positions, marks: [false] }),
      ) as [WatchRecord[], WatchRecord[]];
      const kept = other.slice(0, 2 + (place % (other.length - 2)));
      const { time, events } = other[kept.length] as Events;
      const mark = {
        watch: 2,
        time,
        type: 'progress',
        position: events[0]?.position ?? null,
      } as const;
      expect(checkWatches(run, [...right, ...kept, mark]).wrong?.kind).toBe('missing event');
    },
  );
  fc.assert(property, randomCases(10_000, 1));
});
