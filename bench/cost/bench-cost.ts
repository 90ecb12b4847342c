import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execaNode } from 'execa';
import { UsageError } from '../../src/base/errors.ts';
import { NS_PER_MS } from '../../src/base/time.ts';
import { RUN_FILES } from '../../src/run/records/folder.ts';
import { ofType, type RunObservation } from '../../src/run/records/records.ts';
import { findCompose } from '../../src/runtimes/containers/engine/compose-tool.ts';
import { engineVersion } from '../../src/runtimes/containers/engine/docker-cli.ts';
import { installPeer } from '../install-peer.ts';
import { formatRatio, Publisher, table } from '../page.ts';
import { runCommand } from '../track-record/run-command.ts';
import { measureCpu, type ProcessCost } from './measure-cpu.ts';

const PEER = '79e8ce10';
/** NATS does not promise to survive a power cut. */
const STORES = [
  { example: 'etcd', program: 'etcd', speed: 1, stop: 'power-cut' },
  { example: 'nats', program: 'nats-server', speed: 5, stop: 'crash' },
] as const;
type Store = (typeof STORES)[number];

/** The figures of one run, by the names of their rows. */
type Cost = Readonly<Record<string, number>>;

/**
 * `npm run bench -- cost [--quick]`: measures what a run in containers costs beside its store, here
 * and in an earlier release. With `--quick`, each version runs once instead of twice, and no page is
 * written.
 */
export async function benchCost(root: string, folder: string, isQuick: boolean): Promise<void> {
  if (process.platform !== 'linux') throw new UsageError('This benchmark needs Docker on Linux.');
  const other = `Docker ${await engineVersion()}; Compose ${(await findCompose()).version}; splitbrain at ${PEER}`;
  const peer = await installPeer(root, folder, PEER);
  // This builds the missing images, which must not count as the start of a run.
  for (const cwd of [peer, root]) await execaNode('bin/splitbrain.js', ['doctor'], { cwd });
  const publisher = isQuick ? null : await Publisher.begin(root);
  const stores = [];
  for (const store of STORES) {
    const scenario = join(folder, 'scenario.yaml');
    writeFileSync(scenario, formatScenario(store));
    const system = join(root, 'examples', store.example);
    const command = ['run', '--system', system, '--scenario', scenario, '--results', folder];
    const [before, now]: [Cost[], Cost[]] = [[], []];
    // In this order, a machine that gets slower or faster favours neither version.
    for (const version of isQuick ? [peer, root] : [peer, root, root, peer]) {
      (version === peer ? before : now).push(await measureRun(version, command, store));
    }
    const title = `${store.example} at speed ${store.speed}`;
    process.stdout.write(`${formatCosts(title, before, now)}\n\n`);
    stores.push({ title, before, now });
  }
  await publisher?.writePage({
    name: 'cost',
    title: 'What a run in containers costs',
    command: 'npm run bench -- cost',
    other,
    intro: `Both versions run today's examples twice, with the scenario below. NATS gets a crash instead of the power cut. Each cell lists both runs, and the ratio is that of their sums.
CPU time is that of the whole machine, from the start of the command to its exit. A run whose seed draws the faults first tries them on the machine, which is not measured here.`,
    body: [
      ...stores.map(({ title, before, now }) => formatCosts(title, before, now)),
      `\`\`\`yaml\n${formatScenario(STORES[0])}\n\`\`\``,
    ].join('\n\n'),
    data: { stores },
  });
}

/** At a higher rate, two cores may not keep up, and the versions would do different amounts of work. */
function formatScenario({ speed, stop }: Store): string {
  return `name: cost
run: { seed: 1, duration: 30s, concurrency: 9, rate: 100, speed: ${speed} }
steps:
  - { at: 0s, partition: follower, for: 2s }
  - { at: 4s, slow: { target: follower, latency: 10ms }, for: 2s }
  - { at: 7s, pause: follower, for: 1s }
  - { at: 10s, skew: { target: follower, offset: 1s }, for: 2s }
  - { at: 13s, ${stop}: leader, for: 2s }`;
}

/** @throws Error unless the run is valid, because it may then have done less */
async function measureRun(root: string, command: readonly string[], store: Store): Promise<Cost> {
  const finish = measureCpu();
  const startMs = Date.now();
  const { verdict, reasons, report, operations, faults } = await runCommand(root, command);
  const endMs = Date.now();
  const { seconds, processes } = finish();
  if (verdict !== 'valid') throw new Error(`${store.example}, ${verdict}: ${reasons.join(' ')}`);
  const add = (isPart: (one: ProcessCost) => boolean) =>
    sum(processes.filter(isPart).map((one) => one.seconds));
  const storeS = add(({ program }) => program === store.program);
  const parts = {
    '… splitbrain, with the client': add(({ parent }) => parent === process.pid),
    '… the tracer': add(({ program }) => program === 'launch'),
    '… Toxiproxy': add(({ program }) => program === 'toxiproxy'),
    '… the engine and its shims': add(({ program }) => /^(dockerd|containerd)/.test(program)),
    "… the engine's proxy for ports": add(({ program }) => program === 'docker-proxy'),
  };
  const timesMs = readOperationTimesMs(dirname(report));
  return {
    'successful operations': operations.ok,
    'faults with an effect': faults.filter(({ hadEffect }) => hadEffect).length,
    'CPU seconds of the store': storeS,
    '**CPU seconds outside the store**': seconds - storeS,
    ...parts,
    '… the rest, such as `docker`, `runc` and `nft`': seconds - storeS - sum(Object.values(parts)),
    '**seconds before the first operation**': (Math.min(...timesMs) - startMs) / 1000,
    '**seconds after the last operation**': (endMs - Math.max(...timesMs)) / 1000,
  };
}

/** When the operations of clients began and ended, on the wall clock. */
function readOperationTimesMs(run: string): readonly number[] {
  const read = <Line>(file: string): Line[] =>
    JSON.parse(`[${readFileSync(join(run, file), 'utf8').trim().replaceAll('\n', ',')}]`);
  const [start] = ofType(read<RunObservation>(RUN_FILES.observations), 'start');
  return read<{ process: unknown; time: number }>(RUN_FILES.history)
    .filter((event) => typeof event.process === 'number')
    .map(({ time }) => (Number(start?.traceNs) + time) / NS_PER_MS);
}

function formatCosts(title: string, before: readonly Cost[], now: readonly Cost[]): string {
  const rows = Object.keys(now[0] ?? {}).map((row) => {
    const pick = (runs: readonly Cost[]) => runs.map((run) => run[row] ?? 0);
    const cells = [before, now].map((runs) => pick(runs).map((one) => Number(one.toFixed(1))));
    const ratio = formatRatio(sum(pick(now)) / sum(pick(before)));
    return [row, ...cells.map((cell) => cell.join(', ')), ratio];
  });
  return table([title, PEER, 'this version', 'ratio'], rows);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
