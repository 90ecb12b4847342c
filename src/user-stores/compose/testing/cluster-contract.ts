/**
 * What every cluster of a compose project must do. The same tests run on containers and on the
 * virtual store, so that what other tests learn from the second also holds for the first.
 */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import type { Completion } from '../../../../workloads/workload.ts';
import type { LifeEvent } from '../../../base/exits/life-events.ts';
import { Random } from '../../../base/random.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import type { Cluster, Link, NodeId, Observation, System } from '../../../contract/system.ts';
import { isolate } from '../../common/check-client/check-system.ts';

/** No test needs anything to happen within a time. This only ends a wait that would never end. */
const PATIENCE_MS = 600_000;
/** How long an operation waits that must not succeed. */
const SHORT_MS = 400;
const LOG_SYNC = 'sync:log-#';

/** What the machine cannot do. Those tests are skipped. */
export interface Lacks {
  readonly pause?: boolean;
  readonly skew?: boolean;
  readonly powerCuts?: boolean;
  readonly crashPoints?: boolean;
}

/**
 * Defines the tests. Each begins with a healed cluster in which no node has ever stopped, and whose
 * key `kept` has a value. The store has three nodes, of which n1 leads at first. Each prints its
 * release when it starts. n1 exits if the key `exit` is written, with the value as its last words,
 * and `the lock is taken` is allowed.
 *
 * @param defineMore defines tests for one runtime
 */
