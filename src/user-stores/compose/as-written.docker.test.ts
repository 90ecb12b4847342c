import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findCertainSpan } from '../../base/fault-times.ts';
import { command } from '../../cli/testing/command.ts';
import { dockerRuns } from '../../cli/testing/docker-runs.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { compose, findCompose } from '../../runtimes/containers/engine/compose-tool.ts';
import { baseImage } from '../../runtimes/containers/engine/images.ts';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';

const isSkipped = await skipsDocker('a compose file with tiers, addresses and mounted folders');
const { results, leftBehind } = dockerRuns();
const store = join(results, 'store');
const ADDRESS = '172.29.214.11';
const OLD_DATA = '["/k1","-1"]\n["/k2","-2"]\n';

/** `back` keeps a synced log. `front` reaches it only through `lb`, which is no node. */
const FILES = {
  'data/back/log': OLD_DATA,
  'store.mjs': `import { fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';
const { NEXT } = process.env;
const lines = NEXT ? [] : readFileSync('/data/log', 'utf8').split('\\n').slice(0, -1);
const values = new Map(lines.map((line) => JSON.parse(line)));
const log = NEXT || openSync('/data/log', 'a');
createServer((_, response) => response.end(String(!NEXT))).listen(9000);
createServer(async (request, response) => {
  const { url, method } = request;
  const body = (await request.toArray().catch(() => [])).join('') || undefined;
  if (NEXT) {
    const answer = fetch('http://' + NEXT + ':8000' + url, { method, body }).then((response) => response.text());
    return answer.then((text) => response.end(text), () => response.destroy());
  }
  if (body) writeSync(log, JSON.stringify([url, body]) + '\\n'), fsyncSync(log), values.set(url, body);
  response.end(values.get(url) ?? 'null');
}).listen(8000);`,
  'compose.yaml': `x-service: &service
  image: ${baseImage()}
  command: node /store.mjs
  volumes: ['./store.mjs:/store.mjs']
services:
  back:
    <<: *service
    container_name: back-${process.pid}
    networks: { default: { ipv4_address: ${ADDRESS} } }
    volumes: ['./store.mjs:/store.mjs', './data/back:/data']
  lb: { <<: *service, environment: { NEXT: back-${process.pid} } }
  front:
    <<: *service
    hostname: entrance
    environment: { NEXT: lb }
    volumes: ['./store.mjs:/store.mjs', './data/front:/data', '.:/app:ro']
    command: sh -c 'touch /data/new && ls /app/data/front/new && exec node /app/store.mjs'
networks:
  default: { ipam: { config: [{ subnet: 172.29.214.0/24 }] } }`,
  'client.mjs': `const HOSTS = { back: '${ADDRESS}', front: 'entrance' };
const ask = async (url, options) => (await fetch(url, options)).json();
export function connect({ name }) {
  const url = 'http://' + HOSTS[name] + ':8000/';
  return { read: (key) => ask(url + key), write: (key, value) => ask(url + key, { method: 'PUT', body: String(value) }) };
}
export const leads = ({ name }) => ask('http://' + HOSTS[name] + ':9000/');`,
  'splitbrain.yaml': `name: as-written
compose: compose.yaml
nodes: [back, front]
port: 8000
client: client.mjs
outside: [${ADDRESS}]`,
  'faults.yaml': `name: faults
steps:
  - partition: front
    for: 3s
  - wait: 4s
  - power-cut: back
    for: 500ms
  - wait: 1s`,
};

test.skipIf(isSkipped)("a compose file runs as it is, beside the user's own copy", async () => {
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(store, name)), { recursive: true });
    writeFileSync(join(store, name), text);
  }
  const tool = await findCompose();
  const runCopy = (...args: string[]) =>
    compose(tool, `own-${process.pid}`, join(store, 'compose.yaml'), args);
  onTestFinished(() => runCopy('down', '--timeout', '0'));
  await runCopy('up', '--detach', 'back');

  const { stdout } = await command(
    ...['run', '--system', store, '--scenario', join(store, 'faults.yaml'), '--results', results],
    ...['--duration', '14s', '--rate', '40', '--seed', '1'],
  );
  expect(stdout).toMatch(/^valid: /m);
  expect(stdout).toMatch(/private copies of .*\.\/data\/back/);
  expect(stdout).toMatch(/empty volumes for \.\/data\/front$/m);
  expect(readFileSync(join(store, 'data/back/log'), 'utf8')).toBe(OLD_DATA);
  expect(existsSync(join(store, 'data/front'))).toBe(false);

  const run = join(results, readdirSync(results).find((name) => name.endsWith('seed1')) ?? '');
  const verdict: VerdictFile = JSON.parse(readFileSync(join(run, 'verdict.json'), 'utf8'));
  expect(verdict.outside).toBeUndefined();
  expect(verdict.leaders.map(({ node }) => node)).toContain(1);
  expect(verdict.faults.slice(0, 2)).toMatchObject([
    { what: 'isolated front', hadEffect: true },
    { what: 'cut the power to back', hadEffect: true },
  ]);
  const [span] = verdict.faults.map(findCertainSpan);
  const called = new Map<number, number>();
  const events = readFileSync(join(run, 'history.jsonl'), 'utf8').trim().split('\n');
  const duringCut = events
    .map((line) => JSON.parse(line))
    .filter(({ process, type, time }) => {
      if (type === 'invoke') called.set(process, time);
      return type === 'ok' && span && (called.get(process) ?? 0) > span.fromNs && time < span.toNs;
    });
  expect(new Set(duringCut.map(({ node }) => node))).toEqual(new Set([1]));
  expect(await leftBehind()).toEqual([]);
});
