import { join } from 'node:path';
import { engineVersion } from '../../src/runtimes/containers/engine/docker-cli.ts';
import { NOT_RUN, Publisher } from '../page.ts';
import { etcdWays } from './etcd.ts';
import { compareWays, tableOf, type Way } from './ways.ts';
import { waysOf } from './ways-of-client.ts';

const QUICK = { rounds: 1, idle: 20_000, etcd: 1_000 };
const WHOLE = { rounds: 15, idle: 50_000, etcd: 2_000 };

/** As in a run with three nodes. */
const CLIENTS = 6;

/**
 * `npm run bench -- recorder [--quick]`: measures by how much recording slows a client down, and
 * Toxiproxy and crash points etcd. The first store does nothing, so that only the harness is
 * measured. The second one is etcd, if Docker is available. Writes the table to
 * `results/benchmarks/`, except with `--quick`.
 */
export async function benchRecorder(root: string, folder: string, isQuick: boolean): Promise<void> {
  const publisher = isQuick ? null : await Publisher.begin(root);
  const size = isQuick ? QUICK : WHOLE;
  const parts: string[] = [];
  const data: Record<string, object> = {};
  const add = async (title: string, ways: readonly Way[]) => {
    const results = await compareWays(ways, size.rounds);
    data[title] = results;
    parts.push(`## ${title}\n\n${tableOf(results)}`);
    process.stdout.write(`${parts.at(-1)}\n\n`);
  };
  const idle = { name: 'idle', connect: () => IDLE, close: () => {} };
  const nowhere = Array.from({ length: CLIENTS }, () => ({ name: 'idle', host: '', port: 0 }));
  await add(
    'A store that does nothing',
    await waysOf({ client: idle, addresses: nowhere, operations: size.idle, folder }),
  );
  const hasDocker = (await engineVersion().catch(() => null)) !== null;
  if (hasDocker) {
    const system = join(root, 'examples/etcd');
    const etcd = await etcdWays({ system, operations: size.etcd, folder });
    try {
      await add('etcd, three nodes in containers', etcd.ways);
    } finally {
      await etcd.stop();
    }
  } else parts.push(`## etcd\n\n${NOT_RUN}: Docker was not available.`);
  if (publisher === null) return;
  const page = await publisher.writePage({
    name: 'recorder',
    title: 'What recording costs',
    command: 'npm run bench -- recorder',
    other: hasDocker ? 'etcd as in examples/etcd/compose.yaml' : `etcd: ${NOT_RUN}`,
    intro: INTRO,
    body: parts.join('\n\n'),
    data,
  });
  process.stdout.write(`${page}\n`);
}

const IDLE = { read: async () => null, write: async () => {} };

const INTRO = `${CLIENTS} clients write and read in turn, without pauses.
In each round, every way is measured once; the figures are medians of ${WHOLE.rounds} rounds. A share compares two ways in
the same round, so it is not the ratio of two rows. It says more than that ratio if the machine's speed varies.`;
