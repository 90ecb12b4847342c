import type { Json } from '../../../../checker/core/history/event.ts';
import { isList } from '../../../../checker/core/history/json.ts';
import { onlyReads, type TransactionStep, TXN } from '../../../../checker/core/history/steps.ts';
import {
  isPolled,
  parseOffsets,
} from '../../../../checker/other-criteria/guarantees/kafka/steps.ts';
import { answeredRegisters } from '../../../../workloads/maelstrom/txn-rw-register.ts';
import { answeredSteps } from '../../../../workloads/transactions/answer.ts';
import type { Completion, Invocation } from '../../../../workloads/workload.ts';
import { UsageError } from '../../../base/errors.ts';
import { maskMessage } from '../../../base/secrets/known-secrets.ts';
import {
  type ErrorBody,
  isDefinite,
  isError,
  isMismatch,
  isMissingKey,
  type MessageBody,
  nameError,
  parseWithDigits,
} from '../../common/maelstrom-messages.ts';

/** The field of a reply that has the result. */
interface Result {
  readonly field: string;
  readonly example: Json;
  /** What the history gets; undefined if the result does not fit the request. */
  readonly read: (values: Values) => Json | undefined;
}

/** What a reply's field holds, beside the value that was sent. */
interface Values {
  /** The value of the operation. */
  readonly asked: Json;
  /** The value of the field; undefined if it is missing. */
  readonly given: Json | undefined;
  /** The same, with strings in place of the numbers that `given` has rounded. */
  readonly exact: Json | undefined;
}

/** The messages of one operation. Their types are its name, and its name with `_ok`. */
interface Exchange {
  /** The other fields of the request. */
  readonly fields: (operation: Invocation) => Readonly<Record<string, Json>>;
  /** Missing if the reply only confirms the operation. */
  readonly result?: Result;
}

type Exchanges = Readonly<Record<string, Exchange>>;

const listIn = (field: string): Result => ({
  field,
  example: [1, 2],
  read: ({ exact }) => {
    // Go writes an empty list as null.
    if (exact === null) return [];
    return isList(exact) ? exact : undefined;
  },
});
const integerIn = (field: string): Result => ({
  field,
  example: 3,
  read: ({ given, exact }) => (Number.isInteger(given) ? exact : undefined),
});
const anythingIn = (field: string): Result => ({ field, example: 'x', read: ({ exact }) => exact });

const LIN_KV: Exchanges = {
  read: {
    fields: ({ key }) => ({ key: toProgramKey(key) }),
    // Some nodes leave out the value of a key that has none.
    result: { field: 'value', example: 3, read: ({ exact }) => exact ?? null },
  },
  write: { fields: ({ key, value }) => ({ key: toProgramKey(key), value }) },
  cas: {
    fields: ({ key, value }) => {
      const [from, to] = value as readonly [Json, Json];
      return { key: toProgramKey(key), from, to };
    },
  },
};

const COUNTER: Exchanges = {
  add: { fields: ({ value }) => ({ delta: value }) },
  read: { fields: () => ({}), result: integerIn('value') },
};

const toTransaction = ({ value }: Invocation) => ({
  txn: (value as readonly TransactionStep[]).map(([f, key, element]) => [
    f,
    toProgramKey(String(key)),
    element,
  ]),
});

const TRANSACTIONS: Exchanges = {
  [TXN]: {
    fields: toTransaction,
    result: {
      field: 'txn',
      example: [
        ['append', 1, 3],
        ['r', 2, [1, 2]],
      ],
      read: ({ asked, given }) => answeredSteps(asked, given, toProgramKey),
    },
  },
};

const REGISTER_TRANSACTIONS: Exchanges = {
  [TXN]: {
    fields: toTransaction,
    result: {
      field: 'txn',
      example: [
        ['w', 1, 3],
        ['r', 2, 4],
      ],
      read: ({ asked, given }) => answeredRegisters(asked, given, toProgramKey),
    },
  },
};

/** The history has Jepsen's steps: `[["send", key, message]]` and `[["poll", offsets]]`. */
const onlyStep = (value: Json) => (value as readonly [readonly [string, Json, Json]])[0];

const KAFKA: Exchanges = {
  send: {
    fields: ({ value }) => ({ key: onlyStep(value)[1], msg: onlyStep(value)[2] }),
    result: {
      field: 'offset',
      example: 3,
      read: ({ asked, given = null }) => {
        const [f, key, message] = onlyStep(asked);
        return Number.isSafeInteger(given) ? [[f, key, [given, message]]] : undefined;
      },
    },
  },
  poll: {
    fields: ({ value }) => ({ offsets: onlyStep(value)[1] }),
    result: {
      field: 'msgs',
      example: { 7: [[3, 41]] },
      // Go writes an empty map as null.
      read: ({ given = 0 }) => (isPolled(given ?? {}) ? [['poll', given ?? {}]] : undefined),
    },
  },
  commit_offsets: { fields: ({ value }) => ({ offsets: value }) },
  list_committed_offsets: {
    fields: ({ value }) => ({ keys: value }),
    result: {
      field: 'offsets',
      example: { 7: 3 },
      read: ({ given = 0 }) => parseOffsets(given ?? {}) && (given ?? {}),
    },
  },
};

/** The operations that change nothing. */
const READS = ['read', 'poll', 'list_committed_offsets'];