export function testClusterContract(
  load: () => Promise<System>,
  lacks: Lacks = {},
  defineMore: (getCluster: () => Cluster) => void = () => {},
): void {
  let system: System;
  let cluster: Cluster;
  let folder: ReturnType<typeof temporaryFolder>;
  let isRunning = false;
  let clusterCount = 0;
  /** The events while the cluster started, and those since then. */
  let firstLives: readonly LifeEvent[];
  let lives: LifeEvent[];

  beforeAll(async () => {
    system = await load();
  });
  // A start takes seconds in containers, so a cluster serves until a test stops a node or fails.
  beforeEach(async () => {
    if (!isRunning) await startCluster();
  });
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail' || lives.length > 0) await stopCluster();
  });
  afterAll(stopCluster);

  async function startCluster(): Promise<void> {
    const events: LifeEvent[] = [];
    lives = events;
    folder = temporaryFolder();
    mkdirSync(join(folder.path, 'nodes'));
    cluster = system.makeCluster({
      runId: `test-${process.pid}-contract-${++clusterCount}`,
      seed: 1,
      nodes: [1, 2, 3],
      clients: 2,
      settings: system.chooseSettings({}),
      clockProfiles: lacks.skew ? {} : { 2: 'wall' },
      powerCuts: !lacks.powerCuts,
      crashPoints: !lacks.crashPoints,
      faults: ['damage', 'replace-node'],
      upgrade: { setting: 'release', releases: ['1', '2'] },
      nodesFolder: join(folder.path, 'nodes'),
    });
    isRunning = true;
    await cluster.start();
    cluster.lives?.listen((event) => events.push(event));
    await insist(2, 'kept', 98_765);
    for (const node of cluster.nodes) await insist(node, 'kept');
    firstLives = events.splice(0);
  }

  async function stopCluster(): Promise<void> {
    if (!isRunning) return;
    isRunning = false;
    await cluster.stop().finally(folder.remove);
  }

  async function until(isReached: () => unknown): Promise<void> {
    const endNs = cluster.clock.nowNs() + PATIENCE_MS * NS_PER_MS;
    while (!(await isReached())) {
      expect(cluster.clock.nowNs(), `${isReached}`).toBeLessThan(endNs);
      await cluster.clock.sleep(50);
    }
  }

  /** One attempt to write a value, or to read if there is none. */
  function attempt(
    node: NodeId,
    key: string,
    value: Json = null,
    { client = 0, timeoutMs = SHORT_MS } = {},
  ): Promise<Completion> {
    const options = { home: node, pinnedTo: node, timeoutMs, random: new Random(1) };
    return cluster
      .session(client, options)
      .invoke({ f: value === null ? 'read' : 'write', key, value });
  }

  /** Repeats such an attempt until it succeeds, and returns its value. */
  async function insist(node: NodeId, key: string, value: Json = null, client = 0): Promise<Json> {
    let outcome: Completion | undefined;
    await until(async () => {
      outcome = await attempt(node, key, value, { client, timeoutMs: 20_000 });
      return outcome.type === 'ok';
    });
    return outcome?.value ?? null;
  }

  const observe = async (node: NodeId) => (await cluster.observe(true))[node - 1] as Observation;
  const listLives = (events: readonly LifeEvent[] = lives) =>
    events.map(({ node, event }) => `n${node} ${event}`);

  test('a write through one node is read through all, and one node leads', async () => {
    await insist(2, 'shared', 43_210);
    for (const node of cluster.nodes) expect(await insist(node, 'shared')).toBe(43_210);
    expect((await cluster.observe()).map(({ status }) => status)).toMatchObject(
      ['leader', 'follower', 'follower'].map((role) => ({ role, term: 1, incarnation: 1 })),
    );
    expect(listLives([...firstLives, ...lives]).sort()).toEqual([
      'n1 start',
      'n2 start',
      'n3 start',
    ]);
  });

  test('the optional methods of the client work', async () => {
    expect(await system.tryMethods?.(cluster)).toEqual({ delete: null, watch: null });
  });

  test('a cut between nodes stops their messages, and the counters show it', async () => {
    await isolate(cluster, 3);
    const count = async () => ({
      offered: (await observe(3)).status?.links?.[1]?.requestsOffered ?? 0,
      received: (await observe(1)).status?.links?.[3]?.requestsReceived ?? 0,
    });
    expect((await attempt(3, 'kept')).type).toBe('fail');
    const before = await count();
    await insist(1, 'missed', 1);
    await until(async () => (await count()).offered > before.offered);
    expect((await count()).received).toBe(before.received);
    await cluster.heal();
    expect(await insist(3, 'missed')).toBe(1);
    await until(async () => (await count()).received > before.received);
  });

  test('a lossy link drops packets in one direction until it is healed', async ({ skip }) => {
    skip(!system.abilities.has('packet-loss'));
    const count = async (from: NodeId, to: NodeId) =>
      (await observe(to)).status?.links?.[from]?.packetsDropped ?? 0;
    const loss = { dropPercent: 30, duplicatePercent: 0, reorderMs: 0 };
    await cluster.disturb?.([{ from: 3, to: 1, carries: 'both' }], loss);
    await until(async () => (await count(3, 1)) > 0);
    await cluster.heal();
    const dropped = await count(3, 1);
    for (let i = 0; i < 10; i++) await insist(3, 'kept');
    expect([await count(3, 1), await count(1, 3), await count(2, 1)]).toEqual([dropped, 0, 0]);
  });

  const FROM_C1: readonly Link[] = [{ from: 'c1', to: 1, carries: 'requests' }];

  test('a cut stops the requests of one client host, and of no other', async () => {
    await cluster.block(FROM_C1);
    const before = await observe(1);
    expect(await attempt(1, 'cut', 1)).toMatchObject({ type: 'info' });
    expect(await insist(1, 'cut', null, 1)).toBeNull();
    const after = await observe(1);
    expect(after.offeredByClients.c1).toBe((before.offeredByClients.c1 ?? 0) + 1);
    expect(after.status?.clients?.c1).toBe(before.status?.clients?.c1);
    await cluster.unblock(FROM_C1);
    await insist(1, 'kept');
  });

  test('a held request arrives when the hold ends, also after its timeout', async () => {
    await cluster.hold?.(FROM_C1);
    expect(await attempt(1, 'held', 1)).toMatchObject({ type: 'info', error: 'timeout' });
    expect(await insist(1, 'held', null, 1)).toBeNull();
    await cluster.release?.(FROM_C1);
    await until(async () => (await insist(1, 'held')) === 1);
  });

  const TO_C1: readonly Link[] = [{ from: 1, to: 'c1', carries: 'replies' }];

  test('a reset breaks the open connections of its links, and lets new ones through', async () => {
    await cluster.hold?.(TO_C1);
    // `fetch` would give up by itself after five minutes.
    const waiting = attempt(1, 'reset', 1, { timeoutMs: 120_000 });
    await until(async () => (await insist(1, 'reset', null, 1)) === 1);
    expect(await cluster.resetConnections?.([{ from: 'c3', to: 1, carries: 'both' }])).toBe(0);
    expect(await cluster.resetConnections?.(FROM_C1)).toBeGreaterThan(0);
    const { type, error } = await waiting;
    expect([type, error === 'timeout']).toEqual(['info', false]);
    await cluster.release?.(TO_C1);
    expect(await insist(1, 'reset')).toBe(1);
  });

  test.each([
    ['block', 'unblock'],
    ['hold', 'release'],
  ] as const)('a write takes effect although %s stops its answer', async (stop, end) => {
    const countArrived = async () => (await observe(1)).status?.clients?.c1 ?? 0;
    const key = `unanswered-${stop}`;
    await cluster[stop]?.(TO_C1);
    const before = await countArrived();
    expect(await attempt(1, key, 1)).toMatchObject({ type: 'info' });
    await until(async () => (await insist(1, key, null, 1)) === 1);
    expect(await countArrived()).toBeGreaterThan(before);
    await cluster[end]?.(TO_C1);
    expect(await insist(1, key)).toBe(1);
  });

  test('a slow link delays each request', async () => {
    await cluster.slow?.(FROM_C1, 300);
    const startNs = cluster.clock.nowNs();
    await insist(1, 'kept');
    expect(cluster.clock.nowNs() - startNs).toBeGreaterThan(290 * NS_PER_MS);
    await cluster.unslow?.(FROM_C1);
  });

  test.skipIf(lacks.pause)('a paused node is silent, and goes on as the same process', async () => {
    await cluster.pause(3);
    expect((await observe(3)).status).toBeNull();
    expect((await attempt(3, 'kept')).type).toBe('fail');
    await cluster.heal();
    expect((await observe(3)).status?.incarnation).toBe(1);
    expect(lives).toEqual([]);
  });

  test.skipIf(lacks.skew)('a skewed clock shows its offset until it is healed', async () => {
    // The offset is that of the node's last reading, and an idle node may not read its clock.
    const readOffsetMs = () => insist(2, 'kept').then(async () => (await observe(2)).wallOffsetMs);
    await cluster.skew?.(2, { offsetMs: -90_500 });
    await until(async () => (await readOffsetMs()) === -90_500);
    expect((await observe(1)).wallOffsetMs).toBe(0);
    await cluster.heal();
    await until(async () => (await readOffsetMs()) === 0);
  });

  test('a fault of the client lasts until it is healed', async () => {
    expect(await cluster.ownFaults?.inject('read-only', 1)).toMatchObject({
      hadEffect: true,
      isLasting: true,
    });
    await until(async () => (await attempt(1, 'x', 1, { timeoutMs: 20_000 })).isRefused);
    await cluster.heal();
    await insist(1, 'x', 1);
    expect(cluster.ownFaults?.listUnfinished()).toEqual([]);
  });

  test.skipIf(lacks.crashPoints)('a trap holds a write at its crash point', async () => {
    const points = cluster.getCrashPoints?.(1);
    await points?.setTrap({ points: [LOG_SYNC], isExcept: false, skips: 0, hold: 'point' });
    expect((await attempt(1, 'trapped', 1)).type).toBe('info');
    await until(() => points?.held === LOG_SYNC && points.calls.has(LOG_SYNC));
    await points?.setTrap(null);
    expect(points?.held).toBeNull();
    await until(async () => (await insist(1, 'trapped')) === 1);
  });

  test
    .skipIf(lacks.crashPoints || lacks.pause)
    .each([{ isStalled: true }, { latencyMs: SHORT_MS + 100 }])(
    'a disk with %j delays a write and counts it, and its node can be paused meanwhile',
    async (problem) => {
      const before = (await observe(1)).affectedDiskCalls ?? 0;
      await cluster.setDiskProblem?.(1, problem);
      const startNs = cluster.clock.nowNs();
      const endNs = insist(1, 'x', 2).then(() => cluster.clock.nowNs());
      await cluster.clock.sleep(SHORT_MS);
      await until(async () => ((await observe(1)).affectedDiskCalls ?? 0) > before);
      await cluster.pause(1);
      await cluster.heal();
      expect((await endNs) - startNs).toBeGreaterThan((SHORT_MS - 10) * NS_PER_MS);
    },
  );

  test.skipIf(lacks.crashPoints)(
    'a node may exit after a failed sync, and is started again',
    async () => {
      await cluster.setDiskProblem?.(3, { failsNextSync: true });
      await insist(1, 'x', 3);
      await until(() => lives.length === 2);
      expect(lives).toMatchObject([
        { node: 3, event: 'exit', judgement: { why: 'disk' } },
        { event: 'start' },
      ]);
      await cluster.heal();
      await until(async () => (await observe(3)).status);
    },
  );

  test.skipIf(lacks.crashPoints || lacks.powerCuts)(
    'a power cut at a held sync loses that write',
    async () => {
      const points = cluster.getCrashPoints?.(1);
      // As in Linux, the disk gets old pages without a sync. On a busy machine, they may get that
      // old.
      for (let [key, isYoung] = ['unsynced', false]; !isYoung; key += '+') {
        const startNs = cluster.clock.nowNs();
        await points?.setTrap({ points: [LOG_SYNC], isExcept: false, skips: 0, hold: 'disk' });
        await attempt(1, key, 1);
        await until(() => points?.held);
        await cluster.powerCut?.(1);
        isYoung = cluster.clock.nowNs() - startNs < 25_000 * NS_PER_MS;
        await points?.setTrap(null);
        await cluster.restart(1);
        if (isYoung) expect(await insist(1, key)).toBeNull();
      }
    },
  );

  const STOPS = [
    ['crash', 'crash', false],
    ['shutDown', 'shutdown', false],
    ['powerCut', 'power cut', lacks.powerCuts],
    ['tornPowerCut', 'power cut', lacks.powerCuts],
  ] as const;
  for (const [method, event, isLacking] of STOPS) {
    test.skipIf(isLacking)(
      `after ${method}, a node stays down, and restarts with what it acknowledged`,
      async () => {
        await insist(1, method, 7);
        const { incarnation = 0 } = (await observe(1)).status ?? {};
        await cluster[method]?.(1, 1);
        await cluster.crash(1);
        expect((await observe(1)).status).toBeNull();
        expect((await attempt(1, 'x', 4)).type).toBe('info');
        await cluster.restart(1);
        expect((await observe(1)).status?.incarnation).toBe(incarnation + 1);
        expect(await insist(1, method)).toBe(7);
        expect(listLives()).toEqual([`n1 ${event}`, 'n1 start']);
      },
    );
  }

  const hasKept = async (node: NodeId) => {
    const files = (await cluster.getDisk?.(node)?.readFiles()) ?? [];
    return [...files].some(([, bytes]) => Buffer.from(bytes).includes('98765'));
  };

  test('a node keeps its files through an upgrade', async () => {
    await cluster.crash(2);
    await cluster.setRelease?.(2, '2');
    expect(await hasKept(2)).toBe(true);
    await cluster.restart(2);
    expect(await insist(2, 'kept')).toBe(98_765);
  });

  test('a node loses its files in a replacement, and catches up', async () => {
    const replacement = await cluster.replaceNode?.(3, {
      isOutOfTime: () => false,
      whileDown: async (work) => {
        await cluster.crash(3);
        const result = await work();
        expect(await hasKept(3)).toBe(false);
        await cluster.restart(3);
        return result;
      },
    });
    expect(replacement).toEqual({ outcome: 'replaced' });
    expect(await insist(3, 'kept')).toBe(98_765);
  });

  defineMore(() => cluster);

  test('an allowed message excuses only the process that printed it', async () => {
    await attempt(1, 'exit', 'the lock is taken', { timeoutMs: PATIENCE_MS });
    await until(() => lives.length === 2);
    expect(lives).toMatchObject([{ code: 1, judgement: { why: 'allowed' } }, { event: 'start' }]);
    await insist(1, 'kept');
    // Until then, the restart could excuse an exit.
    await cluster.clock.sleep(2100);
    await attempt(1, 'exit', 'FATAL bad table', { timeoutMs: PATIENCE_MS });
    const { message } = await cluster.failure;
    expect(message).toMatch(/^n1 exited with code 1.*FATAL bad table/s);
    expect(message).not.toContain('the lock is taken');
    await cluster.heal();
    expect((await observe(1)).status).toBeNull();
  });

  test('stop may be called twice, and saves the logs of all processes with their times', async () => {
    await cluster.crash(2);
    await cluster.setRelease?.(2, '2');
    await cluster.restart(2);
    await insist(2, 'kept');
    await Promise.all([cluster.stop(), cluster.stop()]);
    const log = readFileSync(join(folder.path, 'nodes/2.log'), 'utf8');
    expect(log.match(/(?<=^[\d-]+T[\d:]+\.\d{9}Z starting ).*/gm)).toEqual([
      'release 1',
      'release 2',
    ]);
  });
}
