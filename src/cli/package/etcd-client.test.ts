import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, expect, test, vi } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['v3.6.16', '/v3/maintenance/hashkv'],
  ['v3.5.0', '/v3/kv/range'],
])(
  'the example of etcd %s hashes the data of the revision that it reports',
  async (version, path) => {
    const asked: unknown[] = [];
    vi.stubGlobal('fetch', async (url: string, { body }: { body: string }) => {
      asked.push([new URL(url).pathname, JSON.parse(body).revision]);
      return Response.json({ header: { revision: '41' }, hash: 7 });
    });
    const { state } = await import(
      pathToFileURL(join(packageFolder(), 'examples/etcd/client.js')).href
    );
    expect(await state({ host: '127.0.0.1', port: 1, settings: { version } })).toMatchObject({
      applied: 41,
    });
    expect(asked.at(-1)).toEqual([path, '41']);
  },
);
