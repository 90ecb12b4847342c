import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { UsageError } from '../../../base/errors.ts';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { makeEngineId } from '../engine/names.ts';
import { planCluster } from '../layout.ts';
import { type ComposeFile, checkServices } from './check-services.ts';
import { checkKeys } from './compose-keys.ts';
import { deriveImageName, deriveProject } from './derive-project.ts';
import { expandServices } from './expand-services.ts';
import { planHosts } from './hosts.ts';
import { checkMounts, findNodeVolumes, parseMount } from './mounts.ts';
import { nameVolumes } from './name-volumes.ts';
import type { Project, Service } from './read-project.ts';

const NODES = ['db1', 'db2'];
/** Its errors name the path of a key instead of the line. */
const FILE: ComposeFile = {
  error: (path, message) => new UsageError(`${path.join('.')}: ${message}`),
};

function projectOf(services: Record<string, Service>, rest: Partial<Project> = {}): Project {
  return { services: { db1: {}, db2: {}, ...services }, volumes: {}, networks: {}, ...rest };
}

describe('a project is refused', () => {
  const check = (project: Project) => () => {
    checkServices(project, NODES, FILE);
    checkKeys(project, FILE);
    checkMounts(project, NODES, FILE);
  };
  const external = { data: { external: true } };
  const elsewhere = { data: { driver_opts: { type: 'none', o: 'bind', device: '/srv' } } };
  test.each<[why: string, project: Project, message: string]>([
    [
      'without the service of a node',
      { services: { db1: {}, web: {} }, volumes: {}, networks: {} },
      "services: there is no service 'db2'. The services are: db1, web.",
    ],
    [
      'with a key that has no treatment',
      projectOf({ web: { teleport: true, 'x-own': 1 } }),
      "services.web.teleport: web has 'teleport', and this version of splitbrain does not know",
    ],
    [
      'with such a key in a network',
      projectOf({}, { networks: { back: { wormhole: 'lan' } } }),
      "networks.back.wormhole: back has 'wormhole'",
    ],
    [
      'with replicas of a node',
      projectOf({ db2: { deploy: { replicas: 3 } } }),
      'services.db2: db2 has 3 replicas. Give each node its own service.',
    ],
    [
      'with a node in the network of another service',
      projectOf({ db2: { network_mode: 'service:db1' } }),
      "db2 has no network of its own. Remove 'network_mode: service:db1'.",
    ],
    [
      'with a service in the network of this machine',
      projectOf({ web: { network_mode: 'host' } }),
      'web uses a network outside of this project',
    ],
    [
      'with fixed addresses in two networks',
      projectOf({
        db1: { networks: { x: { ipv4_address: '10.0.0.2' } } },
        db2: { networks: { y: { ipv4_address: '10.1.0.2' } } },
      }),
      'fixed addresses in the networks x and y',
    ],
    [
      'with a device that a service can write to',
      projectOf({ web: { volumes: ['/dev/sdb:/data:rw'] } }),
      'services.web.volumes: web can write to /dev/sdb, which is a device or a part of the kernel',
    ],
    [
      'with a part of the kernel in the format of the newer compose tool',
      projectOf({ db1: { volumes: [{ type: 'bind', source: '/sys/fs', target: '/data' }] } }),
      'db1 can write to /sys/fs',
    ],
    [
      'with an external volume',
      projectOf({ db1: { volumes: ['data:/data'] } }, { volumes: external }),
      "db1 can write to the volume 'data', which exists outside of this project",
    ],
    [
      'with a volume that is a folder',
      projectOf({ db1: { volumes: ['data:/data'] } }, { volumes: elsewhere }),
      "db1 can write to the volume 'data'",
    ],
    [
      'with a volume that two nodes share',
      projectOf({ db1: { volumes: ['data:/a'] }, db2: { volumes: ['data:/b'] } }),
      "db1 and db2 share the volume 'data'. Give each node its own volume.",
    ],
    [
      'with access to the engine, even to read',
      projectOf({ web: { volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'] } }),
      'web can control Docker',
    ],
    [
      'with access to the engine through a folder',
      projectOf({ web: { volumes: ['/var/run/:/host:ro'] } }),
      'web can control Docker through /var/run',
    ],
    [
      'with access to the engine through the key for it',
      projectOf({ web: { use_api_socket: true } }),
      "services.web.use_api_socket: web can control Docker, and with it other projects. Remove 'use_api_socket'.",
    ],
    [
      'with the volumes of another container',
      projectOf({ db1: { volumes_from: ['container:real-db'] } }),
      'services.db1.volumes_from: db1 uses the volumes of another container, which may hold real data',
    ],
    [
      'with the volumes of another service',
      projectOf({ db1: { volumes_from: ['db2'] } }),
      'db1 uses the volumes of another container',
    ],
    [
      'with the processes of this machine',
      projectOf({ web: { pid: 'host' } }),
      "web can stop processes outside of this project and open their files. Remove 'pid: host'.",
    ],
    [
      'with the memory of another container',
      projectOf({ web: { ipc: 'container:real-db' } }),
      'web shares memory with processes outside of this project',
    ],
    [
      'with a disk',
      projectOf({ db1: { devices: ['/dev/vg0/data:/dev/xvda:rwm'] } }),
      'db1 can write to a device, which may hold real data',
    ],
    [
      'with a disk in the format of the newer compose tool',
      projectOf({ db1: { devices: [{ source: '/dev/sdb', target: '/dev/sdb' }] } }),
      'db1 can write to a device',
    ],
    [
      'with the right to open all disks',
      projectOf({ db1: { device_cgroup_rules: ['b *:* rwm'] } }),
      'db1 can write to the disks of this machine',
    ],
    [
      'with a service that another program starts',
      projectOf({ web: { provider: { type: 'cloud' } } }),
      'web is started by another program',
    ],
    [
      'with a volume on a server',
      projectOf(
        { db1: { volumes: ['data:/data'] } },
        { volumes: { data: { driver: 'rclone', driver_opts: { remote: 's3:real' } } } },
      ),
      "db1 can write to the volume 'data'",
    ],
    [
      'with a volume of a cluster',
      projectOf({ db1: { volumes: [{ type: 'cluster', source: 'real', target: '/data' }] } }),
      "db1 can write to the volume 'real'",
    ],
    [
      'with a read-only folder in which other disks stay writable',
      projectOf({
        db1: {
          volumes: [
            { type: 'bind', source: '/dev', read_only: true, bind: { recursive: 'writable' } },
          ],
        },
      }),
      'db1 can write to /dev',
    ],
  ])('%s', (_, project, message) => {
    expect(check(project)).toThrow(message);
  });

  test('with a node in a profile that is not active', () => {
    const file = { ...FILE, find: () => ['store'] };
    expect(() => checkServices(projectOf({}), ['db3'], file)).toThrow(
      'services.db3.profiles: db3 is in a profile that is not active. Set COMPOSE_PROFILES=store',
    );
  });

  test('with a socket, also behind a link, read-only or as a secret', async () => {
    const { path, remove } = temporaryFolder();
    const server = createServer();
    onTestFinished(() => void server.close(remove));
    await once(server.listen(join(path, 's')), 'listening');
    symlinkSync('s', join(path, 'link'));
    for (const mode of ['rw', 'ro']) {
      const web = { volumes: [`${path}/link:/s:${mode}`] };
      expect(check(projectOf({ web }))).toThrow(/which is a socket(?!.*:ro)/);
    }
    const withSecret = (file: string) => check(projectOf({}, { secrets: { key: { file } } }));
    expect(withSecret(`${path}/s`)).toThrow(/^secrets.key: .* which is a socket/);
    expect(withSecret(path)).toThrow("Mount it under 'volumes' instead");
    expect(withSecret('/dev/null')).not.toThrow();
    expect(check(projectOf({ web: { volumes: [`${path}:/a`, `${path}/new:/b`] } }))).not.toThrow();
  });

  test('but not if services only read a mount, or it is empty at the start', () => {
    const read = [
      '/srv/conf:/conf:ro',
      'data:/data:ro',
      { type: 'bind', source: '/c', read_only: true },
    ];
    const own = ['own:/data', '/tmp/x', { type: 'tmpfs', target: '/t' }];
    const services = { db1: { volumes: read }, db2: { volumes: [...read, ...own] } };
    expect(check(projectOf(services, { volumes: external }))).not.toThrow();
  });

  test('but not if services use nothing outside of the project', () => {
    const devices = [
      '/dev/fuse:/dev/fuse:rwm',
      '/dev/sda:/dev/sda:r',
      { source: 'nvidia.com/gpu=all' },
    ];
    const db1 = {
      devices,
      device_cgroup_rules: ['c 10:229 rwm'],
      privileged: true,
      volumes_from: [],
    };
    const web = {
      pid: 'service:db1',
      ipc: 'shareable',
      use_api_socket: false,
      network_mode: 'none',
    };
    expect(check(projectOf({ db1, web }))).not.toThrow();
  });
});

describe('a power cut', () => {
  const find = (services: Record<string, Service>) => () =>
    findNodeVolumes(projectOf(services), new Map(NODES.map((name, i) => [i + 1, name])), FILE);
  const db1 = { volumes: ['data1:/data', 'logs1:/logs', 'keys:/keys:ro', '/cache'] };
  const db2 = { volumes: [{ type: 'volume', source: 'data2', target: '/data' }] };

  test('affects the named volumes that nodes write to', () => {
    const web = { volumes: ['keys:/keys', 'web:/data'] };
    expect(find({ db1, db2, web })()).toEqual([
      { node: 1, volume: 'data1' },
      { node: 1, volume: 'logs1' },
      { node: 2, volume: 'data2' },
    ]);
  });

  test("affects anonymous volumes, and those of a node's image that nothing replaces", () => {
    const image = { Volumes: { '/data/': {}, '/cache': {}, '/wal': {}, '/tmp': {} } };
    const project = projectOf({ db1: { ...db1, tmpfs: '/tmp:size=1m' } });
    const { services, volumes } = nameVolumes(
      project,
      NODES,
      new Map(NODES.map((name) => [name, image])),
    );
    const disks = find(services)().map(({ volume }) => volume);
    const listCut = (name: string) =>
      services[name]?.volumes
        ?.map(parseMount)
        .flatMap(({ source = '', target }) => (disks.includes(source) ? target : []));
    expect(listCut('db1')).toEqual(['/data', '/logs', '/cache', '/wal']);
    expect(listCut('db2')).toEqual(['/data', '/cache', '/wal', '/tmp']);
    expect(['data1', 'logs1', ...Object.keys(volumes)]).toEqual(disks);
  });

  test('is refused if a node has no such volume, or another service uses it', () => {
    expect(find({ db1 })).toThrow(
      'services.db2: a power cut needs to know the data of db2. Mount a volume',
    );
    expect(find({ db1, db2, backup: { volumes: ['data2:/from'] } })).toThrow(
      "services.backup.volumes: backup uses the volume 'data2' of db2 too",
    );
  });

  test('is refused if another service or node only reads that volume', () => {
    expect(find({ db1, db2, metrics: { volumes: ['logs1:/logs:ro'] } })).toThrow(
      "services.metrics.volumes: metrics uses the volume 'logs1' of db1 too",
    );
    const seed = { type: 'volume', source: 'data1', target: '/seed', read_only: true };
    expect(find({ db1, db2: { volumes: [...db2.volumes, seed] } })).toThrow(
      "services.db2.volumes: db2 uses the volume 'data1' of db1 too",
    );
  });

  test('affects the copy of a folder, unless it is shared or mounted in parts', () => {
    const copies = [
      { volume: 'own', services: ['db1'], parts: [] },
      { volume: 'file', services: ['db1'], parts: ['file'] },
      { volume: 'shared', services: ['db1', 'db2'], parts: [] },
    ];
    const find = (name: string) =>
      findNodeVolumes(projectOf({}), new Map([[1, name]]), FILE, copies);
    expect(find('db1')).toEqual([{ node: 1, volume: 'own' }]);
    expect(() => find('db2')).toThrow('a folder that no other service mounts');
  });

  test('gives a volume one disk, even if its node mounts it twice', () => {
    const twice = { volumes: ['data1:/data', 'data1:/again', 'data1:/view:ro'] };
    expect(find({ db1: twice, db2 })().map(({ volume }) => volume)).toEqual(['data1', 'data2']);
  });
});

describe('the project of a run', () => {
  const config = { runId: 'r', nodes: [1, 2], clients: 1, clockProfiles: {}, powerCuts: false };
  const plain = planCluster({ nodes: NODES, port: 2379 }, config);
  const labels = { 'splitbrain.run': 'r' };
  interface Derived {
    readonly services: Record<string, Record<string, unknown>>;
    readonly volumes: Record<string, unknown>;
    readonly networks: Record<string, unknown>;
  }
  const derive = (project: Project, layout = plain, imageCommands = new Map()) =>
    JSON.parse(
      JSON.stringify(
        deriveProject({
          project,
          layout,
          hosts: planHosts(project, layout).hosts,
          imageCommands,
          isSealed: false,
          secrets: [],
          labels,
          holderImage: 'h',
          toxiproxyImage: 't',
          systemName: 'S',
          disks: new Map([['disk', { driver: 'local', driver_opts: { device: '/dev/loop1' } }]]),
        }),
      ),
    ) as Derived;

  test('has a network and containers whose names fit DNS, whatever the user’s names', () => {
    const long = 'a-very-long-name'.repeat(4);
    const runId = makeEngineId({ system: { name: long } });
    const layout = planCluster({ nodes: NODES, port: 2379 }, { ...config, runId });
    const others = { [`${long}1`]: {}, [`${long}2`]: {} };
    const { services, networks } = derive(projectOf({ db1: {}, db2: {}, ...others }), layout);
    const names = [
      ...Object.keys(networks).map((network) => `${layout.project}_${network}`),
      ...Object.values(services).flatMap(({ container_name: name }) => (name ? `${name}` : [])),
    ];
    expect(new Set(names).size).toBe(8);
    expect(names.filter((name) => /[^.]{64}/.test(name))).toEqual([]);
  });

  test("leads clients to each node's own port", () => {
    const roles = { proxies: { nodes: [2], port: 6432 } };
    const { published } = planCluster({ nodes: NODES, port: 2379, roles }, config);
    expect(new Set(published.map(({ to, port }) => `${to}:${port}`))).toEqual(
      new Set(['1:2379', '2:6432']),
    );
  });

  test('has its own names, volumes and network, and publishes only the ports of Toxiproxy', () => {
    const { services, volumes, networks } = derive(
      projectOf(
        {
          db1: {
            image: 'db',
            command: 'serve',
            container_name: 'real-db',
            hostname: 'one',
            ports: ['2379:2379'],
            restart: 'always',
            labels: { 'traefik.enable': 'true' },
            networks: { back: { aliases: ['primary'] } },
            dns: ['10.0.0.1'],
          },
          web: {
            build: { context: '/src', tags: ['web:latest'] },
            ports: ['80:80'],
            links: ['db1:database'],
            networks: ['front'],
            label_file: ['/src/labels'],
            logging: { driver: 'gelf' },
          },
        },
        { volumes: { data: { name: 'real' }, disk: null, only_read: { external: true } } },
      ),
    );
    expect(services.db1).toEqual({
      image: 'db',
      command: 'serve',
      container_name: 'splitbrain-r-n1',
      network_mode: 'service:n1-net',
      restart: 'unless-stopped',
      labels,
      logging: { driver: 'json-file' },
    });
    expect(services['n1-net']).toMatchObject({
      image: 'h',
      hostname: 'one',
      dns: ['10.0.0.1'],
      networks: { splitbrain: { aliases: ['db1', 'real-db', 'primary', 'database', 'one'] } },
    });
    expect(services.web).toEqual({
      build: { context: '/src' },
      image: expect.stringMatching(/^splitbrain-built\/s-web:\w+$/),
      restart: 'no',
      labels,
      logging: { driver: 'json-file' },
      network_mode: 'service:splitbrain-net-web',
    });
    expect(services['splitbrain-net-web']?.networks).toEqual({ splitbrain: { aliases: ['web'] } });
    const disk = { driver: 'local', driver_opts: { device: '/dev/loop1' }, labels };
    expect(volumes).toEqual({ data: { labels }, disk, only_read: { external: true } });
    expect(networks).toEqual({ splitbrain: { labels } });
    expect(services['splitbrain-toxiproxy']?.ports).toEqual(
      [8474, 8475].map((port) => `127.0.0.1::${port}`),
    );
  });

  test("keeps the names that Compose derives from the user's project", () => {
    const db1 = { hostname: 'one', domainname: 'test', networks: ['back'] };
    const project = projectOf(
      { db1, db2: { hostname: 'localhost' } },
      { name: 'shop', networks: { back: { name: 'lan' } } },
    );
    const [first, second] = planHosts(project, plain).hosts.map(({ names }) => names);
    expect(first).toEqual(
      expect.arrayContaining(['shop-db1-1', 'shop_db1_1', 'one.test', 'db1.lan']),
    );
    expect(second).toContain('db2.shop_default');
    expect(second).not.toContain('localhost');
  });

  test('restarts services as compose does, also after an exit with code 0', () => {
    const policy = (condition: string, attempts?: number): Service => ({
      restart: 'no',
      deploy: { restart_policy: { condition, max_attempts: attempts }, resources: {} },
    });
    const { services } = derive(
      projectOf({
        db1: policy('any'),
        db2: policy('on-failure', 3),
        web: { ...policy('none'), restart: 'always' },
        job: { restart: 'on-failure:2' },
      }),
    );
    const restarts = ['db1', 'db2', 'web', 'job'].map((name) => services[name]?.restart);
    expect(restarts).toEqual(['unless-stopped', 'on-failure:3', 'no', 'on-failure:2']);
    expect(services.db1?.deploy).toEqual({ resources: {} });
  });

  test('keeps fixed addresses away from Docker, and sidecars in the network of their node', () => {
    const ipam = { config: [{ subnet: '10.9.0.0/24' }] };
    const project = projectOf(
      {
        db2: { networks: { back: { ipv4_address: '10.9.0.254' } } },
        guard: { network_mode: 'service:db2' },
        tool: { network_mode: 'service:guard' },
      },
      { networks: { back: { ipam, driver: 'macvlan' } } },
    );
    const { services, networks } = derive(project);
    expect(JSON.stringify([services, networks])).not.toMatch(/10\.9|macvlan/);
    expect(planHosts(project, plain)).toMatchObject({
      hosts: [{ fixedAddress: '10.9.0.253' }, { fixedAddress: '10.9.0.254' }],
      subnet: { gateway: '10.9.0.1', prefixLength: 24, isBridge: false },
    });
    expect(services.guard?.network_mode).toBe('service:n2-net');
    expect(services.tool?.network_mode).toBe('service:guard');
  });

  test('gives a service no way out only if all its networks are internal', () => {
    const services = { db1: { networks: ['back'] }, db2: { networks: ['back', 'front'] }, web: {} };
    const networks = { back: { internal: true }, front: null };
    const { hosts } = planHosts(projectOf(services, { networks }), plain);
    expect(hosts.map(({ isInternal }) => isInternal)).toEqual([true, false, false]);
  });

  test('builds the image of every service that names one which the project builds', () => {
    const db1 = { image: 'db', build: { context: '/src' } };
    const db2 = { image: 'db:latest', pull_policy: 'always' };
    const { services } = derive(expandServices(projectOf({ db1, db2, web: { image: 'db:old' } })));
    expect(services.db2).toMatchObject({
      image: expect.stringMatching(/^splitbrain-built\/s-db2:/),
      build: db1.build,
    });
    expect(services.db2).not.toHaveProperty('pull_policy');
    expect(services.web).toMatchObject({ image: 'db:old' });
  });

  test('gives the same name only to images that are built in the same way', () => {
    const build = { context: '/src', args: { SYNC: 'always' } };
    const names = [
      { build },
      { build, command: 'serve' },
      { build, platform: 'linux/arm64' },
      { build: { ...build, context: '/other' } },
      { build: { ...build, args: { SYNC: 'never' } } },
    ].map((service) => deriveImageName('s', 'db', service));
    expect(names.map((name) => names.indexOf(name))).toEqual([0, 0, 2, 3, 4]);
  });

  test('makes each replica a service, which has the name of all and is awaited too', () => {
    const healthy = { condition: 'service_healthy' };
    const given = {
      db1: { depends_on: { web: healthy } },
      web: { deploy: { replicas: 2 } },
      off: { scale: 0 },
    };
    const { services } = derive(expandServices(projectOf(given)));
    expect(services.db1?.depends_on).toEqual({ web: healthy, 'web.2': healthy });
    expect(services['web.2']).toMatchObject({
      deploy: { replicas: 1 },
      network_mode: 'service:splitbrain-net-web.2',
    });
    expect(services['splitbrain-net-web.2']?.networks).toEqual({
      splitbrain: { aliases: ['web.2', 'web'] },
    });
    expect(services.off?.scale).toBe(0);
  });

  test("keeps the libraries that a node's image preloads", () => {
    const imageCommands = new Map([['db1', { Cmd: ['serve'], Env: ['LD_PRELOAD=/jemalloc.so'] }]]);
    const { services } = derive(
      projectOf({}),
      { ...plain, hasClocks: true, hasLauncher: true },
      imageCommands,
    );
    expect(services.db1?.environment).toEqual({ LD_PRELOAD: '/splitbrain/clock.so:/jemalloc.so' });
  });

  test('loads clock.so into the nodes if clocks will be skewed, before the user’s own libraries', () => {
    const layout = { ...plain, hasClocks: true, hasLauncher: true };
    const db1 = { volumes: ['data:/data'], environment: { A: '1', LD_PRELOAD: '/own.so' } };
    const { services, volumes } = derive(projectOf({ db1, web: {} }), layout);
    expect(services.db1).toMatchObject({
      volumes: ['data:/data', 'splitbrain-clock-1:/splitbrain'],
      environment: { A: '1', LD_PRELOAD: '/splitbrain/clock.so:/own.so' },
    });
    expect(services['n1-net']?.volumes).toEqual(['splitbrain-clock-1:/splitbrain']);
    expect(services.web).not.toHaveProperty('environment');
    expect(volumes).toEqual({ 'splitbrain-clock-1': { labels }, 'splitbrain-clock-2': { labels } });
  });

  test('keeps the trace of each node on a volume of its own, where `clean` finds it', () => {
    const trace = { file: '/trace/raft.jsonl', exitCodes: [70] };
    const layout = planCluster({ nodes: NODES, port: 2379, trace }, config);
    const { services, volumes } = derive(projectOf({ db1: { volumes: ['data:/data'] } }), layout);
    expect(services.db1?.volumes).toEqual(['data:/data', 'splitbrain-trace-1:/trace']);
    expect(volumes['splitbrain-trace-1']).toEqual({
      labels: { ...labels, 'splitbrain.trace': '/trace/raft.jsonl' },
    });
  });
});
