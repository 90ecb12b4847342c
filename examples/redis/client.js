import { createConnection } from 'node:net';
import { createInterface } from 'node:readline';

const ROLE = "return redis.call('info', 'replication'):match('role:(%a+)')";
const CAS = `
  if (redis.call('get', KEYS[1]) or 'null') ~= ARGV[1] then return 0 end
  redis.call('set', KEYS[1], ARGV[2])
  return 1`;

/** Talks to one Redis if it is the primary. Replicas would answer reads with old values. */
export async function connect(node) {
  const redis = open(node);
  if (!(await isPrimary(redis))) {
    redis.close();
    throw Object.assign(new Error('not the primary'), { definite: true });
  }
  return {
    read: async (key) => JSON.parse(await redis.ask('GET', key)),
    write: (key, value) => redis.ask('SET', key, JSON.stringify(value)),
    cas: async (key, from, to) => {
      return (
        (await redis.ask('EVAL', CAS, '1', key, JSON.stringify(from), JSON.stringify(to))) === '1'
      );
    },
    close: redis.close,
  };
}

/** Lets splitbrain aim faults at the primary. */
export async function leads(node) {
  const redis = open(node);
  return isPrimary(redis).finally(redis.close);
}

async function isPrimary(redis) {
  return (await redis.ask('EVAL', ROLE, '0')) === 'master';
}

/** A connection for one command at a time. Values are JSON, so each fits on a line. */
export function open({ host, port }) {
  const socket = createConnection({ host, port });
  const reader = createInterface({ input: socket, crlfDelay: Infinity });
  const lines = reader[Symbol.asyncIterator]();
  socket.on('error', () => {});
  socket.on('close', () => reader.close());
  const nextLine = async () => {
    const { done, value } = await lines.next();
    if (done) throw new Error('connection lost');
    return value;
  };
  const ask = async (...words) => {
    const arguments_ = words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`);
    socket.write(`*${words.length}\r\n${arguments_.join('')}`);
    const line = await nextLine();
    // Redis has refused the command, and will not execute it.
    if (line.startsWith('-')) throw Object.assign(new Error(line), { definite: true });
    if (line === '$-1') return null;
    return line.startsWith('$') ? await nextLine() : line.slice(1);
  };
  return { ask, close: () => socket.destroy() };
}
