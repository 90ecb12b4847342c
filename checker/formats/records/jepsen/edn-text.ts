const NAMED_CHARACTERS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ...{ newline: '\n', return: '\r', space: ' ', tab: '\t', backspace: '\b', formfeed: '\f' },
  }),
);
const ESCAPES: Readonly<Record<string, string>> = {
  ...{ n: '\n', r: '\r', t: '\t', b: '\b', f: '\f', '"': '"', '\\': '\\' },
};

/**
 * Replaces the escape sequences in a string.
 *
 * @throws SyntaxError if EDN has no such sequence
 */
export function unescapeEdn(text: string): string {
  return text.replace(/\\(u[\da-fA-F]{4}|[\s\S])/g, (_, code: string) => {
    const letter = code.length > 1 ? fromCode(code.slice(1), 16) : ESCAPES[code];
    if (letter !== undefined) return letter;
    throw new SyntaxError(`expected an escape sequence in a string, got \\${code}`);
  });
}

/**
 * The character that a token like `\a`, `\newline` or `\u0041` stands for.
 *
 * @throws SyntaxError if there is no such character
 */
export function characterOf(token: string): string {
  const name = token.slice(1);
  if (name.length === 1) return name;
  if (/^u[\da-fA-F]{4}$/.test(name)) return fromCode(name.slice(1), 16);
  if (/^o[0-7]{1,3}$/.test(name)) return fromCode(name.slice(1), 8);
  const letter = NAMED_CHARACTERS.get(name);
  if (letter === undefined) throw new SyntaxError(`expected a character, got ${token}`);
  return letter;
}

function fromCode(digits: string, base: number): string {
  return String.fromCharCode(Number.parseInt(digits, base));
}
