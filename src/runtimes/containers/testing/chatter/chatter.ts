import { get } from 'node:http';
import { join } from 'node:path';
import type { Json } from '../../../../../checker/core/history/event.ts';
import { packageFolder } from '../../../../base/package-folder.ts';
import type { ClientFactory, NodeAddress } from '../../../../contract/client-factory.ts';
import type { ComposeProject } from '../../compose-project.ts';

const folder: string = join(packageFolder(), 'src/runtimes/containers/testing/chatter');

export const CHATTER: ComposeProject = {
  name: 'chatter',
  composeFile: join(folder, 'compose.yaml'),
  nodes: ['a', 'b', 'c'],
  port: 8000,
  peerPorts: [7000, 7001],
};

/** What a node reports about itself. */
export interface NodeReport {
  readonly me: string;
  readonly leads: boolean;
  /** How often it has started with its current files. */
  readonly starts: number;
  /** Its wall clock. */
  readonly nowMs: number;
  /** Messages received, by kind and peer, such as `request a`. */
  readonly heard: Readonly<Record<string, { readonly count: number; readonly from?: string }>>;
}

/** Returns null if the node does not answer in time. */
export function askNode({
  host,
  port,
}: Pick<NodeAddress, 'host' | 'port'>): Promise<NodeReport | null> {
  return new Promise((resolve) => {
    const request = get({ host, port, agent: false, timeout: 500 }, (response) => {
      let text = '';
      response.on('data', (chunk) => {
        text += chunk;
      });
      response.on('end', () => resolve(JSON.parse(text) as NodeReport));
      response.on('error', () => resolve(null));
    });
    request.on('timeout', () => request.destroy());
    request.on('error', () => resolve(null));
  });
}

/** Every operation of its sessions asks the pinned node for its report. */
export const chatterClients: ClientFactory = {
  session: (addresses, { pinnedTo = 1 }, onRequest) => ({
    invoke: async () => {
      onRequest(pinnedTo);
      const address = addresses[pinnedTo - 1];
      const report = address === undefined ? null : await askNode(address);
      return { type: report === null ? 'fail' : 'ok', value: report as Json };
    },
  }),
  leads: async (control) => (await askNode(control))?.leads ?? null,
  close: async () => {},
};
