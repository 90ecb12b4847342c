/** Replaces a given list of secrets in text, in all the encodings that we know. */
import { maskBase64, maskEscaped, type Replace } from './encodings.ts';
import { escapePattern, isOrdinary, isTrivial, type Secret } from './secret.ts';
import { findInnerSecrets, looksSecret } from './variables.ts';

/** A word also starts after a flag (`-p`), an escape (`\n`, `%3A`) or a colour code (`[32m`). */
const WORD_START = String.raw`(?<=^|\W|(?<![\w-])-[A-Za-z]|\\[nrt]|%[\dA-F]{2}|\[[\d;]*m)`;

/** Replaces secrets in one line of text, or in several. */
export type Mask = (text: string) => string;

/**
 * Replaces secrets, except at the positions for which `isKept` is true.
 *
 * @param onReplace called with each placeholder, and the text that it replaces
 */
export type SelectiveMask = (
  text: string,
  isKept: (value: string, text: string, at: number) => boolean,
  onReplace?: (placeholder: string, found: string) => void,
) => string;

/**
 * Returns a function that replaces values by `${NAME}`, wherever they appear. A short value or a
 * word is replaced only if its variable looks secret, and never inside a longer word.
 *
 * It also finds a value that is escaped, each of its lines alone, and what it labels as a
 * secret, such as the password of a URL. If its variable looks secret, it finds it in base64 too.
 *
 * @param isAlwaysMasked chooses variables whose values are replaced everywhere, however ordinary
 */
export function createMask(
  secrets: readonly Secret[],
  isAlwaysMasked: (name: string) => boolean = () => false,
): Mask {
  const mask = createSelectiveMask(secrets, isAlwaysMasked);
  return (text) => mask(text, () => false);
}

/**
 * The same as `createMask`, but the caller can keep a value at some positions.
 *
 * @param isCommon chooses values that the caller may keep. Their encodings stay too
 */
export function createSelectiveMask(
  secrets: readonly Secret[],
  isAlwaysMasked: (name: string) => boolean = () => false,
  isCommon: (value: string) => boolean = () => false,
): SelectiveMask {
  const placeholders = new Map<string, string>();
  const everywhere = new Set<string>();
  const escaped: Secret[] = [];
  const inBase64: Secret[] = [];
  for (const [name, value] of secrets) {
    const placeholder = `\${${name}}`;
    const isSecret = looksSecret([name, value]);
    for (const part of listParts(value)) {
      const isEverywhere = !isOrdinary(part) || isAlwaysMasked(name);
      if (!isEverywhere && (isTrivial(part) || !isSecret)) continue;
      for (const form of listPlainForms(part)) {
        placeholders.set(form, placeholder);
        if (isEverywhere) everywhere.add(form);
      }
      // Text may be masked twice, and a name may contain a value.
      placeholders.set(placeholder, placeholder);
      everywhere.add(placeholder);
      // An escape of a very short value, such as `%20`, would match by chance.
      if (isCommon(part) || (!isSecret && isOrdinary(part))) continue;
      escaped.push([name, part]);
      // A certificate may hold the value of an innocent variable, such as the name of a host.
      if (isSecret) inBase64.push([name, part]);
    }
  }
  if (placeholders.size === 0) return (text) => text;
  // If one secret begins with another, the longer one must match first.
  const forms = [...placeholders.keys()].sort((a, b) => b.length - a.length);
  const patterns = forms.map((form) =>
    everywhere.has(form) ? escapePattern(form) : toWordPattern(form),
  );
  const pattern = new RegExp(patterns.join('|'), 'g');
  const encodings = [maskEscaped(escaped), maskBase64(inBase64)];
  return (text, isKept, onReplace) => {
    const replace: Replace = (placeholder, found) => {
      if (placeholder !== found) onReplace?.(placeholder, found);
      return placeholder;
    };
    const plain = text.replace(pattern, (form, at) =>
      isKept(form, text, at) ? form : replace(placeholders.get(form) ?? '', form),
    );
    return encodings.reduce((clean, mask) => mask(clean, replace), plain);
  };
}

function listParts(value: string): string[] {
  const inner = findInnerSecrets(value).map(([, secret]) => secret);
  const parts = [value, ...value.split(/\r?\n/), ...inner];
  return [...new Set(parts.map((part) => part.trim()))].filter((part) => part !== '');
}

function listPlainForms(text: string): string[] {
  const inUrl = encodeURIComponent(Buffer.from(text).toString());
  return [text, JSON.stringify(text).slice(1, -1), inUrl];
}

/** Matches the text unless it is part of a longer word or number. */
function toWordPattern(text: string): string {
  const start = /^\w/.test(text) ? WORD_START : '';
  const end = /\w$/.test(text) ? String.raw`(?!\w)` : '';
  // The lookahead comes first, because it rules out most positions faster.
  return `(?=${escapePattern(text)})${start}${escapePattern(text)}${end}`;
}
