import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { commandNormalized } from '../../cli/testing/transcript.ts';
import { findCompose } from '../../runtimes/containers/engine/compose-tool.ts';
import { loadModuleClient } from '../common/client/module-client.ts';
import { initSystem } from './init-system.ts';
import { readDefinition } from './read-definition.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
// Without Docker's commands, the results are the same on every machine.
beforeEach(() => {
  vi.stubEnv('PATH', path);
  return vi.unstubAllEnvs;
});
const composeFile = join(path, 'compose.yaml');

const SERVICES = `
x-db: &db
  image: db:1
  expose: [7000]
services:
  dashboard: { image: dashboard, ports: ['80:80'] }
  db1: { <<: *db, ports: ['127.0.0.1:\${PORT:-9001}:9000/tcp'] }
  db2: { <<: *db, ports: [{ target: 9000, published: 9002 }] }
`;

function init(folder: string, services = SERVICES) {
  writeFileSync(composeFile, services);
  return initSystem(join(path, folder), composeFile, ['crash'], () => {});
}

describe('init', () => {
  test('assumes that services with the same image are the nodes, and finds their published port', async () => {
    const written = await init('my store');
    expect(written).toMatchObject({ nodes: ['db1', 'db2'], port: 9000, roles: {} });
    expect(readDefinition(join(path, 'my store'))).toMatchObject({
      name: 'my-store',
      composeFile,
      nodes: ['db1', 'db2'],
      port: 9000,
      client: { module: written.clientFile },
      outside: [],
    });
  });

  test.each([
    ['without Compose', 'bare', path],
    ["with this machine's Compose, if it has one", 'usual', process.env.PATH],
  ])('merges all compose files that are named, %s', async (_, name, commands) => {
    vi.stubEnv('PATH', commands);
    const hasCompose = await findCompose().then(
      () => true,
      () => false,
    );
    const [a, b] = [join(path, 'a.yaml'), join(path, 'b.yaml')];
    writeFileSync(a, 'services: { a: { image: db }, b: { image: db } }');
    writeFileSync(b, 'services: { c: { image: db, ports: [7000] } }');
    const { exitCode, stdout, stderr } = await commandNormalized(
      'init',
      join(path, name),
      '--compose',
      a,
      '--compose',
      b,
    );
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(
      /splitbrain\.yaml: a, b, c on port 7000\n.*client\.mjs: fill in .*\nTo check both, run: /,
    );
    expect(stderr).toMatch(
      hasCompose ? /^$/ : /^warning: init read the file as it is written[^\n]*$/,
    );
  });

  test('also names the override file, which Compose would merge', async () => {
    const override = join(path, 'compose.override.yaml');
    writeFileSync(override, 'services: { db3: { image: db:1 } }');
    onTestFinished(() => rmSync(override));
    expect((await init('merged')).nodes).toEqual(['db1', 'db2', 'db3']);
    expect(readDefinition(join(path, 'merged')).overrideFiles).toEqual([override]);
  });

  test.each([
    ['joiner: { image: db:1, depends_on: [db1, db2] }', []],
    ['joiner: { image: db:1, depends_on: { db1: {}, db2: {} } }', []],
    ["db-init: { image: db:1, depends_on: [db1], volumes: ['./init.sh:/init.sh'] }", []],
    [
      'keys: { <<: *db }\n  app: { image: app, depends_on: { keys: { condition: service_completed_successfully } } }',
      [],
    ],
    ['db3: { image: db:1, depends_on: [db1] }', ['db3']],
    ['db3: { <<: *db, depends_on: [db1, db2] }', ['db3']],
    ['replica: { image: db:1, depends_on: [db1, db2] }', ['replica']],
  ])('distinguishes a one-shot job from a node: %s', async (service, more) => {
    const { nodes } = await init(`job-${randomUUID()}`, `${SERVICES}  ${service}\n`);
    expect(nodes).toEqual(['db1', 'db2', ...more]);
  });

  test.each([
    [
      'a standby behind a proxy',
      `pool: { image: edoburu/pgbouncer, expose: [6432] }
  primary: { image: pg, expose: [5432], volumes: ['a:/data'] }
  standby: { image: pg, volumes: ['b:/data'] }
  metrics: { image: proxy-corp/exporter, expose: [9187] }`,
      {
        servers: { nodes: [2, 3], clients: false },
        standbys: { nodes: [3] },
        proxies: { nodes: [1], port: 6432, disk: false },
      },
    ],
    [
      'sentinels, except one that shares a network',
      `redis: { image: redis, expose: [6379] }
  sentinels: { image: dashboard }
  sentinel-1: { image: redis, expose: [26379] }
  sentinel-2: { image: redis, network_mode: 'service:redis' }`,
      {
        servers: { nodes: [1] },
        sentinels: { nodes: [2], port: 26379, clients: false, disk: false },
      },
    ],
    [
      'nodes with other ports, or without a volume',
      `a: { image: db, expose: [7001], volumes: ['a:/data'] }
  b: { image: db, expose: [7002], volumes: ['b:/data'] }
  c: { image: db, expose: [7001], volumes: [{ source: conf, target: /conf, read_only: true }] }`,
      { diskless: { nodes: [3], disk: false }, 'port-7002': { nodes: [2], port: 7002 } },
    ],
  ])('proposes roles for %s', async (name, services, roles) => {
    await init(name, `services:\n  ${services}`);
    expect(readDefinition(join(path, name)).roles).toEqual(roles);
  });

  test('writes a client that loads in a CommonJS project', async () => {
    writeFileSync(join(path, 'package.json'), '{"type":"commonjs"}');
    const { clientFile } = await init('commonjs');
    expect((await loadModuleClient(clientFile)).name).toBe('client.mjs');
  });

  test('leaves the port empty if the compose file does not name one', async () => {
    const written = await init(
      'no-port',
      'services: {a: {build: .}, b: {build: .}, c: {image: x}}',
    );
    expect(written).toMatchObject({ nodes: ['a', 'b'], port: null });
    const read = () => readDefinition(join(path, 'no-port'));
    expect(read).toThrow('port: expected the port on which a node serves clients');
  });

  test('does not overwrite files', async () => {
    const folder = join(path, 'mine');
    mkdirSync(folder);
    writeFileSync(join(folder, 'client.mjs'), 'mine');
    await expect(init('mine')).rejects.toThrow('client.mjs already exists. Choose another folder');
    expect(readFileSync(join(folder, 'client.mjs'), 'utf8')).toBe('mine');
  });

  test.each([
    ['includes others', 'include: [a.yaml]\nservices: {}', 'Merge them into one first'],
    ['has no services', 'x: 1', 'compose.yaml:1: the compose file has no services'],
  ])('refuses a compose file that %s', async (_, text, message) => {
    await expect(init('refused', text)).rejects.toThrow(message);
  });
});

