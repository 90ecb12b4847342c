import { randomUUID } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Session, SessionOptions } from '../../../../workloads/workload.ts';
import type { NodeAddress } from '../../../containers/client-factory.ts';
import { ComposeCluster } from '../../../containers/compose-cluster.ts';
import type { Cluster, Link, NodeId, Settings } from '../../../contract/system.ts';
import { waitForFirstWrite } from '../client/first-write.ts';
import { loadClient, UserClientFactory } from '../client/index.ts';
import { readDefinition } from '../read-definition.ts';
import { chooseSettings } from '../settings.ts';
import { catchStrayErrors } from './catch-stray-errors.ts';
import { type ClientFinding, checkClient } from './check-client.ts';
import { checkConnect } from './check-connect.ts';
import { checkLeads } from './check-leads.ts';
import { checkState } from './check-state.ts';

export type { ClientFinding };

/** Finds out the addresses of a cluster's nodes. A cluster passes them only to new sessions. */
class AddressFinder extends UserClientFactory {
  addresses: readonly NodeAddress[] = [];

  override session(
    addresses: readonly NodeAddress[],
    options: SessionOptions,
    onRequest: (node: NodeId) => void,
  ): Session {
    this.addresses = addresses;
    return super.session(addresses, options, onRequest);
  }
}

/**
 * Starts a user's store and checks its client.
 *
 * @param path the system's folder, or its `splitbrain.yaml`
 * @param chosen values for some of its settings
 * @param onCluster called with the cluster before it starts. At the end, the cluster is always
 *   stopped
 * @param onDelay called with a message that says what a slow start is waiting for
 * @throws UsageError if the definition of the system is wrong
 * @throws HarnessError if it does not start
 */
export async function checkSystem(
  path: string,
  chosen: Settings,
  onCluster: (cluster: Cluster) => void,
  onDelay: (reason: string) => void,
): Promise<readonly ClientFinding[]> {
  const definition = readDefinition(path);
  const client = await loadClient(definition);
  const settings = chooseSettings(definition, chosen);
  const finder = new AddressFinder(client, settings, definition.nodes);
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-doctor-'));
  const nodesFolder = join(folder, 'nodes');
  mkdirSync(nodesFolder);
  const config = {
    runId: `doctor-${randomUUID().slice(0, 8)}`,
    seed: 1,
    nodes: definition.nodes.map((_, i) => i + 1),
    clients: 1,
    settings,
    clockProfiles: {},
    powerCuts: false,
    nodesFolder,
    onDelay,
  };
  const cluster = new ComposeCluster(config, definition, finder);
  onCluster(cluster);
  try {
    await cluster.start();
    const transacts = definition.consistency !== undefined;
    const problem = await waitForFirstWrite(cluster, { ...definition, transacts });
    if (problem !== null) return [{ name: 'a node accepts writes', problem }];
    const nodes = finder.addresses.map((address) => ({ ...address, settings }));
    const leads = await checkLeads(finder, nodes);
    const state = await checkState(finder, nodes);
    const finishCatching = catchStrayErrors();
    try {
      const findings = await checkClient(client, nodes, undefined, transacts);
      const connect = await checkConnect(client, nodes, (i) => isolate(cluster, i + 1));
      return [...findings, connect, finishCatching(), leads, state].filter((each) => each !== null);
    } finally {
      finishCatching();
    }
  } finally {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function isolate(cluster: Cluster, node: NodeId): Promise<void> {
  const others = cluster.nodes.filter((other) => other !== node);
  const links = others.flatMap((other): Link[] => [
    { from: node, to: other, carries: 'both' },
    { from: other, to: node, carries: 'both' },
  ]);
  await cluster.block(links);
}
