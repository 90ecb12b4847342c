import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { UsageError } from '../../../../base/errors.ts';
import { temporaryFolder } from '../../../../cli/testing/command.ts';
import { deriveTimeouts } from '../../timeouts.ts';
import type { ClusterOptions, Connection, ConnectOptions, UserClient } from '../user-client.ts';
import { CommandClient, type CommandClientOptions } from './command-client.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);

/** A client that keeps all values in its own memory. Some keys return its environment and pid. */
const CLIENT = `
const values = new Map([['port', process.env.SPLITBRAIN_PORT], ['pid', process.pid]]);
values.set('reads', process.env.SPLITBRAIN_SET_READS);
const answer = ({ type, key, value, from, to, nodes, fault, exec, node }) => {
  if (type === 'enrollNode') return { type: 'enrollNode_ok', value: { NAME: node.name } };
  if (fault !== undefined) return { type: type + '_ok', value: [type, fault, exec, value] };
  if (type === 'connectCluster') return values.set('nodes', nodes) && { type: type + '_ok' };
  if (type === 'lease') return { type: 'lease_ok', value: [key, value] };
  if (type === 'read' && key === 'slow') return null;
  if (type === 'leads') return { type: 'leads_ok', value: true };
  if (type === 'write' && typeof value === 'string') return { type: 'error', code: Number(value), text: 'no' };
  if (type === 'write') values.set(key, value);
  if (type === 'init' || type === 'write') return { type: type + '_ok' };
  if (!values.has(key)) return { type: 'error', code: 20 };
  if (type === 'read') return { type: 'read_ok', value: values.get(key) };
  if (values.get(key) !== from) return { type: 'error', code: 22 };
  values.set(key, to);
  return { type: 'cas_ok' };
};
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { body } = JSON.parse(line);
  const reply = answer(body);
  if (reply !== null) console.log(JSON.stringify({ body: { ...reply, in_reply_to: body.msg_id } }));
});
`;
writeFileSync(join(folder, 'client.cjs'), CLIENT);
const ADDRESS = { name: 'db1', host: '127.0.0.1', port: 7, settings: { reads: 'stale' } };

const PATIENT = deriveTimeouts(60_000);

const clients: CommandClient[] = [];
afterEach(() => {
  for (const client of clients.splice(0)) client.close();
});

function start(
  command = 'node client.cjs',
  offers: CommandClientOptions['offers'] = ['leads'],
  timeouts = PATIENT,
) {
  const client = new CommandClient({ command, folder, offers, timeouts });
  clients.push(client);
  type Connect<T> = (options: T) => Promise<Required<Connection>>;
  return client as {
    connect: Connect<ConnectOptions>;
    connectCluster: Connect<ClusterOptions>;
  } & CommandClient;
}