test('init prints the tiers, what it left out, and all open questions, and writes them into the file', async () => {
  writeFileSync(
    composeFile,
    `services:
  ring1: &ring { image: ring }
  ring2: *ring
  log1: &log { image: log, ports: [7000, 7100], depends_on: [ring1, ring2] }
  log2: *log
  log-setup: { image: log, depends_on: [log1] }
  grafana: { image: grafana/grafana, ports: [3000] }`,
  );
  const folder = join(path, 'printed');
  const { stdout, stderr } = await commandNormalized('init', folder, '--compose', composeFile);
  expect(stderr).toContain('warning: init read the file as it is written');
  expect(stdout.replaceAll(folder, 'out')).toMatchInlineSnapshot(`
    "out/splitbrain.yaml: ring1, ring2, log1, log2 on port 7000
      coordinators: ring1, ring2, no port, no clients, no copy of the data, no disk
      servers: log1, log2
      left out: log-setup (a job that runs once)
      left out: grafana (monitoring)
    out/client.mjs: fill in how to read and write
    Open questions, to answer in splitbrain.yaml:
      1. Is the store's data also on ring1, ring2? This tier seems only to coordinate. If it has data, remove 'replica: false' and 'disk: false'.
      2. Is 7000 the port for clients on log1, log2? It could also be 7100. If not, change 'port'.
    To check both, run: splitbrain doctor --system out"
  `);
  const text = readFileSync(join(folder, 'splitbrain.yaml'), 'utf8');
  expect(text.slice(0, text.indexOf('# The module'))).toMatchInlineSnapshot(`
    "name: printed

    # Open questions, to answer in splitbrain.yaml:
    #   1. Is the store's data also on ring1, ring2? This tier seems only to coordinate. If it has data, remove 'replica: false' and 'disk: false'.
    #   2. Is 7000 the port for clients on log1, log2? It could also be 7100. If not, change 'port'.

    # Your compose file. It is never changed: each run starts its own containers, networks and volumes.
    compose: ../compose.yaml

    # The services under test. All other services start too. They are never crashed or paused, and in a partition they
    # stay on the side of the majority.
    # Left out: log-setup (a job that runs once)
    # Left out: grafana (monitoring)
    nodes: [ring1, ring2, log1, log2]
    # The port on which a node serves clients, inside its container.
    port: 7000

    # Guessed from the compose file: please check. A role can have its own port, no clients, no copy of the data,
    # or no disk. Scenarios can name it.
    roles:
      coordinators: {nodes: [ring1, ring2], port: none, clients: false, replica: false, disk: false}
      servers: {nodes: [log1, log2]}

    # The kinds of fault that random runs may use. Remove those that your store does not promise to survive: with power-cut, it must
    # sync each write before it answers. Add the names of the faults that your client exports.
    faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]

    # Optional: any majority of the nodes must be able to serve without the others. If a node may need each of its peers, write: other
    # quorum: majority

    "
  `);
});
