import { checkCount } from '../../base/count.ts';
import { fillInSecrets } from '../../base/secrets/command.ts';
import type { System } from '../../contract/system.ts';
import {
  deriveProgramName,
  ELECTION_TIMEOUT_MS,
  MAX_NODE_COUNT,
  NODE_COUNT,
  readProgramDefinition,
} from './program-definition.ts';
import { programSystem } from './program-system.ts';

export { checkProgram } from './check-program.ts';
export { initProgram, readProgramWords } from './program-definition.ts';
export { ELECTION_TIMEOUT_MS, readProgramDefinition };

/**
 * A program that a user named on the command line.
 *
 * @param named the command that starts one node. It may refer to secrets, as `${env:NAME}`
 * @throws UsageError if its nodes do not start, or do not speak the protocol
 */
export async function loadProgram(
  named: string,
  nodes?: number,
  workload?: string,
  latencyMs?: number,
): Promise<System> {
  const command = fillInSecrets(named);
  const folder = process.cwd();
  const nodeCount = checkCount('--nodes', nodes ?? NODE_COUNT, 1, MAX_NODE_COUNT);
  const definition = {
    command,
    folder,
    nodeCount,
    isNodeCountFree: nodes === undefined,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
  };
  return await programSystem(
    { ...definition, name: deriveProgramName(named, folder), settings: {}, latencyMs },
    workload,
  );
}

/**
 * A program that a `splitbrain.yaml` describes.
 *
 * @throws UsageError if the file has a mistake, or the nodes do not start or do not speak the
 *   protocol
 */
export async function loadProgramFrom(file: string, chosen?: string): Promise<System> {
  const { workload = chosen, ...definition } = readProgramDefinition(file);
  return await programSystem(definition, workload);
}
