/**
 * Keeps the entries of a node: in a log, which a snapshot usually replaces a few times a second.
 */
import fs from 'node:fs';
import { behaviour } from './behaviours.mjs';

process.chdir('/data');
/** The last entry of each key: `{ key, value, index, atMs }`. */
export const entries = new Map();
export let lastIndex = 0;
let log;
let logBytes = 0;

const toLines = (some) =>
  [...some].map((entry) => `${JSON.stringify(entry).padEnd(behaviour.lineBytes)}\n`).join('');

function apply(entry) {
  entries.set(entry.key, entry);
  lastIndex = Math.max(lastIndex, entry.index);
}

/** Throws if the disk fails, which ends the node. */
export function append(some) {
  if (some.length === 0) return;
  const lines = Buffer.from(toLines(some));
  const write = () => {
    fs.writeSync(log, lines, 0, lines.length, logBytes);
    if (behaviour.syncs) fs.fdatasyncSync(log);
  };
  try {
    write();
  } catch (error) {
    if (behaviour.onFailedSync === undefined) throw error;
    behaviour.onFailedSync(write);
  }
  logBytes += lines.length;
  for (const entry of some) apply(entry);
}

function syncPath(path) {
  const file = fs.openSync(path, 'r');
  if (behaviour.syncs) fs.fsyncSync(file);
  fs.closeSync(file);
}

/** Reads the intact lines of a file, and returns their size. */
function replay(path) {
  if (!fs.existsSync(path)) return 0;
  const text = behaviour.dropTornTail(fs.readFileSync(path, 'utf8'));
  for (const line of text.split('\n')) if (line !== '') apply(JSON.parse(line));
  return Buffer.byteLength(text);
}

/** Trusts what it has read, although after a failed sync that may only be in the page cache. */
function continueLog() {
  log = fs.openSync(`log-${generation}`, fs.constants.O_WRONLY | fs.constants.O_CREAT);
  fs.ftruncateSync(log, logBytes);
  fs.fsyncSync(log);
  syncPath('.');
}

function takeSnapshot() {
  generation += 1;
  const snapshot = `snapshot-${generation}`;
  const old = fs.readdirSync('.').filter((name) => /^(snapshot|log)-/.test(name));
  const steps = {
    sync: () => syncPath(fs.existsSync('next') ? 'next' : snapshot),
    rename: () => {
      fs.renameSync('next', snapshot);
      if (log !== undefined) fs.closeSync(log);
      log = fs.openSync(`log-${generation}`, 'w');
      logBytes = 0;
      syncPath('.');
    },
    remove: () => {
      for (const name of old) fs.unlinkSync(name);
      syncPath('.');
    },
  };
  behaviour.beforeSnapshot(entries);
  fs.writeFileSync('next', toLines(entries.values()));
  for (const step of behaviour.snapshotSteps) steps[step]();
  setTimeout(takeSnapshot, 300);
}

const numbers = fs.readdirSync('.').map((name) => Number(name.match(/^snapshot-(\d+)$/)?.[1] ?? 0));
let generation = Math.max(0, ...numbers);
replay(`snapshot-${generation}`);
logBytes = replay(`log-${generation}`);
behaviour.onStart(entries);
if (behaviour.takesSnapshots) takeSnapshot();
else continueLog();
