// A store with one key-value table on each node, which also opens ports and connections on request.
// It prints its environment and its arguments, as careless servers do.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect, createServer as createTcpServer } from 'node:net';

const values = new Map();
/** The bytes that have arrived on each port that `listen` has opened. */
const received = {};

const ask = (path) => fetch(`http://${path}`).then((response) => response.json());
const dial = async (host, port) => {
  const socket = connect({ host, port: Number(port) }).on('error', () => {});
  await once(socket, 'connect');
  return socket;
};

const COMMANDS = {
  read: (key) => values.get(key) ?? null,
  write: (key, value) => values.set(key, Number(value)) && null,
  /** Returns the address from which the other side sees this node. */
  ask: (address) => ask(`${address}/me`),
  received: (port) => received[port],
  /** Opens a port, and lets a peer connect to it at once. */
  async listen(port, peer, me) {
    received[port] = 0;
    const server = createTcpServer((socket) => {
      socket.on('error', () => {}).on('data', (data) => (received[port] += data.length));
    });
    await once(server.listen(Number(port)), 'listening');
    return await ask(`${peer}:8000/stream/${me}/${port}`);
  },
  /** Sends a byte every 20 ms, on one connection that it never opens again. */
  async stream(host, port) {
    const socket = await dial(host, port);
    setInterval(() => socket.write('x'), 20);
    return 'connected';
  },
};

createServer(async (request, response) => {
  const [, name, ...args] = request.url.split('/');
  const answer = async () =>
    name === 'me' ? request.socket.remoteAddress : await COMMANDS[name](...args);
  const result = await answer().catch((error) => (error.cause ?? error).code);
  response.setHeader('connection', 'close').end(JSON.stringify(result ?? null));
}).listen(8000, process.env.BIND ?? '0.0.0.0');

process.on('SIGTERM', () => process.exit(0));
process.stdout.write(`${JSON.stringify([process.env, process.argv])}\n`);
