import { UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { findOurWord } from './other-tools.ts';

/**
 * Returns the one of `choices` that `text` names.
 *
 * @throws UsageError with the closest choice if there is none
 */
export function oneOf<T extends string>(option: string, text: string, choices: readonly T[]): T {
  const found = choices.find((choice) => choice === text);
  if (found !== undefined) return found;
  throw new UsageError(notOneOf(option, text, choices));
}

/** The error message for a value that is not one of `choices`. */
export function notOneOf(option: string, text: string, choices: readonly string[]): string {
  const ours = findOurWord(option, text);
  const fix = ours === undefined ? suggest(text, choices) : ` Did you mean '${ours}'?`;
  return `${option}: '${text}' is not one of ${choices.join(', ')}.${fix}`;
}
