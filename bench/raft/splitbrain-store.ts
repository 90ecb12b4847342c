import { NODES, type Runtime, type Store } from './cluster.ts';
import { FrameTarget } from './frame-target.ts';
import { eventually } from './processes.ts';

/** The defaults of etcd. */
const TIMES = { electionTimeoutMs: 1_000, heartbeatMs: 100 };

export const SPLITBRAIN_PORTS: readonly string[] = ['peer', 'client', 'http'];

/** The parts of a node's status that benchmarks need. */
interface StatusPart {
  readonly role: string;

  readonly disk: { readonly syncs: number };
}

/** Starts one of our nodes, with ReadIndex reads and without a trace. */
async function startNode(runtime: Runtime, id: number, script: string): Promise<void> {
  const others = NODES.filter((other) => other !== id);
  const addressOf = (other: number) =>
    `${runtime.hostOf(other)}:${runtime.portInside(other, 'peer')}`;
  const settings = {
    server: { id, members: NODES, ...TIMES, reads: 'index' },
    peers: Object.fromEntries(others.map((other) => [other, addressOf(other)])),
    ports: Object.fromEntries(SPLITBRAIN_PORTS.map((name) => [name, runtime.portInside(id, name)])),
    host: runtime.listenHost,
    dataFolder: `${runtime.dataFolder(id)}/disk`,
    traceFile: null,
  };
  const env = { SPLITBRAIN_NODE: JSON.stringify(settings) };
  await runtime.start(id, { program: null, args: [...profiling(), script], env });
}

/** @throws Error if the node does not answer */
async function fetchStatus(runtime: Runtime, id: number): Promise<StatusPart> {
  const response = await fetch(`http://127.0.0.1:${runtime.portOutside(id, 'http')}/status`);
  return (await response.json()) as StatusPart;
}

/**
 * Starts a cluster of our nodes.
 *
 * @param script the path of the node's entry point, as the node sees it
 */
export async function startSplitbrain(runtime: Runtime, script: string): Promise<Store> {
  for (const id of NODES) await startNode(runtime, id, script);
  const leader = () =>
    eventually('a leader', async () => {
      for (const id of NODES) if ((await fetchStatus(runtime, id)).role === 'leader') return id;
      return null;
    });
  await leader();
  // Docker publishes a port before the node behind it listens.
  await eventually('all nodes', () => Promise.all(NODES.map((id) => fetchStatus(runtime, id))));
  return {
    target: async () => FrameTarget.connect(runtime.portOutside(await leader(), 'client')),
    syncs: async () => {
      const all = await Promise.all(NODES.map((id) => fetchStatus(runtime, id)));
      return all.reduce((sum, { disk }) => sum + disk.syncs, 0);
    },
  };
}

/** Node's options for our nodes, such as `--cpu-prof`, from BENCH_NODE_OPTIONS. */
function profiling(): string[] {
  return process.env.BENCH_NODE_OPTIONS?.split(' ') ?? [];
}
