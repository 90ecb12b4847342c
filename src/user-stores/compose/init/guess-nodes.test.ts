import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { guessNodes } from './guess-nodes.ts';
import { readServices } from './read-services.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
// Without Docker's commands, the results are the same on every machine.
beforeEach(() => {
  vi.stubEnv('PATH', path);
  return vi.unstubAllEnvs;
});

/** A key such as `db1 db2` stands for several services with the same definition. */
async function guess(services: Readonly<Record<string, string>>) {
  const file = join(path, 'compose.yaml');
  const lines = Object.entries(services).flatMap(([names, keys]) =>
    names.split(' ').map((name) => `  ${name}: { ${keys} }`),
  );
  writeFileSync(file, ['services:', ...lines].join('\n'));
  return guessNodes(await readServices([file], () => {}));
}

describe('tiers', () => {
  test('an application is left out, although it is named after its store', async () => {
    const { nodes, leftOut } = await guess({
      'redis1 redis2': 'image: redis',
      'redis-orders':
        "image: orders, command: node a.js, volumes: ['./a:/a'], depends_on: [redis1]",
    });
    expect(nodes).toEqual(['redis1', 'redis2']);
    expect(leftOut).toEqual([{ services: ['redis-orders'], reason: 'user' }]);
  });

  test('clients use the brokers above the keepers, and both are nodes', async () => {
    expect(
      await guess({
        'keeper1 keeper2': "image: one, expose: [2000], volumes: ['/data']",
        'broker1 broker2': 'image: two, ports: [3000], depends_on: [keeper1]',
      }),
    ).toEqual({
      nodes: ['keeper1', 'keeper2', 'broker1', 'broker2'],
      port: 3000,
      roles: {
        coordinators: { nodes: ['keeper1', 'keeper2'], port: 2000, clients: false, replica: false },
        servers: { nodes: ['broker1', 'broker2'] },
      },
      leftOut: [],
      questions: [],
    });
  });

  test('one image serves three tiers, which their commands and their positions distinguish', async () => {
    const { port, roles, questions } = await guess({
      'map1 map2': 'image: all, command: map',
      'blob1 blob2': "image: all, command: 'blob --map map1:5000 --port 6000', volumes: ['/data']",
      door: 'image: all, command: door, ports: [80], depends_on: [blob1]',
    });
    expect(port).toBe(80);
    expect(roles).toMatchObject({
      coordinators: { nodes: ['map1', 'map2'], port: 5000, replica: false, disk: false },
      servers: { nodes: ['blob1', 'blob2'], port: 6000, clients: false },
      gateways: { nodes: ['door'], disk: false },
    });
    expect(questions).toEqual([{ about: 'coordinator', services: ['map1', 'map2'] }]);
  });

  test('an arbiter gets no clients, although it waits for the servers', async () => {
    const { roles } = await guess({
      'db1 db2': "image: mongo, volumes: ['/data']",
      'db-arbiter': 'image: mongo, depends_on: [db1]',
    });
    expect(roles.coordinators).toMatchObject({
      nodes: ['db-arbiter'],
      clients: false,
      replica: false,
    });
    expect(roles.servers).toEqual({ nodes: ['db1', 'db2'] });
  });

  test('a variable chooses the tier, and a service with two modes is a server', async () => {
    const { roles } = await guess({
      'x1 x2': "image: log, environment: { ROLES: 'broker,controller' }, expose: [1000]",
      x3: 'image: log, environment: { ROLES: controller }',
    });
    expect(roles).toMatchObject({
      coordinators: { nodes: ['x3'], port: 'none' },
      servers: { nodes: ['x1', 'x2'] },
    });
  });

  test('a tier that is called coordinator serves clients if it is above the data', async () => {
    const { roles } = await guess({
      'data1 data2': 'image: db',
      coordinator: 'image: db, ports: [1000], depends_on: [data1]',
    });
    expect(roles.gateways).toEqual({ nodes: ['coordinator'], disk: false });
  });

  test.each([
    ['different names', { 'alice bob carol': 'image: db' }],
    ['a Dockerfile each', { db1: 'build: one', db2: 'build: two' }],
    ['different versions', { old: "image: 'db:1'", new: "image: 'db:2'" }],
    ['a first node', { seed: 'image: db', 'db1 db2': 'image: db, depends_on: [seed]' }],
    ['a mounted script', { db1: "image: db, volumes: ['./a.sh:/a.sh']", db2: 'image: db' }],
  ])('equal nodes with %s need no roles', async (_, services) => {
    expect(await guess(services)).toMatchObject({ roles: {}, leftOut: [] });
  });
});

