import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import { type Link, nodeName } from '../../base/network.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { Random } from '../../base/random.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import type { Cluster, System } from '../../contract/system.ts';
import { planRun } from '../../run/plan/plan.ts';
import { executeRun } from '../../run/run.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import { dataOf } from '../testing/html.ts';
import { writeReport } from '../write.ts';
import { Scene } from './scene.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

const DURATION_MS = 20_000;
const TICK_NS = 10e6;
/** A callback that has begun runs to its end, and each call in it takes a little simulated time. */
const STEP_NS = 1e5;
const MOMENTS = 1500;

/** The example then prints what it really is: every 10 ms, and whenever its messages leave. */
const TELL = `
function tell(server, isShown) {
  const { role, commitIndex, disk } = server;
  const starts = disk.log.flatMap(({ term }, at) => (term === disk.log[at - 1]?.term ? [] : [[at, term]]));
  const state = { role, term: disk.currentTerm, lastIndex: server.lastIndex, commitIndex, starts, isShown };
  console.error('truth', JSON.stringify(state));
}`;

interface TrueState {
  readonly atNs: number;
  readonly role: string;
  readonly term: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly starts: readonly (readonly [number, number])[];
  /** Whether it has just sent a message that shows its role and term. */
  readonly isShown: boolean;
}

async function loadTellingRaft(): Promise<System> {
  const copy = join(path, 'raft');
  cpSync(join(packageFolder(), 'examples/raft-ts'), copy, { recursive: true });
  const file = join(copy, 'server.ts');
  const shows = '/"RequestVote"|"AppendEntries"|"success":true|"voteGranted":true/';
  const source = readFileSync(file, 'utf8')
    .replace('this.disk = disk;', '$& tell(this, true); setInterval(() => tell(this, false), 10);')
    .replace('this.outbox = [];', `tell(this, ${shows}.test(this.outbox.join())); $&`);
  writeFileSync(file, source);
  appendFileSync(file, TELL);
  writeFileSync(join(copy, 'splitbrain.yaml'), 'name: truth\nnode: raft.ts');
  return await loadSystem(copy);
}

/** Notes which nodes have a blocked link, after each change, on the run's clock. */
function watchLinks(cluster: Cluster, changes: { atNs: number; nodes: Set<unknown> }[]): Cluster {
  const blocked: Link[] = [];
  let startNs = 0;
  const note = () => {
    const nodes = new Set(blocked.flatMap(({ from, to }) => [from, to]));
    changes.push({ atNs: cluster.clock.nowNs() - startNs, nodes });
  };
  const [block, unblock] = [cluster.block.bind(cluster), cluster.unblock.bind(cluster)];
  const restartLogClock = cluster.restartLogClock?.bind(cluster);
  return Object.assign(cluster, {
    restartLogClock(atNs: number) {
      startNs = atNs;
      return restartLogClock?.(atNs);
    },
    block(links: readonly Link[]) {
      blocked.push(...links);
      note();
      return block(links);
    },
    unblock(links: readonly Link[], jitterMs?: number) {
      for (const link of links) {
        const at = blocked.findIndex((other) => JSON.stringify(other) === JSON.stringify(link));
        if (at >= 0) blocked.splice(at, 1);
      }
      note();
      return unblock(links, jitterMs);
    },
  });
}

function readStates(file: string): readonly TrueState[] {
  const lines = readFileSync(file, 'utf8').matchAll(/^1970-01-01T00:(\d+):([\d.]+)Z truth (.*)/gm);
  return [...lines].map(([, minutes, seconds, state = '']) => ({
    ...JSON.parse(state),
    atNs: Math.round((60 * Number(minutes) + Number(seconds)) * 1e9),
  }));
}

function findTerm(starts: TrueState['starts'] | undefined, index: number): number | undefined {
  return starts?.findLast(([first]) => first <= index)?.[1];
}

