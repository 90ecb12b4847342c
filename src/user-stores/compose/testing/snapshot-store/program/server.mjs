/**
 * A small store that is linearizable, unless MISTAKE says otherwise. One node takes all writes. The
 * others name it in PRIMARY, and fetch its new entries before they answer a read from their own
 * copy.
 */
import fs from 'node:fs';
import { createServer, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { behaviour } from './behaviours.mjs';
import { append, entries, lastIndex } from './disk.mjs';
import { announce, listChanges } from './watches.mjs';

const { PRIMARY } = process.env;
const PORT = 7000;
const TIMEOUT_MS = 1500;
/** After this time, a replica may ask again about a write whose answer it has missed. */
const RETRY_MS = 7000;
const REFUSED = Symbol('refused');
/** The writes that this process of the primary has done. Each has a value of its own. */
const done = new Set();

/** Undefined if there is no answer. */
function askPrimary(body) {
  const options = {
    host: PRIMARY,
    port: PORT,
    method: 'POST',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  };
  const asking = new Promise((resolve, reject) => {
    request(options, resolve).on('error', reject).end(JSON.stringify(body));
  });
  return asking.then(json).catch(() => undefined);
}

async function catchUp() {
  const news = await askPrimary({ after: lastIndex });
  if (news === undefined) return false;
  append(behaviour.accept(news.filter(({ index }) => index > lastIndex)));
  return true;
}

async function write(key, value) {
  if (PRIMARY === undefined) {
    append(behaviour.store({ key, value, index: lastIndex + 1, atMs: Date.now() }));
    announce({ key, value, index: lastIndex });
    if (behaviour.onRetry !== undefined) done.add(`${key} ${value}`);
    return value;
  }
  const answer = await askPrimary({ key, value });
  if (answer === undefined) append(behaviour.keepUnanswered({ key, value, index: lastIndex }));
  return answer === undefined && behaviour.onRetry !== undefined ? await retry(key, value) : answer;
}

async function retry(key, value) {
  await sleep(RETRY_MS - TIMEOUT_MS);
  if (!(await askPrimary({ isDone: `${key} ${value}` }))) return undefined;
  return behaviour.onRetry === 'refuse' ? REFUSED : value;
}

/** Undefined if the primary has not answered. */
async function answer({ key, value, after, watch, isDone }) {
  if (isDone !== undefined) return done.has(isDone);
  if (watch !== undefined)
    return PRIMARY === undefined ? listChanges(watch) : await askPrimary({ watch });
  if (after !== undefined)
    return [...entries.values()]
      .filter(({ index }) => index > after)
      .sort((a, b) => a.index - b.index);
  if (value !== undefined) return await write(key, value);
  if (PRIMARY !== undefined && !behaviour.readsStale && !(await catchUp())) return undefined;
  return behaviour.read(entries.get(key)) ?? null;
}

createServer(async (incoming, response) => {
  const body = await json(incoming).catch(() => null);
  if (body === null) return;
  if (body.retire) behaviour.onRetired?.();
  if (body.value !== undefined && fs.existsSync('/tmp/read-only'))
    return response.writeHead(503).end();
  const result = await answer(body);
  if (result === REFUSED) return response.writeHead(409).end();
  response.writeHead(result === undefined ? 504 : 200).end(JSON.stringify(result));
}).listen(PORT);

if (behaviour.onCutOff !== undefined)
  new Worker(new URL('heartbeat.mjs', import.meta.url)).on('message', behaviour.onCutOff);
while (PRIMARY !== undefined) await Promise.all([catchUp(), sleep(100)]);
