/** Finds secrets in the files of a store, by the names of files and of values. */
import { basename } from 'node:path';
import { looksSecret, type Secret } from '../../base/secrets.ts';

const SECRET_FILE =
  /^\.env(\.|$)|\.(env|key|p12|pfx|jks|keystore|keytab)$|^id_(rsa|dsa|ecdsa|ed25519)$|^\.(npmrc|netrc|pgpass|htpasswd|erlang\.cookie)$|(^|[-_.])(kubeconfig|keyfile|credentials|secrets?|passw(or)?ds?|token)(\.(txt|json|ya?ml))?$/i;
/** With the start of its contents, because a program that reads keys has the first line too. */
const PRIVATE_KEY = /PRIVATE KEY( BLOCK)?-----(\s|\\[nr])+([A-Za-z\d+/]{20}|Proc-Type)/;
const CODE_FILE =
  /\.([cm]?[jt]sx?|go|rs|py|rb|java|kt|scala|cs|c|cc|cpp|h|hpp|exs?|erl|clj|php|lua|pl|zig|proto|mod|sum|lock)$/;
const NAME = String.raw`(?<![\w$-]|\$\{)(?<name>[\w-]{0,60}(?:passw(?:or)?d|passphrase|(?<![a-z]|(?:proxy|grpc|cgi)_)pass|requirepass|masterauth|secret|token|(?:api|access|secret|private)[_-]?key))`;
const VALUE = String.raw`(?:(?<quote>["'\x60])(?<quoted>[^"'\x60\n]+)\k<quote>|(?<plain>[^\s"'\x60,;\]}]+))`;
/** `password: x`, `requirepass x`, and a flag with its value as the next item of a list. */
const ASSIGNMENT = new RegExp(
  String.raw`${NAME}["']?(?<sign>[ \t]*(?::=|[:=])[ \t]*|,\s*|\s+- +|[ \t]+)${VALUE}`,
  'gi',
);
const URL_PASSWORD = /(?<=:\/\/[^\s/:@]*:)[^\s/@"']+(?=@)/g;
const DEFAULT_VALUE =
  /\$\{(\w+):?-([^{}]+)\}|process\.env\.(\w+)\s*(?:\?\?|\|\|)\s*["']([^"'\n]+)/g;
/** A variable, a path, a flag, a template or a range of versions. */
const NO_LITERAL = /^(\$|\.{0,2}\/[a-z_.-]+(\/|$)|[-{[(<|>*&^~]|%[sv]$|\d+\.\d+\.\d+$)|\$\{/;

/** Whether a whole file is a secret, such as a key. */
export function isSecretFile(path: string, content: Buffer): boolean {
  return SECRET_FILE.test(basename(path)) || PRIVATE_KEY.test(content.toString('latin1'));
}

/** Whether a value is written out, and is no reference to something else. */
export function isLiteral(value: string): boolean {
  return !NO_LITERAL.test(value);
}

/** The values that a text calls a password, a token or the like, with names that fit a variable. */
export function findLiteralSecrets(path: string, text: string): readonly Secret[] {
  const assigned = [...text.matchAll(ASSIGNMENT)].flatMap(({ groups = {}, index }): Secret[] => {
    const { name = '', sign = '', quoted, plain = '' } = groups;
    const value = quoted ?? plain;
    const startsLine = /(^|\n)[ \t]*(ENV +)?$/.test(text.slice(Math.max(0, index - 80), index));
    const isSetting = sign.trim() === '' && (startsLine || quoted !== undefined);
    if (!(/[:=]/.test(sign) || name.startsWith('-') || isSetting)) return [];
    // In a program, a word without quotes is a name, and a token is often one of a parser.
    const isCode =
      CODE_FILE.test(path) && (quoted === undefined || !(/passw/i.test(name) || /\d/.test(value)));
    return isCode ? [] : [[toVariable(name), value]];
  });
  const defaults = [...text.matchAll(DEFAULT_VALUE)].map(
    (match): Secret => [match[1] ?? match[3] ?? '', match[2] ?? match[4] ?? ''],
  );
  const inUrls = (text.match(URL_PASSWORD) ?? []).map((value): Secret => ['URL_PASSWORD', value]);
  return [...defaults.filter(looksSecret), ...assigned, ...inUrls].filter(([, value]) =>
    isLiteral(value),
  );
}

/** A name for a secret that a shell accepts, and that says that it is secret. */
export function toVariable(name: string): string {
  const variable = name
    .replace(/^[^a-z]+/i, '')
    .replaceAll(/\W/g, '_')
    .toUpperCase();
  return looksSecret([variable, '']) ? variable : `${variable}_SECRET`;
}
