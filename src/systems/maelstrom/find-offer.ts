import { toEnvironment } from '../../containers/project/environment.ts';
import { chooseSettings } from '../compose/settings.ts';
import { ProgramCluster } from './program-cluster.ts';
import type { ProgramDefinition } from './program-definition.ts';
import type { MakeRuntime } from './runtimes.ts';

/** What the nodes of a program can do. */
export interface ProgramOffer {
  /** Whether they say who leads. */
  readonly tellsLeader: boolean;
  /** Whether they hand leadership to a node that is asked to lead. */
  readonly transfersLeadership: boolean;
  /** Whether they send each other messages. */
  readonly usesLinks: boolean;
  /** Whether they write to their disks. */
  readonly hasDisk: boolean;
}

/**
 * Starts a cluster, and looks what its nodes do until the first write.
 *
 * @throws UsageError if they do not start, or do not speak the protocol
 */
export async function findOffer(
  definition: ProgramDefinition,
  makeRuntime: MakeRuntime,
  workload: string,
): Promise<ProgramOffer> {
  const { electionTimeoutMs } = definition;
  const nodes = Array.from({ length: definition.nodeCount }, (_, i) => i + 1);
  const environment = toEnvironment(chooseSettings(definition, {}));
  const runtime = makeRuntime({ environment, dataFolder: null });
  const config = { seed: 1, nodes, workload, nodesFolder: null, tellsLeader: false };
  const cluster = new ProgramCluster({ ...config, electionTimeoutMs }, runtime);
  try {
    await cluster.start();
    const usesLinks = await cluster.usesLinks();
    const { hasWritten: hasDisk } = cluster;
    // This comes last, because some programs end when they get a message that they do not know.
    const tellsLeader = await cluster.canTellLeader();
    const transfersLeadership = tellsLeader && (await cluster.canTransferLeadership());
    return { usesLinks, hasDisk, tellsLeader, transfersLeadership };
  } finally {
    await cluster.stop();
  }
}
