import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { createInterface } from 'node:readline';
import type { Json } from '../../../../checker/core/history/event.ts';
import type { TransactionStep } from '../../../../checker/core/history/steps.ts';
import type { Connection, ConnectOptions } from '../client/user-client.ts';

type Request =
  | { readonly f: 'txn'; readonly steps: Json }
  | { readonly f: 'read'; readonly key: string }
  | { readonly f: 'write'; readonly key: string; readonly value: Json }
  | { readonly f: 'cas'; readonly key: string; readonly from: Json; readonly to: Json };

/**
 * Starts a correct store on a port of this machine. It reads one JSON request per line, and answers
 * likewise.
 */
export async function startStore(): Promise<{ readonly port: number; readonly server: Server }> {
  const values = new Map<string, Json>();
  const step = ([f, key, element]: TransactionStep): TransactionStep => {
    const list = (values.get(String(key)) ?? []) as readonly Json[];
    if (f === 'append') values.set(String(key), [...list, element]);
    return [f, key, f === 'r' ? list : element];
  };
  const answer = (request: Request): Json => {
    if (request.f === 'txn') return (request.steps as readonly TransactionStep[]).map(step);
    const { f, key } = request;
    const value = values.get(key) ?? null;
    if (f === 'read') return value;
    if (f === 'cas' && value !== request.from) return false;
    values.set(key, f === 'cas' ? request.to : request.value);
    return true;
  };
  const server = createServer((socket) => {
    socket.on('error', () => {});
    createInterface({ input: socket }).on('line', (line) => {
      socket.write(`${JSON.stringify(answer(JSON.parse(line)))}\n`);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  return { port: typeof address === 'object' ? (address?.port ?? 0) : 0, server };
}

/** Sends one request over a new connection. */
async function ask({ host, port }: ConnectOptions, request: Request): Promise<Json> {
  const socket = connect({ host, port });
  try {
    socket.write(`${JSON.stringify(request)}\n`);
    return await new Promise((resolve, reject) => {
      socket.on('data', (text) => resolve(JSON.parse(String(text))));
      socket.on('error', reject);
      socket.on('close', () => reject(new Error('connection lost')));
    });
  } finally {
    socket.destroy();
  }
}

/** A correct client of the small store. */
export function connectToStore(
  options: ConnectOptions,
): Required<Pick<Connection, 'read' | 'write' | 'cas' | 'transact' | 'close'>> {
  return {
    read: (key) => ask(options, { f: 'read', key }),
    write: (key, value) => ask(options, { f: 'write', key, value }),
    cas: async (key, from, to) => (await ask(options, { f: 'cas', key, from, to })) === true,
    transact: (steps) => ask(options, { f: 'txn', steps }),
    close: () => {},
  };
}
