import { readdirSync } from 'node:fs';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { bypassProxy } from '../src/base/bypass-proxy.ts';
import { packageFolder } from '../src/base/package-folder.ts';
import { serveResults } from '../src/cli/serve/page-server.ts';
import { writeReport } from '../src/report/write.ts';
import { copyStored } from './testing/stored.ts';

bypassProxy();

/** An order about a node that does not exist is understood, and then refused. */
const REFUSED = { ok: false, error: expect.not.stringMatching('bad_request') };

/**
 * The routes of a node, each with a body and its answer. The first values come from the stored
 * snapshot and log.
 */
const NODE_ROUTES: readonly (readonly [route: string, body: unknown, answer: object])[] = [
  ['GET /kv/x', undefined, { value: 6 }],
  ['GET /kv/list', undefined, { value: ['milk', 'Brötchen 🥐'] }],
  ['GET /kv/key7', undefined, { value: { n: 7 } }],
  ['GET /kv/key8', undefined, { value: null }],
  ['PUT /kv/y', 'a', { ok: true }],
  ['POST /kv/y/cas', { from: 'a', to: ['b'] }, { ok: true }],
  ['POST /kv/y/append', 'c', { ok: true }],
  ['GET /kv/y', undefined, { value: ['b', 'c'] }],
  ['DELETE /kv/y', undefined, { ok: true }],
  ['POST /sessions', undefined, { value: expect.any(Number) }],
  ['GET /health', undefined, { ok: true }],
  ['GET /status', undefined, { role: 'leader' }],
  ['POST /admin/transfer', { to: 9 }, REFUSED],
  ['POST /admin/promote', { node: 9 }, REFUSED],
  ['POST /admin/remove', { node: 9 }, REFUSED],
  ['POST /admin/replace', { node: 1, by: 9 }, REFUSED],
  ['POST /admin/change', { voters: [1, 9] }, REFUSED],
  ['POST /admin/add-learner', { node: 9 }, REFUSED],
];

test('a node starts from its released path on a stored disk, and has all its routes', async () => {
  const SPLITBRAIN_NODE = JSON.stringify({
    server: { id: 1, members: [1], electionTimeoutMs: 100, heartbeatMs: 20, reads: 'log' },
    peers: {},
    host: '127.0.0.1',
    ports: { peer: 0, client: 0, http: 0 },
    dataFolder: copyStored('d203c12/node'),
    traceFile: null,
  });
  const options = { cwd: packageFolder(), env: { SPLITBRAIN_NODE }, reject: false };
  const node = execa(process.execPath, ['dist/src/store/server/host/main.js'], options);
  onTestFinished(async () => void (node.kill() && (await node)));
  const log: Buffer[] = [];
  node.stderr.on('data', (part) => log.push(part));
  const port = await vi.waitUntil(() => /"http":(\d+)/.exec(log.join(''))?.[1]);
  const ask = async (route: string, json?: unknown) => {
    const [method = '', path] = route.split(' ');
    const body = JSON.stringify(json) ?? null;
    return await (await fetch(`http://127.0.0.1:${port}${path}`, { method, body })).json();
  };
  await expect.poll(() => ask('GET /status')).toMatchObject({ role: 'leader' });
  for (const [route, body, answer] of NODE_ROUTES)
    expect(await ask(route, body), route).toMatchObject(answer);
});

test('serve has a front page, and the files of runs', async () => {
  const results = copyStored('103a1085/runs');
  const [run = ''] = readdirSync(results);
  await writeReport(`${results}/${run}`);
  const { url, close } = await serveResults(results, 0);
  onTestFinished(close);
  const pages = [
    ['', run],
    [`${run}/report.html`, '<title>violation'],
    [`${run}/history.jsonl`, '"invoke"'],
  ];
  for (const [path, text] of pages) expect(await (await fetch(url + path)).text()).toContain(text);
});
