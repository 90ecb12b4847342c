import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { ComposeCluster } from '../../../containers/compose-cluster.ts';
import type { ComposeProject } from '../../../containers/compose-project.ts';
import { nodeName } from '../../../containers/engine/names.ts';
import type { StoreClusterConfig } from '../server-config.ts';
import { StoreClients } from './clients.ts';
import { composeFile, NODE_PORTS, TRACE_FILE } from './compose-file.ts';
import { ensureNodeImage } from './node-image.ts';

/** Of `src/node/host/main.ts`: a node that found a bug or a broken disk, and one that could not start. */
const EXIT_CODES = [70, 71];

/** The bundled store in containers, as a compose project like any other. */
export function storeCluster(config: StoreClusterConfig): ComposeCluster {
  return new ComposeCluster(config, projectOf(config), new StoreClients());
}

function projectOf(config: StoreClusterConfig): ComposeProject {
  const file = join(dirname(resolve(config.nodesFolder)), 'docker', 'store.json');
  return {
    name: 'raft-kv',
    composeFile: file,
    nodes: config.nodes.map(nodeName),
    port: NODE_PORTS.client,
    adminPort: NODE_PORTS.http,
    trace: { file: TRACE_FILE, exitCodes: EXIT_CODES },
    prepare: async (signal) => {
      const content = composeFile(config, await ensureNodeImage(signal));
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, `${JSON.stringify(content, null, 2)}\n`);
    },
  };
}