describe('services that are not nodes', () => {
  const STORE = { 'etcd1 etcd2 etcd3': 'image: etcd' };

  test.each([
    ['app', 'image: shop, ports: [80], depends_on: [etcd1]', 'user', false],
    ['web1 web2', 'image: shop, depends_on: [etcd1]', 'user', true],
    ['mail', 'image: mail', 'unrelated', false],
    ['etcd-exporter', 'image: exporter, ports: [9000]', 'monitoring', false],
    ['viewer', 'image: etcd-ui', 'interface', false],
    ['front', 'image: nginx, depends_on: [etcd1]', 'web-server', false],
    ['certs', 'image: openssl', 'job', false],
    ['etcd4', 'image: etcd, deploy: { replicas: 2 }', 'replicas', true],
    ['etcd4', 'image: etcd, network_mode: host', 'network', true],
    ['etcd4', 'image: etcd, profiles: [large]', 'profile', false],
  ])('%s with %s is left out as: %s', async (names, keys, reason, isAsked) => {
    const { nodes, leftOut, questions } = await guess({ ...STORE, [names]: keys });
    expect(nodes).toEqual(['etcd1', 'etcd2', 'etcd3']);
    expect(leftOut).toEqual([{ reason, services: names.split(' ') }]);
    expect(questions.length > 0).toBe(isAsked);
  });

  test('if no server can be a node, a question says what to change', async () => {
    const { nodes, questions } = await guess({ 'a b': 'image: redis, network_mode: host' });
    expect(questions).toEqual([{ about: 'network', services: nodes }]);
  });
});

describe('the port for clients', () => {
  test.each([
    ['image: rabbitmq', 5672],
    ['image: mongo, command: mongod --shardsvr', 27018],
    ['image: rabbitmq, ports: [15672]', 5672],
    ['image: redis, command: redis-server --port 7001', 7001],
    ['image: db, ports: [17001, 7001]', 7001],
    ["image: db, ports: ['53:53/udp', 9100, 7001]", 7001],
    ["image: db, ports: [1000, 2000], command: '--admin-addr :1000'", 2000],
    ["image: db, environment: ['RAFT_PORT=1000', 'CLIENT_URL=http://0.0.0.0:2000']", 2000],
    ["image: db, environment: { FLAGS: '--peer-port=1000 --port=2000' }", 2000],
    [`image: db, ports: ['\${MISSING:-1000}:\${MISSING:-2000}']`, 2000],
  ])('with %s is %i', async (keys, port) => {
    expect(await guess({ 'a b': keys })).toMatchObject({ port, questions: [] });
  });

  test.each([
    ['image: db, ports: [1000, 2000]', { about: 'port', port: 1000, others: [2000] }],
    ['image: redis, ports: [7001]', { about: 'port', port: 7001, others: [6379] }],
    ['image: db, healthcheck: { test: curl localhost:1000 }', { about: 'port', port: 1000 }],
    ['image: db, ports: [9090]', { about: 'no-port', rejected: [9090] }],
    ["image: db, command: '--members a:1000,b:1000'", { about: 'no-port', rejected: [1000] }],
    [
      "image: db, command: '--peer a:1000=a:2000,b:1000=b:2000', ports: [2000]",
      { about: 'no-port', rejected: [1000] },
    ],
  ])('with %s is an open question', async (keys, question) => {
    expect((await guess({ 'a b': keys })).questions).toMatchObject([question]);
  });

  test('is not the one on which a proxy reaches its servers', async () => {
    const { port, roles } = await guess({
      'db1 db2': 'image: db',
      router: 'image: router, ports: [2000], environment: { SQL_HOST: db1, SQL_PORT: 1000 }',
    });
    expect([port, roles.proxies?.port]).toEqual([1000, 2000]);
  });

  test('comes from the last stage of a Dockerfile, or from the one that is built', async () => {
    mkdirSync(join(path, 'db'));
    const stages = 'FROM a AS debug\nEXPOSE 1000\nFROM b\nEXPOSE 53/udp 2000/tcp\n';
    writeFileSync(join(path, 'db', 'Dockerfile'), stages);
    expect((await guess({ 'a b': 'build: db' })).port).toBe(2000);
    expect((await guess({ 'a b': 'build: { context: db, target: debug }' })).port).toBe(1000);
  });

  test('comes from mounted settings', async () => {
    writeFileSync(join(path, 'node.conf'), 'cluster-enabled yes\nport 7001\n');
    const { port } = await guess({ 'a b': "image: redis, volumes: ['./node.conf:/node.conf']" });
    expect(port).toBe(7001);
  });

  test('comes from a service that another one extends, and from .env', async () => {
    writeFileSync(join(path, '.env'), 'MADE_UP_PORT=1000\n');
    writeFileSync(join(path, 'base.yaml'), 'services: { db: { expose: [$MADE_UP_PORT] } }');
    const { port } = await guess({
      a: 'extends: { file: base.yaml, service: db }',
      b: 'extends: a',
    });
    expect(port).toBe(1000);
  });
});
