import type { Operation } from '../../../core/history/operation.ts';
import { valueText } from '../../../core/history/text.ts';
import { plural } from '../../../plural.ts';
import { Graph, WR } from '../../transactions/graph/graph.ts';
import { findComponents, findCycles } from '../../transactions/graph/paths.ts';
import {
  type Context,
  describeEnd,
  ensureEntry,
  type GuaranteeModel,
  type ObjectJudgement,
  sumOf,
} from '../guarantee-model.ts';
import { KafkaProcess } from './client.ts';
import { COMMIT, checkCommits, LIST_COMMITTED } from './commits.ts';
import { KafkaLog, type KafkaMessage } from './log.ts';
import { type KafkaStep, type Poll, parseSteps } from './steps.ts';

/** What the check of a message log has counted, for its summary. */
interface KafkaFacts {
  readonly logs: number;
  readonly polled: number;
  readonly subscribes: number;
  readonly transactions: number;
  readonly ignored: readonly string[];
}

/** The highest offset that a consumer reached in a log. */
interface Reach {
  readonly offset: number;
  readonly poll: Operation;
}

const WITH_STEPS = ['send', 'poll', 'txn'];
/** Jepsen's tests use these to restart a client, and to log the state of the cluster. */
const WITHOUT_EFFECT = ['crash', 'debug-topic-partitions'];

/**
 * Jepsen's and Maelstrom's `kafka`: each key is a log. All clients agree on the offset of each
 * message, and a consumer gets the messages in order, without gaps.
 */
export const kafka: GuaranteeModel<KafkaFacts> = {
  name: 'kafka',
  describe: 'each message has an offset of its own, and polls skip none',
  finalRead: 'poll',
  operationNames: [...WITH_STEPS, 'assign', 'subscribe', COMMIT, LIST_COMMITTED, ...WITHOUT_EFFECT],
  judge,
  describeBasis: (facts, isValid) => {
    if (!isValid) return [];
    const polled = sumOf(facts, 'polled');
    const logs = sumOf(facts, 'logs');
    const lines = [
      `polls returned ${plural(polled, 'message')} of ${plural(logs, 'log')}, including every acknowledged one`,
    ];
    if (sumOf(facts, 'subscribes') > 0)
      lines.push(
        'a consumer that subscribed may jump between two operations, as after a rebalance',
      );
    if (sumOf(facts, 'transactions') > 0)
      lines.push('not checked: whether the sends of transactions interleave (G0), as Kafka allows');
    const ignored = [...new Set(facts.flatMap((fact) => fact.ignored))];
    if (ignored.length > 0) lines.push(`not checked: the operations ${ignored.join(', ')}`);
    return lines;
  },
};

function judge(operations: readonly Operation[], context: Context): ObjectJudgement<KafkaFacts> {
  const logs = new Map<string, KafkaLog>();
  const logOf = (key: string) => ensureEntry(logs, key, () => new KafkaLog(key, context));
  const parsed = operations.map((operation) => {
    const steps = WITH_STEPS.includes(operation.f) ? parseSteps(operation, context) : [];
    for (const step of steps) if (step.f === 'send') logOf(step.key).addSend(step.value, operation);
    return { operation, steps };
  });
  const reaches = new Map<KafkaLog, Reach>();
  const polls = new Map<Operation, KafkaMessage[]>();
  /** The operations whose sends have committed, whatever their outcome says. */
  const committed = new Set(operations.filter(({ outcome }) => outcome === 'ok'));
  for (const { operation, steps } of parsed) {
    const messages = steps.flatMap((step) =>
      step.f === 'poll' ? addPoll(operation, step, logOf, reaches) : [],
    );
    if (messages.length > 0) polls.set(operation, messages);
    if (operation.outcome !== 'ok') continue;
    for (const { send } of messages) if (send.outcome === 'info') committed.add(send);
    addSends(operation, steps, logOf);
  }
  for (const { operation, steps } of parsed)
    if (operation.outcome === 'info' && committed.has(operation)) addSends(operation, steps, logOf);
  const clients = new Map<Operation['process'], KafkaProcess>();
  for (const { operation, steps } of parsed) {
    const client = ensureEntry(clients, operation.process, () => new KafkaProcess(logOf, context));
    client.follow(operation, steps);
  }
  checkCommits(operations, logOf, context);
  checkCommitOrder(polls, context);
  for (const [log, reach] of reaches) findLost(log, reach, committed, context);
  const count = (name: string) => operations.filter(({ f }) => f === name).length;
  const polled = [...logs.values()].flatMap((log) => [...log.messages].filter((m) => m.isPolled));
  const facts = {
    logs: logs.size,
    polled: polled.length,
    subscribes: count('subscribe'),
    transactions: count('txn'),
    ignored: WITHOUT_EFFECT.filter((f) => count(f) > 0),
  };
  const unseen = describeUnseen([...logs.values()]);
  const nothing = polled.length === 0 ? 'no poll returned a message, so this proves nothing' : null;
  return { facts, doubt: unseen ?? nothing, isVacuous: unseen === null };
}

