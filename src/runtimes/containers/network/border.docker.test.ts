import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packageFolder } from '../../../base/package-folder.ts';
import { Random } from '../../../base/random.ts';
import type { ClientFactory } from '../../../contract/client-factory.ts';
import type { AllowedAddress } from '../../../contract/outside.ts';
import type { Link } from '../../../contract/system.ts';
import { ComposeCluster } from '../compose-cluster.ts';
import { compose, findCompose } from '../engine/compose-tool.ts';
import { docker } from '../engine/docker-cli.ts';
import { baseImage } from '../engine/images.ts';
import { skipsDocker } from '../machine/testing/skip.ts';

const isSkipped = await skipsDocker("the border and the addresses of a run's network");

const PROBER = join(packageFolder(), 'src/runtimes/containers/testing/prober/prober.mjs');
const COPY = `copy-${process.pid}`;
const MACHINE = 'host.docker.internal';
const SUBNET = '172.29.213';

const clients: ClientFactory = {
  session: (addresses, { pinnedTo = 1 }) => ({
    invoke: async ({ f }) => {
      const response = await fetch(`http://127.0.0.1:${addresses[pinnedTo - 1]?.port}/${f}`);
      return { type: 'ok', value: (await response.json()) as string };
    },
  }),
  close: async () => {},
};

