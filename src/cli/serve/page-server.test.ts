import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { type OutgoingHttpHeaders, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type PageServer, serveResults } from './page-server.ts';

const SECRET = 'a file that is no report';
const REPORT = '<!doctype html>the report';

let folder: string;
let server: PageServer;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-serve-'));
  const run = join(folder, 'results/run 1');
  mkdirSync(join(run, 'nodes'), { recursive: true });
  mkdirSync(join(folder, 'results/private'));
  writeFileSync(join(run, 'run.json'), '{"damaged": "<b>"}');
  writeFileSync(join(run, 'report.html'), REPORT);
  writeFileSync(join(run, 'nodes/1.jsonl'), '{}\n');
  for (const name of [
    'secret.html',
    'results/secret.html',
    'results/private/secret.html',
    'run.json',
  ]) {
    writeFileSync(join(folder, name), SECRET);
  }
  writeFileSync(join(run, '.env'), SECRET);
  symlinkSync(join(folder, 'secret.html'), join(run, 'link.html'));
  symlinkSync(folder, join(run, 'up'));
  symlinkSync(folder, join(folder, 'results/up'));
  server = await serveResults(join(folder, 'results'), 0);
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

/** Sends the path as it is. `fetch` would resolve its dots first. */
async function get(path: string, headers: OutgoingHttpHeaders = {}, method = 'GET') {
  const { hostname, port } = new URL(server.url);
  return await new Promise<{ status: number | undefined; type: string | undefined; body: string }>(
    (resolve, reject) => {
      const sent = request(
        { hostname, port, path, headers, method, agent: false },
        async (answer) => {
          const { statusCode: status, headers } = answer;
          resolve({ status, type: headers['content-type'], body: await text(answer) });
        },
      );
      sent.on('error', reject).end();
    },
  );
}

describe('splitbrain serve', () => {
  it('lists the runs, and shows their reports and records', async () => {
    const front = await get('/');
    expect(front.status).toBe(200);
    expect(front.body).toContain('<a href="run%201/report.html">');
    expect(front.body).not.toContain('<b>');
    expect(await get('/run%201/report.html?x')).toEqual({
      status: 200,
      type: 'text/html; charset=utf-8',
      body: REPORT,
    });
    expect((await get('/run%201/nodes/1.jsonl')).type).toBe('text/plain; charset=utf-8');
    expect((await get('/run%201/report.html', {}, 'HEAD')).body).toBe('');
  });

  it.each([
    ['dots', '/../secret.html'],
    ['dots below a run', '/run%201/../../secret.html'],
    ['encoded dots', '/run%201/%2e%2e/%2E%2E/secret.html'],
    ['encoded slashes', '/run%201/..%2f..%2fsecret.html'],
    ['dots that are encoded twice', '/run%201/%252e%252e/%252e%252e/secret.html'],
    ['backslashes', '/run%201/..\\..\\secret.html'],
    ['encoded backslashes', '/run%201/..%5c..%5csecret.html'],
    ['an absolute path', '//etc/passwd'],
    ['a URL as the path', 'http://127.0.0.1/../secret.html'],
    ['a null byte', '/run%201/.env%00.html'],
    ['a malformed code', '/run%201/%zz'],
    ['a link to a file', '/run%201/link.html'],
    ['a link to a folder', '/run%201/up/secret.html'],
    ['a link beside the runs', '/up/secret.html'],
    ['a hidden file', '/run%201/.env'],
    ['a file beside the runs', '/secret.html'],
    ['a folder that is no run', '/private/secret.html'],
    ['a folder', '/run%201/nodes'],
  ])('finds nothing else on the disk: %s', async (_, path) => {
    const { status, body } = await get(path);
    expect(status).toBe(404);
    expect(body).not.toContain(SECRET);
  });

  const page = '/run%201/report.html';
  it.each([
    ['a name that points to 127.0.0.1', { host: 'evil.example:7500' }],
    ['a name that only starts like ours', { host: 'localhost.evil.example' }],
    ['a script of another page', { origin: 'http://evil.example' }],
    ['a page of another server on this machine', { origin: 'http://127.0.0.1:1' }],
    ['a page without an address', { origin: 'null' }],
    ['an element of another page', { 'sec-fetch-site': 'cross-site', 'sec-fetch-dest': 'script' }],
    ['a frame', { 'sec-fetch-site': 'same-site', 'sec-fetch-dest': 'iframe' }],
  ])('refuses requests from other web pages: %s', async (_, headers) => {
    for (const path of ['/', page]) {
      const { status, body } = await get(path, headers);
      expect(status).toBe(403);
      expect(body).toMatch(/^Refused: /);
    }
  });

  it('answers through a tunnel, to its own pages and to a link on another page', async () => {
    const host = 'localhost:9000';
    const link = { 'sec-fetch-site': 'cross-site', 'sec-fetch-dest': 'document' };
    for (const headers of [{ host }, { host, origin: `http://${host}` }, link]) {
      expect((await get(page, headers)).body).toBe(REPORT);
    }
  });

  it('changes nothing', async () => {
    expect((await get(page, {}, 'DELETE')).status).toBe(405);
  });

  it('waits for a results folder that does not exist yet', async () => {
    const missing = join(folder, 'later');
    const early = await serveResults(missing, 0);
    const front = () => fetch(early.url).then((answer) => answer.text());
    expect(await front()).toContain('There are no runs in');
    mkdirSync(join(missing, 'run-2'), { recursive: true });
    writeFileSync(join(missing, 'run-2/run.json'), '{}');
    expect(await front()).toContain('Runs <small>1</small>');
    early.close();
  });
});
