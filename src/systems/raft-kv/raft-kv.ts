import type { Ability, ClusterConfig, EvidenceKind, System } from '../../contract/system.ts';
import { checkTraces } from '../../invariants/check-traces.ts';
import { tracesIn } from '../../invariants/read-trace.ts';
import { TraceMemory } from '../../invariants/write-trace.ts';
import type { PeerMessage } from '../../store/server/peer-messages.ts';
import { IMPOSSIBLE_ERRORS } from './client/impossible-errors.ts';
import { nodeImageName } from './containers/node-image.ts';
import { storeCluster } from './containers/store-cluster.ts';
import { drawSettings, PLAIN_MACHINES, PLAIN_SETTINGS } from './draw-settings.ts';
import type { StoreClusterConfig } from './server-config.ts';
import { chooseSettings, explainSettings, type StoreSettings } from './settings.ts';
import { SimCluster, type SimFlaws } from './sim/sim-cluster.ts';

/**
 * Nodes in containers share the machine's cores and may be delayed, so they need longer timeouts.
 */
const TIMING = {
  sim: { electionTimeoutMs: 200, heartbeatMs: 50 },
  docker: { electionTimeoutMs: 500, heartbeatMs: 100 },
} as const;
const OPERATION_TIMEOUT_MS = { sim: 1000, docker: 2000 } as const;

/** Many seeds use all that the store can do. The others repeat what applications build from it. */
const WORKLOADS: readonly string[] = [
  'kv',
  'kv',
  'kv',
  'register',
  'list-append',
  'set',
  'counter',
  'lock',
];

const ABILITIES: ReadonlySet<Ability> = new Set<Ability>([
  'block',
  'slow',
  'hold',
  'crash',
  'pause',
  'power-cut',
  'damage',
  'skew-wall',
  'skew-rate',
  'transfer',
  'membership',
]);
const MORE_ABILITIES = {
  sim: ['hold-type', 'lossy', 'disk', 'ambush'],
  docker: ['restart', 'crash-points', 'packet-loss', 'connection-reset'],
} as const;
const MESSAGE_TYPES: readonly PeerMessage['type'][] = [
  'voteRequest',
  'voteReply',
  'voteReply',
  'preVoteReply',
  'appendRequest',
  'appendReply',
  'timeoutNow',
  'readIndexReply',
  'snapshotRequest',
  'snapshotReply',
];
const EVIDENCE: ReadonlySet<EvidenceKind> = new Set<EvidenceKind>([
  'leader',
  'clocks',
  'members',
  'progress',
  'state',
  'traces',
]);

/** The bundled store: a Raft key-value store, in the simulator or in containers. */
export function raftKv(cluster: 'sim' | 'docker'): System {
  if (cluster === 'sim') return flawedStore({});
  return { ...storeIn(cluster), makeCluster: (config) => storeCluster(withSettings(config)) };
}

/** The bundled store in the simulator, with seeded bugs or bad disks. */
export function flawedStore(flaws: SimFlaws): System {
  return {
    ...storeIn('sim'),
    makeCluster: (config) => new SimCluster(withSettings(config), flaws),
    makeClusterInMemory: (config) => {
      const traces = new TraceMemory();
      return {
        cluster: new SimCluster({ ...withSettings(config), nodesFolder: traces }, flaws),
        checkTraces: (context) => checkTraces(traces.of(context.nodes), context),
      };
    },
  };
}

function storeIn(cluster: 'sim' | 'docker'): Omit<System, 'makeCluster'> {
  const timing = TIMING[cluster];
  return {
    name: 'raft-kv',
    cluster,
    abilities: new Set([...ABILITIES, ...MORE_ABILITIES[cluster]]),
    ...(cluster === 'sim' && {
      messageTypes: MESSAGE_TYPES,
      maxLatency: { networkMs: 15, diskMs: 20 },
    }),
    ...(cluster === 'docker' && { abilitiesOnRequest: new Set(['packet-loss'] as const) }),
    servesWithMajority: true,
    // `drawSettings` shortens its leases to fit the drift of each run.
    maxClockDriftPercent: 50,
    evidence: EVIDENCE,
    workloads: WORKLOADS,
    workloadsOnRequest: ['set-full', 'unordered-queue', 'no-lost-writes'],
    impossibleErrors: IMPOSSIBLE_ERRORS,
    electionTimeoutMs: timing.electionTimeoutMs,
    operationTimeoutMs: OPERATION_TIMEOUT_MS[cluster],
    chooseSettings: (chosen) => chooseSettings(chosen, timing, cluster),
    drawSettings: (chosen, random, clockDriftPpm) => {
      const drawn = {
        ...drawSettings(chosen, random, clockDriftPpm),
        ...(cluster === 'sim' && random.fork('bytes').chance(15) && { sendsBytes: true }),
      };
      return Object.fromEntries(Object.entries(drawn).filter(([name]) => !(name in chosen)));
    },
    plainSettings: cluster === 'sim' ? { ...PLAIN_SETTINGS, ...PLAIN_MACHINES } : PLAIN_SETTINGS,
    explainSettings: (settings, clockDriftPpm) =>
      explainSettings(settings as StoreSettings, clockDriftPpm),
    version: nodeImageName,
    checkTraces: (folder, context) => checkTraces(tracesIn(folder, context.nodes), context),
  };
}

/**
 * `config.settings` is what `chooseSettings` returned, although the contract only knows it as JSON.
 */
function withSettings<T extends Pick<ClusterConfig, 'settings'>>(
  config: T,
): T & Pick<StoreClusterConfig, 'settings'> {
  return { ...config, settings: config.settings as StoreSettings };
}
