import { join } from 'node:path';
import { engineVersion } from '../../src/runtimes/containers/engine/docker-cli.ts';
import { ensureNodeImage } from '../../src/systems/raft-kv/containers/node-image.ts';
import { median } from '../checker/measure.ts';
import { NOT_RUN, Publisher } from '../page.ts';
import { NODES, type Runtime, type Store } from './cluster.ts';
import { InContainers } from './containers.ts';
import { buildEtcd, type Etcd } from './etcd-build.ts';
import { ETCD_PORTS, type EtcdStore, startEtcd } from './etcd-store.ts';
import { type Figures, LOAD, load } from './load.ts';
import { Loopback } from './loopback.ts';
import { cpuSeconds, residentMiB } from './processes.ts';
import { SPLITBRAIN_PORTS, startSplitbrain } from './splitbrain-store.ts';

/**
 * The duration and the number of measurements. `puts` and `gets` are for etcd's own benchmark tool.
 */
const PLANS = {
  quick: { rounds: 1, durationMs: 4_000, puts: 12_000, gets: 24_000 },
  whole: { rounds: 3, durationMs: 8_000, puts: 30_000, gets: 60_000 },
  containers: { rounds: 1, durationMs: 8_000, puts: 30_000, gets: 60_000 },
};
type Plan = (typeof PLANS)['quick'];

/** Where both stores run, and how to prepare it for one cluster. */
interface Setting {
  readonly name: string;
  readonly plan: Plan;
  readonly script: string;
  prepare(run: string, ports: readonly string[]): Promise<Runtime>;
}

/** The measurements of a store. All but the first two are sums over all nodes. */
interface Measured {
  readonly puts: Figures;
  readonly gets: Figures;
  /** After the puts. */
  readonly residentMiB: number;
  /** During the puts. */
  readonly syncsPerSecond: number;
  /** CPU time per put, in microseconds. */
  readonly cpuUsPerPut: number;
}

/** The measurements of each round: of our store, and of etcd through its two interfaces. */
interface Rounds {
  readonly ours: Measured[];
  readonly own: Measured[];
  readonly gateway: Measured[];
}

/**
 * `npm run bench -- raft [--quick]`: compares our store with etcd. In each round it measures one
 * cluster after the other, each of three nodes, under the same load: puts, then linearizable reads.
 * etcd is measured twice: with our load generator through its JSON gateway, and with its own Go
 * client. The nodes run as processes and, if Docker is available, in containers. Writes the table
 * to `results/benchmarks/`. With `--quick` it writes no table and uses no containers.
 */
export async function benchRaft(root: string, folder: string, isQuick: boolean): Promise<void> {
  const publisher = isQuick ? null : await Publisher.begin(root);
  const etcd = buildEtcd(root);
  const other =
    etcd === null ? 'etcd: not built, because Go is not installed' : formatVersions(etcd);
  const settings = [onLoopback(root, folder, isQuick ? PLANS.quick : PLANS.whole)];
  if (!isQuick) settings.push(...(await inContainers()));
  const parts: { readonly name: string; readonly rounds: Rounds; readonly table: string }[] = [];
  for (const setting of settings) {
    const rounds = await measureBoth(setting, etcd);
    const [ours, own, gateway] = [rounds.ours, rounds.own, rounds.gateway].map(takeMedians);
    if (ours === undefined || ours === null) throw new Error('nothing was measured');
    const table = formatTable(ours, own ?? null, gateway ?? null);
    parts.push({ name: setting.name, rounds, table });
    process.stdout.write(`\n${setting.name}; ${other}\n${table}\n\n`);
  }
  if (publisher === null) return;
  const page = await publisher.writePage({
    name: 'raft',
    title: 'The bundled store, measured',
    command: 'npm run bench -- raft',
    other,
    intro: INTRO,
    body: [
      ...parts.map(({ name, table }) => `## ${name}\n\n${table}`),
      ...(settings.length > 1 ? [] : [`## In containers\n\n${NOT_RUN}: Docker was not available.`]),
    ].join('\n\n'),
    data: { places: parts.map(({ name, rounds }) => ({ name, rounds })) },
  });
  process.stdout.write(`${page}\n`);
}

