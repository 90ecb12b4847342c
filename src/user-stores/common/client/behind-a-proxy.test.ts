import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../../base/package-folder.ts';
import { skipsLoudly } from '../../../base/testing/skip.ts';
import { temporaryFolder } from '../../../cli/testing/command.ts';

/** Starts a server that answers with its name as JSON, also through a tunnel. Returns its port. */
async function serve(name: string): Promise<number> {
  const server = createServer((_, response) => response.end(JSON.stringify(name)));
  server.on('connect', (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    server.emit('connection', socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** Runs a script in which `built` is this module. Node chooses its proxy when a process starts. */
async function runBehindProxy(module: string, script: string): Promise<string[]> {
  const url = pathToFileURL(join(packageFolder(), 'dist/src', module));
  const input = `import * as built from ${JSON.stringify(url)}; ${script}`;
  const env = { http_proxy: `http://127.0.0.1:${await serve('proxy')}`, NODE_USE_ENV_PROXY: '1' };
  const options = { input, env, extendEnv: false, lines: true } as const;
  return (await execa(process.execPath, ['--input-type=module'], options)).stdout;
}

test.each([
  ['a module that is being imported', (module: string) => ({ module })],
  ['a command', () => ({ command: 'echo "$no_proxy" >&2; exit 1', offers: [] })],
])('%s finds the nodes in no_proxy', async (_, describeClient) => {
  const { path: folder, remove } = temporaryFolder();
  onTestFinished(remove);
  const module = join(folder, 'client.mjs');
  writeFileSync(module, 'throw new Error(process.env.no_proxy);');
  const timeouts = { connectMs: 600_000 };
  const store = { client: describeClient(module), folder, nodes: ['n1', 'n2'], timeouts };
  const [message] = await runBehindProxy(
    'user-stores/common/client/index.js',
    `await built.loadClient(${JSON.stringify(store)})
      .then((client) => client.connect({ name: 'n1', settings: {} }))
      .catch((error) => console.log(error.message));`,
  );
  expect(message).toContain('localhost,127.0.0.1,::1,n1,n2');
});

const isOldNode = !process.allowedNodeEnvironmentFlags.has('--use-env-proxy');
const isSkipped = skipsLoudly('NODE_USE_ENV_PROXY', isOldNode && 'this needs a newer Node');

describe.skipIf(isSkipped)('with NODE_USE_ENV_PROXY', () => {
  test.each([
    ['fetch', '(await fetch(url)).body'],
    ['http', 'await new Promise((resolve) => get(url, resolve))'],
  ])('%s takes each driver over its own link, and others to the proxy', async (_, request) => {
    const answers = await runBehindProxy(
      'user-stores/common/client/driver/names.js',
      `import { get } from 'node:http';
      import { json } from 'node:stream/consumers';
      const [a, b] = [${await serve('a')}, ${await serve('b')}].map((port) =>
        [{ name: 'n1', advertised: 'n1:80', host: '127.0.0.1', port }]);
      for (const [nodes, url = 'http://n1/'] of [[a], [b], [a], [b], [a, 'http://other.test/']]) {
        console.log(await built.withNames(nodes, async () => json(${request})));
        await new Promise(setImmediate);
      }`,
    );
    expect(answers).toEqual(['a', 'b', 'a', 'b', 'proxy']);
  });

  test.each([
    ['runtimes/containers/network/toxics.js', "new built.Toxics('http://' + address).version()"],
    ['store/server/host/http/admin-client.js', "built.sendOrder(address, { type: 'transfer' })"],
  ])('%s reaches loopback directly', async (module, call) => {
    const script = `const address = '127.0.0.1:${await serve('direct')}'; console.log(await ${call});`;
    expect(await runBehindProxy(module, script)).toEqual([expect.stringContaining('direct')]);
  });
});
