import { hasEvent, isLog } from '../log/is-log.ts';
import { LogReader, type ValueOptions } from '../log/log-reader.ts';
import { type Fields, NO_FIELDS } from '../reading/reading.ts';
import type { ClockStart } from '../values/event-times.ts';
import { EdnReader } from './jepsen/edn-reader.ts';
import { isJepsenLine, isJepsenOperation, JepsenLogReader } from './jepsen/jepsen-log.ts';
import { JsonlReader } from './json/jsonl-reader.ts';
import type { Reader } from './records.ts';
import { END_OF_OBJECT } from './unread-forms.ts';

/**
 * The formats of history files:
 *
 * - `jsonl`: this package's own JSON Lines.
 * - `edn`: the EDN of Jepsen and Knossos, as one list of maps or as one map after another.
 *   Porcupine's kv files have this format too.
 * - `jepsen-log`: a Jepsen log, such as Porcupine's etcd files, or a `history.txt`.
 * - `log`: any other log or table: JSON behind text, logfmt, printed objects, CSV.
 */
export type FormatName = 'jsonl' | 'edn' | 'jepsen-log' | 'log';

/** Every format by its name. */
export const formatNames: readonly FormatName[] = ['jsonl', 'edn', 'jepsen-log', 'log'];

/**
 * Detects the format from the first lines of a file.
 *
 * @returns null if they are blank or hold only opening brackets, as both JSON and EDN may begin
 */
export function detectFormat(lines: string): FormatName | null {
  const text = lines.replace(/^\uFEFF/, '').trimStart();
  if (isLog(text)) return 'log';
  const inside = text.replace(/^[[({\s]+/, '');
  if (inside === '') return null;
  if (inside !== text) return /^["'}]/.test(inside) ? 'jsonl' : 'edn';
  if (/^[;#]/.test(text)) return 'edn';
  return isJepsenLine(text) ? 'jepsen-log' : 'jsonl';
}

/** Text that is no beginning of JSON, EDN or a comment. */
const TEXT = /^\s*[^\s[({;#"'\uFEFF]/;

/**
 * Like `detectFormat`, for a log that may begin with lines about other things.
 *
 * @param lines the first ones that are not blank
 * @returns null if there has been nothing else so far
 */
export function detectAfterText(lines: readonly string[]): FormatName | null {
  const [first = '', last = ''] = [lines[0], lines.at(-1)];
  if (!TEXT.test(first) || END_OF_OBJECT.test(first)) return detectFormat(lines.join('\n'));
  if (isJepsenOperation(last)) return 'jepsen-log';
  const isEvent = lines.length === 1 ? detectFormat(first) === 'log' : hasEvent(last);
  return isEvent ? 'log' : null;
}

/**
 * @param others files that may belong to the same history
 * @param fields where a log has the fields of events
 * @param values what is known of those in a table
 */
export function createReader(
  format: FormatName,
  file: string,
  others?: readonly ClockStart[],
  fields: Fields = NO_FIELDS,
  values?: ValueOptions,
): Reader {
  switch (format) {
    case 'jsonl':
      return new JsonlReader(file, others);
    case 'edn':
      return new EdnReader(file);
    case 'jepsen-log':
      return new JepsenLogReader(file);
    case 'log':
      return new LogReader(file, fields, others, values);
  }
}
