import { hasTransactions, transactionOf } from '../../../workloads/transactions/transactions.ts';
import type { Scheduler } from '../../base/clock.ts';
import { waitForWrite } from '../wait-for-write.ts';
import type { Body } from './messages.ts';
import { ERROR_CODES, isError } from './messages.ts';
import { requestOf } from './operations.ts';
import type { ProgramNode } from './program-node.ts';

const REPLY_TIMEOUT_MS = 1000;
const POLL_MS = 50;
/** No workload uses it. */
const KEY = 'k0';

/**
 * Waits until a node accepts a write.
 *
 * @returns a sentence that says why none did; null if one did
 */
export async function waitForFirstWrite(
  programs: readonly ProgramNode[],
  workload: string,
  clock: Scheduler,
  electionTimeoutMs = 0,
): Promise<string | null> {
  const write = hasTransactions(workload)
    ? transactionOf(['append', KEY, 0])
    : { f: 'write', key: KEY, value: 0 };
  const request = requestOf(workload, write);
  return await waitForWrite({
    nodes: programs,
    clock,
    pollMs: POLL_MS,
    electionTimeoutMs,
    write: async (program) => {
      const reply = await program.ask(request, REPLY_TIMEOUT_MS);
      if (reply?.type === `${write.f}_ok`) return null;
      if (!program.machine.isUp) {
        return { reason: program.describe('ended after the first write'), isFinal: true };
      }
      if (reply !== null && isError(reply, ERROR_CODES.notSupported)) {
        const fix =
          'If your nodes are not a key-value store, name what they do, as in --workload broadcast.';
        return { reason: `${program.name} has no '${write.f}'. ${fix}`, isFinal: true };
      }
      return { reason: describeReply(reply) };
    },
    describeTimeout: (replies, timeoutMs) => {
      const exception = programs.map((program) => program.describeException()).find(Boolean);
      const reason = exception ?? programs[0]?.describeLog();
      return `no node accepted ${JSON.stringify(request)} within ${timeoutMs / 1000} s. ${replies}. ${reason}`;
    },
  });
}

function describeReply(reply: Body | null): string {
  if (reply === null) return 'no answer';
  const { code, text } = reply;
  return isError(reply)
    ? `error ${code}${text === undefined ? '' : `, ${text}`}`
    : JSON.stringify(reply);
}
