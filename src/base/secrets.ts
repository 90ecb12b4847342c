const SECRET_NAME =
  /PASSW|PASSPHRASE|PASS$|(?<!^|^OLD)PWD|_PW$|SECRET|TOKEN$|KEY$|CREDENTIAL|CLI_AUTH$|COOKIE$/i;
/** Short values, and words such as `postgres` or `Leader`. */
const ORDINARY = /^(.{0,7}|[A-Za-z][a-z]{0,14}|[A-Z]{0,15})$/s;
/** Values that are no passwords under any name, as in `ALLOW_EMPTY_PASSWORD=yes`. */
const TRIVIAL = /^(.{0,3}|true|false|none|null)$/is;
const URL_PASSWORD = /(?<=:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g;
/** A word also starts after a flag (`-p`), an escape (`\n`, `%3A`) or a colour code (`[32m`). */
const WORD_START = String.raw`(?<=^|\W|(?<![\w-])-[A-Za-z]|\\[nrt]|%[\dA-F]{2}|\[[\d;]*m)`;

/** A value that may be secret, with the name of its variable. */
export type Secret = readonly [name: string, value: string];

/** Replaces secrets in one line of text, or in several. */
export type Mask = (text: string) => string;

/** Replaces secrets, except at the positions for which `isKept` is true. */
export type SelectiveMask = (
  text: string,
  isKept: (value: string, text: string, at: number) => boolean,
) => string;

/** Whether a variable says that it holds a secret: by its name, or as a URL with a password. */
export function looksSecret([name, value]: Secret): boolean {
  return SECRET_NAME.test(name) || value.match(URL_PASSWORD) !== null;
}

/** Whether a value is short or a word, so that any text may have it by chance. */
export function isOrdinary(value: string): boolean {
  return ORDINARY.test(value);
}

/**
 * Returns a function that replaces values by `${NAME}`, wherever they appear. A short value or a
 * word is replaced only if its variable looks secret, and never inside a longer word.
 *
 * It also finds a value inside a JSON string or a URL, each of its lines alone, and the password in
 * it if it is a URL.
 *
 * @param isAlwaysMasked chooses variables whose values are replaced everywhere, however ordinary
 */
export function createMask(
  secrets: Iterable<Secret>,
  isAlwaysMasked: (name: string) => boolean = () => false,
): Mask {
  const mask = createSelectiveMask(secrets, isAlwaysMasked);
  return (text) => mask(text, () => false);
}

/** The same as `createMask`, but the caller can keep a value at some positions. */
export function createSelectiveMask(
  secrets: Iterable<Secret>,
  isAlwaysMasked: (name: string) => boolean,
): SelectiveMask {
  const placeholders = new Map<string, string>();
  const everywhere = new Set<string>();
  for (const [name, value] of secrets) {
    const placeholder = `\${${name}}`;
    for (const part of listParts(value)) {
      const isEverywhere = !isOrdinary(part) || isAlwaysMasked(name);
      if (!isEverywhere && (TRIVIAL.test(part) || !looksSecret([name, value]))) continue;
      for (const form of listEncodings(part)) {
        placeholders.set(form, placeholder);
        if (isEverywhere) everywhere.add(form);
      }
      // Text may be masked twice, and a name may contain a value.
      placeholders.set(placeholder, placeholder);
      everywhere.add(placeholder);
    }
  }
  if (placeholders.size === 0) return (text) => text;
  // If one secret begins with another, the longer one must match first.
  const forms = [...placeholders.keys()].sort((a, b) => b.length - a.length);
  const patterns = forms.map((form) =>
    everywhere.has(form) ? escapePattern(form) : toWordPattern(form),
  );
  const pattern = new RegExp(patterns.join('|'), 'g');
  return (text, isKept) =>
    text.replace(pattern, (form, at) =>
      isKept(form, text, at) ? form : (placeholders.get(form) ?? ''),
    );
}

/** What every store of this process was given. A value stays secret after its run has ended. */
const known = new Map<string, Secret>();
let knownMask: Mask | null = null;

/** Adds the secrets of a store to those that `maskKnownSecrets` replaces. */
export function rememberSecrets(secrets: readonly Secret[]): void {
  for (const secret of secrets) known.set(secret.join('='), secret);
  knownMask = null;
}

/**
 * Masks a message that may quote the user's code. Call it before the message is shortened. It
 * replaces the secrets of the stores, and the variables of this process that look secret, because a
 * client reads its password from those.
 */
export function maskKnownSecrets(text: string): string {
  knownMask ??= createMask([...listVariables().filter(looksSecret), ...known.values()]);
  return knownMask(text);
}

/** The environment of this process. */
export function listVariables(): Secret[] {
  return Object.entries(process.env).map(([name, value = '']) => [name, value]);
}

function listParts(value: string): string[] {
  const parts = [value, ...value.split(/\r?\n/), ...(value.match(URL_PASSWORD) ?? [])];
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

function listEncodings(text: string): string[] {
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

/** Makes a regular expression that matches exactly this text. */
export function escapePattern(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
