/**
 * The folder of the small store whose setting `mistake` plants each entry, from the package's root.
 */
export const STORE = 'src/user-stores/compose/testing/snapshot-store/replicated';
/** The same store, with a client that deletes, watches, and writes large values. */
const WATCHED = 'src/user-stores/compose/testing/snapshot-store/watched';

/** A variant of that store. */
export interface Variant {
  readonly id: string;
  readonly what: string;
  /**
   * Whether its replicas answer without asking the primary. It then claims only `no-lost-writes`.
   */
  readonly readsStale?: true;
  /** Default: `STORE` */
  readonly store?: string;
  /** What its runs need besides the defaults. */
  readonly options?: readonly string[];
}

/** A mistake that is easy to cause, and easy to overlook. */
export interface Mistake extends Variant {
  readonly area:
    | 'old data'
    | 'one replica'
    | 'a start'
    | 'an exit'
    | 'silence'
    | 'the disk'
    | 'a watch'
    | 'a new container'
    | 'a late answer';
}

const UPGRADE = ['--upgrade', 'release=1..2..1'];
const REPLACEMENT = ['--faults', 'replace-node'];

export const MISTAKES: readonly Mistake[] = [
  { id: 'forgets-first-key', area: 'old data', what: 'Snapshots lose the oldest key.' },
  { id: 'rots-first-key', area: 'old data', what: 'Snapshots change the value of the oldest key.' },
  { id: 'expires-keys', area: 'old data', what: 'A key expires 50 s after its last write.' },
  { id: 'replica-forgets', area: 'one replica', what: 'One replica loses the oldest key.' },
  {
    id: 'replica-stops',
    area: 'one replica',
    what: 'One replica stops applying entries, and keeps serving.',
    readsStale: true,
  },
  {
    id: 'replica-keeps-unanswered',
    area: 'one replica',
    what: 'A replica keeps a write that never reached the primary.',
    readsStale: true,
  },
  {
    id: 'serves-while-loading',
    area: 'a start',
    what: 'For 3 s after its start, a node lacks its old keys.',
  },
  {
    id: 'fails-one-start',
    area: 'a start',
    what: 'The first restart of a node fails, and the next one works.',
  },
  {
    id: 'removes-early',
    area: 'a start',
    what: 'The old snapshot is removed before the new one has its name.',
  },
  {
    id: 'syncs-late',
    area: 'a start',
    what: 'The old snapshot is removed before the new one is synced.',
  },
  { id: 'segfaults', area: 'an exit', what: 'The primary dies of SIGSEGV, once.' },
  {
    id: 'exits-fatally',
    area: 'an exit',
    what: 'The primary prints a fatal line and exits, once.',
  },
  {
    id: 'exits-quietly',
    area: 'an exit',
    what: 'The primary exits with code 0 and no message, once.',
  },
  {
    id: 'segfaults-when-cut-off',
    area: 'an exit',
    what: 'A replica dies of SIGSEGV when it loses the primary.',
  },
  {
    id: 'logs-mismatch',
    area: 'silence',
    what: 'A node logs a line that `logFindings` lists, and goes on.',
  },
  { id: 'never-syncs', area: 'silence', what: 'Nothing is ever synced.' },
  {
    id: 'drops-writes',
    area: 'silence',
    what: 'One write in 50 is acknowledged and not stored.',
    readsStale: true,
  },
  {
    id: 'trusts-torn-log',
    area: 'the disk',
    what: 'A start fails on a hole or a torn tail in the log.',
  },
  {
    id: 'trusts-young-files',
    area: 'the disk',
    what: 'A start needs unsynced files that are 5 s old.',
  },
  {
    id: 'ignores-failed-sync',
    area: 'the disk',
    what: 'A node goes on after a sync of its log has failed.',
  },
  {
    id: 'reads-only-new-format',
    area: 'a new container',
    what: 'After an upgrade, a node cannot read what the old release wrote.',
    options: UPGRADE,
  },
  {
    id: 'cannot-roll-back',
    area: 'a new container',
    what: 'After a rollback, the old release refuses the files of the new one.',
    options: UPGRADE,
  },
  {
    id: 'joins-without-old-keys',
    area: 'a new container',
    what: 'After a replacement, a replica gets only what is written from then on.',
    options: REPLACEMENT,
  },
  {
    id: 'drops-tombstones',
    area: 'old data',
    what: 'Snapshots drop deletes that a replica has yet to fetch.',
    store: WATCHED,
  },
  {
    id: 'cuts-large-values',
    area: 'old data',
    what: 'Snapshots keep only the first 2,000 bytes of a value.',
    store: WATCHED,
  },
  {
    id: 'skips-events',
    area: 'a watch',
    what: 'A watch of every change gets only the latest of each key.',
    store: WATCHED,
  },
  {
    id: 'repeats-on-resume',
    area: 'a watch',
    what: 'A watch that resumes gets its last event again.',
    store: WATCHED,
  },
  {
    id: 'sorts-events-by-key',
    area: 'a watch',
    what: 'The events of a batch are sorted by their keys.',
    store: WATCHED,
  },
  {
    id: 'invents-delete',
    area: 'a watch',
    what: 'One write is announced as a delete.',
    store: WATCHED,
  },
  {
    id: 'watch-falls-silent',
    area: 'a watch',
    what: 'After 200 writes, watches get nothing more, and no error.',
    store: WATCHED,
  },
  {
    id: 'refuses-retry',
    area: 'a late answer',
    what: 'After 7 s, a replica asks again about a write. If that is done already, it answers that it has failed.',
  },
];

