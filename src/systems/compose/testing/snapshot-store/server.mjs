/**
 * A store of one node. It appends each write to a log, and replaces the log by a snapshot a few times a
 * second. MISTAKE changes the order of those steps, which matters only during about a millisecond.
 */
import fs from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

process.chdir('/data');
const { MISTAKE } = process.env;
const values = new Map();
let generation = 0;
let log;

function syncPath(path) {
  const file = fs.openSync(path, 'r');
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/** Reads the complete lines of a file. */
function replay(path) {
  if (!fs.existsSync(path)) return;
  for (const line of fs.readFileSync(path, 'utf8').split('\n').slice(0, -1)) {
    if (line.startsWith('[')) values.set(...JSON.parse(line));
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
  const order = {
    none: ['sync', 'rename', 'remove'],
    'removes-early': ['sync', 'remove', 'rename'],
    'syncs-late': ['rename', 'remove', 'sync'],
  }[MISTAKE];
  fs.writeFileSync('next', [...values].map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  for (const step of order) steps[step]();
}

const numbers = fs.readdirSync('.').map((name) => Number(name.match(/^snapshot-(\d+)$/)?.[1] ?? 0));
generation = Math.max(0, ...numbers);
replay(`snapshot-${generation}`);
replay(`log-${generation}`);
takeSnapshot();
setInterval(takeSnapshot, 300);

createServer(async (request, response) => {
  const body = await text(request).catch(() => null);
  if (body === null) return;
  const { key, value } = JSON.parse(body);
  if (value !== undefined) {
    if (fs.existsSync('/tmp/read-only')) return response.writeHead(503).end();
    fs.writeSync(log, `${JSON.stringify([key, value])}\n`);
    fs.fdatasyncSync(log);
    values.set(key, value);
  }
  response.end(JSON.stringify(values.get(key) ?? null));
}).listen(7000);
