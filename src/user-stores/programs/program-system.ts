import { DEFAULT_CONSISTENCY } from '../../../checker/other-criteria/transactions/consistency.ts';
import { txnRwRegister } from '../../../workloads/maelstrom/txn-rw-register.ts';
import { hasTransactions } from '../../../workloads/transactions/transactions.ts';
import { splitWords } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { wantsNodeFiles } from '../../base/node-files.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { NodeActivity } from '../../contract/node-activity.ts';
import type {
  Ability,
  ClusterConfig,
  EvidenceKind,
  Latency,
  System,
} from '../../contract/system.ts';
import { checkObserved } from '../../invariants/check-traces.ts';
import { readObservedEvents } from '../../invariants/observed-events.ts';
import { toEnvironment } from '../../runtimes/containers/project/environment.ts';
import { describeProgram } from '../../systems/version/describe-code.ts';
import { chooseSettings } from '../common/settings.ts';
import { ProgramCluster } from './cluster/program-cluster.ts';
import { describeRaft, isRecognised, makeRoster, RaftProbe } from './cluster/raft-probe.ts';
import { type ProbedRaft, RaftWatch } from './cluster/raft-watch.ts';
import { usesKeys } from './maelstrom/operations.ts';
import { isWebAssembly, listNodeNames, type ProgramDefinition } from './program-definition.ts';
import { type MakeRuntime, prepareRuntime, runsInSimulator } from './runtimes.ts';
import { type ReplayHooks, ScriptDebugger } from './source/script-debugger.ts';

const OPERATION_TIMEOUT_MS = 1000;
/** The workloads that need only a key-value store. */
const KEY_WORKLOADS = [
  'register',
  'lin-kv',
  'counter',
  'lock',
  'set-full',
  'unordered-queue',
  'no-lost-writes',
];

const LINKS: readonly Ability[] = ['block', 'slow', 'hold', 'hold-type', 'lossy'];
const EVERYWHERE: readonly Ability[] = [...LINKS, 'crash', 'pause', 'ambush'];
const PROCESSES: readonly Ability[] = [...EVERYWHERE, 'restart'];
/** After these, a correct node needs what it had on its disk. */
const NEED_DISK: readonly Ability[] = ['crash', 'restart', 'power-cut', 'disk', 'ambush'];
const SIMULATOR: readonly Ability[] = [
  ...EVERYWHERE,
  'power-cut',
  'disk',
  'damage',
  'skew-wall',
  'skew-rate',
];

const IN_MEMORY =
  'In a trial run, the nodes wrote nothing to their disks, so no fault stops them unless they write later. To kill them anyway, add --faults crash,partition';

const NO_MESSAGES =
  'in a trial, the nodes exchanged no messages through splitbrain. If they have sockets of their own, see docs/simulate-javascript.md#a-store-with-its-own-transport';

