import { randomUUID } from 'node:crypto';
import { NOT_SUPPORTED } from '../../../../workloads/workload.ts';
import { messageOf, UsageError } from '../../../base/errors.ts';
import type { ConnectOptions, UserClient } from '../client/user-client.ts';
import { ANSWER_CHECKS } from './check-answers.ts';
import { ERROR_CHECKS } from './check-errors.ts';
import { TRANSACTION_CHECKS } from './check-transactions.ts';
import { Trial } from './trial.ts';

const OPERATION_TIMEOUT_MS = 2000;

/** The result of one check of a client. */
export interface ClientFinding {
  readonly name: string;
  /** The problem and its fix; null if the check passed. */
  readonly problem: string | null;
  /** Whether the problem may come from the store, so that the client may be correct. */
  readonly isWarning?: boolean;
}

/**
 * Looks for mistakes in a client that would make a correct store look broken. It disturbs only its
 * own connections.
 *
 * @param nodes all nodes of a running store
 * @param timeoutMs how long one operation may take
 * @param transacts whether to check `transact` instead of the other operations
 */
export async function checkClient(
  client: UserClient,
  nodes: readonly ConnectOptions[],
  timeoutMs: number = OPERATION_TIMEOUT_MS,
  transacts = false,
): Promise<readonly ClientFinding[]> {
  const found = await findWritable(client, nodes, timeoutMs, transacts);
  if (!('trial' in found)) return [{ name: 'a node accepts writes', problem: found.problem }];
  const { trial } = found;
  const findings: ClientFinding[] = [];
  try {
    const hasCas =
      !transacts &&
      (await trial.cas(randomUUID(), 1, 2).then(
        ({ error }) => error !== NOT_SUPPORTED,
        () => true,
      ));
    for (const { name, needsCas, run } of transacts
      ? TRANSACTION_CHECKS
      : [...ANSWER_CHECKS, ...ERROR_CHECKS]) {
      if (needsCas && !hasCas) continue;
      const problem = await run(trial, randomUUID()).catch(contractProblem);
      findings.push({ name, problem });
      // Without answers, the other checks would all fail.
      if (problem !== null && findings.length === 1) break;
    }
  } finally {
    trial.close();
  }
  return findings;
}

/** Finds a node that accepts writes. In many stores, followers refuse them. */
async function findWritable(
  client: UserClient,
  nodes: readonly ConnectOptions[],
  timeoutMs: number,
  transacts: boolean,
): Promise<{ readonly trial: Trial } | { readonly problem: string }> {
  const refusals: string[] = [];
  for (const node of nodes) {
    const trial = await Trial.on(client, node, timeoutMs);
    const write = await trial.begin(transacts).catch((error) => {
      return { type: 'fail', error: contractProblem(error) };
    });
    if (write.type === 'ok') return { trial };
    trial.close();
    refusals.push(`${node.name}: ${write.error}`);
  }
  return { problem: `no node accepted a write. ${refusals.join('; ')}` };
}

/** Returns the message if the client violated its contract. Rethrows all other errors. */
function contractProblem(error: unknown): string {
  if (error instanceof UsageError) return messageOf(error);
  throw error;
}
