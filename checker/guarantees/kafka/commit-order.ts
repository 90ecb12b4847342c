import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../history/text.ts';
import { Graph, WR } from '../../transactions/graph/graph.ts';
import { findComponents, findCycles } from '../../transactions/graph/paths.ts';
import { type Context, describeEnd } from '../guarantee-model.ts';
import type { Message } from './log.ts';

/**
 * A poll returns only committed messages, so a transaction commits after all whose messages it
 * polled. Reports a cycle of such transactions (G1c), or a poll that returned too early for them.
 *
 * @param polled for each operation that polls, the messages that it got
 */
export function checkCommitOrder(
  polled: ReadonlyMap<Operation, readonly Message[]>,
  context: Context,
): void {
  const { who, when, report } = context;
  const polls = [...polled.keys()];
  const rows = new Map(polls.map((poll, row) => [poll, row]));
  const at = (row: number) => polls[row] as Operation;
  const listRead = (reader: Operation) =>
    (polled.get(reader) ?? []).filter(({ send }) => send !== reader);
  const describe = (reader: Operation, writer: Operation) => {
    const { value } = listRead(reader).find(({ send }) => send === writer) as Message;
    return `${who(reader)} polled ${valueText(value)} from a transaction of ${who(writer)} ${describeEnd(reader, context)}`;
  };
  const graph = new Graph(polls.length, false, 0);
  for (const [reader, row] of rows)
    for (const { send } of listRead(reader))
      if (rows.has(send)) graph.add(rows.get(send) as number, row, WR);
  const roots = Int32Array.from(rows.values());
  const components = findComponents(graph, roots);
  for (const cycle of findCycles(graph, components, roots)) {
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
