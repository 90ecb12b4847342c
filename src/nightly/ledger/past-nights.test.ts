import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { thisProcess } from '../../base/process-identity.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import {
  addRepeats,
  findUnfinished,
  listNightFolders,
  makeNightFolder,
  readNightFolders,
  type StoredNight,
  saveFailures,
  saveNight,
} from '../night-folder.ts';
import { describeStore } from '../page.ts';
import { NIGHT_FORMAT } from '../records.ts';
import {
  bugLine,
  makeCount,
  makePromises,
  nightOf,
  PROMISE,
  tallyOf,
  thrownIn,
  VALID,
} from '../testing/nights.ts';
import { EMPTY_LEDGER } from './ledger-writer.ts';
import { handOver, readPastNights } from './past-nights.ts';

const STORE = { name: 'store', definition: null };
const NIGHTS = [
  nightOf(1, { counts: [makeCount(2, 0)] }, [bugLine(1, 'stale read'), bugLine(2, 'stale read')]),
  nightOf(2, { version: 'v2', counts: [makeCount(99, 98)] }, [bugLine(3, thrownIn('vote'))]),
  nightOf(3, { version: 'v3', counts: [makeCount(9)], tallies: [tallyOf(PROMISE, VALID)] }),
  nightOf(4, { version: 'v3' }),
];

/** Saves the last night as a night does, and the others as older versions did. */
function save(nights: readonly StoredNight[]) {
  const { path: results, remove } = temporaryFolder();
  onTestFinished(remove);
  const add = ({ night, failures }: StoredNight, isOlder = false) => {
    const pastNights = readPastNights(results, STORE);
    const folder = makeNightFolder(results, night.startedAt);
    saveFailures(folder, failures);
    if (isOlder) saveNight(folder, { ...night, definition: null });
    else handOver(pastNights, folder, { ...night, definition: null });
    return folder;
  };
  const folders = nights.map((night) => add(night, night !== nights.at(-1)));
  const read = () => {
    const pastNights = readPastNights(results, STORE);
    return { ...describeStore(pastNights, makePromises(PROMISE), ''), gaps: pastNights.gaps };
  };
  return { results, folders, add, read };
}

it('after one night with a ledger, the earlier ones may be deleted', () => {
  const { folders, read } = save(NIGHTS);
  const before = read();
  expect(before.bugs.map(({ state }) => state)).toEqual(['not reproduced', 'fixed']);
  expect(before.claims[0]?.state).toBe('upheld');
  for (const folder of folders.slice(0, -1)) rmSync(folder, { recursive: true });
  expect(read()).toEqual(before);
});

it('only the latest night has the ledger, also if the date has gone back', () => {
  const { results, add } = save(NIGHTS);
  add(nightOf(5, { startedAt: '2020-01-01T00:00:00Z' }));
  const holders = readNightFolders(results).filter(({ night }) => night.ledger !== undefined);
  expect(holders.map(({ night }) => night.number)).toEqual([5]);
  expect(readPastNights(results, STORE).ledger.nights).toHaveLength(5);
});

it('a night that still runs keeps the ledger, so that its later runs count', () => {
  const { folders, add, read } = save([nightOf(1, { endedAt: null, harness: thisProcess() })]);
  add(nightOf(2));
  saveFailures(folders[0] ?? '', [bugLine(1, 'stale read')]);
  expect(read().bugs).toMatchObject([{ name: 'stale-read' }]);
});

it('what repeat has measured is in the files that CI keeps', () => {
  const { results, folders, read } = save(NIGHTS.slice(0, 1));
  addRepeats(folders[0] ?? '', [
    {
      ...makeCount(0),
      format: NIGHT_FORMAT,
      bug: 'stale-read',
      version: 'v2',
      failed: 0,
      isReproduced: true,
    },
  ]);
  rmSync(join(folders[0] ?? '', 'repeats.jsonl'), { force: true });
  expect(readPastNights(results, STORE).ledger.bugs[0]?.showedOn).toEqual(['v1', 'v2']);
  expect(read().gaps).toEqual([]);
});

it('a night that cannot be read is named, and the others count without it', () => {
  const { results, read } = save(NIGHTS);
  const [first = '', , , last = ''] = listNightFolders(results);
  writeFileSync(join(last, 'night.json'), '{"format":3,"num');
  expect(read()).toMatchObject({
    bugs: [{}, {}],
    gaps: [expect.stringContaining('night-20260104')],
  });
  rmSync(first, { recursive: true });
  expect(read().gaps[1]).toMatch(/^The nights before number 2 are gone/);
});

it('a night that an older version has added keeps its failures, and neither erases nor fixes a bug', () => {
  const { results, add, read } = save(NIGHTS.slice(0, 1));
  const trials = [makeCount(99, 98)];
  const older = { format: 3, number: 1, ledger: EMPTY_LEDGER, bugs: {}, trials } as const;
  add(nightOf(2, { ...older, version: 'v2' }, [bugLine(3, thrownIn('vote'))]), true);
  const bugs = [{ state: 'open' }, { name: 'stale-read', state: 'not reproduced' }];
  expect(read()).toMatchObject({ bugs, gaps: [] });
  add(nightOf(3, { version: 'v2' }));
  expect(read()).toMatchObject({ bugs, gaps: [] });
  expect(readPastNights(results, STORE).ledger.nights).toHaveLength(3);
});

it('a night that an older version has begun is not continued, so its ledger keeps its format', () => {
  const { night } = nightOf(1, { endedAt: null });
  const find = (format: number) => findUnfinished([nightOf(1, { ...night, format })], night);
  expect([find(4), find(NIGHT_FORMAT)?.night.number]).toEqual([null, 1]);
});
