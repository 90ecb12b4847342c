import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';

test.each([
  ['v3.6.16', '/v3/maintenance/hashkv'],
  ['v3.5.0', '/v3/kv/range'],
])(
  'the example of etcd %s hashes the data of the revision that it reports',
  async (version, path) => {
    const asked: unknown[] = [];
    const server = createServer(async (request, response) => {
      asked.push([request.url, Object(await json(request)).revision]);
      response.end(JSON.stringify({ header: { revision: '41' }, hash: 7 }));
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const { port } = Object(server.address());
    const { state } = await import(
      pathToFileURL(join(packageFolder(), 'examples/etcd/client.js')).href
    );
    expect(await state({ host: '127.0.0.1', port, settings: { version } })).toMatchObject({
      applied: 41,
    });
    expect(asked.at(-1)).toEqual([path, '41']);
  },
);