/** Correct stores that look like one of the mistakes. */
export const TWINS: readonly Variant[] = [
  { id: 'none', what: 'The store as it is. A node exits when a sync fails.' },
  { id: 'lags', what: 'Replicas are 15 s behind.', readsStale: true },
  { id: 'exits-when-cut-off', what: 'A replica exits when it loses the primary.' },
  { id: 'exits-on-purpose', what: 'The primary exits with a message that `allowedExits` lists.' },
  { id: 'logs-errors', what: 'Replicas log errors that `logFindings` does not list.' },
  {
    id: 'repairs-torn-log',
    what: 'A start cuts the log at its first hole. After a failed sync, a node exits, and then trusts the page cache.',
  },
  { id: 'trusts-old-files', what: 'A start needs unsynced files that are 45 s old.' },
  { id: 'repeats-failed-write', what: 'After a failed sync, a node writes the same bytes again.' },
  {
    id: 'reads-both-formats',
    what: 'An upgrade changes the format, and each release reads that of the other.',
    options: UPGRADE,
  },
  {
    id: 'exits-when-retired',
    what: 'In a replacement, the replica that leaves exits by itself.',
    options: REPLACEMENT,
  },
  {
    id: 'keeps-tombstones',
    what: 'The store with deletes, large values and watches. After a start, a watch has a gap.',
    store: WATCHED,
  },
  {
    id: 'coalesces-events',
    what: 'A watch gets only the latest change of each key, and promises no more.',
    store: WATCHED,
  },
  { id: 'delays-events', what: 'Events come 1.5 s late.', store: WATCHED },
  {
    id: 'confirms-retry',
    what: 'After 7 s, a replica asks again about a write, and answers that it is done.',
  },
];

/** The arguments of a default run of a variant. */
export function listArguments(
  { id, readsStale, store = STORE, options = [] }: Variant,
  seed: number,
): readonly string[] {
  const claim = readsStale ? ['--workload', 'no-lost-writes'] : [];
  return [
    'run',
    '--system',
    store,
    '--set',
    `mistake=${id}`,
    ...claim,
    ...options,
    '--seed',
    `${seed}`,
  ];
}
