import type { WrongEvent } from '../../../../checker/other-criteria/watches/wrong-event.ts';
import type { ReportedOperation } from '../operations.ts';
import type { Blame, Operations } from './answers.ts';

/** What the picture calls the event that shows a problem. */
export const EVENT_LABELS: Readonly<Record<WrongEvent['kind'], string>> = {
  'missing event': 'skips a write',
  'repeated event': 'repeated',
  'misplaced event': 'out of order',
  'made-up event': 'made up',
  'contradicted event': 'contradicted',
};

/**
 * Events are not in the history, so their indices count down from here. -1 is that of no operation.
 */
const WRONG_INDEX = -2;

/** Adds a wrong event and those that it contradicts, each as an operation that takes no time. */
export function addEvents(
  operations: Operations,
  wrong: WrongEvent | null | undefined,
): Operations {
  if (!wrong) return operations;
  const hasKeys = operations.some(({ key }) => key !== null);
  const events = [wrong.event, ...wrong.others].map(
    ({ watch, node = null, time, key, text }, at): ReportedOperation => ({
      index: WRONG_INDEX - at,
      process: `watch ${watch}`,
      f: 'poll',
      key: hasKeys ? key : null,
      text: hasKeys || key === null ? text : `${text} on ${key}`,
      node,
      startNs: time,
      endNs: time,
      endIndex: null,
      outcome: 'ok',
      input: null,
      output: null,
      error: null,
      logIndex: null,
      term: null,
    }),
  );
  return [...operations, ...events].sort((a, b) => a.startNs - b.startNs || a.index - b.index);
}

/** The operations that show a wrong event, after `addEvents`. */
export function blameEvent({ operations, others }: WrongEvent): Blame {
  const events = others.map((_, at) => WRONG_INDEX - 1 - at);
  return {
    violatingOperation: WRONG_INDEX,
    conflictingOperations: [...operations, ...events, WRONG_INDEX],
  };
}
