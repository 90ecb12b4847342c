/** Says what the text around a word makes of it: a name, or the value of something secret. */
import { looksSecret } from './variables.ts';

/** The end of a name for a secret. */
export const SECRET_LABEL = `(?:pass(?:w(?:or)?d|phrase)?|pwd|(?<![a-z])pw|rootpw|secret|token|auth(?:orization)?|cred(?:ential)?s?|cookie|(?:[_-]|api|access|secret|private)key)`;
/** `a: `, `a=`, `a(`, `<a>`, `${A:-`, `a ?? `, and a flag before the next item of a list. */
const SIGN = String.raw`["'\]]?(?:[ \t]*(?::-|:=|=>|[:=>]|\((?!["']\w+["'],\s*["'])|\?\?|\|\|)\s*|,\s*|\s+- +)`;
const QUOTE = String.raw`\\?["'\x60]`;
/** Between the words of a command, also if it is a list. */
const GAP = String.raw`["']?(?:,\s*|\s+(?:- +)?)["']?`;

/** Matches the text before a secret, in the spellings of settings, programs, SQL and commands. */
export const BEFORE_SECRET = [
  `${SECRET_LABEL}${SIGN}(?:${QUOTE})?(?:bearer |basic )?`,
  String.raw`${SECRET_LABEL}(?: is)?[ \t]+(?:${QUOTE})?`,
  String.raw`--[\w-]{0,40}${SECRET_LABEL}[ \\]*\r?\n\s*`,
  // The name of a user comes first.
  String.raw`auth\w*(?:[:=]\s*["']?\w+[:/]|\(["']\w+["'],\s*["']|-pass \S+ | \w+ (?=\S+$))`,
  String.raw`://[^\s/:@]*:(?=[^\s@"',]+@)`,
  String.raw`\s(?:-u|--user)[ =]?["']?\w+:`,
  String.raw`\bidentified (?:with \w+ )?by (?:${QUOTE})?`,
  String.raw`\b(?:bearer|basic) `,
  String.raw`\b(?:mysql|mariadb)[^\n;|&]{0,200}[\s"']-p`,
  String.raw`[\s"']-u[^\n;|&]{0,200}[\s"']-p(?:${GAP})?`,
  String.raw`-cli\b[^;|&]{0,200}[\s"']-a${GAP}`,
  String.raw`\b(?:set)?user [^\n]{0,200} [>#]`,
].join('|');

/** Lookbehinds at the end of a text, which need not search it from its start. */
const endsWith = (pattern: string) => {
  const sticky = new RegExp(`(?<=${pattern})`, 'iy');
  return (text: string, at: number) => {
    sticky.lastIndex = at;
    return sticky.test(text);
  };
};
const followsLabel = endsWith(BEFORE_SECRET);
/** A member, a part of a path or of a longer name, a flag, a tag, a user or a database. */
const followsName = endsWith(
  String.raw`[\w)][._-]|(?:[\s"'.:=]|/[\w.-]+)/|\s--|</?|(?:user|db|database|name|role)(?:${SIGN}| +)["']?`,
);
const startsLine = endsWith(String.raw`(?:^|\n)[ \t]*(?:RUN +)?`);
const followsSpace = endsWith(String.raw`(?:^|[\s{,])["']?`);
const VARIABLE = /\b([A-Z][A-Z\d_]*)["']?[:=] *["']?$/;
const JOINED = /^(?:[._/-]\w|\()/;
const KEY = /^["']?(?::(?:\s|$)|[ \t]*=)|^":/;

/** Whether the word between two positions is a key, a command, or a part of something longer. */
export function standsAsName(text: string, start: number, end: number): boolean {
  if (standsAsSecret(text, start, end)) return false;
  const after = text.slice(end);
  return (
    JOINED.test(after) ||
    followsName(text, start) ||
    (KEY.test(after) && followsSpace(text, start)) ||
    (/^[ \t]+[^\s#]/.test(after) && startsLine(text, start))
  );
}

/** Whether it is given as a password, a token or the like. */
export function standsAsSecret(text: string, start: number, end: number): boolean {
  const after = text.slice(end);
  const variable = VARIABLE.exec(text.slice(text.lastIndexOf('\n', start) + 1, start))?.[1] ?? '';
  const isLabelled = followsLabel(text, start) || looksSecret([variable, '']);
  return isLabelled && !JOINED.test(after) && !KEY.test(after);
}
