import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { NS_PER_S } from '../../src/base/time.ts';
import type { Cluster, System } from '../../src/contract/system.ts';
import { planRun } from '../../src/run/plan/plan.ts';
import { executeRun } from '../../src/run/run.ts';
import { simulate } from '../../src/run/simulate/simulate.ts';
import { loadProgram } from '../../src/user-stores/programs/index.ts';
import { Publisher } from '../page.ts';

const NODES = 3;
const CLIENTS = 6;
/** Operations a second. The first is more than any program does, so that clients never wait. */
const RATES = { most: 100_000, usual: 160 };
const SECONDS = { whole: 60, quick: 26 };

/** What one runtime does with the same program and the same clients. */
interface Row {
  readonly runtime: string;
  readonly operationsPerSecond: number;
  readonly simulatedPerCpuSecond: number | null;
  readonly memoryMb: number | null;
  readonly startSeconds: number;
}

/**
 * `npm run bench -- nodes [--quick]`: the small Raft of `examples/raft-go` as processes and as
 * WebAssembly, with six clients that never wait, and in Maelstrom if its command is installed.
 */
export async function benchNodes(root: string, folder: string, isQuick: boolean): Promise<void> {
  const publisher = isQuick ? null : await Publisher.begin(root);
  const seconds = isQuick ? SECONDS.quick : SECONDS.whole;
  const source = join(root, 'examples', 'raft-go');
  const program = join(folder, 'raft');
  const wasm = join(folder, 'raft.wasm');
  const build = (out: string, env = {}) =>
    execFileSync('go', ['build', '-o', out, '.'], { cwd: source, env: { ...process.env, ...env } });
  build(program);
  build(wasm, { GOOS: 'wasip1', GOARCH: 'wasm' });
  const rows = [
    await measureProcesses(program, folder, seconds),
    await measureSimulated(wasm, seconds, 'most'),
    await measureSimulated(wasm, seconds, 'usual'),
  ];
  const peer = runMaelstrom(program, folder, { nodes: NODES, clients: CLIENTS, seconds });
  const body = formatBody(rows, peer);
  process.stdout.write(`${body}\n`);
  if (publisher === null) return;
  const page = await publisher.writePage({
    name: 'nodes',
    title: 'How fast do programs run as nodes?',
    command: 'npm run bench -- nodes',
    other: peer === null ? 'the example raft-go' : peer.version,
    intro: `The small Raft of examples/raft-go with ${NODES} nodes and ${CLIENTS} clients, without faults, for ${seconds} s. Clients
never wait, except in the last row.`,
    body,
    data: { rows, peer },
  });
  process.stdout.write(`${page}\n`);
}

async function measureProcesses(program: string, folder: string, seconds: number): Promise<Row> {
  const { system, plan, loadSeconds } = await planFor(program, seconds);
  let memoryMb = 0;
  const results = join(folder, 'results');
  mkdirSync(results, { recursive: true });
  const { verdict } = await executeRun({
    ...plan,
    system: watchStop(system, () => {
      memoryMb = residentMb(program) / NODES;
    }),
    results,
    command: '',
    startedAt: new Date(),
    stop: { stopped: false },
    onProgress: () => {},
  });
  rmSync(results, { recursive: true });
  return {
    runtime: 'processes',
    operationsPerSecond: verdict.operations.ok / (verdict.ending.atNs / NS_PER_S),
    simulatedPerCpuSecond: null,
    memoryMb,
    startSeconds: loadSeconds,
  };
}

async function measureSimulated(
  program: string,
  seconds: number,
  load: keyof typeof RATES,
): Promise<Row> {
  const beforeMb = process.memoryUsage.rss() / 2 ** 20;
  const { system, plan, loadSeconds } = await planFor(program, seconds, RATES[load]);
  let memoryMb = 0;
  const started = process.cpuUsage();
  let cpuSeconds = 0;
  const watched = watchStop(system, () => {
    const used = process.cpuUsage(started);
    cpuSeconds = (used.user + used.system) / 1e6;
    memoryMb = (process.memoryUsage.rss() / 2 ** 20 - beforeMb) / NODES;
  });
  const { ending, operations } = await simulate({ ...plan, system: watched });
  const simulatedSeconds = ending.atNs / NS_PER_S;
  return {
    runtime: load === 'most' ? 'simulator' : `simulator, ${RATES.usual} operations a second`,
    operationsPerSecond: (operations.ok + operations.fail + operations.info) / simulatedSeconds,
    simulatedPerCpuSecond: simulatedSeconds / cpuSeconds,
    // The second simulation reuses and frees memory of the first, so its growth says nothing.
    memoryMb: load === 'most' ? memoryMb : null,
    startSeconds: loadSeconds,
  };
}

