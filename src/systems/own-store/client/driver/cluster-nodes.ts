import { getPort, hasClients } from '../../../../base/roles.ts';
import type { NodeAddress } from '../../../../contract/client-factory.ts';
import type { StoreDefinition } from '../../definition.ts';
import type { ClusterNode } from '../user-client.ts';

/** Those of these nodes that serve clients, each with the address that it has in the cluster. */
export function listClusterNodes(
  store: Pick<StoreDefinition, 'nodes' | 'port' | 'roles'>,
  addresses: readonly NodeAddress[],
): readonly ClusterNode[] {
  return addresses.flatMap(({ name, host, port }) => {
    const node = store.nodes.indexOf(name) + 1;
    const advertised = `${name}:${getPort(store, node)}`;
    return hasClients(store, node) ? [{ name, host, port, advertised }] : [];
  });
}
