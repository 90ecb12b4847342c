import { hasTransactions, transactionOf } from '../../../workloads/transactions/transactions.ts';
import type { Scheduler } from '../../base/clock.ts';
import type { Body } from './messages.ts';
import { ERROR_CODES, isError } from './messages.ts';
import { requestOf } from './operations.ts';
import type { ProgramNode } from './program-node.ts';

const REPLY_TIMEOUT_MS = 1000;
/** Long, because some programs take their time to elect the first leader. */
const WRITE_TIMEOUT_MS = 20_000;
const WRITE_TIMEOUT_ELECTIONS = 4;
const POLL_MS = 50;
/** No workload uses it. */
const KEY = 'k0';

/**
 * Waits until a node accepts a write.
 *
 * @returns a sentence that says why none did; null if one did
 */
export async function waitForWrite(
  programs: readonly ProgramNode[],
  workload: string,
  clock: Scheduler,
  electionTimeoutMs = 0,
): Promise<string | null> {
  const write = hasTransactions(workload)
    ? transactionOf(['append', KEY, 0])
    : { f: 'write', key: KEY, value: 0 };
  const request = requestOf(workload, write);
  const timeoutMs = Math.max(WRITE_TIMEOUT_MS, WRITE_TIMEOUT_ELECTIONS * electionTimeoutMs);
  const untilNs = clock.nowNs() + timeoutMs * 1e6;
  const said = new Map<string, string>();
  while (clock.nowNs() < untilNs) {
    for (const program of programs) {
      const reply = await program.ask(request, REPLY_TIMEOUT_MS);
      if (reply?.type === `${write.f}_ok`) return null;
      if (!program.machine.isUp) return program.describe('ended after the first write');
      if (reply !== null && isError(reply, ERROR_CODES.notSupported)) {
        return (
          `${program.name} has no '${write.f}'. If your nodes are not a key-value store, name what they do, ` +
          'as in --workload broadcast.'
        );
      }
      said.set(program.name, describeReply(reply));
    }
    await clock.sleep(POLL_MS);
  }
  const replies = [...said].map(([name, reply]) => `${name}: ${reply}`).join('; ');
  const exception = programs.map((program) => program.describeException()).find(Boolean);
  const reason = exception ?? programs[0]?.describeLog();
  return `no node accepted ${JSON.stringify(request)} within ${timeoutMs / 1000} s. ${replies}. ${reason}`;
}

function describeReply(reply: Body | null): string {
  if (reply === null) return 'no answer';
  const { code, text } = reply;
  return isError(reply)
    ? `error ${code}${text === undefined ? '' : `, ${text}`}`
    : JSON.stringify(reply);
}