/** By workload. All others build on the key-value store. */
const WORKLOADS: Readonly<Record<string, Exchanges>> = {
  'g-set': {
    add: { fields: ({ value }) => ({ element: value }) },
    read: { fields: () => ({}), result: listIn('value') },
  },
  broadcast: {
    broadcast: { fields: ({ value }) => ({ message: value }) },
    read: { fields: () => ({}), result: listIn('messages') },
  },
  kafka: KAFKA,
  bank: TRANSACTIONS,
  transactions: TRANSACTIONS,
  'txn-list-append': TRANSACTIONS,
  'txn-rw-register': REGISTER_TRANSACTIONS,
  'g-counter': COUNTER,
  'pn-counter': COUNTER,
  'unique-ids': { generate: { fields: () => ({}), result: anythingIn('id') } },
  echo: { echo: { fields: ({ value }) => ({ echo: value }), result: anythingIn('echo') } },
};

/** Whether clients of this workload read and write keys. */
export function usesKeys(workload: string): boolean {
  return !(workload in WORKLOADS);
}

/** Whether clients of this workload append to lists in transactions. */
export function usesLists(workload: string): boolean {
  return WORKLOADS[workload] === TRANSACTIONS;
}

/** The requests that each node must answer after `init`, before clients use it. */
export function setupRequests(workload: string, nodes: readonly string[]): readonly MessageBody[] {
  return workload === 'broadcast' ? [{ type: 'topology', topology: makeGrid(nodes) }] : [];
}

/**
 * The request for an operation, without its `msg_id`.
 *
 * @throws UsageError if the protocol has no such operation
 */
export function toRequest(workload: string, operation: Invocation): MessageBody {
  return { type: operation.f, ...findExchange(workload, operation).fields(operation) };
}

/**
 * How an operation ended, according to the reply. The caller adds the node's number, which some
 * workloads need.
 *
 * @param node the name of the node that replied, for errors
 * @param text the reply as the node printed it, with all digits of its numbers
 * @throws UsageError if the protocol does not allow this reply
 */
export function toCompletion(
  workload: string,
  operation: Invocation,
  reply: MessageBody,
  node: string,
  text: string = JSON.stringify(reply),
): Completion {
  if (isError(reply)) return toErrorCompletion(workload, operation, reply);
  const { f, value } = operation;
  const { result } = findExchange(workload, operation);
  if (reply.type === `${f}_ok`) {
    if (result === undefined) return { type: 'ok', value };
    const exact = (parseWithDigits(text) as MessageBody)[result.field];
    const answer = result.read({ given: reply[result.field], exact, asked: value });
    if (answer !== undefined) return { type: 'ok', value: answer };
  }
  const expected = {
    type: `${f}_ok`,
    ...(result !== undefined && { [result.field]: result.example }),
  };
  const { msg_id: _, in_reply_to: __, ...shown } = reply;
  throw new UsageError(
    `${node} answered '${f}' with ${maskMessage(JSON.stringify(shown)).slice(0, 200)}. ` +
      `The workload '${workload}' needs an answer such as ${JSON.stringify(expected)}.`,
  );
}

function toErrorCompletion(workload: string, operation: Invocation, reply: ErrorBody): Completion {
  const { f, value } = operation;
  if (usesKeys(workload) && f === 'read' && isMissingKey(reply)) return { type: 'ok', value: null };
  if (usesKeys(workload) && f === 'cas' && isMismatch(reply, (value as readonly [Json, Json])[0])) {
    return { type: 'fail', value, error: 'mismatch' };
  }
  const error = nameError(reply);
  if (!isDefinite(reply)) return withoutReply(operation, error);
  return { type: 'fail', value, error, isRefused: true };
}

/** How an operation ended if no reply came, or one that leaves open what happened. */
export function withoutReply({ f, value }: Invocation, error: string): Completion {
  const isRead = f === TXN ? onlyReads(value) : READS.includes(f);
  return { type: isRead ? 'fail' : 'info', value, error };
}

function findExchange(workload: string, { f }: Invocation): Exchange {
  const exchanges = WORKLOADS[workload] ?? LIN_KV;
  const exchange = exchanges[f];
  if (exchange !== undefined) return exchange;
  const names = Object.keys(exchanges).join(', ');
  throw new UsageError(
    `--workload: nodes that speak Maelstrom's protocol have no operation '${f}' for the workload '${workload}', only ${names}`,
  );
}

/** Maelstrom's keys are integers, and many nodes accept nothing else. */
function toProgramKey(key = ''): Json {
  const [, digits] = /^[a-z]+(\d+)$/.exec(key) ?? [];
  return digits === undefined ? key : Number(digits);
}

/** The neighbours of each node, by name. */
type Topology = Readonly<Record<string, readonly string[]>>;

/**
 * Arranges the nodes in rows of a square. Each has at most four neighbours: below, above, right and
 * left. This is what Maelstrom suggests to nodes by default.
 */
export function makeGrid(nodes: readonly string[]): Topology {
  const side = Math.ceil(Math.sqrt(nodes.length));
  const at = (row: number, column: number) =>
    column < 0 || column >= side ? undefined : nodes[row * side + column];
  return Object.fromEntries(
    nodes.map((node, i) => {
      const row = Math.floor(i / side);
      const column = i % side;
      const around = [
        at(row + 1, column),
        at(row - 1, column),
        at(row, column + 1),
        at(row, column - 1),
      ];
      return [node, around.filter((other) => other !== undefined)];
    }),
  );
}

/**
 * The key of a client's write that a node forwards; null for other messages. Entries are in lists.
 */
export function findForwardedKey(body: unknown): string | null {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return null;
  const { key, type } = body as MessageBody;
  if (key === undefined) return Object.values(body).map(findForwardedKey).find(Boolean) ?? null;
  return type === 'read' ? null : String(key);
}
