import { Parser } from 'yargs/helpers';
import { tell } from '../terminal/print.ts';

/** The options that keep all their values. Their descriptions say that they may be repeated. */
const LISTS: readonly string[] = ['set', 'compose'];

/**
 * Gives a repeated list all its values. Of any other option the last value counts, so that a user
 * can override what a script passes, and a note says so.
 *
 * @param parsed what yargs has made of the words, which has only the last values
 */
export function settleRepeats(parsed: Record<string, unknown>, words: readonly string[]): void {
  const configuration = { 'parse-numbers': false, 'camel-case-expansion': false };
  const { _, ...typed } = Parser([...words], { configuration });
  for (const [name, values] of Object.entries(typed)) {
    if (!Array.isArray(values)) continue;
    if (LISTS.includes(name)) {
      parsed[name] = values;
      continue;
    }
    // The word after a flag is no value of it, and a list of files keeps all its words.
    if (typeof parsed[name] === 'boolean' || Array.isArray(parsed[name])) continue;
    // The values may hold secrets.
    if (new Set(values).size > 1)
      tell(`note: --${name} is repeated, and only its last value counts.`);
  }
}