describe.each(repetitions([1, 2, 3, 4]))('at random moments of seed %i', (seed) => {
  test('the page says what the simulated nodes were', async () => {
    const system = await loadTellingRaft();
    const cuts: Parameters<typeof watchLinks>[1] = [];
    const faults = ['partition', 'crash', 'power-cut', 'full-disk', 'pause', 'lossy'] as const;
    const plan = planRun({ seed, system, faults, nodes: 3, durationMs: DURATION_MS, rate: 20 });
    const outcome = await executeRun({
      ...plan,
      system: { ...system, makeCluster: (config) => watchLinks(system.makeCluster(config), cuts) },
      results: path,
      command: '',
      startedAt: new Date(),
      stop: { stopped: false },
      onProgress: () => {},
    });
    const { folder, run } = outcome;
    const scene = new Scene(dataOf(readFileSync(await writeReport(folder), 'utf8')));
    const random = new Random(seed);
    const seen = { down: 0, paused: 0, cut: 0, roles: 0, currentRoles: 0, entries: 0 };
    for (const node of scene.nodes) {
      const name = nodeName(node, run.config.system.nodeNames);
      const states = readStates(join(folder, 'nodes', `${name}.log`));
      for (let moment = 0; moment < MOMENTS; moment++) {
        const atNs = random.between(1e5, DURATION_MS * 1e3) * 1e3 + 500;
        const where = `${name} at ${atNs}`;
        const past = states.slice(0, states.findLastIndex((state) => state.atNs <= atNs) + 1);
        const now = past.at(-1);
        const hasFault = (kind: string) =>
          scene.listFaults(node, atNs).some((band) => band.kind === kind);

        const down = scene.findDown(node, atNs);
        const pause = scene.listFaults(node, atNs).find(({ kind }) => kind === 'pause');
        const stillSinceNs = down?.fromNs ?? pause?.inForceNs?.[0];
        if (stillSinceNs !== undefined) {
          expect(now?.atNs ?? 0, `${where} is drawn as not running`).toBeLessThanOrEqual(
            stillSinceNs + STEP_NS,
          );
          seen[down ? 'down' : 'paused']++;
        } else if (!scene.findDown(node, atNs + 20 * TICK_NS)) {
          // A start and a sync take time.
          const isNear = (state: TrueState) => Math.abs(state.atNs - atNs) < 20 * TICK_NS;
          expect(states.some(isNear), `${where} is drawn as running`).toBe(true);
        }

        const isCut = cuts.findLast((cut) => cut.atNs <= atNs)?.nodes.has(node) === true;
        if (hasFault('partition')) expect(isCut, `${where} is drawn in a partition`).toBe(true);
        const isDrawn = scene.data.bands.some(
          ({ kind, startNs, endNs }) => kind === 'partition' && startNs <= atNs && atNs <= endNs,
        );
        if (isCut) expect(isDrawn, `${where} has a blocked link`).toBe(true);
        seen.cut += Number(isCut);

        // Nobody can know what a node has become since its last message.
        const recent = past.slice(
          Math.max(
            0,
            past.findLastIndex(({ isShown }) => isShown),
          ),
        );
        const role = scene.findRole(node, atNs);
        if (role !== undefined) {
          const fits = (state?: TrueState) => state?.role === role.role && state.term === role.term;
          expect(recent.some(fits), `${where} is ${role.role} in term ${role.term}`).toBe(true);
          seen.roles++;
          seen.currentRoles += Number(fits(now));
        }

        const log = scene.findLog(node, atNs);
        if (log === undefined || down !== undefined) continue;
        const indexes = [0, 1, 6].map((back) => log.lastIndex - back).filter((index) => index > 0);
        const hasEntries = (state: TrueState) =>
          state.lastIndex >= log.lastIndex &&
          indexes.every((index) =>
            [undefined, findTerm(state.starts, index)].includes(findTerm(log.terms, index)),
          );
        expect(recent.some(hasEntries), `${where} has the log ${JSON.stringify(log)}`).toBe(true);
        const committed = Math.max(0, ...past.map(({ commitIndex }) => commitIndex));
        expect(log.commitIndex ?? 0, where).toBeLessThanOrEqual(committed);
        seen.entries += indexes.length;
      }
    }
    expect(Object.values(seen)).not.toContain(0);
    expect(seen.currentRoles / seen.roles).toBeGreaterThan(0.95);
  });
});
