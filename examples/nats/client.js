import { once } from 'node:events';
import { createConnection } from 'node:net';
import { createInterface } from 'node:readline';

const NO_MESSAGE = 10037;
const ORDER_TIMEOUT_MS = 1500;
/** Faults wait for `leads`, and a server that is cut off does not answer. */
const QUESTION_TIMEOUT_MS = 300;

/** Each key is a subject of one stream, and its value is the last message. */
export async function connect(address) {
  const { request, close } = await open(address);
  return {
    async read(key) {
      const query = { last_by_subj: `keys.${key}` };
      const { message } = await request('$JS.API.STREAM.MSG.GET.store', query);
      return message === undefined ? null : JSON.parse(atob(message.data));
    },
    write: (key, value) => request(`keys.${key}`, value),
    close,
  };
}

export async function setup(address) {
  const stream = { name: 'store', subjects: ['keys.>'], num_replicas: 3, storage: 'file' };
  await askStream(address, 'CREATE', stream);
}

export async function leads(address) {
  return (await askStream(address, 'INFO', {})).cluster.leader === address.name;
}

/**
 * Before 2.11, NATS refuses a preferred server and picks one itself. splitbrain asks until the
 * right one leads.
 */
export async function lead(address) {
  try {
    await askStream(address, 'LEADER.STEPDOWN', { placement: { preferred: address.name } });
  } catch (error) {
    if (error.message !== 'bad request') throw error;
    await askStream(address, 'LEADER.STEPDOWN', {});
  }
}

/** A stream without a leader does not answer. */
async function askStream(address, action, body) {
  const { request, close } = await open(address);
  const timer = setTimeout(close, action === 'INFO' ? QUESTION_TIMEOUT_MS : ORDER_TIMEOUT_MS);
  try {
    return await request(`$JS.API.STREAM.${action}.store`, body);
  } finally {
    clearTimeout(timer);
    close();
  }
}

/**
 * NATS speaks lines of text. This connection has one request at a time, and all bodies are JSON.
 */
async function open({ host, port }) {
  const socket = createConnection({ host, port, noDelay: true });
  await once(socket, 'connect');
  const inbox = `_INBOX.${crypto.randomUUID()}`;
  let waiting = null;
  let requests = 0;
  let isAnswer = false;
  socket.on('error', () => {}).on('close', () => waiting?.reject(new Error('connection closed')));
  createInterface({ input: socket, crlfDelay: Infinity })
    .on('error', () => {})
    .on('line', (line) => {
      if (line === 'PING') socket.write('PONG\r\n');
      else if (isAnswer) waiting.resolve(JSON.parse(line));
      isAnswer = line.startsWith(`MSG ${inbox}.${requests} `);
    });
  socket.write(`CONNECT {"verbose":false}\r\nSUB ${inbox}.* 1\r\n`);
  async function request(subject, body) {
    if (socket.destroyed) throw new Error('connection closed');
    const text = JSON.stringify(body);
    const replyTo = `${inbox}.${++requests}`;
    const answer = await new Promise((resolve, reject) => {
      waiting = { resolve, reject };
      socket.write(`PUB ${subject} ${replyTo} ${Buffer.byteLength(text)}\r\n${text}\r\n`);
    });
    if (answer.error === undefined || answer.error.err_code === NO_MESSAGE) return answer;
    throw new Error(answer.error.description);
  }
  return { request, close: () => socket.destroy() };
}
