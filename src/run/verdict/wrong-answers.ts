import { keyText, valueText } from '../../../checker/history/text.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { aside, asProof, type Phrase, phrase } from '../../../checker/models/phrase.ts';
import { formatSeconds } from '../../base/time.ts';
import type { WrongAnswer } from '../findings/finding.ts';

/**
 * Answers that no correct store gives. Of each kind, only the first is listed.
 *
 * @param impossibleErrors why a client cannot get these errors
 */
export function wrongAnswers(
  history: readonly HistoryEvent[],
  impossibleErrors: Readonly<Record<string, string>>,
): readonly WrongAnswer[] {
  const answers = history.filter(({ process, type }) => process !== 'nemesis' && type !== 'invoke');
  const errors = Object.entries(impossibleErrors).flatMap(([error, reason]) => {
    const first = answers.find((answer) => answer.error === error);
    return first === undefined
      ? []
      : [phrase`${answerText(first)} was answered '${error}'${asProof(': ', reason)}`];
  });
  return [...errors, ...misplacedValue(history, answers)].map((detail) => ({
    kind: 'wrong answer',
    detail,
  }));
}

/** The first read that returned a value which was written only to other keys. */
function misplacedValue(
  history: readonly HistoryEvent[],
  answers: readonly HistoryEvent[],
): readonly Phrase[] {
  const keysOf = new Map<string, Set<string>>();
  const appended = new Set<string>();
  for (const { type, f, key = '', value } of history) {
    if (type !== 'invoke' || !['write', 'put', 'cas', 'append'].includes(f)) continue;
    if (f === 'append') appended.add(key);
    const text = JSON.stringify(f === 'cas' ? (value as readonly unknown[])[1] : value);
    keysOf.set(text, (keysOf.get(text) ?? new Set()).add(key));
  }
  for (const answer of answers) {
    const { type, f, key = '', value = null } = answer;
    if (type !== 'ok' || (f !== 'read' && f !== 'get')) continue;
    // A list is written in several steps, so no single write has its value.
    if (value === null || appended.has(key)) continue;
    const keys = keysOf.get(JSON.stringify(value));
    if (keys === undefined || keys.has(key)) continue;
    const [other = ''] = keys;
    return [
      phrase`${answerText(answer)} returned ${valueText(value)}, which was written to ${keyText(other)} but never to ${keyText(key)}`,
    ];
  }
  return [];
}

function answerText({ process, f, key = '', time = 0 }: HistoryEvent): Phrase {
  return phrase`process ${process}'s ${f} of ${keyText(key)}${aside(`, which ended at ${formatSeconds(time)},`)}`;
}
