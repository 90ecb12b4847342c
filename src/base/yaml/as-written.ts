import type { YamlFile } from './yaml-file.ts';

/** Keys whose values are text, even if they look like numbers. */
export interface TextKeys {
  /** The value of each is a name. */
  readonly names: readonly string[];
  /**
   * Its values are settings of a store: text, except for numbers and switches in their usual form.
   */
  readonly settings: string;
}

/** The values of a file, but the release `16.10` does not become `16.1`. */
export function asWritten({ value, text }: YamlFile, keys: TextKeys): unknown {
  return combine(value, text, keys);
}

/** @param text the same values as text */
function combine(value: unknown, text: unknown, keys: TextKeys, key = ''): unknown {
  if (typeof value !== 'object' || value === null) {
    return keys.names.includes(key) && value !== null ? text : value;
  }
  const texts = text as Readonly<Record<string, unknown>>;
  if (Array.isArray(value)) return value.map((each, i) => combine(each, texts[i], keys));
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [
      name,
      key === keys.settings ? settingOf(each, texts[name]) : combine(each, texts[name], keys, name),
    ]),
  );
}

function settingOf(value: unknown, text: unknown): unknown {
  const isTyped = typeof value === 'number' || typeof value === 'boolean';
  return isTyped && String(value) === text ? value : text;
}
