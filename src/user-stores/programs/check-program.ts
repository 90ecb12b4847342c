import { isDeepStrictEqual } from 'node:util';
import { createTransaction } from '../../../workloads/transactions/transactions.ts';
import type { Completion, Invocation, Session } from '../../../workloads/workload.ts';
import { messageOf, UsageError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import type { Cluster, Settings } from '../../contract/system.ts';
import { toEnvironment } from '../../runtimes/containers/project/environment.ts';
import type { ClientFinding } from '../common/check-client/check-client.ts';
import { chooseSettings } from '../common/settings.ts';
import { ProgramCluster } from './cluster/program-cluster.ts';
import { RaftProbe } from './cluster/raft-probe.ts';
import type { ProbedRaft } from './cluster/raft-watch.ts';
import { usesKeys, usesLists } from './maelstrom/operations.ts';
import type { ProgramDefinition } from './program-definition.ts';
import { prepareRuntime } from './runtimes.ts';

const KEY = 'k0';
const TIMEOUT_MS = 2000;
const MAX_ATTEMPTS = 20;

/** One operation that `doctor` tries on a program. */
interface Check {
  readonly name: string;
  readonly operation: Invocation;
  /** How the operation must end. */
  readonly expected: Partial<Completion>;
}

const CHECKS: readonly Check[] = [
  {
    name: 'a node accepts a write',
    operation: { f: 'write', key: KEY, value: 1 },
    expected: { type: 'ok' },
  },
  {
    name: 'a read returns what was written',
    operation: { f: 'read', key: KEY, value: null },
    expected: { type: 'ok', value: 1 },
  },
  {
    name: 'a cas with the wrong expected value fails with error 22',
    operation: { f: 'cas', key: KEY, value: [7, 8] },
    expected: { type: 'fail', error: 'mismatch' },
  },
  {
    name: 'a cas with the right expected value succeeds',
    operation: { f: 'cas', key: KEY, value: [1, 2] },
    expected: { type: 'ok' },
  },
];

const TRANSACTION_CHECKS: readonly Check[] = [
  {
    name: 'a transaction reads a missing key as empty, and then its own append',
    operation: createTransaction(['r', 'k1', null], ['append', 'k1', 1], ['r', 'k1', null]),
    expected: {
      type: 'ok',
      value: [
        ['r', 'k1', []],
        ['append', 'k1', 1],
        ['r', 'k1', [1]],
      ],
    },
  },
];

/**
 * Starts the nodes of a program, and looks whether they do what the protocol says.
 *
 * @param onCluster called with the cluster before it starts. At the end, the cluster is always
 *   stopped
 * @param onFinding as in `StoreCheck`
 */
export async function checkProgram(
  definition: ProgramDefinition & { readonly workload?: string },
  chosen: Settings,
  onCluster: (cluster: Cluster) => void,
  onFinding?: (finding: ClientFinding) => void,
): Promise<readonly ClientFinding[]> {
  const { nodeCount, workload = 'register', raftNames = {}, electionTimeoutMs } = definition;
  const environment = toEnvironment(chooseSettings(definition, chosen));
  const runtime = (await prepareRuntime(definition))({ environment, dataFolder: null });
  const nodes = Array.from({ length: nodeCount }, (_, i) => i + 1);
  const config = { seed: 1, nodes, workload, nodesFolder: null, tellsLeader: false };
  const watch = raftNames && new RaftProbe(raftNames, nodeCount);
  const cluster = new ProgramCluster({ ...config, watch }, runtime);
  onCluster(cluster);
  const started = { name: `${nodeCount} nodes start` };
  try {
    await cluster.start();
    onFinding?.({ ...started, problem: null });
    const options = { home: 1, timeoutMs: TIMEOUT_MS, random: new Random(1) };
    const checks = usesKeys(workload) ? CHECKS : usesLists(workload) ? TRANSACTION_CHECKS : [];
    return [
      { ...started, problem: null },
      ...(await checkAnswers(cluster, cluster.session(0, options), checks, onFinding)),
      diskFinding(cluster),
      await leaderFinding(cluster, await watch?.recognise(cluster, electionTimeoutMs)),
    ];
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return [{ ...started, problem: messageOf(error) }];
  } finally {
    await cluster.stop();
  }
}

async function checkAnswers(
  cluster: ProgramCluster,
  session: Session,
  checks: readonly Check[],
  onFinding?: (finding: ClientFinding) => void,
): Promise<readonly ClientFinding[]> {
  const findings: ClientFinding[] = [];
  for (const { name, operation, expected } of checks) {
    const { node = 1, ...end } = await invoke(session, operation);
    const isRight = Object.entries(expected).every(([field, value]) =>
      isDeepStrictEqual(end[field as keyof typeof end], value),
    );
    const problem = isRight ? null : `${cluster.nameOf(node)} answered ${JSON.stringify(end)}`;
    findings.push({ name, problem });
    onFinding?.({ name, problem });
  }
  return findings;
}

/** A node may refuse because it does not lead. Then the session asks the next one. */
async function invoke(session: Session, operation: Invocation): Promise<Completion> {
  for (let attempt = 1; ; attempt++) {
    const completion = await session.invoke(operation);
    if (completion.isRefused !== true || attempt === MAX_ATTEMPTS) return completion;
  }
}

function diskFinding({ files }: ProgramCluster): ClientFinding {
  const fix =
    'no node has written to the folder in SPLITBRAIN_DATA, so runs kill nodes only if you name the fault';
  return { name: 'nodes keep their data', problem: files.length > 0 ? null : fix, isWarning: true };
}

async function leaderFinding(cluster: ProgramCluster, raft?: ProbedRaft): Promise<ClientFinding> {
  const fix =
    'n1 did not answer {"type":"leads"} with {"type":"leads_ok","value":true} or false, so faults are not aimed at the leader';
  const problem = raft?.leaderSource || (await cluster.canTellLeader()) ? null : fix;
  return { name: 'nodes report whether they are the leader', problem, isWarning: true };
}
