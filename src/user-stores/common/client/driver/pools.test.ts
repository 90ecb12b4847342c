import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { withNames } from './names.ts';

/**
 * A link to `n1:80`. Its server answers with this name, the `Host` header and the client's port.
 */
async function openLink(name: string) {
  const server = createServer(({ headers, socket }, response) => {
    response.end([name, headers.host, headers.authorization, socket.remotePort].join());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  return [{ name: 'n1', advertised: 'n1:80', host: '127.0.0.1', port }];
}

const askWith = (agent?: Agent) => async () =>
  text((await once(get('http://n1/', { agent }), 'response'))[0]);

test.each([
  ['fetch', async () => (await fetch('http://n1/')).text()],
  ['the global agent', askWith()],
  ['an agent of the module', askWith(new Agent({ keepAlive: true }))],
])('with %s, each driver keeps connections of its own', async (_, ask) => {
  const links = [await openLink('first'), await openLink('second')];
  const answers: string[] = [];
  for (const nodes of [...links, ...links, ...links]) {
    answers.push(await withNames(nodes, ask));
    await setImmediate();
  }
  const withoutPorts = answers.map((answer) => answer.replace(/\d+$/, ''));
  expect(withoutPorts).toEqual(Array(3).fill(['first,n1,,', 'second,n1,,']).flat());
  expect(new Set(answers).size).toBeLessThan(answers.length);
});

test('a request that waits for a socket of a shared agent still takes its own link', async () => {
  const ask = askWith(new Agent({ maxTotalSockets: 1 }));
  const links = [await openLink('first'), await openLink('second')];
  const answers = await Promise.all(links.map((nodes) => withNames(nodes, ask)));
  expect(answers.map((answer) => answer.split(',')[0])).toEqual(['first', 'second']);
});

test('a name has another address for each driver, because grpc-js pools by address', async () => {
  const [first, second] = [await openLink('first'), await openLink('second')];
  const find = (nodes: typeof first) => withNames(nodes, () => lookup('n1'));
  expect(await find(first)).toEqual(await find(first));
  expect(await find(first)).not.toEqual(await find(second));
});

test('a global dispatcher with interceptors gets an origin for each driver, but only for nodes', async () => {
  const links = [await openLink('first'), await openLink('second')];
  const key = Symbol.for('undici.globalDispatcher.1');
  const usual = withNames([], () => Reflect.get(globalThis, key));
  onTestFinished(() => void Reflect.set(globalThis, key, usual));
  // As after undici's `compose`, this method cannot be replaced.
  const methods = { dispatch: ({ origin }: { origin: string }) => origin };
  Reflect.set(globalThis, key, new Proxy({}, { get: (_, name) => Reflect.get(methods, name) }));
  const send = (origin: string) =>
    links.map((nodes) => withNames(nodes, () => Reflect.get(globalThis, key).dispatch({ origin })));
  for (const origin of [
    'http://n1',
    'http://n1.db.svc',
    'http://localhost:81',
    'http://[::1]:81',
  ]) {
    expect(new Set(send(origin)).size, origin).toBe(2);
  }
  expect(send('http://other.test')).toEqual(['http://other.test', 'http://other.test']);
});