/** What the nodes of a program can do. */
interface Capabilities {
  /** Whether they say who leads. */
  readonly tellsLeader: boolean;
  /** Whether they hand leadership to a node that is asked to lead. */
  readonly transfersLeadership: boolean;
  /** Whether they may send each other messages, and whether they were seen to. */
  readonly usesLinks: boolean;
  readonly hasLinkTraffic?: boolean;
  /** Whether they write to their disks. */
  readonly hasDisk: boolean;
  /** Null or missing if Raft's rules must not be checked. */
  readonly raft?: ProbedRaft | null;
  /** The files of one node. */
  readonly files?: readonly string[];
  /** Of the messages that they have sent each other. */
  readonly messageTypes?: readonly string[];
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
  const { operationTimeoutMs = OPERATION_TIMEOUT_MS, logFindings, warnings } = definition;
  const isSimulated = runsInSimulator(definition);
  if (isSimulated && logFindings !== undefined) {
    throw new UsageError(
      "logFindings: the simulator does not scan logs. Let the node throw an error instead, or run it as a process, as in 'node: node server.js'.",
    );
  }
  const makeRuntime = await prepareRuntime(definition);
  const isKeyValue = usesKeys(workload);
  const capabilities = await probeCapabilities(
    definition,
    makeRuntime,
    isKeyValue ? 'register' : workload,
  );
  const failoverMs = isRecognised(capabilities.raft) ? capabilities.raft.failoverMs : null;
  const raft = capabilities.raft && describeRaft(capabilities.raft);
  const servesWithMajority = definition.servesWithMajority ?? assumeQuorum(capabilities);
  // The other workloads are exercises, whose figures depend on the nodes and the latency.
  const isVaried = isSimulated && isKeyValue;
  const createCluster = (config: Omit<ClusterConfig, 'nodesFolder'>, nodesFolder: string | null) =>
    makeCluster(definition, makeRuntime, { ...config, nodesFolder }, capabilities);
  const describeFaults = (known: Capabilities) => ({
    ...listProgramCapabilities(isSimulated, known),
    ...(known.hasDisk ? { durableFiles: known.files ?? [] } : { remarks: [IN_MEMORY] }),
    ...((isKeyValue || hasTransactions(workload)) &&
      nodeCount > 1 && { untested: listUntested(known) }),
  });
  return {
    name,
    cluster: isSimulated ? 'sim' : 'processes',
    ...describeFaults(capabilities),
    reviseFaults: (activity) => {
      const late = findLateActivity(capabilities, activity, nodeCount);
      return (
        late && { remarks: [], ...describeFaults(late.capabilities), lateActivity: late.activity }
      );
    },
    ...(raft && { raft }),
    ...(definition.raftNames?.strict && { isRaftStrict: true }),
    // As processes, the time differs from one start to the next, and so would the faults of a seed.
    ...(isSimulated && failoverMs !== null && { failoverMs }),
    ...(isSimulated && { messageTypes: weighMessageTypes(capabilities) }),
    ...(isVaried && definition.isNodeCountFree && { nameNodes: listNodeNames }),
    ...(isVaried && { maxLatency: findMaxLatency(definition, failoverMs ?? electionTimeoutMs) }),
    ...(servesWithMajority !== undefined && { servesWithMajority }),
    snapshotWrites: definition.snapshotWrites,
    maxClockDriftPercent: definition.maxClockDriftPercent,
    nodeCount,
    nodeNames: listNodeNames(nodeCount),
    ...describeWorkloads(definition, workload),
    electionTimeoutMs,
    operationTimeoutMs,
    ...(logFindings && { logFindings }),
    ...(warnings && { warnings }),
    chooseSettings: (chosen) => chooseSettings(definition, chosen),
    version: () => describeProgram(splitWords(command), folder, isSimulated),
    makeCluster: (config) => createCluster(config, config.nodesFolder).cluster,
    checkTraces: (nodesFolder, context) => checkObserved(readObservedEvents(nodesFolder), context),
    ...(isSimulated && {
      makeClusterInMemory: (config) => {
        const { cluster, watch } = createCluster(config, null);
        return {
          cluster,
          checkTraces: (context) => checkObserved(watch?.lines ?? [], context),
        };
      },
    }),
    ...(isSimulated &&
      !isWebAssembly(command) && {
        sourceDebugger: new ScriptDebugger((config, hooks) => {
          const traced = { ...config, ...hooks, nodesFolder: null };
          const { cluster, watch } = makeCluster(definition, makeRuntime, traced, capabilities);
          return { cluster, lines: watch?.lines ?? [] };
        }, operationTimeoutMs),
      }),
  };
}

/** The part of an activity that the trial missed, and the capabilities with it. Null if none. */
function findLateActivity(
  known: Capabilities,
  { files, hasMessages }: NodeActivity,
  nodeCount: number,
): { readonly activity: NodeActivity; readonly capabilities: Capabilities } | null {
  const written = files && !known.hasDisk && { files };
  const sent = hasMessages && !known.usesLinks && nodeCount > 1 && { hasMessages };
  if (!written && !sent) return null;
  return {
    activity: { ...written, ...sent },
    capabilities: {
      ...known,
      ...(written && { ...written, hasDisk: true }),
      ...(sent && { usesLinks: true, hasLinkTraffic: true }),
    },
  };
}

function describeWorkloads(
  definition: ProgramDefinition,
  workload: string,
): Pick<System, 'workloads' | 'workloadsOnRequest' | 'consistency'> {
  const isKeyValue = usesKeys(workload);
  return {
    workloads: isKeyValue && workload !== 'no-lost-writes' ? ['register'] : [workload],
    ...(isKeyValue && { workloadsOnRequest: KEY_WORKLOADS, consistency: definition.consistency }),
    ...(hasTransactions(workload) && {
      consistency: definition.consistency ?? DEFAULT_CONSISTENCY,
    }),
    // The exercises of Gossip Glomers begin with this level.
    ...(workload === txnRwRegister.name && {
      consistency: definition.consistency ?? 'read-uncommitted',
    }),
  };
}

/** Any majority of a Raft must serve. A program that shows no leader may depend on one node. */
function assumeQuorum({ raft, tellsLeader }: Capabilities): boolean | undefined {
  if (isRecognised(raft)) return true;
  return tellsLeader ? undefined : false;
}

/** A program that looks like a Raft has a line of its own about its rules. */
function listUntested({ hasLinkTraffic, raft }: Capabilities): Readonly<Record<string, string>> {
  if (!hasLinkTraffic) return { 'network faults': NO_MESSAGES, "Raft's rules": NO_MESSAGES };
  const isOther = raft !== null && raft !== undefined && describeRaft(raft) === null;
  return isOther ? { "Raft's rules": 'its messages do not look like Raft messages' } : {};
}

/** So low that elections succeed, and that a program can sync each entry by itself. */
function findMaxLatency({ latencyMs }: ProgramDefinition, failoverMs: number): Latency {
  const networkMs = Math.floor(Math.min(failoverMs, 400) / 20);
  return { networkMs: latencyMs === undefined ? networkMs : 0, diskMs: Math.floor(networkMs / 4) };
}