function addSends(
  operation: Operation,
  steps: readonly KafkaStep[],
  logOf: (key: string) => KafkaLog,
): void {
  for (const step of steps) {
    if (step.f === 'send' && step.offset !== null)
      logOf(step.key).addAnswer([step.offset, step.value], operation, false);
  }
}

/** Returns the messages of a poll. They must be right even if its transaction aborts. */
function addPoll(
  poll: Operation,
  { from, entries }: Poll,
  logOf: (key: string) => KafkaLog,
  reaches: Map<KafkaLog, Reach>,
): KafkaMessage[] {
  // A poll that names its first offset says nothing about the messages before that.
  const consumes = from === null && poll.outcome === 'ok';
  return entries.flatMap(([key, some]) =>
    some.flatMap(([offset, value]) => {
      const log = logOf(key);
      log.addAnswer([offset, value], poll, true);
      if (consumes && offset > (reaches.get(log)?.offset ?? -Infinity))
        reaches.set(log, { offset, poll });
      return log.find(value) ?? [];
    }),
  );
}

/** Consumers begin at the start or where another stopped, so some consumer gets each message. */
function findLost(
  log: KafkaLog,
  { offset, poll }: Reach,
  committed: ReadonlySet<Operation>,
  { who, when, report }: Context,
): void {
  const lost = [...log.messages].filter(
    ({ send, isPolled, position }) =>
      committed.has(send) && !isPolled && position && position.offset < offset,
  );
  const { position } = lost[0] ?? {};
  if (position === undefined) return;
  report('lost message', poll, [position.shownBy], () => {
    const polled = `${who(poll)} polled offset ${offset} of ${log.name} at ${when(poll.returnAt)}`;
    const torn = position.message.send.outcome === 'ok' ? '' : ', only another of its transaction';
    const more = lost.length === 1 ? '' : `. Nor did any return ${lost.length - 1} more`;
    return `${log.describe(position)}, and ${polled}, but no poll ever returned that message${torn}${more}`;
  });
}

/** Nothing says how soon a poll must return a message, so the end of a log may only be late. */
function describeUnseen(logs: readonly KafkaLog[]): string | null {
  const unseen = logs.flatMap((log) =>
    [...log.messages]
      .filter(({ send, isPolled }) => send.outcome === 'ok' && !isPolled)
      .map(({ value }) => ({ value, log })),
  );
  if (unseen[0] === undefined) return null;
  const example = `${valueText(unseen[0].value)} in ${unseen[0].log.name}`;
  const count = plural(unseen.length, 'acknowledged message was', 'acknowledged messages were');
  return `${count} never polled, such as ${example}, which may be lost or only late`;
}

/**
 * A poll returns only committed messages, so a transaction commits after all whose messages it
 * polled. Reports a cycle of such transactions (G1c), or a poll that returned too early for them.
 *
 * @param polled for each operation that polls, the messages that it got
 */
function checkCommitOrder(
  polled: ReadonlyMap<Operation, readonly KafkaMessage[]>,
  context: Context,
): void {
  const { who, when, report } = context;
  const polls = [...polled.keys()];
  const rows = new Map(polls.map((poll, row) => [poll, row]));
  const at = (row: number) => polls[row] as Operation;
  const listRead = (reader: Operation) =>
    (polled.get(reader) ?? []).filter(({ send }) => send !== reader);
  const describe = (reader: Operation, writer: Operation) => {
    const { value } = listRead(reader).find(({ send }) => send === writer) as KafkaMessage;
    return `${who(reader)} polled ${valueText(value)} from a transaction of ${who(writer)} ${describeEnd(reader, context)}`;
  };
  const graph = new Graph(polls.length, false, 0);
  for (const [reader, row] of rows)
    for (const { send } of listRead(reader))
      if (rows.has(send)) graph.add(rows.get(send) as number, row, WR);
  const roots = Int32Array.from(rows.values());
  const components = findComponents(graph, roots);
  for (const cycle of findCycles(graph, components, roots, () => true)) {
    const members = cycle.map(({ to }) => at(to));
    const reads = () => cycle.map(({ from, to }) => describe(at(to), at(from))).join(', and ');
    const explain = () => `${reads()}, so none of these transactions can have committed first`;
    report('read cycle (G1c)', members[0] as Operation, members, explain);
  }
  if (components.hasCycle) return;
  /** For each transaction, the one that began last among those that must commit before it. */
  const latest = new Map<Operation, Operation>();
  for (const reader of Array.from(components.order, at)) {
    for (const { send } of listRead(reader)) {
      const cause = latest.get(send) ?? send;
      if (cause.callAt > (latest.get(reader) ?? reader).callAt) latest.set(reader, cause);
      if (cause === send || cause.callAt <= reader.returnAt) continue;
      report('precommitted read', reader, [send, cause], () => {
        const why = `it depends on a message of ${who(cause)}, whose transaction began at ${when(cause.callAt)}`;
        return `${describe(reader, send)}, which cannot have committed yet: ${why}`;
      });
    }
  }
}
