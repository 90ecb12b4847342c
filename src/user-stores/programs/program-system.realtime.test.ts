import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { Random } from '../../base/random.ts';
import type { Cluster, Session, System } from '../../contract/system.ts';
import { makeLead } from '../../nemesis/faults/transfer.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import { programSystem } from './program-system.ts';

const folder = join(packageFolder(), 'src/user-stores/programs/testing');

const loaded = new Map<string, Promise<System>>();

/** To load a program starts its nodes, so this is done once for each. */
function load(words = '', workload?: string): Promise<System> {
  const name = `${words} ${workload}`;
  const known = loaded.get(name) ?? loadAgain(words, workload);
  loaded.set(name, known);
  return known;
}

function loadAgain(words: string, workload?: string): Promise<System> {
  const command = `node small-node.mjs ${words}`;
  const definition = { name: 'small', folder, nodeCount: 3, electionTimeoutMs: 1000 };
  return programSystem({ ...definition, command, settings: {} }, workload);
}

const clusters: Cluster[] = [];
const folders: string[] = [];

async function start(system: System, workload = 'register'): Promise<Cluster> {
  const nodesFolder = mkdtempSync(join(tmpdir(), 'splitbrain-test-'));
  folders.push(nodesFolder);
  const cluster = system.makeCluster({
    runId: 'test',
    seed: 1,
    nodes: [1, 2, 3],
    clients: 1,
    workload,
    settings: {},
    clockProfiles: {},
    powerCuts: false,
    nodesFolder,
  });
  clusters.push(cluster);
  await cluster.start();
  return cluster;
}

/** Only a test that expects a timeout sets one. */
function pinned(cluster: Cluster, node: number, timeoutMs = 300_000): Session {
  return cluster.session(0, { pinnedTo: node, home: node, timeoutMs, random: new Random(1) });
}

const read = { f: 'read', key: 'k1', value: null };
const write = (value: number) => ({ f: 'write', key: 'k1', value });

afterEach(async () => {
  await Promise.all(clusters.splice(0).map((cluster) => cluster.stop()));
  for (const each of folders.splice(0)) rmSync(each, { recursive: true });
});

