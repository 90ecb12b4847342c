/**
 * What each value of MISTAKE changes in the store. `bench/mutants/containers/catalogue.ts`
 * describes them, and says which are correct.
 */
import fs from 'node:fs';

const { MISTAKE, NAME, RELEASE, JOINING } = process.env;

const CORRECT = {
  syncs: true,
  readsStale: false,
  level: 'every',
  delayS: 0,
  resumeAfter: (position) => position,
  deliver: (events) => events,
  takesSnapshots: true,
  snapshotSteps: ['sync', 'rename', 'remove'],
  lineBytes: 0,
  // A page that never reached the disk has zeros.
  dropTornTail: (text) => text.slice(0, text.split('\0', 1)[0].lastIndexOf('\n') + 1),
  store: (entry) => [entry],
  accept: (news) => news,
  keepUnanswered: () => [],
  read: (entry) => entry?.value,
  beforeSnapshot: () => {},
  onStart: () => {},
};

const isOlder = (entry, seconds) => Date.now() - entry?.atMs > 1000 * seconds;
const keepLatest = (events) =>
  events.filter((event) => events.findLast(({ key }) => key === event.key) === event);
const onlyAt = (name, changes) => (name === NAME ? changes : {});
const print = (line) => fs.writeSync(2, `${line}\n`);
const segfault = () => process.kill(process.pid, 'SIGSEGV');

function exit(code, line) {
  print(line);
  process.exit(code);
}

/** Changes the first key of a run once nobody writes it any more. */
function spoilFirstKey(spoil) {
  return {
    beforeSnapshot: (entries) => {
      const entry = entries.get('k1');
      if (isOlder(entry, 5)) entry.value = spoil(entry.value);
    },
  };
}

/** Does something once in a run, at the primary. */
function atWrite(number, action) {
  return {
    store: (entry) => {
      if (entry.index === number) setImmediate(action);
      return [entry];
    },
  };
}

/** Each entry spans pages, and no snapshot ever repairs the log. */
const LONG_LOG = { takesSnapshots: false, lineBytes: 6000 };

/** Writes a note every second and never syncs it. After some time, each start relies on it. */
function trustNotesAfter(seconds) {
  return {
    onStart: () => {
      const notes = fs.readdirSync('.').filter((name) => name.startsWith('note-'));
      for (const name of notes) JSON.parse(fs.readFileSync(name, 'utf8'));
      setInterval(() => {
        const id = Date.now();
        fs.writeFileSync(`draft-${id}`, '{}');
        setTimeout(() => fs.renameSync(`draft-${id}`, `note-${id}`), 1000 * seconds);
      }, 1000);
    },
  };
}

/** Release 2 keeps a value in `data`, and also where release 1 looks for it. */
function changeFormat(read) {
  return RELEASE === '2' ? { store: (entry) => [{ ...entry, data: entry.value }], read } : {};
}

