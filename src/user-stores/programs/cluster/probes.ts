import { createTransaction } from '../../../../workloads/transactions/transactions.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import type { Scheduler } from '../../../base/clock.ts';
import { PROBE_TRIES } from '../../../base/retry-probe.ts';
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';
import { ERROR_CODES, isError, type MessageBody } from '../../common/maelstrom-messages.ts';
import { waitForWrite } from '../../common/wait-for-write.ts';
import { toRequest, usesLists } from '../maelstrom/operations.ts';
import type { Router } from '../maelstrom/router.ts';
import type { ProgramNode } from './program-node.ts';

const REPLY_TIMEOUT_MS = 1000;
const POLL_MS = 50;
/** No workload uses it. */
const KEY = 'k0';

/** A write that no workload sees, and its message. */
export function makeProbeWrite(workload: string): { write: Invocation; request: MessageBody } {
  const write = usesLists(workload)
    ? createTransaction(['append', KEY, 0])
    : { f: 'write', key: KEY, value: 0 };
  return { write, request: toRequest(workload, write) };
}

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
  const { write, request } = makeProbeWrite(workload);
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
      return { reason: maskKnownSecrets(describeReply(reply)) };
    },
    describeTimeout: (replies, timeoutMs) => {
      const exception = programs.map((program) => program.describeException()).find(Boolean);
      const reason = exception ?? describeSilence(programs);
      return `no node accepted ${JSON.stringify(request)} within ${timeoutMs / 1000} s. ${replies}. ${reason}`;
    },
  });
}

function describeSilence(programs: readonly ProgramNode[]): string | undefined {
  for (const program of programs) {
    const cause = program.explainSilence();
    if (cause !== null) return program.describe(cause);
  }
  return programs[0]?.describeLog();
}

function describeReply(reply: MessageBody | null): string {
  if (reply === null) return 'no answer';
  const { code, text } = reply;
  return isError(reply)
    ? `error ${code}${text === undefined ? '' : `, ${text}`}`
    : JSON.stringify(reply);
}

/**
 * Asks a node whether it knows an optional message. Null if it never answers: the protocol lets it
 * ignore the message.
 */
export async function askRepeatedly(
  program: ProgramNode | undefined,
  request: MessageBody,
): Promise<MessageBody | null> {
  for (let tries = 0; tries < PROBE_TRIES && program?.machine.isUp; tries++) {
    const reply = await program.ask(request, REPLY_TIMEOUT_MS);
    if (reply !== null) return reply;
  }
  return null;
}

const ADD: Invocation = { f: 'add', value: 1 };
const READ: Invocation = { f: 'read', value: null };

/**
 * Operations for which nodes may need each other. A key-value store has accepted a write before.
 */
const TRIALS: Readonly<Record<string, readonly Invocation[]>> = {
  echo: [{ f: 'echo', value: 'hello' }],
  'unique-ids': [{ f: 'generate', value: null }],
  'g-counter': [ADD, READ],
  'pn-counter': [ADD, READ],
  'g-set': [ADD, READ],
  'txn-rw-register': [createTransaction(['w', KEY, 1])],
  // No workload uses the key 0.
  kafka: [
    { f: 'send', value: [['send', '0', 0]] },
    { f: 'poll', value: [['poll', { 0: 0 }]] },
  ],
};
const ANSWERED_ALONE: readonly string[] = ['echo', 'unique-ids'];

/**
 * Whether programs send each other messages. Others answer alone, or keep everything in a service,
 * so faults of links have no effect on them.
 */
export async function usesLinks(
  programs: readonly ProgramNode[],
  workload: string,
  router: Pick<Router, 'counts' | 'hasServed'>,
): Promise<boolean> {
  for (const operation of TRIALS[workload] ?? []) {
    const request = toRequest(workload, operation);
    await Promise.all(programs.map((program) => program.ask(request, REPLY_TIMEOUT_MS)));
  }
  // Nodes may gossip only every few seconds.
  return router.counts.hasLinkTraffic || !canDoWithoutLinks(workload, router);
}

/** Whether the workload or a service explains how nodes can be right without any message. */
export function canDoWithoutLinks(workload: string, router: Pick<Router, 'hasServed'>): boolean {
  return router.hasServed || ANSWERED_ALONE.includes(workload);
}
