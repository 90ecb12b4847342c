import type { CheckedHistory } from '../../../checker/formats/files/result.ts';
import { isJepsenFormat } from '../../../checker/formats/records/format.ts';
import { type Counterexample, namedModels } from '../../../checker/index.ts';
import { findExplainingValue } from '../../../checker/partition/explaining-value.ts';

type Violation = Pick<Counterexample, 'key' | 'violatingOperation'>;

/** A longer initial value is not suggested, because nobody would type it. */
const MAX_VALUE_LENGTH = 80;

/** Suggests flags for a violation that may be caused by the wrong model or initial value. */
export function suggestFlags(checked: CheckedHistory, violation: Violation): string[] {
  return [
    ...(checked.details.readsAppendedStrings
      ? ['kv appends to lists; for strings use --model porcupine-kv']
      : []),
    ...suggestKnossosModel(checked, violation),
    ...suggestInitialValue(checked, violation),
  ];
}

/** Explains why a Jepsen history that passes in Knossos is a violation here. */
function suggestKnossosModel(
  { format, history, result }: CheckedHistory,
  { violatingOperation }: Violation,
): string[] {
  if (!isJepsenFormat(format) || !history || !result.model.endsWith('register')) return [];
  const { f, output } = history.table.at(history.table.ids.indexOf(violatingOperation));
  if (f !== 'read' || output !== null) return [];
  const why = 'Knossos lets a read of nil fit every state, and would accept this one';
  return [`${why}; for its rules, pass --model knossos-cas-register`];
}

/** Suggests `--initial-value` if data from before the test would explain the wrong answer. */
export function suggestInitialValue(
  { history, result }: Pick<CheckedHistory, 'history' | 'result'>,
  violation: Violation,
): string[] {
  const any = 'if the store was not empty when the test began, pass --initial-value any';
  if (history === null) {
    // Without the history, we only know that some initial value can explain a key's first answer.
    const isFirst = result.results.find(({ key }) => key === violation.key)?.explained === 0;
    const model = namedModels.find(({ name }) => name === result.model);
    const helps = isFirst && model?.possibleInitialValues !== undefined;
    return helps ? [`${any}, without --stream`] : [];
  }
  const value = findExplainingValue(history, result.model, violation);
  if (value === undefined) return [];
  const text = JSON.stringify(value);
  if (result.partitions > 1) return [`${any}, or the value that every key held`];
  if (text.length > MAX_VALUE_LENGTH || text.includes("'")) return [any];
  const word = /^[\w.-]+$/.test(text) ? text : `'${text}'`;
  return [any, `if keys start with ${text} in this test, pass --initial-value ${word}`];
}
