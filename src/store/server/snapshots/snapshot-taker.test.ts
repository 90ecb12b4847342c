import { beforeEach, describe, expect, it } from 'vitest';
import { configurationOf } from '../../raft/index.ts';
import { Applier } from '../applier.ts';
import { NODE_RULES } from '../rules.ts';
import { TestDisk } from '../testing/test-disk.ts';
import { WAL_START, Wal } from '../wal/wal.ts';
import { readSnapshotFile, snapshotName, temporaryName } from './snapshot-file.ts';
import { SnapshotTaker } from './snapshot-taker.ts';
import { PART_LENGTH } from './snapshot-text.ts';

const KEYS = 2000;

let disk: TestDisk;
let applier: Applier;
let events: string[];
let errors: string[];
let taker: SnapshotTaker;

/** A store with 2,000 keys and long values, whose snapshot has several parts. */
beforeEach(() => {
  disk = new TestDisk();
  applier = new Applier();
  events = [];
  errors = [];
  const onError = (error: Error) => errors.push(error.message);
  const wal = new Wal(disk, WAL_START, NODE_RULES, () => {}, onError);
  const plan = { everyEntries: KEYS, everyWalBytes: 1e9, partLength: PART_LENGTH };
  taker = new SnapshotTaker(plan, {
    disk,
    wal,
    applier,
    indexToLabel: () => applier.appliedIndex,
    configurationAt: () => configurationOf([1, 2, 3]),
    onCaptured: (index) => events.push(`captured ${index}`),
    onWritten: (index) => events.push(`written ${index}`),
    onTaken: ({ index, term }, entries) =>
      events.push(`taken ${index} of ${term}, ${entries} more`),
    pause: (then) => then(),
    guard: (action) => action(),
    onDiskFailed: onError,
  });
});

function apply(count: number): void {
  for (let i = 0; i < count; i++) {
    const index = applier.appliedIndex + 1;
    const command = { op: 'put', key: `k${index % KEYS}`, value: 'x'.repeat(100) };
    applier.apply({ index, term: 3, command: JSON.stringify({ command }) });
    taker.onApplied();
  }
}

/** Executes disk calls until one that starts with `call` is done. */
function runUntil(call: string): void {
  while (!disk.journal.some((done) => done.startsWith(call))) {
    if (!disk.next()) throw new Error(`no ${call} came`);
  }
}

describe('taking a snapshot', () => {
  it('writes slice by slice, each after the one before is on disk', () => {
    apply(KEYS);
    expect(events).toEqual([`captured ${KEYS}`]);
    const sizes: number[] = [];
    for (let before = 0; disk.next(); before = disk.bytesOf(temporaryName(KEYS)).length) {
      const size = disk.bytesOf(temporaryName(KEYS)).length - before;
      if (size > 0) sizes.push(size);
      apply(1);
    }
    expect(sizes.length).toBeGreaterThan(4);
    expect(Math.max(...sizes)).toBeLessThan(70_000);
    expect(events.slice(1)).toEqual([`written ${KEYS}`, `taken ${KEYS} of 3, ${KEYS} more`]);
  });

  it('uses the final file name only after everything is synced', () => {
    apply(KEYS);
    disk.drain();
    const end = [`sync ${temporaryName(KEYS)}`, `rename ${temporaryName(KEYS)}`, 'sync directory'];
    expect(disk.journal.slice(-3)).toEqual(end);
    disk.cutPower();
    expect(readSnapshotFile(snapshotName(KEYS), disk.bytesOf(snapshotName(KEYS)))).toHaveProperty(
      'parts',
    );
  });

  it('takes one snapshot at a time, and counts entries from the capture of the last one', () => {
    apply(KEYS);
    runUntil('append');
    apply(KEYS);
    disk.drain();
    apply(1);
    disk.drain();
    expect(events.filter((each) => each.startsWith('captured'))).toEqual([
      `captured ${KEYS}`,
      `captured ${2 * KEYS + 1}`,
    ]);
  });

  it('cancels the snapshot when a leader’s replaces the state, and removes its file', () => {
    apply(KEYS);
    runUntil('append');
    taker.cancel(5 * KEYS);
    disk.drain();
    expect(events).toEqual([`captured ${KEYS}`]);
    expect(disk.names).toEqual([]);
    // The capture is released, so another one can start.
    expect(() => applier.store.capture()).not.toThrow();
  });

  it('keeps the file if the snapshot is cancelled too late', () => {
    apply(KEYS);
    runUntil('rename');
    taker.cancel(5 * KEYS);
    disk.drain();
    expect(events).toEqual([`captured ${KEYS}`, `written ${KEYS}`]);
    expect(disk.names).toEqual([snapshotName(KEYS)]);
  });

  it.each(['append', 'sync snapshot', 'rename', 'sync directory'])(
    'reports a failed %s',
    (call) => {
      disk.failing = call;
      apply(KEYS);
      disk.drain();
      expect(errors).toEqual(['EIO']);
      expect(events).toEqual([`captured ${KEYS}`]);
    },
  );
});
