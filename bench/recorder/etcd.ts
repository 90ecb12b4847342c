import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { thisProcess } from '../../src/base/process-identity.ts';
import { Random } from '../../src/base/random.ts';
import type { NodeAddress } from '../../src/contract/client-factory.ts';
import type { Cluster } from '../../src/contract/system.ts';
import { compose, findCompose } from '../../src/runtimes/containers/engine/compose-tool.ts';
import { docker } from '../../src/runtimes/containers/engine/docker-cli.ts';
import { makeComposeLabels } from '../../src/runtimes/containers/engine/names.ts';
import { cleanRun } from '../../src/runtimes/containers/leftovers/clean.ts';
import { loadClient } from '../../src/user-stores/common/client/index.ts';
import type { Connection } from '../../src/user-stores/common/client/user-client.ts';
import type { SystemDefinition } from '../../src/user-stores/compose/definition.ts';
import { readDefinition } from '../../src/user-stores/compose/read-definition.ts';
import { loadSystem } from '../../src/user-stores/load-system.ts';
import { loadInRun } from './load.ts';
import type { Way } from './ways.ts';
import { ALONE, connectTo, IN_RUN, TIMEOUT_MS, waysOf } from './ways-of-client.ts';

const ELECTION_TIMEOUT_MS = 60_000;
const PROXIED = 'the same, with all connections through Toxiproxy';
const WATCHED = 'the same, with an idle listener for crash points in each node';

/** What to measure on etcd. */
export interface EtcdPlan {
  /** The folder of its `splitbrain.yaml`. */
  readonly system: string;
  readonly operations: number;
  readonly folder: string;
}

/** The ways to send operations to a running etcd. */
export interface EtcdWays {
  readonly ways: readonly Way[];
  stop(): Promise<void>;
}

/**
 * Starts etcd three times: directly from its compose file; like `splitbrain run`, which puts
 * Toxiproxy between the nodes and between nodes and clients; and also with crash points.
 */
export async function etcdWays(plan: EtcdPlan): Promise<EtcdWays> {
  const { system, operations, folder } = plan;
  const definition = readDefinition(system);
  const clients = 2 * definition.nodes.length;
  const store = await loadSystem(system);
  const makeCluster = (name: string, crashPoints: boolean) =>
    store.makeCluster({
      runId: `bench-${process.pid}-${name}`,
      seed: 1,
      nodes: [1, 2, 3],
      clients,
      settings: {},
      clockProfiles: {},
      powerCuts: false,
      crashPoints,
      nodesFolder: join(folder, name, 'nodes'),
    });
  const [proxied, watched] = [makeCluster('proxied', false), makeCluster('watched', true)];
  let plain: PlainProject | null = null;
  const stop = async () => {
    await Promise.all([plain?.stop(), proxied.stop(), watched.stop()]);
  };
  try {
    plain = await startPlain(definition, folder);
    await proxied.start();
    await watched.start();
    const client = await loadClient(definition);
    const { addresses: nodes } = plain;
    const addresses = [...nodes, ...nodes];
    await Promise.all(nodes.map(async (node) => waitForLeader(await connectTo(client, node))));
    const ways = await waysOf({ client, addresses, operations, comparedWith: ALONE, folder });
    const loadCluster = (cluster: Cluster) => {
      const sessions = addresses.map((_, i) => {
        const node = (i % nodes.length) + 1;
        const options = {
          pinnedTo: node,
          home: node,
          timeoutMs: TIMEOUT_MS,
          random: new Random(1),
        };
        return cluster.session(i, options);
      });
      return () => loadInRun(sessions, operations, folder);
    };
    ways.push(
      { name: PROXIED, measure: loadCluster(proxied), comparedWith: IN_RUN },
      { name: WATCHED, measure: loadCluster(watched), comparedWith: PROXIED },
    );
    return { ways, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function waitForLeader(connection: Connection): Promise<void> {
  const deadlineMs = performance.now() + ELECTION_TIMEOUT_MS;
  for (;;) {
    try {
      await connection.write('first', 1);
      return;
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
      await sleep(200);
    }
  }
}

/**
 * A user's project as `docker compose up` starts it, with its ports published and nothing in
 * between.
 */
interface PlainProject {
  readonly addresses: readonly NodeAddress[];
  stop(): Promise<unknown>;
}

/** @param folder for the compose file */
async function startPlain(
  { composeFile, nodes, port }: SystemDefinition,
  folder: string,
): Promise<PlainProject> {
  const runId = `bench-${process.pid}-plain`;
  const project = `splitbrain-${runId}`;
  const labels = makeComposeLabels({ runId, harness: thisProcess(), runFolder: folder });
  const text = readFileSync(composeFile, 'utf8');
  const { services, volumes: named = {} } = parse(text, { merge: true });
  for (const node of nodes) {
    const added = { container_name: `${project}-${node}`, labels, ports: [`127.0.0.1::${port}`] };
    Object.assign(services[node], added);
  }
  const file = join(folder, 'plain.json');
  const networks = { default: { labels } };
  const volumes = Object.fromEntries(Object.keys(named).map((name) => [name, { labels }]));
  writeFileSync(file, JSON.stringify({ version: '2.4', services, networks, volumes }));
  const stop = () => cleanRun(runId);
  try {
    await compose(await findCompose(), project, file, ['up', '--detach']);
    const addresses = nodes.map(async (name) => {
      const published = await docker(['port', `${project}-${name}`, String(port)]);
      return { name, host: '127.0.0.1', port: Number(/:(\d+)\s*$/m.exec(published)?.[1]) };
    });
    return { addresses: await Promise.all(addresses), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
