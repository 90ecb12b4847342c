import { LimitError } from '../file-format-error.ts';
import type { Reading } from '../reading/reading.ts';
import { EdnRecords } from './jepsen/edn-records.ts';
import { isJepsenLine, isJepsenOperation, JepsenLogRecords } from './jepsen/jepsen-log.ts';
import { JsonRecords } from './json/json-records.ts';
import type { Cells } from './log/cell.ts';
import { LogRecords, listedIn } from './log/log-records.ts';
import { headerIn } from './log/table.ts';
import { hasTypedValues } from './log/typed-values.ts';
import type { Records } from './records.ts';
import { END_OF_OBJECT } from './unsupported-forms.ts';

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

/** JSON that is read as it is. */
const JSON_LINE = /^[[{\s]*(?:[[{]\s*"|$)/;
/** How an object begins that JavaScript or Python printed. */
const PRINTED = /^[[{\s]*\{\s*(?:'[^']*'\s*:|\w+: )/;
/** A comment, a tag, or a map with a keyword. Ruby has `{:f=>`. */
const SURELY_EDN = /^\s*(?:;|#[\w.]+\s*\{|#_|[[(\s]*\{\s*:[\w./?-]+(?![\w./?-]|\s*=>))/;
/** Text that is no beginning of JSON, EDN or a comment. */
const TEXT = /^\s*[^\s[({;#'\uFEFF]/;

/** Whether this is a format of Jepsen. Their fields have fixed names, and the order of their lines counts. */
export function isOfJepsen(format: FormatName | undefined): boolean {
  return format === 'edn' || format === 'jepsen-log';
}

/**
 * Detects the format from the first lines of a file. A log or a table may begin with lines about other things.
 *
 * @param lines those that are not blank
 * @param isLast whether to decide now, because no more lines will be looked at
 * @param hasFields whether the user has named fields. Then all that is not Jepsen's is a log.
 * @returns null if the next line may tell
 */
export function detectFormat(
  lines: readonly string[],
  isLast: boolean,
  hasFields: boolean,
): FormatName | null {
  const [first = '', last = ''] = [lines[0], lines.at(-1)];
  const other = hasFields ? 'log' : 'jsonl';
  if (TEXT.test(first) && !END_OF_OBJECT.test(first)) {
    if (isJepsenOperation(last)) return 'jepsen-log';
    if (isLog(last, hasFields || lines.length > 1)) return 'log';
    if (!isLast) return null;
    return isJepsenLine(first) && !hasFields ? 'jepsen-log' : other;
  }
  const text = lines.join('\n').trimStart();
  const inside = text.replace(/^[[({\s]+/, '');
  if (inside === '') return isLast ? other : null;
  if (hasFields) return SURELY_EDN.test(text) ? 'edn' : 'log';
  if (isLog(text, false)) return 'log';
  if (inside !== text) return /^["'}]/.test(inside) ? 'jsonl' : 'edn';
  return /^[;#]/.test(text) ? 'edn' : 'jsonl';
}

/** Whether a line has an event behind other text, in logfmt or as a program printed it; or the names of columns. */
function isLog(text: string, countsJson: boolean): boolean {
  if (PRINTED.test(text) || hasEventFields(headerIn(text)?.columns ?? [])) return true;
  if (!countsJson && JSON_LINE.test(text) && !hasTypedValues(text)) return false;
  try {
    const object =
      new LogRecords(() => false).add({ text, number: 1, ended: true })[0]?.object ?? {};
    return [object, ...listedIn(object)].some((one) => hasEventFields(Object.keys(one)));
  } catch (error) {
    if (error instanceof SyntaxError) return error instanceof LimitError;
    throw error;
  }
}

function hasEventFields(names: readonly string[]): boolean {
  return [/^f$/i, /^(?:type|callAt)$/i].every((field) => names.some((name) => field.test(name)));
}

export function createRecords(
  format: FormatName,
  file: string,
  reading: Reading,
  cells?: Cells,
): Records {
  if (format === 'jsonl') return new JsonRecords(file);
  if (format === 'edn') return new EdnRecords(file);
  if (format === 'jepsen-log') return new JepsenLogRecords();
  const places = ['f', 'type', 'callAt'].map((field) => reading.places.get(field) ?? field);
  const isF = (column: string) => column === places[0] || (places[0] === 'f' && column === 'F');
  return new LogRecords(({ columns }) => columns.some(isF), cells, places);
}
