import { randomUUID } from 'node:crypto';
import { createTransaction } from '../../../../workloads/transactions/transactions.ts';
import { NOT_SUPPORTED } from '../../../../workloads/workload.ts';
import { explainErrors } from '../../../base/diagnosis.ts';
import { messageOf, UsageError } from '../../../base/errors.ts';
import type { ConnectOptions, UserClient } from '../client/user-client.ts';
import type { QueueGuarantee } from '../definition.ts';
import { ANSWER_CHECKS } from './check-answers.ts';
import { ERROR_CHECKS } from './check-errors.ts';
import { QUEUE_CHECKS, REDELIVERY_CHECK } from './check-queues.ts';
import { TRANSACTION_CHECKS } from './check-transactions.ts';
import { type ClientCheck, Trial, type TrialConnection, type TrialTimeouts } from './trial.ts';

/** A run keeps the connection of a driver. One that stays broken would look like an outage. */
const RECOVERY_CHECK: ClientCheck = {
  name: 'the driver works again after its connections broke',
  async run(trial) {
    const { type, error } = await trial.recover();
    if (type === 'ok') return null;
    return `operations still failed: ${error}. What connectCluster returns is kept after an error, so it has to connect again by itself. If it cannot, export connect instead.`;
  },
};

/** The result of one check of a client. */
export interface ClientFinding {
  readonly name: string;
  /** The problem and its fix; null if the check passed. */
  readonly problem: string | null;
  /** Whether the problem may come from the store, so that the client may be correct. */
  readonly isWarning?: boolean;
  /** What else the user should know if the check passed. */
  readonly detail?: string;
}

/** A finding that may rest on the client using the connections that it was given. */
export interface TrialFinding extends ClientFinding {
  /** Whether the check failed while these connections were disturbed. */
  readonly needsOwnLinks?: boolean;
}

/**
 * Looks for mistakes in a client that would make a correct store look broken. It disturbs only its
 * own connections.
 *
 * @param targets all nodes of a running store, one by one or together
 * @param transacts whether to check `transact` instead of the other operations
 * @param queue what the client's queues promise, if these are to be checked instead
 * @param onFinding called when a check ends
 */
export async function checkClient(
  client: UserClient,
  targets: readonly TrialConnection[],
  patience: TrialTimeouts,
  transacts = false,
  queue?: QueueGuarantee,
  onFinding?: (finding: TrialFinding) => void,
): Promise<readonly TrialFinding[]> {
  const found = await findWritable(client, targets, patience, transacts, queue !== undefined);
  if (!('trial' in found)) return [{ name: 'a node accepts writes', problem: found.problem }];
  const { trial } = found;
  const findings: TrialFinding[] = [];
  try {
    const hasCas =
      !transacts &&
      queue === undefined &&
      (await trial.cas(randomUUID(), 1, 2).then(
        ({ error }) => error !== NOT_SUPPORTED,
        () => true,
      ));
    const checks = [
      ...chooseChecks(transacts, queue),
      ...(targets.some((target) => 'nodes' in target) ? [RECOVERY_CHECK] : []),
    ];
    for (const { name, needsCas, isWarning, run } of checks) {
      if (needsCas && !hasCas) continue;
      const { disturbances } = trial;
      const problem = await run(trial, randomUUID()).catch(contractProblem);
      const needsOwnLinks = problem !== null && trial.disturbances > disturbances;
      const finding = {
        name,
        problem,
        ...(isWarning && { isWarning }),
        ...(needsOwnLinks && { needsOwnLinks }),
      };
      findings.push(finding);
      onFinding?.(finding);
      // Without answers, the other checks would all fail.
      if (problem !== null && findings.length === 1) break;
    }
  } finally {
    trial.close();
  }
  return findings;
}

function chooseChecks(
  transacts: boolean,
  queue: QueueGuarantee | undefined,
): readonly ClientCheck[] {
  if (queue === 'total-queue') return [...QUEUE_CHECKS, REDELIVERY_CHECK];
  if (queue !== undefined) return QUEUE_CHECKS;
  return transacts ? TRANSACTION_CHECKS : [...ANSWER_CHECKS, ...ERROR_CHECKS];
}

/**
 * Checks that each node answers a read, or refuses it with a definite error. At the end of a run,
 * any other error means that the node may have lost its data, so the run is inconclusive.
 */
export async function checkRefusals(
  client: UserClient,
  nodes: readonly ConnectOptions[],
  patience: TrialTimeouts,
  transacts: boolean,
  hasQueues = false,
): Promise<ClientFinding> {
  const key = randomUUID();
  const f = hasQueues ? 'drain' : 'read';
  const single = { f, key, value: null, ...(hasQueues && { isForQueue: true as const }) };
  const read = transacts ? createTransaction(['r', key, null]) : single;
  const errors = await Promise.all(
    nodes.map(async (node) => {
      const trial = await Trial.on(client, node, patience);
      try {
        const { type, error = '', isRefused } = await trial.invoke(read);
        return type === 'ok' || isRefused ? [] : [[node.name, error] as const];
      } catch (error) {
        return [[node.name, contractProblem(error)] as const];
      } finally {
        trial.close();
      }
    }),
  );
  const failed = new Map(errors.flat());
  const problem =
    failed.size === 0
      ? null
      : `a ${f} failed, so runs ${hasQueues ? 'that lose a value ' : ''}will be inconclusive. ${explainErrors(failed, [], 'read')}`;
  return { name: `each node answers a ${f}, or refuses it`, problem, isWarning: true };
}

/** Finds a node that accepts writes. In many stores, followers refuse them. */
async function findWritable(
  client: UserClient,
  targets: readonly TrialConnection[],
  patience: TrialTimeouts,
  transacts: boolean,
  enqueues: boolean,
): Promise<{ readonly trial: Trial } | { readonly problem: string }> {
  const refusals: string[] = [];
  for (const target of targets) {
    const trial = await Trial.on(client, target, patience);
    const write = await trial.begin(transacts, enqueues).catch((error) => {
      return { type: 'fail', error: contractProblem(error) };
    });
    if (write.type === 'ok') return { trial };
    trial.close();
    refusals.push(`${'nodes' in target ? 'connectCluster' : target.name}: ${write.error}`);
  }
  return { problem: `no node accepted a write. ${refusals.join('; ')}` };
}

/** Returns the message if the client violated its contract. Rethrows all other errors. */
function contractProblem(error: unknown): string {
  if (error instanceof UsageError) return messageOf(error);
  throw error;
}
