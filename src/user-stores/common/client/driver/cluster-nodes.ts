import { getPort, hasClients } from '../../../../base/roles.ts';
import type { NodeAddress } from '../../../../contract/client-factory.ts';
import type { KnownService } from '../../../../contract/cluster-description.ts';
import type { StoreDefinition } from '../../definition.ts';
import type { ClusterNode } from '../user-client.ts';

/** Those of these nodes that serve clients, each with the addresses that it has in the cluster. */
export function listClusterNodes(
  store: Pick<StoreDefinition, 'nodes' | 'port' | 'roles'>,
  addresses: readonly NodeAddress[],
  services: readonly KnownService[] = [],
): readonly ClusterNode[] {
  return addresses.flatMap(({ name, host, port }) => {
    const node = store.nodes.indexOf(name) + 1;
    const addPort = (name: string) => `${name}:${getPort(store, node)}`;
    const known = services.find((service) => service.name === name);
    const aliases = [...(known?.names.slice(1) ?? []), ...(known?.addresses ?? [])].map(addPort);
    return hasClients(store, node) ? { name, host, port, advertised: addPort(name), aliases } : [];
  });
}
