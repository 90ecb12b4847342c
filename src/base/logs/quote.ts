import type { NodeNames } from '../network.ts';

const MAX_LENGTH = 80;
/** Lists, objects and quoted texts are values. */
const VALUE_START = /[{["]/g;
const WORD = /(?<![\w.:/@-])[\w.:/@-]*\w/g;
const GAPS = /…(\W*…)+/g;

/** A logger's prefix may fill a short quote. */
const MAX_MESSAGE_LENGTH = 200;
/**
 * Some loggers put the message itself in brackets or quotes. Unlike a value, it has a few words in
 * a row.
 */
const ENCLOSED = /\[[^[\]]*\]|"[^"]*"/g;
export const PROSE = /[a-z]{2} [a-z]{2}/i;
const DATE =
  /\b((Mon|Tue|Wed|Thu|Fri|Sat|Sun),? +(\d+ )?)?(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) +\d/g;

/**
 * Quotes a message of a store without what differs from run to run: numbers, values and nodes.
 * Stored names of bugs depend on its result.
 */
export function quoteWithoutValues(message: string, nodeNames: NodeNames): string {
  const [line = ''] = message.trim().split('\n');
  return quoteWords(hideValues(line), nodeNames, MAX_LENGTH);
}

/** The same for a line of a log. It keeps the words between a logger's brackets. */
export function quoteMessage(line: string, nodeNames: NodeNames): string {
  const text = line
    .replaceAll(DATE, '0')
    .replaceAll(ENCLOSED, (part) => (PROSE.test(part) ? part : '…'));
  return quoteWords(text, nodeNames, MAX_MESSAGE_LENGTH);
}

/** A list or an object ends at the last bracket of its line. */
function hideValues(line: string): string {
  const lastEnds = { '{': line.lastIndexOf('}'), '[': line.lastIndexOf(']') };
  const parts: string[] = [];
  let from = 0;
  for (const { 0: mark, index } of line.matchAll(VALUE_START)) {
    if (index < from) continue;
    const end = mark === '{' || mark === '[' ? lastEnds[mark] : line.indexOf('"', index + 1);
    if (end < index) continue;
    parts.push(line.slice(from, index));
    from = end + 1;
  }
  return [...parts, line.slice(from)].join('…');
}

function quoteWords(line: string, nodeNames: NodeNames, maxLength: number): string {
  const text = line
    .replaceAll(WORD, (word) => (/\d/.test(word) || nodeNames?.includes(word) ? '…' : word))
    .replaceAll(GAPS, '…')
    .replaceAll(/\s+/g, ' ')
    // Lines of a log begin with their time.
    .replace(/^…:? /, '');
  return `'${text.length > maxLength ? `${text.slice(0, maxLength)}…` : text}'`;
}
