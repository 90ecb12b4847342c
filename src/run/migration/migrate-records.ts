/** Completes the records that older versions have stored beside the verdict, when they are read. */

import { existsSync, readFileSync } from 'node:fs';
import type { Paired } from '../../../checker/core/history/paired.ts';
import type { ModelWords } from '../../../checker/core/models/model-words.ts';
import type { ModelStates } from '../../../checker/states.ts';
import { splitWords } from '../../base/command-line.ts';
import { parseChoice } from '../../contract/store-choice.ts';
import { joinTried } from '../../contract/tried.ts';
import type { CounterexampleSummary } from '../findings/check-summary.ts';
import { FAILED_RESTART, UNCAUGHT } from '../findings/finding.ts';
import type { RunObservation } from '../records/records.ts';
import type { ClueLine, RunFile } from '../records/results.ts';
import { migrateFault, splitEnd } from './migrate-verdict.ts';

/** Older runs name their store only in the arguments in `target`, the oldest in their command. */
export function migrateRunFile(stored: RunFile): RunFile {
  if (stored.store !== undefined) return stored;
  const { target, command = '' } = stored;
  const store = parseChoice(target ?? splitWords(command));
  const isNamed = (target ?? store.system ?? store.node) !== undefined;
  return isNamed ? { ...stored, store } : stored;
}

/** Completes a line of `observations.jsonl`. Older records of a node's exit had only a message. */
export function migrateObservation(stored: RunObservation): RunObservation {
  // Such a run had chains, but recorded only counts of them.
  if (String(stored.type) === 'pairs') return { type: 'learned', tried: joinTried() };
  if (stored.type === 'fault') return { ...stored, fault: migrateFault(stored.fault) };
  if (stored.type !== FAILED_RESTART && stored.type !== UNCAUGHT) return stored;
  return { ...stored, end: stored.end ?? splitEnd(stored.message) };
}

/** The messages of a run, and the id of each. */
interface NumberedMessages {
  readonly messages: readonly {
    readonly from: number;
    readonly to: number;
    readonly atNs: number;
  }[];
  readonly messageIds?: readonly unknown[];
}

/** Older runs gave messages no ids, so a clue names its message by sender, receiver and time. */
export function migrateMessageIds(
  clues: readonly ClueLine[],
  { messages, messageIds = [] }: NumberedMessages,
): { readonly clues: readonly ClueLine[]; readonly messageIds: readonly unknown[] } {
  const ids = messages.map((_, at) => messageIds[at] ?? at);
  const withId = (clue: ClueLine): ClueLine => {
    if (clue.to === undefined || clue.messageId !== undefined) return clue;
    const at = messages.findIndex(
      ({ from, to, atNs }) =>
        from === clue.node && to === clue.to && Math.abs(atNs - clue.atNs) <= 1,
    );
    return at < 0 ? clue : { ...clue, messageId: Number(ids[at]) };
  };
  return { clues: clues.map(withId), messageIds: ids };
}

/**
 * Older runs have no `states.json`. Their `wordsFile` holds the state after each operation of a
 * counterexample's partial linearization.
 */
export function recallStates(
  wordsFile: string,
  { table }: Paired,
  violations: readonly CounterexampleSummary[],
): ModelStates {
  const text = existsSync(wordsFile) ? readFileSync(wordsFile, 'utf8') : '[]';
  const words = new Map(JSON.parse(text) as [number, ModelWords][]);
  const orders = violations.flatMap(({ key, partialLinearization, violatingOperation }) => {
    const endAt = table.list.find(({ id }) => id === violatingOperation)?.returnAt ?? Infinity;
    const ordered = new Set(partialLinearization);
    const isWhole = table.list
      .filter(
        (operation) =>
          operation.outcome === 'ok' &&
          operation.returnAt < endAt &&
          (key ?? operation.key) === operation.key,
      )
      .every(({ id }) => ordered.has(id));
    const states = partialLinearization.flatMap((id) => words.get(id)?.state ?? []);
    const hasStates = states.length > 0 && states.length === ordered.size;
    const all = hasStates ? ['the initial state', ...states] : [];
    return isWhole ? { operations: partialLinearization, states: all } : [];
  });
  return { orders, possibilities: null };
}
