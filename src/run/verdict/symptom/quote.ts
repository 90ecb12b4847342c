import type { NodeNames } from '../../../base/network.ts';

const MAX_LENGTH = 80;
/** Lists, objects and quoted texts are values. */
const VALUE = /\{.*\}|\[.*\]|"[^"]*"/g;
const WORD = /[\w.:/@-]*\w/g;
const GAPS = /…(\W*…)+/g;

/** Quotes a message of a store without what differs from run to run: numbers, values and nodes. */
export function quoteWithoutValues(message: string, nodeNames: NodeNames): string {
  const [line = ''] = message.trim().split('\n');
  const text = line
    .replaceAll(VALUE, '…')
    .replaceAll(WORD, (word) => (/\d/.test(word) || nodeNames?.includes(word) ? '…' : word))
    .replaceAll(GAPS, '…')
    .replaceAll(/\s+/g, ' ')
    // Lines of a log begin with their time.
    .replace(/^…:? /, '');
  return `'${text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text}'`;
}
