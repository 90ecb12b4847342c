import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import { ComposeCluster } from './compose-cluster.ts';
import { docker, tryDocker } from './engine/docker-cli.ts';
import { baseImage } from './engine/images.ts';
import { findRuns } from './leftovers/engine-runs.ts';
import { skipsDocker } from './machine/testing/skip.ts';
import { CHATTER, chatterClients, type NodeReport } from './testing/chatter/chatter.ts';

const isSkipped = await skipsDocker('power cuts', 'power-cut');

/**
 * Creates a file only once, and never syncs it. A second process reports if the disk fails under
 * it.
 */
const ENTRYPOINT = `
[ -e /configured ] || { echo configured > /data/configuration; touch /configured; }
(while :; do ls /data >/dev/null && : >> /data/probe; sleep 0.01; done) &
exec node /chatter/node.mjs`;

describe.skipIf(isSkipped)('power cuts', () => {
  let folder: string;
  let cluster: ComposeCluster;
  let clusterCount = 0;
  let runId: string;
  let node: string;

  beforeEach(async () => {
    // The engine remembers the starts of a run's containers, so no two clusters share an id.
    runId = `test-${process.pid}-disks-${++clusterCount}`;
    node = `splitbrain-${runId}-n1`;
    folder = mkdtempSync(join(tmpdir(), 'splitbrain-disks-'));
    const composeFile = join(folder, 'compose.yaml');
    const a = {
      image: baseImage(),
      hostname: 'a',
      environment: { PEERS: 'a' },
      command: ['sh', '-c', ENTRYPOINT],
      // The node ignores this signal, both while it starts and later.
      stop_signal: 'SIGWINCH',
      stop_grace_period: '1s',
      volumes: [`${dirname(CHATTER.composeFile)}/node.mjs:/chatter/node.mjs:ro`, 'data:/data'],
    };
    writeFileSync(composeFile, JSON.stringify({ services: { a }, volumes: { data: {} } }));
    const config = {
      runId,
      nodes: [1],
      nodesFolder: join(folder, 'nodes'),
      seed: 1,
      clients: 1,
      settings: {},
      clockProfiles: {},
      powerCuts: true,
      faults: ['damage'],
    };
    const definition = { ...CHATTER, composeFile, nodes: ['a'] };
    cluster = new ComposeCluster(config, definition, chatterClients);
    await cluster.start();
  });

  afterEach(async () => {
    await cluster?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  /** How often the node has started, according to a file that it never syncs. */
  async function starts(): Promise<number | undefined> {
    const options = { pinnedTo: 1, home: 1, timeoutMs: 2000, random: new Random(1) };
    const { value } = await cluster.session(0, options).invoke({ f: 'ask', value: null });
    return (value as NodeReport | null)?.starts;
  }

  const inNode = (...command: readonly string[]) => docker(['exec', node, ...command]);

  test('keep what was written before the clients started', async () => {
    await cluster.powerCut(1);
    await cluster.restart(1);
    expect((await inNode('cat', '/data/configuration')).trim()).toBe('configured');
    expect(await starts()).toBe(2);
  });

  test('lose what was not synced, and nothing else', async () => {
    // On a slow machine, a file may get old enough to be written without a sync.
    for (let isYoung = false; !isYoung; ) {
      const startMs = performance.now();
      await inNode(
        'sh',
        '-c',
        'rm -f /data/new; echo old >/data/new; sync -f /data/new; echo new 1<>/data/new',
      );
      await cluster.crash(1);
      await cluster.restart(1);
      expect(await inNode('cat', '/data/new')).toContain('new');
      await cluster.powerCut(1);
      isYoung = performance.now() - startMs < 25_000;
      await cluster.restart(1);
    }
    expect((await inNode('cat', '/data/new')).trim()).toBe('old');
  });

  test('are never seen by a process, even if the node is paused or restarted meanwhile', async () => {
    await cluster.pause(1);
    await cluster.powerCut(1);
    // Only a node that is down can be restarted.
    await Promise.all([cluster.powerCut(1), cluster.restart(1)]);
    await inNode('touch', '/data/alive');
    const { stdout, stderr } = await tryDocker(['logs', node]);
    expect(stdout + stderr).not.toMatch(/Input\/output error|I\/O error|EIO/);
  });

  test('name the files that the node has changed outside of its disks', async () => {
    // Only nodes that have lost power are searched.
    await inNode('sh', '-c', 'echo 1 >/data/synced; sync -f /data/synced');
    await cluster.powerCut(1);
    await cluster.restart(1);
    // The node writes this file at each start.
    await inNode('rm', '/name');
    const ofJvm = 'mkdir /tmp/hsperfdata_a; echo 1 | tee /tmp/hsperfdata_a/1 /tmp/libsnappy-7.so';
    await inNode('sh', '-c', ofJvm);
    expect(await cluster.listUncutFiles()).toEqual([]);
    await inNode('sh', '-c', 'echo 1 | tee /run/pid /dev/shm/x /tmp/1; echo 12345 >"/opt/a log"');
    expect(await cluster.listUncutFiles()).toEqual([
      { node: 1, paths: ['/opt/a log', '/tmp/1'], hasSynced: true },
    ]);
  });

  test("need no device in the engine's /dev, which gets no new ones in a container", async () => {
    const volume = `splitbrain-${runId}_data`;
    const device = await docker(['volume', 'inspect', '--format', '{{.Options.device}}', volume]);
    expect(device).toMatch(/^(?!\/dev\/).*\/loop\d+$/);
  });

  test('keep what damage has changed, with the owner of the file', async () => {
    const path = `/data/a folder/${'long'.repeat(30)}`;
    await inNode('sh', '-c', `mkdir '/data/a folder' && echo old >'${path}' && chown 7 '${path}'`);
    expect(await cluster.shutDown(1)).toBe('killed');
    const disk = cluster.getDisk(1);
    expect(new TextDecoder().decode((await disk?.readFiles())?.get(path))).toBe('old\n');
    await disk?.writeFile(path, Buffer.from('new'));
    await cluster.powerCut(1);
    await cluster.restart(1);
    expect(await inNode('sh', '-c', `cat '${path}'; stat -c %u '${path}'`)).toBe('new7');
    await cluster.crash(1);
    await disk?.wipe();
    expect(await disk?.readFiles()).toEqual(new Map());
  });

  test('leave nothing behind', async () => {
    await cluster.powerCut(1);
    await cluster.restart(1);
    await cluster.stop();
    expect(await findRuns(runId)).toEqual([]);
  });
});
