import { UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';

export function oneOf<T extends string>(option: string, text: string, choices: readonly T[]): T {
  const found = choices.find((choice) => choice === text);
  if (found !== undefined) return found;
  throw new UsageError(notOneOf(option, text, choices));
}

export function notOneOf(option: string, text: string, choices: readonly string[]): string {
  return `${option}: '${text}' is not one of ${choices.join(', ')}.${suggest(text, choices)}`;
}
