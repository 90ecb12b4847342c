import { type Counterexample, namedModels, type Paired } from '../../../checker/index.ts';
import { findExplainingValue } from '../../../checker/partition/explaining-value.ts';

/** What is known about a violation. */
interface Found {
  /** Null if it was not kept. */
  readonly history?: Paired | null;
  readonly result: {
    readonly model: string;
    readonly partitions: number;
    readonly results: readonly { readonly key: string | null; readonly explained: number }[];
  };
}

/** Longer values are not worth typing. */
const MAX_CHARACTERS = 80;

/** The history does not show what the store held when the test began. This says so if that would explain the answer. */
export function initialValueHint(
  { history = null, result }: Found,
  violation: Pick<Counterexample, 'key' | 'violatingOperation'>,
): string[] {
  const condition = '  if the store was not empty when the test began';
  if (history === null) {
    // Some initial value explains any first answer of a key. For later ones, only the history could tell.
    const isFirst = result.results.find(({ key }) => key === violation.key)?.explained === 0;
    const model = namedModels.find(({ name }) => name === result.model);
    const helps = isFirst && model?.possibleInitialValues !== undefined;
    return helps ? [`${condition}, pass --initial-value any, without --stream`] : [];
  }
  const value = findExplainingValue(history, result.model, violation);
  if (value === undefined) return [];
  const text = JSON.stringify(value);
  const any = `${condition}, pass --initial-value any`;
  if (result.partitions > 1) return [`${any}, or the value that every key held`];
  if (text.length > MAX_CHARACTERS || text.includes("'")) return [any];
  const word = /^[\w.-]+$/.test(text) ? text : `'${text}'`;
  return [any, `  if keys start with ${text} in this test, pass --initial-value ${word}`];
}
