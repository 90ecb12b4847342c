import { once } from 'node:events';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { ClientFactory, NodeAddress } from '../../contract/client-factory.ts';
import { ComposeCluster } from './compose-cluster.ts';
import { baseImage } from './engine/images.ts';
import { skipsDocker } from './machine/testing/skip.ts';
import { buildGoProgram, canRun } from './testing/build-clocks.ts';

const isSkipped = (await skipsDocker('clocks of Go programs')) || !(await canRun('go', 'version'));
const PORT = 8000;
const SERVE = `/test/go-clock serve ${PORT}`;

/** Starts the services with `go-clock` in `/test`. `ask` sends a node how long to sleep. */
async function start(
  name: string,
  definitions: Readonly<Record<string, object>>,
  flags: string[] = [],
) {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-clocks-'));
  chmodSync(folder, 0o755);
  await buildGoProgram(join(folder, 'go-clock'), undefined, flags);
  const common = { image: baseImage(), volumes: ['./go-clock:/test/go-clock:ro'] };
  const nodes = Object.keys(definitions);
  const services = Object.fromEntries(
    nodes.map((node) => [node, { ...common, ...definitions[node] }]),
  );
  const composeFile = join(folder, 'compose.json');
  writeFileSync(composeFile, JSON.stringify({ services }));
  const addresses: Record<string, NodeAddress> = {};
  const clients: ClientFactory = {
    session: () => ({ invoke: async () => ({ type: 'fail', value: null }) }),
    leads: async (control) => void Object.assign(addresses, { [control.name]: control }),
    close: async () => {},
  };
  const ids = nodes.map((_, i) => i + 1);
  const config = {
    runId: `test-${process.pid}-${name}`,
    nodes: ids,
    nodesFolder: join(folder, 'n'),
    seed: 1,
    clients: 1,
    settings: {},
    powerCuts: false,
    clockProfiles: Object.fromEntries(ids.map((id) => [id, 'rate'] as const)),
  };
  const cluster = new ComposeCluster(config, { name, composeFile, nodes, port: PORT }, clients);
  onTestFinished(async () => {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  await cluster.start();
  const ask = async (node: string, sleep = '0s') => {
    const { host = '', port = 0 } = addresses[node] ?? {};
    const socket = connect({ host, port }, () => socket.write(`${sleep}\n`));
    return String(await once(socket, 'data').finally(() => socket.destroy()));
  };
  return { cluster, ask };
}

describe.skipIf(isSkipped)('a Go program in a container', { tags: 'nightly' }, () => {
  test('is skewed behind a shell and a change of user, also when it restarts', async () => {
    const { cluster, ask } = await start('go', {
      db: { entrypoint: ['sh', '-c', 'exec /test/go-clock switch-user $$@', 'sh'], command: SERVE },
    });
    await cluster.checkClocks();
    await cluster.crash(1);
    await cluster.skew(1, { offsetMs: 7_200_000 });
    await cluster.restart(1);
    // The hours by which it was ahead at its start, and its user.
    expect(await ask('db')).toBe('2 1000');
    await expect
      .poll(async () => (await cluster.observe())[0]?.wallOffsetMs, { timeout: 60_000 })
      .toBe(7_200_000);
    await cluster.skew(1, { rate: 10_000 });
    expect(await ask('db', '1h')).toBe('2 1000');
  });

  test('needs no capability, and may start from an init', async () => {
    const { cluster, ask } = await start('go-init', {
      db: { command: SERVE, init: true, user: '1001', cap_drop: ['ALL'], read_only: true },
    });
    await cluster.checkClocks();
    await cluster.skew(1, { rate: 10_000 });
    expect(await ask('db', '1h')).toBe('0 1001');
  });

  test('may have a loader and no C library', async () => {
    const { cluster, ask } = await start('go-pie', { db: { command: SERVE } }, ['-buildmode=pie']);
    await cluster.checkClocks();
    await cluster.skew(1, { rate: 10_000 });
    expect(await ask('db', '1h')).toBe('0 0');
  });

  test('is refused by name if it would lose its rights', async () => {
    const script = `cp /test/go-clock /db; chmod u+s /db; exec setpriv --reuid 1001 /db serve ${PORT}`;
    const { cluster } = await start('go-setuid', { db: { command: ['sh', '-c', script] } });
    await expect(cluster.checkClocks()).rejects.toThrow(
      /^the clock of db cannot be skewed, .* Under ptrace, \/db would lose the rights/,
    );
  });
});
