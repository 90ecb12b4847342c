/** Finds known secrets that a program has escaped or encoded. */
import { escapePattern, type Secret } from './secret.ts';

/** The base64 of a shorter value would match by chance. */
const MIN_BASE64_BYTES = 6;
const BASE64_WORD = /[\w+/-]+=*/g;
const ANY_ESCAPE = /[%\\&+]|''|\$\$/;
const CONTROL_ESCAPES: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't' };

/** Returns what takes the place of a text that was found. */
export type Replace = (placeholder: string, found: string) => string;

type EncodingMask = (text: string, replace: Replace) => string;

/** The name of the placeholder for a word of base64, which may hold more than the secret. */
export function nameBase64(name: string): string {
  return `${name}_IN_BASE64`;
}

/** Replaces values whose special characters are escaped, as in JSON, URLs, XML, SQL or a shell. */
export function maskEscaped(secrets: readonly Secret[]): EncodingMask {
  const patterns = secrets
    .filter(([, value]) => /[^A-Za-z\d]/.test(value))
    .map(([name, value]) => ({
      name,
      value,
      pattern: new RegExp([...value].map(matchCharacter).join(''), 'g'),
    }));
  const mask: EncodingMask = (text, replace) =>
    patterns.reduce(
      (clean, { name, value, pattern }) =>
        clean.replace(pattern, (found) =>
          found.endsWith(value) ? found : replace(`\${${name}}`, found),
        ),
      text,
    );
  return (text, replace) => (ANY_ESCAPE.test(text) ? mask(text, replace) : text);
}

function matchCharacter(character: string): string {
  if (/[A-Za-z\d]/.test(character)) return character;
  const toHex = (code: number, digits: number) =>
    code
      .toString(16)
      .padStart(digits, '0')
      .replaceAll(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`);
  const units = character.split('').map((unit) => unit.charCodeAt(0));
  // Text may be encoded twice, such as a line of JSON in a record.
  const forms = [
    [...Buffer.from(character)].map((byte) => `%(?:25)?${toHex(byte, 2)}`).join(''),
    units.map((unit) => String.raw`\\{1,2}u${toHex(unit, 4)}`).join(''),
    ...(/[&<>"']/.test(character) ? [String.raw`&#?\w+;`] : []),
    ...(/['$]/.test(character) ? [`[${character}]{2}`] : []),
    ...(character === ' ' ? [String.raw`\+`] : []),
    String.raw`\\{1,3}${escapePattern(CONTROL_ESCAPES[character] ?? character)}`,
    escapePattern(character),
  ];
  return `(?:${forms.join('|')})`;
}

/**
 * Replaces each word of base64 that holds a value, such as `user:password` in HTTP's Basic scheme.
 */
export function maskBase64(secrets: readonly Secret[]): EncodingMask {
  const names = new Map(
    secrets.flatMap(([name, value]) => listCores(Buffer.from(value)).map((core) => [core, name])),
  );
  const anyCore = new RegExp([...names.keys()].map(escapePattern).join('|') || '(?!)');
  return (text, replace) => {
    if (!anyCore.test(text)) return text;
    return text.replace(BASE64_WORD, (word) => {
      const name = names.get(anyCore.exec(word)?.[0] ?? '');
      return name === undefined ? word : replace(`\${${nameBase64(name)}}`, word);
    });
  };
}

/** The characters that depend on these bytes alone, for each of their three possible offsets. */
function listCores(bytes: Buffer): readonly string[] {
  if (bytes.length < MIN_BASE64_BYTES) return [];
  const cores = [0, 1, 2].flatMap((offset) => {
    const padded = Buffer.concat([Buffer.alloc(offset), bytes]);
    return [padded.toString('base64'), padded.toString('base64url')].map((text) =>
      text.slice(Math.ceil((offset * 4) / 3), Math.floor((padded.length * 4) / 3)),
    );
  });
  return [...new Set(cores)];
}