describe('a client command', () => {
  test('reads, writes and swaps, and gets its settings from the environment', async () => {
    const connection = await start().connect(ADDRESS);
    expect(await connection.read('x')).toBeNull();
    await connection.write('x', 1);
    expect(await connection.cas('x', 2, 3)).toBe(false);
    expect(await connection.cas('x', 1, 3)).toBe(true);
    expect(await connection.read('x')).toBe(3);
    expect(await connection.read('port')).toBe('7');
    expect(await connection.read('reads')).toBe('stale');
  });

  test('gets any other operation as a message of its own type', async () => {
    const connection = await start().connect(ADDRESS);
    expect(await connection.perform({ f: 'lease', key: 'x', value: 5 })).toEqual(['x', 5]);
  });

  test('that offers connectCluster gets all nodes, and is never asked to use only one', async () => {
    const client = start('node client.cjs', ['connectCluster']);
    const nodes = [{ name: 'db1', host: '127.0.0.1', port: 7, advertised: 'db1:6379' }];
    const connection = await client.connectCluster({ nodes, settings: {} });
    expect(await connection.read('nodes')).toEqual(nodes);
    expect(client.connect).toBeUndefined();
  });

  test('gets a new process for a driver that has only failed', async () => {
    const client = start('node client.cjs', ['connectCluster']);
    const nodes = [{ name: 'db1', host: '127.0.0.1', port: 7, advertised: 'db1:6379' }];
    const first = await client.connectCluster({ nodes, settings: {} });
    await expect(first.write('x', '11')).rejects.toThrow();
    first.close();
    const second = await client.connectCluster({ nodes, settings: {} });
    const pid = await second.read('pid');
    await expect(first.read('pid')).rejects.toThrow();
    second.close();
    expect(await (await client.connectCluster({ nodes, settings: {} })).read('pid')).toBe(pid);
  });

  test('returns false from a cas on a missing key, unless null was expected', async () => {
    const connection = await start().connect(ADDRESS);
    expect(await connection.cas('none', 1, 2)).toBe(false);
    await expect(connection.cas('none', null, 2)).rejects.toMatchObject({ definite: true });
  });

  test('tells by its error code whether a write certainly was not done', async () => {
    const connection = await start().connect(ADDRESS);
    const definite = { definite: true, message: 'no' };
    for (const code of ['11', '14']) {
      await expect(connection.write('x', code)).rejects.toMatchObject(definite);
    }
    for (const code of ['0', '13', '99']) {
      await expect(connection.write('x', code)).rejects.not.toHaveProperty('definite');
    }
  });

  test('reuses its process for the next connection, unless an answer is missing', async () => {
    const client = start();
    const pids: unknown[] = [];
    for (const key of ['x', 'slow', 'x']) {
      const connection = await client.connect(ADDRESS);
      pids.push(await connection.read('pid'));
      connection.read(key).catch(() => {});
      if (key === 'x') await connection.read(key);
      connection.close?.();
    }
    expect(pids[1]).toBe(pids[0]);
    expect(pids[2]).not.toBe(pids[0]);
  });

  test('that does not answer a control message times out', async () => {
    const reply = JSON.stringify({ body: { type: 'init_ok', in_reply_to: 1 } });
    const client = start(`read -r init; echo '${reply}'; cat >/dev/null`, ['leads'], {
      ...PATIENT,
      connectMs: 50,
    });
    await expect(client.leads?.(ADDRESS)).rejects.toThrow('timeout');
  });

  test('can tell who leads', async () => {
    expect(await start().leads?.(ADDRESS)).toBe(true);
  });

  test.each([
    // With a slash, the shell does not search PATH, where a closed folder would change its message.
    ['does not exist', './no-such-program', /ended with 127: .*not found/],
    ['fails', 'echo "no module" >&2; exit 3', /ended with 3: no module/],
  ])('that %s is reported with its exit code and last message', async (_, command, message) => {
    await expect(start(command).connect(ADDRESS)).rejects.toThrow(message);
  });

  test.each([
    ['nonsense', 'echo hello; cat', "printed 'hello', which is not a message as JSON. Print logs"],
    ['the request', 'cat', 'which answers no request. Copy the msg_id'],
  ])('that prints %s is refused with the fix', async (_, command, message) => {
    const connecting = start(command).connect(ADDRESS);
    await expect(connecting).rejects.toThrow(UsageError);
    await expect(connecting).rejects.toThrow(message);
  });
});

test('a command gets each step of its own faults, with the way into the container', async () => {
  const client = new CommandClient({
    command: 'node client.cjs',
    folder,
    offers: [],
    faults: ['compact'],
    timeouts: PATIENT,
  });
  clients.push(client);
  const order = { fault: 'compact', exec: ['docker', 'exec', 'db1'] };
  const ask = (step: 'inject' | 'effect', result?: number) =>
    client.doFault?.(ADDRESS, { ...order, step, result });
  expect(client.faults).toEqual({ compact: { isLasting: true } });
  expect(await ask('inject')).toEqual(['inject', 'compact', order.exec, null]);
  expect(await ask('effect', 7)).toEqual(['effect', 'compact', order.exec, 7]);
});

test('a step of a replacement gets the node, and returns its value', async () => {
  const client = start(undefined, ['enrollNode']) as Pick<UserClient, 'enrollNode'>;
  const node = { name: 'db2', host: '127.0.0.1', port: 8 };
  expect(await client.enrollNode?.({ ...ADDRESS, node })).toEqual({ NAME: 'db2' });
});
