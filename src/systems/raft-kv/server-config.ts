import type { ClusterConfig } from '../../contract/system.ts';
import type { NodeId, ServerConfig } from '../../store/server/protocol.ts';
import type { StoreSettings } from './settings.ts';

export interface StoreClusterConfig extends ClusterConfig {
  readonly settings: StoreSettings;
}

export function serverConfigOf(
  { nodes, settings }: Pick<StoreClusterConfig, 'nodes' | 'settings'>,
  id: NodeId,
): ServerConfig {
  const { syncLatencyMs, linkLatencyMs, sendsBytes, ...ofServer } = settings;
  const { members = nodes, snapshotEvery, ...others } = ofServer;
  return {
    id,
    members,
    nodes,
    ...(snapshotEvery === undefined ? {} : { snapshotEveryEntries: snapshotEvery }),
    ...others,
  };
}
