import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { loadModuleClient } from '../own-store/client/module-client.ts';
import { initSystem } from './init-system.ts';
import { readDefinition } from './read-definition.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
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
  return initSystem(join(path, folder), composeFile);
}

describe('init', () => {
  test('assumes that services with the same image are the nodes, and finds their published port', () => {
    const written = init('my store');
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

  test('also names the override file, which Compose would merge', () => {
    const override = join(path, 'compose.override.yaml');
    writeFileSync(override, 'services: { db3: { image: db:1 } }');
    onTestFinished(() => rmSync(override));
    expect(init('merged').nodes).toEqual(['db1', 'db2', 'db3']);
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
  ])('distinguishes a one-shot job from a node: %s', (service, more) => {
    const { nodes } = init(`job-${randomUUID()}`, `${SERVICES}  ${service}\n`);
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
      { sentinels: { nodes: [2], port: 26379, clients: false, disk: false } },
    ],
    [
      'nodes with other ports, or without a volume',
      `a: { image: db, expose: [7001], volumes: ['a:/data'] }
  b: { image: db, expose: [7002], volumes: ['b:/data'] }
  c: { image: db, expose: [7001], volumes: [{ source: conf, target: /conf, read_only: true }] }`,
      { diskless: { nodes: [3], disk: false }, 'port-7002': { nodes: [2], port: 7002 } },
    ],
  ])('proposes roles for %s', (name, services, roles) => {
    init(name, `services:\n  ${services}`);
    expect(readDefinition(join(path, name)).roles).toEqual(roles);
  });

  test('writes a client that loads in a CommonJS project', async () => {
    writeFileSync(join(path, 'package.json'), '{"type":"commonjs"}');
    const { clientFile } = init('commonjs');
    expect((await loadModuleClient(clientFile)).name).toBe('client.mjs');
  });

  test('leaves the port empty if the compose file does not name one', () => {
    const written = init('no-port', 'services: {a: {build: .}, b: {build: .}, c: {image: x}}');
    expect(written).toMatchObject({ nodes: ['a', 'b'], port: null });
    const read = () => readDefinition(join(path, 'no-port'));
    expect(read).toThrow('port: expected the port on which a node serves clients');
  });

  test('does not overwrite files', () => {
    const folder = join(path, 'mine');
    mkdirSync(folder);
    writeFileSync(join(folder, 'client.mjs'), 'mine');
    expect(() => init('mine')).toThrow('client.mjs already exists. Choose another folder');
    expect(readFileSync(join(folder, 'client.mjs'), 'utf8')).toBe('mine');
  });

  test.each([
    ['includes others', 'include: [a.yaml]\nservices: {}', 'Merge them into one first'],
    ['has no services', 'x: 1', 'compose.yaml:1: the compose file has no services'],
  ])('refuses a compose file that %s', (_, text, message) => {
    expect(() => init('refused', text)).toThrow(message);
  });
});
