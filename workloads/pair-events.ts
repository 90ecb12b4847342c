import type { HistoryEvent } from '../checker/core/history/event.ts';

/** The two events of an operation. */
export interface EventPair {
  readonly call: HistoryEvent;
  /** Null if the history has none. */
  readonly answer: (HistoryEvent & { readonly type: 'ok' | 'fail' | 'info' }) | null;
}

/**
 * Pairs the calls of a recorded run with their answers, in the order of the answers. Calls that
 * are still open at the end come last. Unlike the checker, it refuses nothing, because a report
 * must show whatever was recorded: it ignores an answer without a call.
 */
export function pairEvents(history: readonly HistoryEvent[]): EventPair[] {
  const open = new Map<HistoryEvent['process'], HistoryEvent>();
  const pairs: EventPair[] = [];
  for (const event of history) {
    if (event.process === 'nemesis') continue;
    const call = open.get(event.process);
    const answer = isAnswer(event) ? event : null;
    if (call !== undefined) pairs.push({ call, answer });
    if (answer === null) open.set(event.process, event);
    else open.delete(event.process);
  }
  for (const call of open.values()) pairs.push({ call, answer: null });
  return pairs;
}

function isAnswer(event: HistoryEvent): event is NonNullable<EventPair['answer']> {
  return event.type !== 'invoke';
}

/** The answer to one call, given by its index. Faster than pairing the whole history. */
export function findAnswer(
  history: readonly HistoryEvent[],
  call: number,
): HistoryEvent | undefined {
  const process = history[call]?.process;
  return history.find((event, i) => i > call && event.process === process);
}

/** Returns a function that names the node that answered a call, given by its index. */
export function findAnsweringNodes(
  history: readonly HistoryEvent[],
  nameOf: (node: number) => string,
): (call: number) => string | undefined {
  let nodes: Map<number, number | undefined> | undefined;
  return (call) => {
    nodes ??= new Map(pairEvents(history).map((pair) => [pair.call.index, pair.answer?.node]));
    const node = nodes.get(call);
    return node === undefined ? undefined : nameOf(node);
  };
}
