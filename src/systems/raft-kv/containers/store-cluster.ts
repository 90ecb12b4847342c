import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import type { NodeId } from '../../../contract/system.ts';
import { ComposeCluster } from '../../../runtimes/containers/compose-cluster.ts';
import type { ComposeProject } from '../../../runtimes/containers/compose-project.ts';
import { nodeName } from '../../../runtimes/containers/engine/names.ts';
import { type StoreClusterConfig, serverConfigOf } from '../server-config.ts';
import { StoreClients } from './clients.ts';
import { ensureNodeImage } from './node-image.ts';

/**
 * Of `src/store/server/host/main.ts`: a node that found a bug or a broken disk, and one that could
 * not start.
 */
const EXIT_CODES = [70, 71];

/** The ports that a node listens on, inside its container. */
const NODE_PORTS = { peer: 7001, client: 7002, http: 7003 } as const;

const DATA_MOUNT = '/data';
/** Docker gives its folder to the node's user, because the image has it. */
const TRACE_FILE = '/trace/trace.jsonl';

type Config = Pick<StoreClusterConfig, 'nodes' | 'settings'>;

/** The bundled store in containers, as a compose project like any other. */
export function storeCluster(config: StoreClusterConfig): ComposeCluster {
  return new ComposeCluster(config, makeProject(config), new StoreClients());
}

function makeProject(config: StoreClusterConfig): ComposeProject {
  const file = join(dirname(resolve(config.nodesFolder)), 'docker', 'store.json');
  return {
    name: 'raft-kv',
    composeFile: file,
    nodes: config.nodes.map(nodeName),
    port: NODE_PORTS.client,
    servesWithMajority: true,
    peerPorts: [NODE_PORTS.peer],
    adminPort: NODE_PORTS.http,
    trace: { file: TRACE_FILE, exitCodes: EXIT_CODES },
    prepare: async (waiting) => {
      const content = composeFile(config, await ensureNodeImage(waiting));
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, `${JSON.stringify(content, null, 2)}\n`);
    },
  };
}

/** A compose file for the nodes of a run, as an operator of the store would write it. */
export function composeFile(config: Config, image: string): object {
  const names = config.nodes.map(nodeName);
  return {
    services: Object.fromEntries(
      config.nodes.map((node) => [nodeName(node), nodeService(config, node, image)]),
    ),
    volumes: Object.fromEntries(names.map((name) => [name, {}])),
  };
}

function nodeService(config: Config, node: NodeId, image: string): object {
  return {
    image,
    cap_drop: ['ALL'],
    security_opt: ['no-new-privileges'],
    volumes: [`${nodeName(node)}:${DATA_MOUNT}`],
    environment: { SPLITBRAIN_NODE: JSON.stringify(nodeSettings(config, node)) },
  };
}

/** In the format that src/store/server/host/settings.ts reads. */
function nodeSettings(config: Config, node: NodeId): object {
  const peers = config.nodes.filter((peer) => peer !== node);
  return {
    server: serverConfigOf(config, node),
    peers: Object.fromEntries(peers.map((peer) => [peer, `${nodeName(peer)}:${NODE_PORTS.peer}`])),
    ports: NODE_PORTS,
    dataFolder: `${DATA_MOUNT}/disk`,
    traceFile: TRACE_FILE,
    mistake: config.settings.mistake,
  };
}
