/** A shorter value would also match ordinary words and numbers in a log. */
const MIN_MASKED_LENGTH = 8;
const URL_PASSWORD = /(?<=:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g;

/** A value that must not appear in results, with the name of its variable. */
export type Secret = readonly [name: string, value: string];

/** Replaces secrets in one line of text, or in several. */
export type Mask = (text: string) => string;

/**
 * Returns a function that replaces each long secret by `${NAME}`. It also finds the secret inside a
 * JSON string or a URL, each of its lines alone, and the password in it if it is a URL.
 */
export function createMask(secrets: Iterable<Secret>, minLength = MIN_MASKED_LENGTH): Mask {
  const names = new Map<string, string>();
  for (const [name, value] of secrets) {
    const parts = [value, ...value.split(/\r?\n/), ...(value.match(URL_PASSWORD) ?? [])];
    for (const part of parts.map((one) => one.trim()).filter((one) => one.length >= minLength)) {
      const inUrl = encodeURIComponent(Buffer.from(part).toString());
      for (const form of [part, JSON.stringify(part).slice(1, -1), inUrl]) names.set(form, name);
    }
  }
  if (names.size === 0) return (text) => text;
  // If one secret begins with another, the longer one must match first.
  const forms = [...names.keys()].sort((a, b) => b.length - a.length);
  const pattern = new RegExp(forms.map(escapePattern).join('|'), 'g');
  return (text) => text.replace(pattern, (form) => `\${${names.get(form)}}`);
}

function escapePattern(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
