import { nodeName } from '../../../containers/engine/names.ts';
import type { NodeId } from '../../../contract/system.ts';
import { type StoreClusterConfig, serverConfigOf } from '../server-config.ts';

/** The ports that a node listens on, inside its container. */
export const NODE_PORTS = { peer: 7001, client: 7002, http: 7003 } as const;

const DATA_MOUNT = '/data';
/** Docker gives its folder to the node's user, because the image has it. */
export const TRACE_FILE = '/trace/trace.jsonl';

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

type Config = Pick<StoreClusterConfig, 'nodes' | 'settings'>;

function nodeService(config: Config, node: NodeId, image: string): object {
  return {
    image,
    cap_drop: ['ALL'],
    security_opt: ['no-new-privileges'],
    volumes: [`${nodeName(node)}:${DATA_MOUNT}`],
    environment: { SPLITBRAIN_NODE: JSON.stringify(nodeSettings(config, node)) },
  };
}

/** In the format that src/node/host/settings.ts reads. */
function nodeSettings(config: Config, node: NodeId): object {
  const peers = config.nodes.filter((peer) => peer !== node);
  return {
    server: serverConfigOf(config, node),
    peers: Object.fromEntries(peers.map((peer) => [peer, `${nodeName(peer)}:${NODE_PORTS.peer}`])),
    ports: NODE_PORTS,
    dataFolder: `${DATA_MOUNT}/disk`,
    traceFile: TRACE_FILE,
  };
}