describe.skipIf(isSkipped)("a run beside the user's own copy", () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-border-'));
  const composeFile = join(folder, 'compose.yaml');
  /** Only the user's copy is started with this file, and splitbrain is not told about it. */
  const devFile = join(folder, 'dev.yaml');
  const servers = [0, 1].map(() => createServer((_, response) => response.end('"outside"')));
  const ports = { copy: 0, listed: 0, other: 0 };
  const runCopy = async (...args: string[]) =>
    await compose(await findCompose(), COPY, composeFile, ['--file', devFile, ...args]);

  beforeAll(async () => {
    const gateway = await docker([
      'run',
      '--rm',
      '--add-host',
      'm:host-gateway',
      baseImage(),
      'sh',
      '-c',
      'grep -w m /etc/hosts | cut -f1',
    ]);
    for (const server of servers) await once(server.listen(0, gateway), 'listening');
    [ports.listed = 0, ports.other = 0] = servers.map(
      (server) => (server.address() as AddressInfo).port,
    );
    const service = (networks: object, more = {}) => ({
      image: baseImage(),
      command: 'node /prober.mjs',
      volumes: [`${PROBER}:/prober.mjs:ro`],
      extra_hosts: [`${MACHINE}:host-gateway`],
      networks,
      ...more,
    });
    const services = {
      a: service(
        { store: { ipv4_address: `${SUBNET}.2` } },
        { environment: { BIND: `${SUBNET}.2` } },
      ),
      b: service({ store: { ipv4_address: `${SUBNET}.3` } }),
      app: service({ store: {} }),
      vault: service({ back: {} }),
    };
    const store = { ipam: { config: [{ subnet: `${SUBNET}.0/24` }] } };
    writeFileSync(
      composeFile,
      JSON.stringify({ services, networks: { store, back: { internal: true } } }),
    );
    writeFileSync(devFile, JSON.stringify({ services: { a: { ports: [`${gateway}::8000`] } } }));
    await runCopy('up', '--detach', 'a');
    const listed = await docker(['ps', '--filter', `name=${COPY}`, '--format', '{{.Ports}}']);
    ports.copy = Number(/:(\d+)->/.exec(listed)?.[1]);
  });

  afterAll(async () => {
    for (const server of servers) server.close();
    await runCopy('down', '--timeout', '0');
    rmSync(folder, { recursive: true, force: true });
  });

  /** Starts a cluster for the tests of a group. Returns it, and a way to command its nodes. */
  function useCluster(name: string, listOutside: () => readonly AllowedAddress[] | undefined) {
    const used = {
      cluster: null as unknown as ComposeCluster,
      async tell(node: number, f: string) {
        const options = { pinnedTo: node, home: node, timeoutMs: 0, random: new Random(1) };
        return (await used.cluster.session(0, options).invoke({ f, value: null })).value;
      },
    };
    beforeAll(async () => {
      const runId = `test-${process.pid}-${name}`;
      const config = {
        runId,
        seed: 1,
        nodes: [1, 2],
        clients: 1,
        settings: {},
        clockProfiles: {},
        powerCuts: false,
      };
      const definition = {
        name,
        composeFile,
        nodes: ['a', 'b'],
        port: 8000,
        outside: listOutside(),
      };
      used.cluster = new ComposeCluster(
        { ...config, nodesFolder: join(folder, name, 'nodes') },
        definition,
        clients,
      );
      await used.cluster.start();
    });
    afterAll(() => used.cluster.stop());
    return used;
  }

  /** What a service that is no node gets from an address. */
  function askFrom(run: string, service: string, address: string): Promise<string> {
    const script = `fetch('http://${address}/me').then((r) => r.json(), (e) => e.cause.code).then(console.log)`;
    return docker([
      'exec',
      `splitbrain-test-${process.pid}-${run}-${service}.net`,
      'node',
      '-e',
      script,
    ]);
  }

  describe('if it is sealed', () => {
    const run = useCluster('sealed', () =>
      [ports.listed, ports.copy].map((port) => ({ host: MACHINE, port })),
    );

    test('has the same fixed addresses as the copy, and all its services are in their subnet', async () => {
      expect(await run.tell(2, `ask/${SUBNET}.2:8000`)).toBe(`${SUBNET}.3`);
      expect(await run.tell(1, 'ask/b:8000')).toBe(`${SUBNET}.2`);
      expect(await run.tell(1, 'ask/app:8000')).toBe(`${SUBNET}.2`);
      expect(await askFrom('sealed', 'app', 'a:8000')).toBe(`${SUBNET}.254`);
      expect(await run.tell(1, 'me')).toBe(`${SUBNET}.1`);
    });

    test('reaches only what is listed, never the copy, and knows every attempt', async () => {
      const { copy, listed, other } = ports;
      const tell = (port: number) => run.tell(2, `ask/${MACHINE}:${port}`);
      expect(await Promise.all([listed, other, copy].map(tell))).toEqual([
        'outside',
        'ECONNREFUSED',
        'ECONNREFUSED',
      ]);
      expect(await run.tell(1, 'ask/telemetry.invalid.:80')).toBe('ENOTFOUND');
      expect(await askFrom('sealed', 'app', `${MACHINE}:${other}`)).toBe('ECONNREFUSED');
      expect(await askFrom('sealed', 'vault', `${MACHINE}:${listed}`)).toBe('ECONNREFUSED');
      expect(new Set(await run.cluster.listOutsideConnections())).toEqual(
        new Set([
          { from: 'b', address: `${MACHINE}:${listed}` },
          { from: 'b', address: `${MACHINE}:${copy}`, refusal: 'own copy' },
          { from: 'b', address: `${MACHINE}:${other}`, refusal: 'not listed' },
          { from: 'app', address: `${MACHINE}:${other}`, refusal: 'not listed' },
          { from: 'vault', address: `${MACHINE}:${listed}`, refusal: 'internal network' },
          { from: 'a', address: 'telemetry.invalid', refusal: 'not listed' },
        ]),
      );
    });

    test('refuses a closed port, and connects from the moment when it listens', async () => {
      expect(await run.tell(2, 'stream/a/4568')).toBe('ECONNREFUSED');
      expect(await run.tell(1, 'listen/4568/b/a')).toBe('connected');
    });

    test.each([
      ['block', 'unblock', 4569],
      ['hold', 'release', 4570],
      ['slow', 'unslow', 4571],
    ] as const)('%s also stops a connection that was opened at once', async (begin, end, port) => {
      const { cluster, tell } = run;
      const count = async () => Number(await tell(1, `received/${port}`));
      expect(await tell(1, `listen/${port}/b/a`)).toBe('connected');
      await expect.poll(count, { timeout: 60_000 }).toBeGreaterThan(0);
      const links: Link[] = [{ from: 2, to: 1, carries: 'requests' }];
      await (begin === 'slow' ? cluster.slow(links, 3_600_000) : cluster[begin](links));
      // Until the node has answered twice, what had already arrived may still wait in its queue.
      await count();
      const before = await count();
      await cluster.clock.sleep(300);
      expect(await count()).toBe(before);
      await cluster[end](links);
      if (begin === 'hold') await expect.poll(count, { timeout: 60_000 }).toBeGreaterThan(before);
    });
  });

  describe('if it is not sealed', () => {
    const run = useCluster('open', () => undefined);

    test('reaches everything but the copy, and still knows it after its end', async () => {
      const { copy, other } = ports;
      expect(await run.tell(2, `ask/${MACHINE}:${other}`)).toBe('outside');
      expect(await run.tell(2, `ask/${MACHINE}:${copy}`)).toBe('ECONNREFUSED');
      await run.cluster.stop();
      const connections = await run.cluster.listOutsideConnections();
      expect(
        connections.toSorted((a, b) => Number('refusal' in a) - Number('refusal' in b)),
      ).toEqual([
        { from: 'b', address: expect.stringMatching(`:${other}$`) },
        { from: 'b', address: expect.stringMatching(`:${copy}$`), refusal: 'own copy' },
      ]);
    });
  });
});
