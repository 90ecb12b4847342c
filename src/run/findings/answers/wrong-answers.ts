import assert from 'node:assert/strict';
import { keyText, valueText } from '../../../../checker/core/history/text.ts';
import { aside, asProof, type Phrase, phrase } from '../../../../checker/core/models/phrase.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { formatSeconds } from '../../../base/time.ts';
import type { WrongAnswerFinding } from '../finding.ts';

/**
 * Finds answers that no correct store gives. Only the first of each kind is listed.
 *
 * @param impossibleErrors for each error, why a client cannot get it
 */
export function wrongAnswers(
  history: readonly HistoryEvent[],
  impossibleErrors: Readonly<Record<string, string>>,
): readonly WrongAnswerFinding[] {
  const answers = history.filter(({ process, type }) => process !== 'nemesis' && type !== 'invoke');
  const errors = Object.entries(impossibleErrors).flatMap(([error, reason]) => {
    const first = answers.find((answer) => answer.error === error);
    if (first === undefined) return [];
    const previous = answers.findLast(
      ({ index, process, key, type }) =>
        index < first.index && process === first.process && key === first.key && type === 'ok',
    );
    const detail = phrase`${answerText(first)} was answered '${error}'${asProof(': ', reason)}`;
    return { detail, answers: previous ? [previous, first] : [first] };
  });
  return [...errors, ...misplacedValue(history, answers)].map((answer) => ({
    kind: 'wrong answer',
    ...answer,
  }));
}

/** The first read that returned a value which was written only to other keys. */
function misplacedValue(
  history: readonly HistoryEvent[],
  answers: readonly HistoryEvent[],
): readonly Omit<WrongAnswerFinding, 'kind'>[] {
  /** For each value, the first call that wrote it to each key. */
  const keysOf = new Map<string, Map<string, HistoryEvent>>();
  const appended = new Set<string>();
  for (const call of history) {
    const { type, f, key = '', value } = call;
    if (type !== 'invoke' || !['write', 'put', 'cas', 'append'].includes(f)) continue;
    if (f === 'append') appended.add(key);
    const text = JSON.stringify(f === 'cas' ? (value as readonly unknown[])[1] : value);
    const keys = keysOf.get(text) ?? new Map();
    keysOf.set(text, keys.set(key, keys.get(key) ?? call));
  }
  for (const answer of answers) {
    const { type, f, key = '', value = null } = answer;
    if (type !== 'ok' || (f !== 'read' && f !== 'get')) continue;
    // A list is written in several steps, so no single write has its value.
    if (value === null || appended.has(key)) continue;
    const keys = keysOf.get(JSON.stringify(value));
    if (keys === undefined || keys.has(key)) continue;
    const [first] = keys;
    assert(first, 'a value is listed only with a key');
    const [writtenKey, write] = first;
    const detail = phrase`${answerText(answer)} returned ${valueText(value)}, which was written to ${keyText(writtenKey)} but never to ${keyText(key)}`;
    return [{ detail, answers: [write, answer] }];
  }
  return [];
}

function answerText({ process, f, key = '', time = 0 }: HistoryEvent): Phrase {
  return phrase`process ${process}'s ${f} of ${keyText(key)}${aside(`, which ended at ${formatSeconds(time)},`)}`;
}
