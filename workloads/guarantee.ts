import type { HistoryEvent, Json } from '../checker/core/history/event.ts';
import type { Paired } from '../checker/core/history/paired.ts';
import { Pairing } from '../checker/core/history/pairing.ts';
import { checkGuarantee } from '../checker/other-criteria/guarantees/check-guarantee.ts';
import type { GuaranteeModel } from '../checker/other-criteria/guarantees/guarantee-model.ts';
import { findAnsweringNodes } from './pair-events.ts';
import type { Guarantee } from './workload.ts';

/** As long as in Maelstrom. */
export const SETTLE_MS = 10_000;

/** Gives a model of the checker the public shape of a guarantee. */
export function toGuarantee(model: GuaranteeModel, initialValue?: Json): Guarantee {
  const check = (history: readonly HistoryEvent[], nameOf: (node: number) => string) => {
    const nodeOf = findAnsweringNodes(history, nameOf);
    return checkGuarantee(pairLeniently(history), model, { initialValue, nodeOf }).result;
  };
  return {
    describe: model.describe,
    ...(initialValue !== undefined && { initialValue }),
    check: (history, nameOf) => check(history, nameOf).wrongAnswers,
    findDoubt: (history) => check(history, String).exhausted,
  };
}

/**
 * Pairs events without two rules of files: a node may answer with any JSON, such as a 64-bit id,
 * and a process may go on after an `info`.
 */
export function pairLeniently(history: readonly HistoryEvent[]): Paired {
  const pairing = new Pairing();
  const names = new Map<HistoryEvent['process'], string>();
  for (const event of history) {
    const process = names.get(event.process) ?? event.process;
    if (event.type === 'info' && process !== 'nemesis') names.set(event.process, `${process}'`);
    // The file readers do the same with this field.
    const extras = 'final?' in event && { extras: { 'final?': event['final?'] as Json } };
    pairing.addShaped({ ...event, ...extras, process });
  }
  return pairing.paired;
}
