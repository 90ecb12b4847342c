import type { Ability, Cluster, EvidenceKind, NodeStatus, System } from '../../contract/system.ts';
import { bundledSystem } from '../../systems/index.ts';

/** The additional fields of a node's status for each kind of evidence. */
const FIELDS: Readonly<Partial<Record<EvidenceKind, readonly (keyof NodeStatus)[]>>> = {
  leader: ['role', 'term'],
  clocks: ['clock'],
  members: ['configuration'],
};

/**
 * The bundled store in the simulator, but nodes report only the fields that this evidence needs. It
 * stands for a store that splitbrain does not know.
 */
export function plainStore(
  offer: { readonly abilities: readonly Ability[]; readonly evidence: readonly EvidenceKind[] },
  change: (cluster: Cluster) => void = () => {},
): System {
  const { checkTraces, explainSettings, impossibleErrors, ...store } = bundledSystem('sim');
  const fields: readonly string[] = [
    ...(['node', 'incarnation', 'links', 'clients'] as const),
    ...offer.evidence.flatMap((each) => FIELDS[each] ?? []),
  ];
  return {
    ...store,
    name: 'plain',
    abilities: new Set(offer.abilities),
    evidence: new Set(offer.evidence),
    makeCluster: (config) => {
      const cluster = hideFields(store.makeCluster(config), fields);
      change(cluster);
      return cluster;
    },
  };
}

function hideFields(cluster: Cluster, fields: readonly string[]): Cluster {
  const observe = cluster.observe.bind(cluster);
  return Object.assign(cluster, {
    observe: async () =>
      (await observe()).map((seen) => ({
        ...seen,
        status: seen.status && only(seen.status, fields),
      })),
  });
}

function only(status: NodeStatus, fields: readonly string[]): NodeStatus {
  const { node, incarnation } = status;
  const shown = Object.entries(status).filter(([field]) => fields.includes(field));
  return { ...Object.fromEntries(shown), node, incarnation };
}