describe('a program that speaks the protocol', () => {
  test('is asked what it can do before a run', async () => {
    const plain = await load();
    expect([...plain.evidence]).toEqual([]);
    expect(drawableFaults(plain)).toEqual(['partition', 'slow', 'hold', 'pause']);
    expect(plain.remarks?.[0]).toMatch(/wrote nothing to their disks.*--faults crash/);
    const able = await load('disk leads');
    expect([...able.evidence]).toEqual(['leader']);
    expect(drawableFaults(able)).toContain('crash');
    expect(able.remarks).toBeUndefined();
    // It ends when it is asked who leads, and can be tested all the same.
    expect([...(await load('quits')).evidence]).toEqual([]);
  });

  test('gets no faults of links from the seed if its nodes need none', async () => {
    expect(drawableFaults(await load('service'))).toEqual(['pause']);
    expect(drawableFaults(await load('set', 'g-set'))).toContain('partition');
  });

  test('has a node n0 as in Maelstrom, and n1 and n2 are nodes 1 and 2', async () => {
    const { nodeNames } = await load();
    expect(nodeNames).toEqual(['n1', 'n2', 'n0']);
  });

  test('serves clients through each node, and tells a missing key from a failed comparison', async () => {
    const cluster = await start(await load());
    const first = pinned(cluster, 1);
    const second = pinned(cluster, 2);
    expect(await second.invoke(read)).toEqual({ type: 'ok', value: null, node: 2 });
    expect(await second.invoke(write(5))).toEqual({ type: 'ok', value: 5, node: 2 });
    expect(await first.invoke(read)).toEqual({ type: 'ok', value: 5, node: 1 });
    const cas = { f: 'cas', key: 'k1', value: [4, 6] };
    expect(await first.invoke(cas)).toMatchObject({ type: 'fail', error: 'mismatch' });
  });

  test('need not understand a comparison with null, which Maelstrom never sends', async () => {
    const session = pinned(await start(await load('typed')), 1);
    const cas = { f: 'cas', key: 'k1', value: [null, 6] };
    expect(await session.invoke(cas)).toMatchObject({
      type: 'fail',
      error: expect.stringContaining('not sent'),
    });
    expect(await session.invoke(read)).toMatchObject({ type: 'ok', value: null });
  });

  test('must create keys by comparison for a counter', async () => {
    const session = pinned(await start(await load(), 'counter'), 1);
    const cas = { f: 'cas', key: 'k1', value: [null, 6] };
    await expect(session.invoke(cas)).rejects.toThrow(/'counter' creates each key.*register/);
  });

  test('can forward a request in the name of the client, who gets the reply from another node', async () => {
    const cluster = await start(await load('refers'));
    expect(await pinned(cluster, 2).invoke(write(5))).toEqual({ type: 'ok', value: 5, node: 2 });
    expect(await pinned(cluster, 3).invoke(read)).toEqual({ type: 'ok', value: 5, node: 3 });
  });

  test('loses the messages of a link that is cut, in one direction, and they are counted', async () => {
    const cluster = await start(await load());
    const links = [{ from: 1, to: 2, carries: 'replies' }] as const;
    await cluster.block(links);
    expect(await pinned(cluster, 2, 300).invoke(write(5))).toEqual({
      type: 'info',
      value: 5,
      error: 'timeout',
      node: 2,
    });
    await expect
      .poll(async () => (await cluster.observe(true))[0]?.status?.links?.[2], { timeout: 300_000 })
      .toMatchObject({ requestsReceived: 1, repliesOffered: 1 });
    const [, second] = await cluster.observe(true);
    expect(second?.status?.links?.[1]).toMatchObject({ requestsOffered: 1, repliesReceived: 0 });
    expect(second?.status?.clients).toEqual({ c1: 1 });
    expect(second?.offeredByClients).toEqual({ c1: 1 });
    await cluster.heal();
    expect(await pinned(cluster, 2).invoke(read)).toMatchObject({ type: 'ok', value: 5 });
  });

  test('is killed, and starts again with what is on its disk', async () => {
    const cluster = await start(await load('disk leads'));
    const session = pinned(cluster, 1);
    await session.invoke(write(7));
    expect((await cluster.observe()).map(({ status }) => status?.role)).toEqual([
      ...['leader', 'follower', 'follower'],
    ]);
    await cluster.crash(1);
    expect((await cluster.observe())[0]?.status).toBeNull();
    expect(await session.invoke(write(8))).toMatchObject({ type: 'fail', error: 'no connection' });
    await cluster.restart(1);
    expect(await session.invoke(read)).toMatchObject({ type: 'ok', value: 7 });
    expect((await cluster.observe())[0]?.status?.incarnation).toBe(2);
  });

  test('hands leadership to another node, if it can', async () => {
    expect(drawableFaults(await load('leads'))).not.toContain('transfer');
    const system = await load('leads yields');
    expect(drawableFaults(system)).toContain('transfer');
    const cluster = await start(system);
    expect(await makeLead(cluster, 3, cluster.clock.nowNs() + 5e9, { stopped: false })).toBeNull();
    expect((await cluster.observe()).map(({ status }) => status?.role)).toEqual([
      ...['follower', 'follower', 'leader'],
    ]);
  });

  test('is paused, and answers when it continues', async () => {
    const cluster = await start(await load());
    await cluster.pause(1);
    const unanswered = await pinned(cluster, 1, 300).invoke(write(5));
    expect(unanswered).toMatchObject({ type: 'info', error: 'timeout' });
    await cluster.resume(1);
    expect(await pinned(cluster, 1).invoke(read)).toMatchObject({ type: 'ok', value: 5 });
  });

  test('can do something else than keep keys', async () => {
    await expect(load('set')).rejects.toThrow(/n1 has no 'write'.*--workload/);
    const cluster = await start(await load('set', 'g-set'), 'g-set');
    const session = pinned(cluster, 3);
    await session.invoke({ f: 'add', value: 4 });
    expect(await session.invoke({ f: 'read', value: null })).toMatchObject({ value: [4] });
  });
});

test('a node hears again who its neighbours are when it restarts', async () => {
  const cluster = await start(await load('bcast', 'broadcast'), 'broadcast');
  const session = pinned(cluster, 2);
  await cluster.crash(2);
  await cluster.restart(2);
  expect(await session.invoke({ f: 'read', value: null })).toMatchObject({ type: 'ok', value: [] });
});

describe('a program that does not', () => {
  test.each([
    [
      'text',
      /^n\d printed 'Starting …', which is no message as JSON. Print logs to standard error/,
    ],
    ['exits', /^n\d exited with code 4. Its log ends with:\nno licence$/],
    ['strays', /^n\d sent a message to 'n9', which does not exist. The nodes are n0, n1, n2/],
  ])('%s: the message says why', async (word, message) => {
    await expect(load(word)).rejects.toThrow(message);
  });

  test('exists is named', async () => {
    const definition = { name: 'x', folder, nodeCount: 1, electionTimeoutMs: 1000, settings: {} };
    const system = programSystem({ ...definition, command: './no-such-program' });
    await expect(system).rejects.toThrow(/n0 exited with code 127.*not found/s);
  });

  test('catch an exception ends the run, and its stack is shown', async () => {
    const cluster = await start(await load('dies'));
    expect(await pinned(cluster, 1).invoke(write(13))).toMatchObject({
      type: 'info',
      error: 'connection lost',
    });
    expect(String(await cluster.failure)).toMatch(
      /^UncaughtError: n1 ended with Error: 13 is unlucky\n +at .*small-node\.mjs/,
    );
  });
});
