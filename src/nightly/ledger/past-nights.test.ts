import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { thisProcess } from '../../base/process-identity.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import {
  addRepeats,
  findUnfinished,
  listNightFolders,
  makeNightFolder,
  readNightFolder,
  readNightFolders,
  type StoredNight,
  saveFailures,
  saveNight,
} from '../night-folder.ts';
import { describeGaps, describeLosses } from '../pages/gaps.ts';
import { describeStore } from '../pages/store-rows.ts';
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
    return {
      ...describeStore(pastNights, makePromises(PROMISE), ''),
      gaps: describeGaps(pastNights),
    };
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

describe('of two nights that overlap', () => {
  const elsewhere = { pid: 1, startedAt: '', scope: 'another container' };
  const finish = (folder = '') => {
    const { night } = readNightFolder(folder) as StoredNight;
    saveFailures(folder, [bugLine(1, 'stale read')]);
    saveNight(folder, { ...night, endedAt: night.startedAt });
  };
  const soon = (number: number) => nightOf(number, { startedAt: `2026-01-01T01:0${number}:00Z` });

  it.each([
    ['on this machine', thisProcess()],
    ['in another container', elsewhere],
  ])('the first keeps what it finds later, %s', (_, harness) => {
    const { results, folders, add, read } = save([nightOf(1, { endedAt: null, harness })]);
    add(soon(2));
    add(soon(3));
    finish(folders[0]);
    expect(read().bugs).toMatchObject([{ name: 'stale-read' }]);
    add(soon(4));
    add(soon(5));
    expect(read()).toMatchObject({ bugs: [{ name: 'stale-read' }], gaps: [] });
    expect(readPastNights(results, STORE).nights).toHaveLength(1);
  });

  it('both count if they began at the same moment', () => {
    const { results, add, read } = save([nightOf(1)]);
    const pastNights = readPastNights(results, STORE);
    const [first] = [soon(2), soon(2)].map(({ night }) => {
      const folder = makeNightFolder(results, night.startedAt);
      handOver(pastNights, folder, { ...night, definition: null, endedAt: null });
      return folder;
    });
    finish(first);
    add(soon(3));
    expect(read()).toMatchObject({ bugs: [{ name: 'stale-read' }], gaps: [] });
    expect(readPastNights(results, STORE).ledger.nights).toHaveLength(4);
  });

  it('one that was killed long ago is not read again and again', () => {
    const { results, add } = save([nightOf(1, { endedAt: null, harness: elsewhere })]);
    add(nightOf(2, { startedAt: '2026-01-03T00:00:00Z' }));
    expect(readPastNights(results, STORE).nights).toHaveLength(1);
  });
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

describe('a damaged record', () => {
  const tallies = [tallyOf(PROMISE, VALID)];
  const found = nightOf(5, { version: 'v3', failureLines: 1, bugs: { 'lost-write': 'open' } }, [
    bugLine(9, 'value never written'),
  ]);
  const damage = (file: string, change: (text: string) => string) => {
    const saved = save(NIGHTS);
    const folder = saved.add(found);
    const before = saved.read();
    for (const old of saved.folders.slice(0, -1)) rmSync(old, { recursive: true });
    writeFileSync(join(folder, file), change(readFileSync(join(folder, file), 'utf8')));
    return { ...saved, before };
  };
  const listNames = ({ bugs }: { bugs: readonly { name: string }[] }) =>
    bugs.map(({ name }) => name).sort();

  it('loses no bug, wherever night.json breaks off', () => {
    const { results, before, read } = damage('night.json', (text) => text);
    const file = join(listNightFolders(results).at(-1) ?? '', 'night.json');
    const text = readFileSync(file, 'utf8');
    for (let length = 0; length < text.length - 1; length += 97) {
      writeFileSync(file, text.slice(0, length) + '\0'.repeat(length % 2));
      expect(listNames(read()), `${length}`).toEqual(listNames(before));
      expect(read().gaps).toEqual([expect.stringContaining(join('0105T010000', 'night.json'))]);
    }
  });

  it.each<[string, string, (text: string) => string]>([
    ['night.json', 'is empty', () => ''],
    ['failures.jsonl', 'is empty', () => ''],
    ['failures.jsonl', 'breaks off', (text) => text.slice(0, 50)],
    ['failures.jsonl', 'has garbage', (text) => `x${text}`],
  ])('keeps two nights from valid if %s %s', (file, _, change) => {
    const { results, add } = damage(file, change);
    const losses = [6, 7, 8].map((number) => {
      add(nightOf(number, { version: 'v3', tallies }));
      return describeLosses(readPastNights(results, STORE));
    });
    const naming = [expect.stringContaining(`${file} is damaged`)];
    expect(losses).toEqual([naming, naming, []]);
  });

  it('is a loss if the nights before it are gone', () => {
    const { folders, read } = damage('night.json', (text) => text.slice(0, 300));
    rmSync(folders.at(-1) ?? '', { recursive: true });
    expect(read().gaps).toEqual([expect.stringMatching(/night.json is damaged, so .* lost/)]);
  });

  it('gives the failures of an unknown store to no other one', () => {
    const { results, add, read } = damage('night.json', () => '');
    add(nightOf(1, { system: 'other', startedAt: '2026-02-01T00:00:00Z' }), true);
    expect(listNames(read())).not.toContain('value-never-written');
    expect(describeLosses(readPastNights(results, STORE))).toHaveLength(1);
  });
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
