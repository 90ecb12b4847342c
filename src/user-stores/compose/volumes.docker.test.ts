/** What happens to the files of a real program: after a failed sync, and outside of its volumes. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { UsageError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import type { ClusterConfig } from '../../contract/system.ts';
import { baseImage } from '../../runtimes/containers/engine/images.ts';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';
import { loadSystem } from '../load-system.ts';

const isSkipped = await skipsDocker('failed syncs and volumes', 'power-cut', 'crash points');
const STORE = fileURLToPath(new URL('testing/snapshot-store', import.meta.url));
let clusters = 0;

/** Each node is a store of its own, and is named after its mistake. */
async function makeCluster(
  nodes: readonly string[],
  volumes: readonly string[],
  config: Partial<ClusterConfig>,
) {
  const { path, remove } = temporaryFolder();
  const describeNode = (name: string) => ({
    image: baseImage(),
    command: ['node', '/program/server.mjs'],
    working_dir: '/data',
    volumes: [`${STORE}/program:/program:ro`, ...volumes],
    environment: { MISTAKE: name, RELEASE: '$SPLITBRAIN_SET_RELEASE' },
  });
  const files = {
    'compose.yaml': {
      services: Object.fromEntries(nodes.map((node) => [node, describeNode(node)])),
    },
    'splitbrain.yaml': {
      name: 'volumes',
      compose: 'compose.yaml',
      nodes,
      port: 7000,
      client: `${STORE}/client.mjs`,
      outside: [],
      settings: { release: [1, 2] },
    },
  };
  for (const [name, value] of Object.entries(files))
    writeFileSync(join(path, name), JSON.stringify(value));
  mkdirSync(join(path, 'nodes'));
  const cluster = (await loadSystem(path)).makeCluster({
    runId: `test-${process.pid}-volumes-${++clusters}`,
    seed: 1,
    nodes: nodes.map((_, i) => i + 1),
    clients: 1,
    settings: { release: '1' },
    clockProfiles: {},
    powerCuts: true,
    nodesFolder: join(path, 'nodes'),
    ...config,
  });
  onTestFinished(() => cluster.stop().finally(remove));
  return cluster;
}

describe.skipIf(isSkipped)('a store in containers', () => {
  test('loses a write if it ignores a failed sync, and none if it exits and then trusts the page cache', async () => {
    const cluster = await makeCluster(['ignores-failed-sync', 'repairs-torn-log'], ['/data'], {
      crashPoints: true,
    });
    await cluster.start();
    const failSync = async (node: number) => {
      const session = cluster.session(0, {
        home: node,
        pinnedTo: node,
        timeoutMs: 60_000,
        random: new Random(1),
      });
      const write = async (key: string) =>
        (await session.invoke({ f: 'write', key, value: 1 })).type;
      const read = async (key: string) =>
        (await session.invoke({ f: 'read', key, value: null })).value;
      const writeAtLast = (key: string) =>
        expect.poll(() => write(key), { timeout: 60_000 }).toBe('ok');
      await cluster.setDiskProblem?.(node, { failsNextSync: true });
      const answer = await write('during');
      await writeAtLast('before the restart');
      await cluster.setDiskProblem?.(node, {});
      await cluster.restart(node);
      await writeAtLast('after');
      await cluster.powerCut?.(node);
      await cluster.restart(node);
      await writeAtLast('last');
      return { answer, during: await read('during'), after: await read('after') };
    };
    expect(await Promise.all(cluster.nodes.map(failSync))).toEqual([
      { answer: 'ok', during: null, after: 1 },
      { answer: 'info', during: 1, after: 1 },
    ]);
  });

  test('without a volume is refused a power cut that was asked for', async () => {
    const starting = (await makeCluster(['none'], [], {})).start();
    await expect(starting).rejects.toThrow(UsageError);
    await expect(starting).rejects.toThrow('a power cut needs to know the data of none');
  });

  test('without a volume starts without a power cut that was drawn', async () => {
    const cluster = await makeCluster(['none'], [], { areFaultsDrawn: true });
    await cluster.start();
    expect(cluster.obstacles?.get('power-cut')).toContain('a power cut needs to know the data');
  });

  test('is refused an upgrade if its data are outside of its volumes', async () => {
    const upgrade = { setting: 'release', releases: ['1', '2'] } as const;
    const cluster = await makeCluster(['repairs-torn-log'], ['/srv'], {
      powerCuts: false,
      upgrade,
    });
    const starting = cluster.start();
    await expect(starting).rejects.toThrow(UsageError);
    await expect(starting).rejects.toThrow('it would lose /data/log-0');
  });
});
