import type { Options } from 'yargs';

/** Words that yargs may take for something else than a file or a value. */
const SPECIAL = /^(?:-|["']|(?:|help|true|false)$)/;

/**
 * Parses a command line that has only files, `--flag` and `--name value`, as yargs does. Returns
 * null for any other, and for a mistake or a repeated option, which yargs then explains.
 */
export function parsePlainArguments(
  words: readonly string[],
  options: Readonly<Record<string, Options>>,
): Record<string, unknown> | null {
  const file: string[] = [];
  const parsed: Record<string, unknown> = { file };
  for (const [name, option] of Object.entries(options))
    if ('default' in option) parsed[name] = option.default;
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const name = word.slice(2);
    const option = word.startsWith('--') ? options[name] : undefined;
    if (option !== undefined && rest.includes(word)) return null;
    if (option?.type === 'boolean') parsed[name] = true;
    else if (option?.type === 'string') {
      const value = rest.shift() ?? '';
      if (SPECIAL.test(value) || option.choices?.includes(value) === false) return null;
      parsed[name] = value;
    } else if (SPECIAL.test(word)) return null;
    else file.push(word);
  }
  return file.length === 0 ? null : parsed;
}