function onLoopback(root: string, folder: string, plan: Plan): Setting {
  return {
    name: `Processes on the loopback, ${roundsText(plan)}`,
    plan,
    script: join(root, 'dist/src/node/host/main.js'),
    prepare: (run, ports) => Loopback.prepare(join(folder, run), NODES, ports),
  };
}

/** Empty if Docker is not available. */
async function inContainers(): Promise<Setting[]> {
  if ((await engineVersion().catch(() => null)) === null) return [];
  const image = await ensureNodeImage({ signal: new AbortController().signal, onDelay: () => {} });
  const plan = PLANS.containers;
  return [
    {
      name: `In containers, on a bridge network, ${roundsText(plan)}`,
      plan,
      script: 'dist/src/node/host/main.js',
      prepare: (run, ports) => InContainers.prepare(`${process.pid}-${run}`, image, ports),
    },
  ];
}

async function measureBoth({ plan, script, prepare }: Setting, etcd: Etcd | null): Promise<Rounds> {
  const rounds: Rounds = { ours: [], own: [], gateway: [] };
  for (let round = 1; round <= plan.rounds; round++) {
    await withRuntime(await prepare(`${round}-ours`, SPLITBRAIN_PORTS), async (runtime) => {
      const store = await startSplitbrain(runtime, script);
      rounds.ours.push(await measureStore(runtime, store, plan));
      print(round, 'splitbrain', rounds.ours);
    });
    if (etcd === null) continue;
    await withRuntime(await prepare(`${round}-etcd`, ETCD_PORTS), async (runtime) => {
      const store = await startEtcd(etcd, runtime);
      rounds.own.push(await measureOwnClient(runtime, store, plan));
      print(round, 'etcd, its own client', rounds.own);
      rounds.gateway.push(await measureStore(runtime, store, plan));
      print(round, 'etcd, JSON gateway', rounds.gateway);
    });
  }
  return rounds;
}

/** Runs the work, and removes all nodes afterwards, also after an error. */
async function withRuntime(
  runtime: Runtime,
  work: (runtime: Runtime) => Promise<void>,
): Promise<void> {
  try {
    await work(runtime);
  } finally {
    await runtime.stop();
  }
}

/** Measures with our load generator. Memory, CPU time and syncs are measured during the puts. */
async function measureStore(
  runtime: Runtime,
  store: Store,
  { durationMs }: Plan,
): Promise<Measured> {
  const target = await store.target();
  const { figures, ...rest } = await watched(runtime, store, () => load(target, 'put', durationMs));
  const gets = await load(target, 'get', durationMs);
  target.close();
  return { puts: figures, gets, ...rest };
}

async function measureOwnClient(
  runtime: Runtime,
  store: EtcdStore,
  { puts, gets }: Plan,
): Promise<Measured> {
  await store.ownClient('put', puts / 10);
  const { figures, ...rest } = await watched(runtime, store, () => store.ownClient('put', puts));
  return { puts: figures, gets: await store.ownClient('get', gets), ...rest };
}

async function watched(
  runtime: Runtime,
  store: Store,
  work: () => Promise<Figures>,
): Promise<{ figures: Figures } & Omit<Measured, 'puts' | 'gets'>> {
  const pids = await runtime.pids();
  const before = { syncs: await store.syncs(), cpu: cpuSeconds(pids), ms: performance.now() };
  const figures = await work();
  const seconds = (performance.now() - before.ms) / 1_000;
  return {
    figures,
    residentMiB: residentMiB(pids),
    syncsPerSecond: ((await store.syncs()) - before.syncs) / seconds,
    cpuUsPerPut: (1e6 * (cpuSeconds(pids) - before.cpu)) / (figures.perSecond * seconds),
  };
}

