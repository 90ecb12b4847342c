/**
 * Finds the lines of a cleaned folder that may still hold a secret. It changes nothing, so it may
 * guess.
 */
import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLines } from '../../base/read-lines.ts';
import { BEFORE_SECRET, SECRET_LABEL, standsAsName } from '../../base/secrets/positions.ts';
import { isProgram, keepCode } from '../../base/secrets/program-text.ts';
import type { Redactor } from './redactor.ts';

/** A line of a shared folder that its sender should read. */
export interface SuspectLine {
  /** From the shared folder. */
  readonly file: string;
  /** The first line is 1. */
  readonly line: number;
  readonly reason: string;
}

/** The suspect text of a line, and where it begins. */
interface Suspect {
  readonly value: string;
  readonly index: number;
  readonly reason: string;
}

/** Stands for a placeholder, whose name would look like that of a secret. */
const MASKED = '§';
const LABELLED = new RegExp(String.raw`(?:${BEFORE_SECRET})(?=([^\s"'\x60\\<]+))`, 'gi');
/** Any sentence about a password that ends with a value. */
const ANNOUNCED = /passw(?:or)?d\b[^:"\n]{0,80}:\s+(?=(\S+)\s*$)/gi;
const MENTION = new RegExp(
  `${SECRET_LABEL}s?(?![a-z])|login(?!dex)|licen[cs]e[_ -]?key|(add|create)[_ -]?user|(unseal|recovery|encryption|master|root) key`,
  'i',
);
/** The last word of a setting or a command. */
const LAST_WORD = /^\s*(?![#;]|--)\S.*[\s=:>](?=["']?([^\s"'=:>]+)["']?[\s,;)}\]/>\\]*$)/;
const PLAIN_WORD = /^\W*([A-Za-z][a-z_-]*|[A-Z]+)\W*$/;
const BEFORE_PLAIN_VALUE = /(\s-[\w-]+|password is|\b(AUTH|PASS|Bearer)) +$/;
const PASSWORD_HASH = /^\$(2[aby]|apr1|[156y]|argon2\w+)\$/;
/** In a log, it is the id of a request or a session, unless a label calls it a secret. */
const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/i;
const WORD = /[^\s"'\x60\\=:,/]{8,}/g;
/** A switch, a variable, a path, a template, a flag, or what its writer has hidden. */
const HARMLESS =
  /^(\W*(true|false|yes|no|on|off|none|null|nil|bearer|basic|redacted|hidden|\d{1,3}m?s?)?\W*$|\$[{(]?[A-Za-z_]|\.{0,2}\/[a-z_.-]+(\/|$)|\{|--|%\w$)/i;
const DOCUMENT = /\.(mdx?|rst|adoc|html)$|(^|\/)[A-Z]+(\.txt)?$/;
const CHECKSUMS = /(\.(sum|lock|pem|crt|svg)|-lock\.\w+)$/;

/**
 * Lists lines by file. A record repeats itself, so it counts only where a value first appears.
 *
 * @param sources the files that the receiver runs, from `folder`
 * @param records what the run has recorded, and the text of the issue
 */
export function listSuspectLines(
  folder: string,
  { sources, records }: Readonly<Record<'sources' | 'records', readonly string[]>>,
  redactor: Redactor,
): readonly SuspectLine[] {
  const found = sources.flatMap((file) => reviewSource(folder, file, redactor));
  for (const file of records) {
    const seen = new Set<string>();
    let [line, previous] = [0, ''];
    for (const text of readLines(join(folder, file), 'keep')) {
      line++;
      const masked = dropPlaceholders(text);
      const suspects = [
        ...findHidden(masked, redactor),
        ...findLabelled(masked),
        ...(MENTION.test(masked) || (/:\s*$/.test(previous) && MENTION.test(previous))
          ? findRandom(masked, (word) => looksRandom(word) && !UUID.test(word))
          : []),
      ];
      previous = masked;
      const before = seen.size;
      // A counter would make each line a new one, so a number counts by the word before it.
      for (const { value, index } of suspects)
        seen.add(
          value.replace(/^\W*\d+\W*$/, () => masked.slice(0, index).replace(/.*\s(?=\S)/, '')),
        );
      if (seen.size > before) found.push({ file, line, reason: suspects[0]?.reason ?? '' });
    }
  }
  return found;
}

function reviewSource(folder: string, file: string, redactor: Redactor): readonly SuspectLine[] {
  const content = readFileSync(join(folder, file));
  if (content.includes(0)) return [];
  const text = dropPlaceholders(content.toString(isUtf8(content) ? 'utf8' : 'latin1'));
  const code = keepCode(file, text);
  const lines = text.split('\n');
  const hasSettings =
    (!isProgram(file) || /ql$/.test(file)) && !DOCUMENT.test(file) && !CHECKSUMS.test(file);
  let start = 0;
  return lines.flatMap((line, at) => {
    const isMentioned = MENTION.test(line) || MENTION.test(lines[at - 1] ?? '');
    const isSetting =
      hasSettings && (MENTION.test(line) || (isMentioned && /^\s*"?value"?:/.test(line)));
    const suspect = [
      ...findLabelled(line),
      ...findKept(line, redactor),
      ...(isSetting ? findLastWord(line) : []),
      ...(CHECKSUMS.test(file) ? [] : findRandom(line, isMentioned ? looksRandom : looksGenerated)),
    ].find(({ index }) => !isProgram(file) || code[start + index] === ' ');
    start += line.length + 1;
    return suspect ? [{ file, line: at + 1, reason: suspect.reason }] : [];
  });
}

function dropPlaceholders(text: string): string {
  return text.replaceAll(/\$\{\w+\}/g, MASKED);
}

/** Like `matchAll`, which would copy the pattern for each of a million lines. */
function findAll(pattern: RegExp, line: string): RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  for (let match = pattern.exec(line); match !== null; match = pattern.exec(line))
    matches.push(match);
  return matches;
}

function findLabelled(line: string): readonly Suspect[] {
  return [...findAll(LABELLED, line), ...findAll(ANNOUNCED, line)].flatMap((match) => {
    const [label, value = ''] = match;
    const index = match.index + label.length;
    // In `password authentication failed`, a plain word only goes on with the sentence.
    const isProse =
      /[\w,] +$/.test(label) &&
      PLAIN_WORD.test(value) &&
      !BEFORE_PLAIN_VALUE.test(line.slice(0, index)) &&
      !/^\s*\S+ +\S+\s*$/.test(line);
    return isProse ? [] : suspectValue(value, index);
  });
}

function findLastWord(line: string): readonly Suspect[] {
  const [before = '', value = ''] = line.includes(MASKED) ? [] : (LAST_WORD.exec(line) ?? []);
  return suspectValue(value, before.length);
}

function suspectValue(value: string, index: number): readonly Suspect[] {
  const isHarmless = HARMLESS.test(value) || /^(\w+[:/])?§(\W*$|[@&,}])/.test(value);
  return isHarmless ? [] : [{ value, index, reason: 'it may contain a password or a token' }];
}

function findRandom(line: string, isRandom: (word: string) => boolean): readonly Suspect[] {
  return findAll(WORD, line)
    .filter(([word]) => isRandom(word) || PASSWORD_HASH.test(word))
    .map(({ 0: value, index }) => ({
      value,
      index,
      reason: 'it contains a random-looking string',
    }));
}

/**
 * Digits amid letters, but no id of hexadecimal digits that is too short for a key, and no date.
 */
function looksRandom(word: string): boolean {
  return (
    /\d[A-Za-z]/.test(word) &&
    /[a-z]\d|[A-Z]\d.*[a-z]/.test(word) &&
    !/^\W*(0x)?[\da-f]{0,31}\W*$/.test(word)
  );
}

/** Without any word about secrets near it, only one with both cases stands out. */
function looksGenerated(word: string): boolean {
  return looksRandom(word) && /[a-z][A-Z]|[A-Z]{2}/.test(word) && /[a-z]/.test(word);
}

/** A secret that is also a word of the store, where it is not plainly a name. */
function findKept(line: string, redactor: Redactor): readonly Suspect[] {
  return redactor
    .locateKept(line)
    .filter(([start, end]) => !standsAsName(line, start, end))
    .map(([index, end]) => ({
      value: line.slice(index, end),
      index,
      reason: 'it contains a word that is also used as a password',
    }));
}

/** The numbers of records cannot be replaced. */
function findHidden(line: string, { hidden }: Redactor): readonly Suspect[] {
  return hidden
    .filter((value) => line.includes(value))
    .map((value) => ({ value, index: 0, reason: 'it still contains text passed to --hide' }));
}
