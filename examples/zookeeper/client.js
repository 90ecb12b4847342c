import { once } from 'node:events';
import { createConnection } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const REQUEST = { create: 1, delete: 2, getData: 4, setData: 5, sync: 9, ping: 11, addWatch: 106 };
const ERROR = { noNode: -101, badVersion: -103, nodeExists: -110 };
const ANY_VERSION = -1;
const PERSISTENT_RECURSIVE = 1;
/** What a notification has in place of the number of a request. */
const NOTIFICATION = -1;
const PING_MS = 500;
const SESSION_TIMEOUT_MS = 40_000;
/** One entry, which gives all five permissions to anyone. */
const OPEN_ACL = [1, 31, 'world', 'anyone'];

/** Each key is a znode, whose data is JSON. */
export async function connect({ host, port, settings }) {
  const { request, changed, close } = await openSession({ host, port });
  const create = (key, value) =>
    request('create', `/${key}`, JSON.stringify(value), ...OPEN_ACL, 0);
  const set = (key, value, version) =>
    request('setData', `/${key}`, JSON.stringify(value), version);

  async function get(key) {
    // sync() asks only the leader, which may have been replaced. A write needs a majority.
    if (settings.reads === 'quorum') await set('', null, ANY_VERSION);
    if (settings.reads === 'sync') await request('sync', `/${key}`);
    return await getOwnCopy(key);
  }

  async function getOwnCopy(key) {
    const answer = await request('getData', `/${key}`, Buffer.of(0));
    if (answer === null) return { value: null };
    const end = 4 + answer.readInt32BE(0);
    // The version follows two zxids and two times.
    return { value: JSON.parse(answer.subarray(4, end)), version: answer.readInt32BE(end + 32) };
  }

  return {
    read: async (key) => (await get(key)).value,
    async write(key, value) {
      const answer = (await set(key, value, ANY_VERSION)) ?? (await create(key, value));
      if (answer === null) throw refusal('another client has just created the key');
    },
    async cas(key, from, to) {
      const { value, version } = await get(key);
      if (value !== from) return false;
      const answer = await (from === null ? create(key, to) : set(key, to, version));
      if (answer === null) throw refusal('the key has changed since it was read');
      return true;
    },
    delete: (key) => request('delete', `/${key}`, ANY_VERSION),
    // A notification has no value, and the znode may have changed again before it is read.
    async *watch(prefix) {
      await request('addWatch', '/', PERSISTENT_RECURSIVE);
      yield { ready: 'latest' };
      for (;;) {
        for (const key of [...changed]) {
          changed.delete(key);
          if (key.startsWith(prefix)) yield [{ key, value: (await getOwnCopy(key)).value }];
        }
        await sleep(PING_MS);
        await request('ping');
      }
    },
    close,
  };
}

export async function leads({ host, port }) {
  const socket = createConnection({ host, port });
  socket.write('srvr');
  const answer = (await socket.toArray()).join('');
  if (answer === '') throw new Error('connection closed');
  return answer.includes('Mode: leader');
}

/** A request resolves to null if its znode is missing, exists already, or has another version. */
async function openSession(address) {
  const socket = createConnection({ ...address, noDelay: true });
  await once(socket, 'connect');
  const frames = readFrames(socket.on('error', () => {}));
  /** The keys of the notifications that have arrived between the answers. */
  const changed = new Set();
  async function exchange(...fields) {
    const body = encode(fields);
    socket.write(encode([body.length, body]));
    for (;;) {
      const { value, done } = await frames.next();
      if (done) throw new Error('connection closed');
      if (value.readInt32BE(0) !== NOTIFICATION) return value;
      // The path follows the header, the type, the state and its own length, and begins with a
      // slash.
      changed.add(value.toString('utf8', 29, 28 + value.readInt32BE(24)));
    }
  }
  // The protocol's version, the last zxid seen, the timeout, no session yet, and an empty password.
  await exchange(0, Buffer.alloc(8), SESSION_TIMEOUT_MS, Buffer.alloc(8), '\0'.repeat(16));
  let requests = 0;
  async function request(type, ...fields) {
    const answer = await exchange(++requests, REQUEST[type], ...fields);
    const error = answer.readInt32BE(12);
    if (error === 0) return answer.subarray(16);
    if (Object.values(ERROR).includes(error)) return null;
    throw new Error(`ZooKeeper's error ${error}`);
  }
  return { request, changed, close: () => socket.destroy() };
}

/** Each message begins with its length. */
async function* readFrames(socket) {
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE(0)) {
      const end = 4 + bytes.readInt32BE(0);
      yield bytes.subarray(4, end);
      bytes = bytes.subarray(end);
    }
  }
}

/** A number takes four bytes, and a string begins with its length. */
function encode(fields) {
  return Buffer.concat(
    fields.map((field) => {
      if (typeof field === 'string') return encode([Buffer.byteLength(field), Buffer.from(field)]);
      if (typeof field !== 'number') return field;
      const bytes = Buffer.alloc(4);
      bytes.writeInt32BE(field);
      return bytes;
    }),
  );
}

function refusal(message) {
  return Object.assign(new Error(message), { definite: true });
}
