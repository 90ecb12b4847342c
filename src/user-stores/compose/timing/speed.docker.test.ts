import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { command, runFolder, temporaryFolder } from '../../../cli/testing/command.ts';
import { readVerdictFile } from '../../../run/records/folder.ts';
import { baseImage } from '../../../runtimes/containers/engine/images.ts';
import { skipsDocker } from '../../../runtimes/containers/machine/testing/skip.ts';

/**
 * Keeps each key in a file, and prints its time. With `EXPIRES`, it refuses requests from the past
 * after a restart.
 */
const SERVER = `
setInterval(() => console.log(Date.now()), 500);
const isStrict = process.env.EXPIRES && fs.existsSync('/tmp/started');
fs.writeFileSync('/tmp/started', '');
http.createServer((request, response) => {
  if (isStrict && Date.now() - request.headers.sent > 10000) return response.end('expired');
  const [, key, value] = request.url.split('/');
  const file = '/tmp/key-' + key;
  if (value) fs.writeFileSync('/tmp/new', value), fs.renameSync('/tmp/new', file);
  response.end(fs.existsSync(file) ? fs.readFileSync(file) : 'null');
}).listen(7000);`;
const CLIENT = `
export function connect({ host, port }) {
  const ask = async (...words) => (await fetch('http://' + host + ':' + port + '/' + words.join('/'), { headers: { sent: Date.now() } })).json();
  return { read: (key) => ask(key), write: (key, value) => ask(key, value) };
}`;

/** Runs a node and another service at speed 5. The command of the second one gets this prefix. */
async function runFast(prefix: readonly string[], environment = {}) {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const serve = (words: readonly string[]) => ({
    image: baseImage(),
    command: [...words, 'node', '-e', SERVER],
  });
  const healthcheck = {
    test: ['CMD', 'node', '-e', 'fetch("http://localhost:7000/x")'],
    interval: '2s',
  };
  const db = { ...serve([]), environment, depends_on: { other: { condition: 'service_healthy' } } };
  const files = {
    'compose.yaml': JSON.stringify({ services: { db, other: { ...serve(prefix), healthcheck } } }),
    'splitbrain.yaml':
      'name: files\ncompose: compose.yaml\nnodes: [db]\nport: 7000\nclient: client.mjs\n',
    'client.mjs': CLIENT,
    'crash.yaml': 'name: crash\nsteps: [{ at: 0s, crash: db, for: 1s }]\n',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
  const results = join(path, 'results');
  const { stdout, stderr } = await command(
    'run',
    ...['--system', path, '--scenario', join(path, 'crash.yaml'), '--results', results],
    ...['--duration', '10s', '--speed', '5', '--seed', '1'],
  );
  expect(stdout, stderr).toContain('report');
  return { stdout, folder: runFolder(results) };
}

describe.skipIf(await skipsDocker('fast clocks'))('at a speed', () => {
  test('a node, also after its restart, and another service run ahead, and return to the normal rate and the true date', async () => {
    const { stdout, folder } = await runFast([], { EXPIRES: '1' });
    expect(stdout).toMatch(
      /^inconclusive: at speed 5, the store failed because its date had run ahead/m,
    );
    expect(readVerdictFile(folder)?.speed).toBe(5);
    for (const service of ['db', 'other']) {
      const lines = readFileSync(join(folder, 'nodes', `${service}.log`), 'utf8').matchAll(
        /^(\S+) (\d+)$/gm,
      );
      const leadsMs = [...lines].map(
        ([, saved = '', printed]) => Number(printed) - Date.parse(saved),
      );
      // The run alone gains 40 s.
      expect(Math.max(...leadsMs), service).toBeGreaterThan(35_000);
      // On a fast clock, the lead would grow by 0.4 s from line to line.
      const steady = leadsMs.filter((ms) => ms > Math.max(...leadsMs) - 2000);
      expect(steady.length, service).toBeGreaterThan(30);
    }
  });

  test('a service that cannot follow keeps the run in true time', { tags: 'nightly' }, async () => {
    const { stdout, folder } = await runFast(['env', '-u', 'LD_PRELOAD']);
    expect(stdout).toMatch(/^valid: /m);
    expect(stdout).toContain(
      'The run stayed at normal speed, because at speed 5, other does not read the fast clock',
    );
    expect(readVerdictFile(folder)?.speed).toBeUndefined();
  });
});
