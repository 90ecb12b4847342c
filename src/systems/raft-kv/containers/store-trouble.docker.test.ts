import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { HarnessError } from '../../../base/errors.ts';
import { docker } from '../../../runtimes/containers/engine/docker-cli.ts';
import { cleanRun } from '../../../runtimes/containers/leftovers/clean.ts';
import { skipsDocker } from '../../../runtimes/containers/machine/testing/skip.ts';
import { storeCluster } from './store-cluster.ts';
import { configOf, NODES, SETTINGS } from './testing/small-run.ts';

const isSkipped = await skipsDocker('failures of a cluster in containers');
const NOTHING = { containers: [], networks: [], volumes: [] };

/** Waits until the run's first network exists. */
async function firstNetworkOf(runId: string): Promise<void> {
  const names = () =>
    docker(['network', 'ls', '--filter', `name=${runId}`, '--format', '{{.Name}}']);
  while ((await names()) === '') await new Promise((resolve) => setTimeout(resolve, 10));
}

describe.skipIf(isSkipped)('a cluster in containers, when things go wrong', () => {
  test('if Toxiproxy dies, the run fails, and stop saves the traces and removes everything', async () => {
    const cluster = storeCluster(configOf('gone'));
    await cluster.start();
    await docker(['kill', `splitbrain-${configOf('gone').runId}-toxiproxy`]);
    expect((await cluster.failure).message).toContain('Toxiproxy stopped during the run');
    await expect(cluster.observe()).rejects.toThrow('stopped during the run');
    await Promise.all([cluster.stop(), cluster.stop()]);
    await cluster.stop();
    const { nodesFolder } = configOf('gone');
    for (const node of NODES) {
      const [first = ''] = readFileSync(join(nodesFolder, `${node}.jsonl`), 'utf8').split('\n');
      expect(JSON.parse(first)).toMatchObject({ ev: 'start', node });
      expect(existsSync(join(nodesFolder, `${node}.log`))).toBe(true);
    }
    expect(await cleanRun(configOf('gone').runId)).toEqual(NOTHING);
  });

  test('if a node does not start, the error shows the end of its log', {
    tags: 'nightly',
  }, async () => {
    const cluster = storeCluster(
      configOf('no-start', { settings: { ...SETTINGS, electionTimeoutMs: 0 } }),
    );
    await expect(cluster.start()).rejects.toThrow(/electionTimeoutMs must be an integer/);
    await cluster.stop();
    expect(await cleanRun(configOf('no-start').runId)).toEqual(NOTHING);
  });

  test('stop during start removes everything', async () => {
    const cluster = storeCluster(configOf('cut-short'));
    const start = cluster.start();
    start.catch(() => {});
    // Compose creates networks first, so it is creating the containers now.
    await firstNetworkOf(configOf('cut-short').runId);
    await cluster.stop();
    await expect(start).rejects.toThrow(HarnessError);
    expect(await cleanRun(configOf('cut-short').runId)).toEqual(NOTHING);
  });
});
