import { bypassProxy } from '../../../../base/bypass-proxy.ts';
import { HarnessError, UsageError } from '../../../../base/errors.ts';
import type { AdminOrder, AdminReply, NodeId, Status } from '../../protocol.ts';
import { encodeOrder } from './admin-routes.ts';

/** Timeout for an answer of a node. */
const ANSWER_TIMEOUT_MS = 2000;
const POLL_MS = 50;

/** The address of a node and its status; null if it does not answer. @internal */
export interface AddressedStatus {
  readonly address: string;
  readonly status: Status | null;
}

/** Reads the status of nodes over HTTP, and sends orders to their leader. */
export class AdminClient {
  readonly #addresses: readonly string[];

  /** @param addresses `host:port` of the HTTP port of at least one node */
  constructor(addresses: readonly string[]) {
    this.#addresses = addresses;
  }

  /** @throws UsageError if something else than a node answers */
  statuses(): Promise<readonly AddressedStatus[]> {
    return Promise.all(
      this.#addresses.map(async (address) => ({ address, status: await fetchStatus(address) })),
    );
  }

  /**
   * Sends an order to the leader. If it is not among these nodes, sends it to any other, whose
   * refusal names the leader.
   *
   * @throws HarnessError if no node answers
   * @throws UsageError if something else than a node answers
   */
  async order(order: AdminOrder): Promise<AdminReply> {
    const statuses = await this.statuses();
    const receiver = findLeader(statuses) ?? statuses.find(({ status }) => status !== null);
    if (receiver === undefined)
      throw new HarnessError(`no answer from ${this.#addresses.join(', ')}`);
    return await postOrder(receiver.address, order);
  }

  /**
   * Waits until an order is done, and the leader has committed the entries that it had then. A new
   * leader refuses the next order until it has committed its first one.
   *
   * @param from the node that accepted the order
   * @returns the leader's status then; null after the timeout
   */
  async waitUntilDone(order: AdminOrder, from: NodeId, timeoutMs: number): Promise<Status | null> {
    const untilMs = performance.now() + timeoutMs;
    let firstDone: Status | null = null;
    for (;;) {
      const status = findLeader(await this.statuses())?.status ?? null;
      if (status !== null && isDone(status, order, from)) {
        if (firstDone?.term !== status.term) firstDone = status;
        if (status.commitIndex >= firstDone.lastIndex) return status;
      }
      if (performance.now() >= untilMs) return null;
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }
}

/**
 * Finds the leader among these nodes. If two nodes claim to lead, the one with the later term does.
 */
export function findLeader(
  statuses: readonly AddressedStatus[],
): { readonly address: string; readonly status: Status } | undefined {
  return statuses
    .flatMap(({ address, status }) => (status?.role === 'leader' ? [{ address, status }] : []))
    .sort((a, b) => b.status.term - a.status.term)[0];
}

/** Whether a leader's status shows that an order is done, which node `from` had accepted. */
function isDone({ node, configuration }: Status, order: AdminOrder, from: NodeId): boolean {
  if (order.type === 'transfer') return order.to === null ? node !== from : node === order.to;
  const { voters, outgoing, learners, isCommitted } = configuration;
  if (!isCommitted || outgoing.length > 0) return false;
  switch (order.type) {
    case 'addLearner':
      return learners.includes(order.node);
    case 'promote':
      return voters.includes(order.node);
    case 'remove':
      return !voters.includes(order.node) && !learners.includes(order.node);
    case 'replace':
      return voters.includes(order.by) && !voters.includes(order.node);
    case 'setVoters':
      return (
        order.voters.length === voters.length && order.voters.every((id) => voters.includes(id))
      );
  }
}

/**
 * Sends an order to the node at an address, whether it leads or not.
 *
 * @returns null if it does not answer. It may have accepted the order nevertheless.
 */
export async function sendOrder(address: string, order: AdminOrder): Promise<AdminReply | null> {
  try {
    return await postOrder(address, order);
  } catch {
    return null;
  }
}

async function postOrder(address: string, order: AdminOrder): Promise<AdminReply> {
  const { path, body } = encodeOrder(order);
  return (await fetchJson(address, path, body)) as AdminReply;
}

async function fetchStatus(address: string): Promise<Status | null> {
  const answered = await fetchJson(address, '/status').catch((error: unknown) => {
    if (error instanceof HarnessError) return null;
    throw error;
  });
  if (answered === null || isStatus(answered)) return answered;
  throw notANodeError(address);
}

/** Checks the fields that readers of a status use. */
function isStatus(value: unknown): value is Status {
  if (typeof value !== 'object' || value === null) return false;
  const { node, role, term, configuration } = value as Partial<Record<keyof Status, unknown>>;
  if (typeof configuration !== 'object' || configuration === null) return false;
  const { voters, outgoing, learners } = configuration as Partial<Record<string, unknown>>;
  return (
    [node, term].every((each) => typeof each === 'number') &&
    typeof role === 'string' &&
    [voters, outgoing, learners].every((each) => Array.isArray(each))
  );
}

function notANodeError(address: string): UsageError {
  return new UsageError(
    `--at: ${address} answers, but not like a node of this version of splitbrain; ` +
      "give a node's HTTP port",
  );
}

async function fetchJson(address: string, path: string, body?: unknown): Promise<unknown> {
  bypassProxy();
  const post = { method: 'POST', body: JSON.stringify(body ?? null) };
  const response = await fetch(`http://${address}${path}`, {
    ...(body !== undefined && post),
    signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS),
  }).catch((error: unknown) => {
    const { cause } = error as { readonly cause?: unknown };
    const why = cause instanceof Error ? cause.message : (error as Error).message;
    throw new HarnessError(`${address} does not answer: ${why}`);
  });
  return response.json().catch(() => {
    throw notANodeError(address);
  });
}