const CHANGES = {
  none: {},
  'forgets-first-key': spoilFirstKey(() => null),
  'rots-first-key': spoilFirstKey((value) => -Math.abs(value)),
  'expires-keys': { read: (entry) => (isOlder(entry, 50) ? null : entry?.value) },

  'keeps-tombstones': {},
  'drops-tombstones': {
    beforeSnapshot: (entries) => {
      for (const { key, value } of entries.values()) if (value === null) entries.delete(key);
    },
  },
  'cuts-large-values': {
    beforeSnapshot: (entries) => {
      for (const entry of entries.values())
        if (entry.value?.length > 2000) entry.value = entry.value.slice(0, 2000);
    },
  },

  'skips-events': { deliver: keepLatest },
  'coalesces-events': { deliver: keepLatest, level: 'latest' },
  'repeats-on-resume': { resumeAfter: (position) => position - 1 },
  'sorts-events-by-key': { deliver: (events) => events.sort((a, b) => a.key.localeCompare(b.key)) },
  'invents-delete': {
    deliver: (events) =>
      events.map((event) => (event.position === 20 ? { ...event, value: null } : event)),
  },
  'watch-falls-silent': { deliver: (events) => events.filter(({ position }) => position <= 200) },
  'delays-events': { delayS: 1.5 },

  'replica-forgets': onlyAt(
    'n3',
    spoilFirstKey(() => null),
  ),
  'replica-stops': {
    readsStale: true,
    ...onlyAt('n2', { accept: (news) => news.filter(({ index }) => index < 100) }),
  },
  'replica-keeps-unanswered': { readsStale: true, keepUnanswered: (entry) => [entry] },

  'serves-while-loading': {
    read: (entry) => (process.uptime() < 3 && isOlder(entry, 10) ? null : entry?.value),
  },
  'fails-one-start': {
    onStart: (entries) => {
      if (entries.size === 0 || fs.existsSync('/tmp/failed')) return;
      fs.writeFileSync('/tmp/failed', '');
      exit(1, 'Error: the table is busy');
    },
  },
  'removes-early': { snapshotSteps: ['sync', 'remove', 'rename'] },
  'syncs-late': { snapshotSteps: ['rename', 'remove', 'sync'] },

  segfaults: atWrite(100, segfault),
  'exits-fatally': atWrite(100, () => exit(1, 'FATAL index 100 is out of range')),
  'exits-quietly': atWrite(100, () => process.exit(0)),
  'segfaults-when-cut-off': { onCutOff: segfault },

  'logs-mismatch': atWrite(100, () => print('ERROR digest mismatch at index 100')),
  'never-syncs': { syncs: false },
  'drops-writes': { readsStale: true, store: (entry) => (entry.value % 50 === 0 ? [] : [entry]) },

  'refuses-retry': { onRetry: 'refuse' },
  'confirms-retry': { onRetry: 'confirm' },

  'trusts-torn-log': { ...LONG_LOG, dropTornTail: (text) => text },
  'trusts-young-files': trustNotesAfter(5),
  'ignores-failed-sync': { ...LONG_LOG, onFailedSync: () => print('a sync has failed') },

  'repairs-torn-log': LONG_LOG,
  'trusts-old-files': trustNotesAfter(45),
  'repeats-failed-write': { ...LONG_LOG, onFailedSync: (write) => write() },
  lags: {
    readsStale: true,
    // What a replica has received shows only 15 s later.
    accept: (news) =>
      news.map((entry) => Object.defineProperty(entry, 'dueS', { value: process.uptime() + 15 })),
    read: (entry) => (entry?.dueS > process.uptime() ? null : entry?.value),
  },
  'exits-when-cut-off': { onCutOff: () => exit(1, 'lost the primary, shutting down') },
  'exits-on-purpose': atWrite(100, () => exit(3, 'restarting to apply the new settings')),
  'logs-errors': { onCutOff: () => print('ERROR the primary does not answer') },

  'reads-only-new-format': changeFormat((entry) => entry?.data),
  'reads-both-formats': changeFormat((entry) => entry?.data ?? entry?.value),
  'cannot-roll-back': {
    onStart: () => {
      if (RELEASE === '2') fs.writeFileSync('format-2', '');
      else if (fs.existsSync('format-2')) exit(1, 'FATAL the data have an unknown format');
    },
  },
  'joins-without-old-keys': {
    accept: (news) => news.filter((entry) => !(JOINING && isOlder(entry, process.uptime()))),
  },
  'exits-when-retired': { onRetired: () => exit(0, 'this node is no member') },
  // Only for the tests of the contract.
  'exits-on-request': {
    onStart: () => print(`starting release ${RELEASE}`),
    store: (entry) => (entry.key === 'exit' ? exit(1, entry.value) : [entry]),
  },
};

export const behaviour = { ...CORRECT, ...CHANGES[MISTAKE] };
