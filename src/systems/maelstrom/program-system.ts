import { DEFAULT_CONSISTENCY } from '../../../checker/transactions/consistency.ts';
import { hasTransactions } from '../../../workloads/transactions/transactions.ts';
import { toEnvironment } from '../../containers/project/environment.ts';
import type { Ability, ClusterConfig, Evidence, System } from '../../contract/system.ts';
import { chooseSettings } from '../compose/settings.ts';
import { findOffer, type ProgramOffer } from './find-offer.ts';
import { usesKeys } from './operations.ts';
import { ProgramCluster } from './program-cluster.ts';
import { isWebAssembly, nodeNamesOf, type ProgramDefinition } from './program-definition.ts';
import { type MakeRuntime, prepareRuntime } from './runtimes.ts';
import { versionOf } from './version.ts';

const OPERATION_TIMEOUT_MS = 1000;
/** The workloads that need only a key-value store. */
const KEY_WORKLOADS = ['register', 'counter', 'lock'];

const LINKS: readonly Ability[] = ['block', 'slow', 'hold', 'lossy'];
const PROCESSES: readonly Ability[] = [...LINKS, 'crash', 'pause', 'ambush'];
/** After these, a correct node needs what it had on its disk. */
const NEED_DISK: readonly Ability[] = ['crash', 'power-cut', 'disk', 'ambush'];
const SIMULATOR: readonly Ability[] = [...PROCESSES, 'power-cut', 'disk', 'skew-wall', 'skew-rate'];

/** What can be done to such nodes, and what they report. */
export function offerOf(
  isSimulated: boolean,
  { tellsLeader, transfersLeadership, usesLinks, hasDisk }: ProgramOffer,
): Required<Pick<System, 'abilities' | 'evidence' | 'abilitiesOnRequest'>> {
  const evidence: Evidence[] = [];
  if (tellsLeader) evidence.push('leader');
  if (isSimulated) evidence.push('clocks');
  return {
    abilities: new Set([
      ...(isSimulated ? SIMULATOR : PROCESSES),
      ...(transfersLeadership ? (['transfer'] as const) : []),
    ]),
    evidence: new Set(evidence),
    abilitiesOnRequest: new Set([
      ...(usesLinks ? (['lossy'] as const) : LINKS),
      ...(hasDisk ? [] : NEED_DISK),
    ]),
  };
}

/**
 * A program that speaks Maelstrom's protocol, as a system. Starts its nodes once, to find out what
 * they can do.
 *
 * @param workload the only one that its nodes know, unless they are a key-value store
 * @throws UsageError if they do not start, or do not speak the protocol
 */
export async function programSystem(
  definition: ProgramDefinition,
  workload: string = 'register',
): Promise<System> {
  const { name, command, folder, nodeCount, electionTimeoutMs } = definition;
  const makeRuntime = await prepareRuntime(definition);
  const isKeyValue = usesKeys(workload);
  const offer = await findOffer(definition, makeRuntime, isKeyValue ? 'register' : workload);
  const isSimulated = isWebAssembly(command);
  const clusterOf = (config: Omit<ClusterConfig, 'nodesFolder'>, nodesFolder: string | null) =>
    makeCluster(definition, makeRuntime, { ...config, nodesFolder }, offer.tellsLeader);
  return {
    name,
    cluster: isSimulated ? 'sim' : 'processes',
    ...offerOf(isSimulated, offer),
    ...(offer.hasDisk ? {} : { remarks: [IN_MEMORY] }),
    nodeCount,
    nodeNames: nodeNamesOf(nodeCount),
    workloads: isKeyValue ? ['register'] : [workload],
    ...(isKeyValue ? { workloadsOnRequest: KEY_WORKLOADS } : {}),
    ...(hasTransactions(workload) && {
      consistency: definition.consistency ?? DEFAULT_CONSISTENCY,
    }),
    electionTimeoutMs,
    operationTimeoutMs: OPERATION_TIMEOUT_MS,
    chooseSettings: (chosen) => chooseSettings(definition, chosen),
    version: async () => versionOf(command, folder),
    makeCluster: (config) => clusterOf(config, config.nodesFolder),
    ...(isSimulated
      ? {
          makeClusterInMemory: (config) => ({
            cluster: clusterOf(config, null),
            checkTraces: () => NO_TRACES,
          }),
        }
      : {}),
  };
}

const NO_TRACES = { events: 0, unread: [], diskFailures: [], starts: {}, findings: [] };

const IN_MEMORY =
  'The nodes write nothing to their disks, so no fault stops them. To kill them anyway, add --faults crash,partition';

function makeCluster(
  definition: ProgramDefinition,
  makeRuntime: MakeRuntime,
  config: Omit<ClusterConfig, 'nodesFolder'> & { readonly nodesFolder: string | null },
  tellsLeader: boolean,
): ProgramCluster {
  const { seed, nodes, workload = 'register', settings, nodesFolder } = config;
  const environment = toEnvironment(chooseSettings(definition, settings));
  const runtime = makeRuntime({ seed: config.seed, environment, dataFolder: nodesFolder });
  const { electionTimeoutMs } = definition;
  const shared = { seed, nodes, workload, nodesFolder, tellsLeader, electionTimeoutMs };
  return new ProgramCluster(shared, runtime);
}
