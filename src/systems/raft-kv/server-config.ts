import type { ClusterConfig } from '../../contract/system.ts';
import type { NodeId, ServerConfig } from '../../store/server/protocol.ts';
import type { StoreSettings } from './settings.ts';

/** What a cluster of the bundled store is built from. */
export interface StoreClusterConfig extends ClusterConfig {
  readonly settings: StoreSettings;
}

/** The configuration of one server. */
export function serverConfigOf(
  { nodes, settings }: Pick<StoreClusterConfig, 'nodes' | 'settings'>,
  id: NodeId,
): ServerConfig {
  const { syncLatencyMs, linkLatencyMs, sendsBytes, mistake, ...ofServer } = settings;
  const { members = nodes, snapshotEvery, ...others } = ofServer;
  return {
    id,
    members,
    nodes,
    ...(snapshotEvery !== undefined && { snapshotEveryEntries: snapshotEvery }),
    ...others,
  };
}