/** The median of each figure over the rounds; null if there were none. */
function takeMedians(all: readonly Measured[]): Measured | null {
  if (all.length === 0) return null;
  const of = (pick: (one: Measured) => number) => median(all.map(pick));
  const figures = (pick: (one: Measured) => Figures): Figures => ({
    perSecond: of((one) => pick(one).perSecond),
    p50Ms: of((one) => pick(one).p50Ms),
    p99Ms: of((one) => pick(one).p99Ms),
  });
  return {
    puts: figures(({ puts }) => puts),
    gets: figures(({ gets }) => gets),
    residentMiB: of(({ residentMiB }) => residentMiB),
    syncsPerSecond: of(({ syncsPerSecond }) => syncsPerSecond),
    cpuUsPerPut: of(({ cpuUsPerPut }) => cpuUsPerPut),
  };
}

function print(round: number, name: string, all: readonly Measured[]): void {
  const last = all.at(-1);
  if (last === undefined) return;
  const text = ({ perSecond, p50Ms, p99Ms }: Figures) =>
    `${perSecond.toFixed(0)}/s, p50 ${p50Ms.toFixed(1)} ms, p99 ${p99Ms.toFixed(1)} ms`;
  process.stdout.write(`${round}. ${name}: puts ${text(last.puts)}; reads ${text(last.gets)}\n`);
}

function formatVersions({ version, benchmarkVersion }: Etcd): string {
  return `etcd ${version}, its benchmark tool ${benchmarkVersion}`;
}

function roundsText({ rounds }: Plan): string {
  return rounds === 1 ? 'one round' : `medians of ${rounds} rounds`;
}

/** One row of the comparison with etcd. */
interface Line {
  readonly name: string;
  readonly pick: (measured: Measured) => number;
  readonly better: 'higher' | 'lower' | 'neither';
}

const LINES: readonly Line[] = [
  { name: 'puts per second', pick: ({ puts }) => puts.perSecond, better: 'higher' },
  { name: 'puts, p50 in ms', pick: ({ puts }) => puts.p50Ms, better: 'lower' },
  { name: 'puts, p99 in ms', pick: ({ puts }) => puts.p99Ms, better: 'lower' },
  { name: 'reads per second', pick: ({ gets }) => gets.perSecond, better: 'higher' },
  { name: 'reads, p50 in ms', pick: ({ gets }) => gets.p50Ms, better: 'lower' },
  { name: 'reads, p99 in ms', pick: ({ gets }) => gets.p99Ms, better: 'lower' },
  { name: 'resident memory in MiB, all nodes', pick: (one) => one.residentMiB, better: 'lower' },
  { name: 'CPU time per put in µs, all nodes', pick: (one) => one.cpuUsPerPut, better: 'lower' },
  { name: 'syncs per second, all nodes', pick: (one) => one.syncsPerSecond, better: 'neither' },
];

/** The table in Markdown. In every ratio, higher is better for our store. */
function formatTable(ours: Measured, own: Measured | null, gateway: Measured | null): string {
  const head =
    '| | splitbrain | etcd, its own client | ratio | etcd, same load generator over JSON | ratio |';
  const body = LINES.map(({ name, pick, better }) => {
    const cells = [own, gateway].flatMap((other) => {
      if (other === null) return [NOT_RUN, ''];
      return [formatFigure(pick(other)), formatRatio(pick(ours), pick(other), better)];
    });
    return `| ${[name, formatFigure(pick(ours)), ...cells].join(' | ')} |`;
  });
  return [head, '|---|---|---|---|---|---|', ...body].join('\n');
}

function formatRatio(ours: number, theirs: number, better: Line['better']): string {
  if (better === 'neither') return '';
  return `${(better === 'higher' ? ours / theirs : theirs / ours).toFixed(2)}x`;
}

function formatFigure(value: number): string {
  return value >= 100 ? value.toFixed(0) : value.toFixed(1);
}

const INTRO = `Three nodes and the
load generator run on one machine. ${LOAD.clients} clients have one connection each to the leader. There are ${LOAD.keys} keys of
${LOAD.keyBytes} bytes, with values of ${LOAD.valueBytes} bytes. Every write is synced on a majority before it is answered, and every
read is linearizable. A ratio above 1 is in splitbrain's favour. If other programs use the machine, the CPU
time per put says more than the puts per second.`;
