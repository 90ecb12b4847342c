/** Finds secrets in the files of a store, by the names of files and of values. */
import { isUtf8 } from 'node:buffer';
import { basename, dirname } from 'node:path';
import { parseEnv } from 'node:util';
import { isProgram, keepCode } from './program-text.ts';
import { hasSecretName, type Secret } from './secret.ts';

const SECRET_FILE =
  /^\.env(\.|$)|\.(env|key|p12|pfx|jks|keystore|keytab)$|^id_(rsa|dsa|ecdsa|ed25519)$|^\.(npmrc|netrc|pgpass|htpasswd|erlang\.cookie)$|(^|[-_.])(kubeconfig|keyfile|credentials|secrets?|passw(or)?ds?|token)(\.(txt|json|ya?ml))?$/i;
const SECRET_FOLDER = /\/(\.(ssh|aws|kube|gnupg|docker)|\.?secrets?)(\/|$)/;
/** With the start of its contents, because a program that reads keys has the first line too. */
const PRIVATE_KEY = /PRIVATE KEY( BLOCK)?-----(\s|\\[nr])+([A-Za-z\d+/]{20}|Proc-Type)/;
const LABEL = `passw(?:or)?d|passphrase|(?<![a-z]|(?:proxy|grpc|cgi)_)pass|(?<![a-z])pwd|requirepass|masterauth|secret|token|(?:api|access|account|secret|private)[_-]?key|(?<=[?&])key`;
/** Further words may follow the label, as in `api_token_staging`. */
const NAME = String.raw`(?<![\w$-]|\$\{)(?<name>[\w-]{0,60}(?:${LABEL})(?<suffix>[\d_-][\w-]{0,40})?)`;
const VALUE = String.raw`(?:(?<quote>["'\x60])(?<quoted>(?:(?<!\\)\\\k<quote>|''|(?!\k<quote>).)+)\k<quote>|(?<plain>[^\s"'\x60,;\]}]+))`;
/** `password: x`, `requirepass x`, and a flag with its value as the next item of a list. */
const ASSIGNMENT = new RegExp(
  String.raw`${NAME}["']?(?<sign>[ \t]*(?::=|[:=])[ \t]*|,\s*|\s+- +|[ \t]+)${VALUE}`,
  'gi',
);
/** A setting ends with its line, unless a comment or another setting follows. */
const SETTING_END = /\s+#|[,;]\s*[\w ]+[:=]|[,;\s\]}\\]*(\n|$)/;
/** Here, a type follows the name of a column. */
const IN_COLUMNS = /create\s+(\w+\s+){0,3}(table|type|function|procedure)\b[^;]*$/i;
const URL_PASSWORD = /(?<=:\/\/[^\s/:@]*:)[^\s/@"]+(?=@)/g;
const DEFAULT_VALUE =
  /\$\{(\w+):?-([^{}]+)\}|process\.env\.(\w+)\s*(?:\?\?|\|\|)\s*["']([^"'\n]+)/g;
/** A variable, a path, a flag, a template or a range of versions. */
const NO_LITERAL = /^(\$|\.{0,2}\/[a-z_.-]+(\/|$)|[-{[(<|>*&^~]|%[sv]$|\d+\.\d+\.\d+$)|\$\{/;

/** Whether a whole file is a secret, such as a key. */
export function isSecretFile(path: string, content: Buffer): boolean {
  return (
    SECRET_FILE.test(basename(path)) ||
    // Such a folder may also be a package of the store.
    (SECRET_FOLDER.test(dirname(path)) && !isProgram(path)) ||
    PRIVATE_KEY.test(content.toString('latin1'))
  );
}

/**
 * All secrets in a file: its variables, the values that it labels as secret, and its lines.
 *
 * @param kind `secret` if the whole file is one, and `variables` for an `env_file`
 */
export function findFileSecrets(
  path: string,
  content: Buffer,
  kind: 'secret' | 'variables' | 'other',
): readonly Secret[] {
  const text = isUtf8(content) ? content.toString() : '';
  const name = basename(path);
  const literals = findLiteralSecrets(path, text);
  if (kind === 'variables' || /^\.env|\.env$/.test(name))
    return [...(Object.entries(parseEnv(text)) as Secret[]), ...literals];
  if (kind === 'other') return literals;
  const lines = text.match(/^[^\s"{}]+(?<!:)$/gm) ?? [];
  const value = text.trim().includes('\n') ? lines.join('\n') : text.trim();
  return [...literals, [toVariable(name), value]];
}

/** Whether the name of a folder says that it holds secrets. */
export function isSecretFolder(path: string): boolean {
  return SECRET_FOLDER.test(`/${basename(path)}`);
}

/** Whether a value is written out, and is no reference to something else. */
export function isLiteral(value: string): boolean {
  return !NO_LITERAL.test(value);
}

/** The values that a text calls a password, a token or the like, with names that fit a variable. */
export function findLiteralSecrets(path: string, text: string): readonly Secret[] {
  const code = keepCode(path, text);
  const isSql = /\.[sc]ql$/.test(path);
  const assigned = [...text.matchAll(ASSIGNMENT)].flatMap((match): Secret[] => {
    const { name = '', suffix, sign = '', quote, quoted, plain = '' } = match.groups ?? {};
    const before = text.slice(0, match.index);
    const start = match.index + match[0].length - (quoted ? quoted.length + 2 : plain.length);
    const startsLine = /(^|\n)[ \t]*(ENV +)?$/.test(before.slice(-80));
    const isSetting = sign.trim() === '' && (startsLine || quoted !== undefined);
    if (!(/[:=]/.test(sign) || name.startsWith('-') || isSetting)) return [];
    // A name in a program is no value, and neither is the code after the end of a string.
    if (code !== '' && code[start] !== ' ' && !/^\w/.test(quoted ?? '')) return [];
    if (isSetting && !quote && IN_COLUMNS.test(before.slice(before.lastIndexOf(';') + 1)))
      return [];
    // In a program, a token is often one of a parser.
    if (code !== '' && !isSql && !(quoted && (/passw/i.test(name) || /\d/.test(quoted)))) return [];
    const isInQuery = /[?&]$/.test(before);
    const word = isInQuery ? plain.replace(/[&#].*/, '') : plain;
    const value = quoted ?? (startsLine ? readSetting(path, sign, text.slice(start)) : word);
    // Without a sign, such a name more often begins a sentence or a directive.
    const isNamed = suffix === undefined || (!isSetting && hasSecretName([name, value]));
    return isNamed ? [[toVariable(name), value]] : [];
  });
  const defaults = [...text.matchAll(DEFAULT_VALUE)].map(
    (match): Secret => [match[1] ?? match[3] ?? '', match[2] ?? match[4] ?? ''],
  );
  const inUrls = (text.match(URL_PASSWORD) ?? []).map((value): Secret => ['URL_PASSWORD', value]);
  const labelled = [...defaults.filter(hasSecretName), ...assigned];
  return [
    ...labelled.filter(([, value]) => isLiteral(value)),
    // Outside of a file, no template or variable is left to fill in.
    ...inUrls.filter(
      ([, value]) => isLiteral(value) || (path === '' && !/^\$(\{|[A-Z_]+$)/.test(value)),
    ),
  ];
}

/** A value without quotes may have any punctuation, and in YAML also spaces. */
function readSetting(path: string, sign: string, rest: string): string {
  const value = rest.slice(0, rest.search(SETTING_END));
  return /\.ya?ml$/.test(path) && sign.includes(':') ? value : value.replace(/;?\s.*/s, '');
}

/** A name for a secret that a shell accepts, and that says that it is secret. */
function toVariable(name: string): string {
  const variable = name
    .replace(/^[^a-z]+/i, '')
    .replaceAll(/\W/g, '_')
    .toUpperCase();
  return hasSecretName([variable, '']) ? variable : `${variable}_SECRET`;
}