/**
 * The types of message that the seed may hold. Like `lossy`, that changes the order of messages, so
 * only a Raft has any. Those of elections count three times, because other faults rarely delay
 * them.
 */
function weighMessageTypes({ raft, messageTypes = [] }: Capabilities): readonly string[] {
  if (!isRecognised(raft)) return [];
  const words =
    raft.dialect && `${raft.dialect.vote.kind} ${raft.dialect.grant.form.kind}`.split(' ');
  return messageTypes.flatMap((type) => (words?.includes(type) ? [type, type, type] : type));
}

function makeCluster(
  definition: ProgramDefinition,
  makeRuntime: MakeRuntime,
  config: Omit<ClusterConfig, 'nodesFolder'> &
    Partial<ReplayHooks> & { readonly nodesFolder: string | null },
  { tellsLeader, raft = null }: Capabilities,
): { readonly cluster: ProgramCluster; readonly watch: RaftWatch | null } {
  const { seed, nodes, workload = 'register', settings, nodesFolder, latency, listener } = config;
  const environment = toEnvironment(chooseSettings(definition, settings));
  const runtime = makeRuntime({
    seed,
    syncLatencyMs: latency?.diskMs,
    environment,
    dataFolder: wantsNodeFiles() ? nodesFolder : null,
    adaptProgram: config.adaptProgram,
  });
  const { electionTimeoutMs, allowedExits } = definition;
  const shared = {
    seed,
    nodes,
    workload,
    nodesFolder,
    tellsLeader,
    electionTimeoutMs,
    allowedExits,
  };
  // The cluster's clock never goes back, unlike the time of day.
  const epochNs = Math.round(runtime.timeMs() * NS_PER_MS - runtime.clock.nowNs());
  const nowNs = () => epochNs + runtime.clock.nowNs();
  const watch = isRecognised(raft)
    ? new RaftWatch(raft, nodesFolder, makeRoster(nodes.length), nowNs, electionTimeoutMs)
    : null;
  return {
    cluster: new ProgramCluster(
      { ...shared, latencyMs: definition.latencyMs ?? latency?.networkMs, watch, listener },
      runtime,
    ),
    watch,
  };
}

/**
 * Starts a cluster and watches its nodes until the first write, to learn what they can do.
 *
 * @throws UsageError if they do not start, or do not speak the protocol
 */
async function probeCapabilities(
  definition: ProgramDefinition,
  makeRuntime: MakeRuntime,
  workload: string,
): Promise<Capabilities> {
  const { electionTimeoutMs, allowedExits } = definition;
  const nodes = Array.from({ length: definition.nodeCount }, (_, i) => i + 1);
  const environment = toEnvironment(chooseSettings(definition, {}));
  const runtime = makeRuntime({ environment, dataFolder: null });
  const config = { seed: 1, nodes, workload, nodesFolder: null, tellsLeader: false };
  const { raftNames = {} } = definition;
  const watch = raftNames && new RaftProbe(raftNames, nodes.length);
  const cluster = new ProgramCluster(
    { ...config, electionTimeoutMs, allowedExits, watch },
    runtime,
  );
  try {
    await cluster.start();
    const usesLinks = await cluster.usesLinks();
    const { files } = cluster;
    const hasDisk = files.length > 0;
    const raft = (await watch?.recognise(cluster, electionTimeoutMs)) ?? null;
    // This comes last, because some programs end when they get a message that they do not know.
    const tellsLeader = await cluster.canTellLeader();
    const transfersLeadership = tellsLeader && (await cluster.canTransferLeadership());
    const { messageTypes, hasLinkTraffic } = cluster;
    return {
      usesLinks,
      hasLinkTraffic,
      hasDisk,
      files,
      tellsLeader,
      transfersLeadership,
      raft,
      messageTypes,
    };
  } finally {
    await cluster.stop();
  }
}

/** What can be done to such nodes, and what they report. */
export function listProgramCapabilities(
  isSimulated: boolean,
  { tellsLeader, transfersLeadership, usesLinks, hasDisk, raft }: Capabilities,
): Required<Pick<System, 'abilities' | 'evidence' | 'abilitiesOnRequest'>> {
  const evidence: EvidenceKind[] = [];
  if (tellsLeader || raft?.leaderSource) evidence.push('leader');
  if (isSimulated) evidence.push('clocks');
  if (isRecognised(raft)) evidence.push('raft');
  if (raft?.dialect) evidence.push('snapshots');
  return {
    abilities: new Set([
      ...(isSimulated ? SIMULATOR : PROCESSES),
      ...(transfersLeadership ? (['transfer'] as const) : []),
    ]),
    evidence: new Set(evidence),
    abilitiesOnRequest: new Set([
      ...(usesLinks ? [] : LINKS),
      // Raft must cope with messages that are repeated or out of order (§5.1). Others need not.
      ...(isRecognised(raft) && isSimulated ? [] : (['lossy'] as const)),
      ...(hasDisk ? [] : NEED_DISK),
    ]),
  };
}
