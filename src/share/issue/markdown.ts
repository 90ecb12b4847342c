/** Puts text from a store into GitHub's Markdown, so that it stays text. */
import { stripVTControlCharacters } from 'node:util';
import { visible } from '../../../checker/core/history/visible.ts';
import { cutText } from '../../report/records/run-folder.ts';

const MAX_TEXT_LENGTH = 800;
const MAX_LINE_LENGTH = 440;
const PLAIN_WORD = /^[\p{L}\p{N}(),.;:'"%=+→…/?-]*$/u;
/** GitHub makes links and emoji of these, although their characters are plain. */
const SPECIAL_WORD = /:\/\/|www\.|GH-\d|:(?!\d\d:)\S+:|^[-=+]{2,}$/i;

/**
 * A phrase on one line. Words that GitHub would interpret become code, because no escape stops a
 * mention.
 */
export function prose(text: string): string {
  return toOneLine(text, MAX_TEXT_LENGTH)
    .trim()
    .split(/ +/)
    .map((word) => (PLAIN_WORD.test(word) && !SPECIAL_WORD.test(word) ? word : quote(word)))
    .join(' ');
}

/** The full stop of a sentence is no part of its last word. */
function quote(word: string): string {
  return /\w\.$/.test(word) ? `${code(word.slice(0, -1))}.` : code(word);
}

/** Code within a line. */
export function code(text: string): string {
  const line = toOneLine(text, MAX_TEXT_LENGTH) || ' ';
  const ticks = chooseTicks(line, 1);
  return ticks.length === 1 ? `\`${line}\`` : `${ticks} ${line} ${ticks}`;
}

/** A block of code that none of its lines can end. Empty without lines. */
export function fence(lines: readonly string[], language = 'text'): string {
  const text = lines.map((line) => toOneLine(line, MAX_LINE_LENGTH)).join('\n');
  const ticks = chooseTicks(text, 3);
  return lines.length === 0 ? '' : `${ticks}${language}\n${text}\n${ticks}`;
}

/** A list of items that are Markdown already. */
export function bullets(items: readonly string[]): string {
  return items.map((item) => `* ${item}`).join('\n');
}

/** The blocks of a section with its heading. Nothing if all are empty. */
export function section(title: string, ...blocks: readonly string[]): readonly string[] {
  const present = blocks.filter((block) => block !== '');
  return present.length === 0 ? [] : [`## ${title}`, ...present];
}

/**
 * Joins blocks. While the text is too long, a note replaces its longest block, so no fence is cut.
 */
export function joinBlocks(blocks: readonly string[], maxLength = Infinity): string {
  const kept = [...blocks];
  const join = () => `${kept.join('\n\n')}\n`;
  for (const block of blocks.toSorted((a, b) => b.length - a.length)) {
    if (join().length <= maxLength) break;
    kept[kept.indexOf(block)] = 'This part is too long for an issue. See the attached folder.';
  }
  return join();
}

function toOneLine(text: string, maxLength: number): string {
  const plain = stripVTControlCharacters(text).replaceAll('\t', '  ');
  // GitHub does not take a very long run of backticks for a delimiter.
  return cutText(visible(plain).replaceAll(/`{20}(?=`)/g, '$& '), maxLength);
}

function chooseTicks(text: string, minLength: number): string {
  const runs = new Set(text.match(/`+/g));
  return '`'.repeat(Math.max(minLength, ...[...runs].map(({ length }) => length + 1)));
}