async function planFor(program: string, seconds: number, rate: number = RATES.most) {
  const beganMs = performance.now();
  // Starts the nodes, and waits until one has accepted a write.
  const system = await loadProgram(program, NODES);
  const loadSeconds = (performance.now() - beganMs) / 1000;
  const load = { concurrency: CLIENTS, rate, keys: 5, faults: [] };
  const plan = planRun({ seed: 1, system, durationMs: seconds * 1000, ...load });
  return { system, plan, loadSeconds };
}

/** The same system, which also calls back before its cluster stops. */
function watchStop(system: System, onStop: () => void): System {
  const watch = <T extends Cluster>(cluster: T): T => {
    const stop = cluster.stop.bind(cluster);
    return Object.assign(cluster, {
      stop: () => {
        onStop();
        return stop();
      },
    });
  };
  const { makeClusterInMemory } = system;
  return {
    ...system,
    makeCluster: (config) => watch(system.makeCluster(config)),
    ...(makeClusterInMemory && {
      makeClusterInMemory: (config) => {
        const made = makeClusterInMemory(config);
        return { ...made, cluster: watch(made.cluster) };
      },
    }),
  };
}

/** The memory of all processes of this program. */
function residentMb(program: string): number {
  const lines = execFileSync('ps', ['-eo', 'rss=,args='], { encoding: 'utf8' }).split('\n');
  const own = lines.map((line) => line.trim().split(' ')).filter(([, first]) => first === program);
  return own.reduce((sum, [kilobytes]) => sum + Number(kilobytes) / 1024, 0);
}

function formatBody(rows: readonly Row[], peer: MaelstromResult | null): string {
  const number = (value: number | null, digits = 0) =>
    value === null ? '' : value.toFixed(digits);
  const lines = rows.map(
    (row) =>
      `| ${row.runtime} | ${number(row.operationsPerSecond)} | ${number(row.simulatedPerCpuSecond, 1)} | ${number(row.memoryMb)} | ${number(row.startSeconds, 1)} s |`,
  );
  if (peer !== null)
    lines.push(`| Maelstrom, processes | ${number(peer.operationsPerSecond)} | | | |`);
  return `| runtime | operations a second | simulated seconds in a second of CPU time | MB of a node | nodes ready after |
| --- | --- | --- | --- | --- |
${lines.join('\n')}

The nodes are ready when the program is compiled and started, and one node has accepted a write.`;
}

/** What Maelstrom did with the same program. */
interface MaelstromResult {
  readonly version: string;
  readonly operationsPerSecond: number;
}

/** Runs Maelstrom's own test of the program. Null if there is no command `maelstrom`. */
function runMaelstrom(
  program: string,
  folder: string,
  { nodes, clients, seconds }: { nodes: number; clients: number; seconds: number },
): MaelstromResult | null {
  if (spawnSync('maelstrom', ['--help']).error !== undefined) return null;
  const words = ['test', '-w', 'lin-kv', '--bin', program, '--node-count', String(nodes)];
  const load = [
    '--concurrency',
    String(clients),
    '--rate',
    '100000',
    '--time-limit',
    String(seconds),
  ];
  const output = execFileSync('maelstrom', [...words, ...load], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: 1e9,
    env: { ...process.env, SPLITBRAIN_DATA: folder },
  });
  const ok = Number(/:ok-count (\d+)/.exec(output)?.[1] ?? Number.NaN);
  return { version: 'Maelstrom in the same run', operationsPerSecond: ok / seconds };
}
