import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { command } from '../../cli/testing/command.ts';
import { dockerRuns } from '../../cli/testing/docker-runs.ts';
import { startNight } from '../../cli/testing/night.ts';
import { baseImage } from '../../runtimes/containers/engine/images.ts';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';

const isSkipped = await skipsDocker('secrets in results');
const { results: folder } = dockerRuns();
const store = join(folder, 'store');

const PROBER = join(packageFolder(), 'src/runtimes/containers/testing/prober/prober.mjs');
const PLANTED = 'planted';
const NAMES = ['IN_ENV_FILE', 'IN_DOT_ENV', 'IN_SHELL', 'PASSED_ON', 'ROOT_PASSWORD'];

/** Its two nodes never talk, so every run is a violation, and keeps all that it has. */
const FILES = {
  '.env': `IN_DOT_ENV=${PLANTED}-in-dot-env`,
  'store.env': `IN_ENV_FILE=${PLANTED}-in-env-file`,
  'compose.yaml': `x-service: &service
  image: ${baseImage()}
  volumes: [${JSON.stringify(`${PROBER}:/prober.mjs:ro`)}, /data]
  command: [node, /prober.mjs, --one=$IN_DOT_ENV, --other=$IN_SHELL]
services: { a: *service, b: *service, app: *service }`,
  'more.yaml': `x-more: &more
  env_file: [store.env]
  environment: [PASSED_ON, ROOT_PASSWORD=${PLANTED}-in-the-file]
services: { a: *more, b: *more, app: *more }`,
  'client.mjs': `export function connect({ host, port }) {
  const ask = async (...words) => (await fetch('http://' + host + ':' + port + '/' + words.join('/'))).json();
  let writes = 0;
  const write = async (key, value) => {
    if (++writes % 5 === 0) throw new Error('denied: ' + process.env.IN_SHELL + ' ' + process.env.CLIENT_TOKEN);
    return await ask('write', key, value);
  };
  return { read: (key) => ask('read', key), write };
}
export function raftEvent(line) {
  if (line.includes('$' + '{')) throw new Error('got a masked line');
}`,
  'splitbrain.yaml': `name: careless
compose: [compose.yaml, more.yaml]
nodes: [a, b]
port: 8000
client: client.mjs
outside: []
claims: [{ name: broken, faults: [], expect: violation }]`,
};

/** The text of each file in a folder, by its path there. */
function readAll(results: string): Record<string, string> {
  const files = readdirSync(results, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(results, path)).isFile(),
  );
  return Object.fromEntries(files.map((path) => [path, readFileSync(join(results, path), 'utf8')]));
}

function expectNoSecrets(results: string): void {
  const files = Object.entries(readAll(results));
  expect(files.filter(([, text]) => text.includes(PLANTED)).map(([path]) => path)).toEqual([]);
  expect(files.filter(([path]) => path.endsWith('.tar.gz'))).toEqual([]);
  for (const log of ['1.log', 'b.log', 'app.log']) {
    const [, text] = files.find(([path]) => path.endsWith(`/${log}`)) ?? [];
    for (const name of NAMES) expect(text).toContain(`\${${name}}`);
  }
}

describe.skipIf(isSkipped)('a store that prints its secrets', () => {
  beforeAll(() => {
    mkdirSync(store);
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(store, name), text);
    vi.stubEnv('IN_SHELL', `${PLANTED}-in-the-shell`);
    vi.stubEnv('CLIENT_TOKEN', `${PLANTED}-for-the-client`);
    vi.stubEnv('PASSED_ON', `${PLANTED}-and-$passed-on`);
  });
  afterAll(() => vi.unstubAllEnvs());
  const flags = ['--system', store, '--duration', '10s', '--seed', '1'];

  it('leaves none in the folder of a run', async () => {
    const results = join(folder, 'run');
    const load = ['--faults', 'none', '--rate', '20', '--concurrency', '2'];
    const { stdout } = await command('run', ...flags, ...load, '--results', results);
    expect(stdout).toMatch(/^violation: /m);
    expectNoSecrets(results);
    const [, page] =
      Object.entries(readAll(results)).find(([path]) => path.endsWith('.html')) ?? [];
    expect(page).toMatch(/denied: \$.IN_SHELL. \$.CLIENT_TOKEN./);
    expect(page).toContain('SPLITBRAIN_NODE_FILES=1');
  });

  it('leaves none in the folder of a night', { tags: 'nightly' }, async () => {
    const results = join(folder, 'night');
    const night = startNight(results, flags);
    await night.until('it has found the violation', ({ tallies }) =>
      tallies.some(({ foundAfter }) => foundAfter !== null),
    );
    await night.finish();
    expectNoSecrets(results);
  });
});
