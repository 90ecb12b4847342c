/** Separates the names in a program from its strings and comments, roughly, for most languages. */

const SLASHES = /\.([cm]?[jt]sx?|go|rs|java|kt|scala|cs|c|cc|cpp|h|hpp|php|zig|proto|mod)$/;
const HASHES = /\.(py|rb|exs?|pl|php|sum|lock)$/;
const COMMENTS = [
  [SLASHES, String.raw`//.*|/\*[^]*?\*/`],
  [HASHES, '#.*'],
  // Some dialects take a password without quotes.
  [/\.[sc]ql$/, String.raw`--.*|/\*[^]*?\*/|(?=\w*\d)(?<=(?:password|identified by)[ =]+)\w+`],
  [/\.lua$/, '--.*'],
  [/\.erl$/, '%.*'],
  [/\.clj$/, ';.*'],
] as const;
const STRING = String.raw`"""[^]*?"""|'''[^]*?'''|\x60[^\x60]*\x60|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;

/** Whether a file is source code or SQL, in which a word without quotes is a name. */
export function isProgram(path: string): boolean {
  return COMMENTS.some(([kind]) => kind.test(path));
}

/**
 * A program with spaces in place of its comments and strings, of which only the closing quotes
 * stay. Empty for any other file.
 */
export function keepCode(path: string, text: string): string {
  if (!isProgram(path)) return '';
  const comments = COMMENTS.filter(([kind]) => kind.test(path)).map(([, comment]) => comment);
  return text.replace(new RegExp(`(${STRING})|${comments.join('|')}`, 'gi'), (all, string) =>
    (string ? all.slice(-1) : '').padStart(all.length),
  );
}
