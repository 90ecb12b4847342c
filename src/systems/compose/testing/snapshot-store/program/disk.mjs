/** Keeps the entries of a node: in a log, which a snapshot replaces a few times a second. */
import fs from 'node:fs';
import { behaviour } from './behaviours.mjs';

process.chdir('/data');
/** The last entry of each key: `{ key, value, index, atMs }`. */
export const entries = new Map();
export let lastIndex = 0;
let log;

const toLines = (some) => [...some].map((entry) => `${JSON.stringify(entry)}\n`).join('');

function apply(entry) {
  entries.set(entry.key, entry);
  lastIndex = Math.max(lastIndex, entry.index);
}

/** Throws if the disk fails, which ends the node. */
export function append(some) {
  if (some.length === 0) return;
  fs.writeSync(log, toLines(some));
  if (behaviour.syncs) fs.fdatasyncSync(log);
  for (const entry of some) apply(entry);
}

function syncPath(path) {
  const file = fs.openSync(path, 'r');
  if (behaviour.syncs) fs.fsyncSync(file);
  fs.closeSync(file);
}

/** Reads the complete lines of a file. */
function replay(path) {
  if (!fs.existsSync(path)) return;
  for (const line of fs.readFileSync(path, 'utf8').split('\n').slice(0, -1)) {
    if (line.startsWith('{')) apply(JSON.parse(line));
  }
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
      log = fs.openSync(`log-${generation}`, 'a');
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
replay(`log-${generation}`);
behaviour.onStart(entries);
takeSnapshot();
