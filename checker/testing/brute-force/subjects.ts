import type { HistoryEvent } from '../../core/history/event.ts';
import { toOperations } from '../../core/history/operations.ts';
import { interpret } from '../../core/models/interpret.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import type { Subject } from '../../faster/engines/engine.ts';

/** Splits a history of registers into one engine input per key. */
export function subjectsOf(history: readonly HistoryEvent[]): Subject[] {
  const { operations: recorded, clock } = toOperations(history);
  const operations = recorded.map((operation) => interpret(casRegister, operation));
  const keys = new Set(operations.map(({ key }) => key));
  return [...keys].map((key) => {
    const candidates = operations.filter(
      ({ key: own, f, outcome }) =>
        own === key && outcome !== 'fail' && !(outcome === 'info' && (f === 'read' || f === 'get')),
    );
    return { key, operations: candidates, clock };
  });
}

/** The events of the operations with these ids. */
export function eventsOf(history: readonly HistoryEvent[], ids: readonly number[]): HistoryEvent[] {
  const wanted = new Set(ids);
  const open = new Map<number | string, boolean>();
  return history.filter(({ index, process, type }) => {
    if (type === 'invoke') open.set(process, wanted.has(index));
    return open.get(process) === true;
  });
}
