import { LimitError } from '../file-format-error.ts';
import type { Reading } from '../reading/reading.ts';
import { EdnRecords } from './jepsen/edn-records.ts';
import { isJepsenLine, isJepsenOperation, JepsenLogRecords } from './jepsen/jepsen-log.ts';
import { JsonRecords } from './json/json-records.ts';
import type { CellParser } from './log/cell.ts';
import { findListedObjects, LogRecords } from './log/log-records.ts';
import { parseHeader } from './log/table.ts';
import { hasTypedValues } from './log/typed-values.ts';
import type { RecordReader } from './records.ts';
import { isStepLine, StepsText } from './steps-text.ts';
import { END_OF_OBJECT } from './unsupported-forms.ts';

/**
 * The formats of history files:
 *
 * - `jsonl`: this package's own JSON Lines.
 * - `edn`: the EDN of Jepsen and Knossos, as one list of maps or as one map after another.
 *   Porcupine's kv files have this format too.
 * - `jepsen-log`: a Jepsen log, such as Porcupine's etcd files, or a `history.txt`.
 * - `log`: any other log or table: JSON after a log prefix, logfmt, CSV, or objects in the syntax
 *   of a programming language, such as Python's `{'f': 'read'}`.
 * - `steps`: the transactions of research checkers, as lines like
 *   `r(key,value,session,transaction)`.
 */
export type FormatName = 'jsonl' | 'edn' | 'jepsen-log' | 'log' | 'steps';

/** The names of all formats. */
export const formatNames: readonly FormatName[] = ['jsonl', 'edn', 'jepsen-log', 'log', 'steps'];

/** Matches the start of plain JSON, without a log prefix. */
const JSON_LINE = /^[[{\s]*(?:[[{]\s*"|$)/;
/** Matches the start of an object printed by JavaScript or Python. */
const PRINTED = /^[[{\s]*\{\s*(?:'[^']*'\s*:|\w+: )/;
/** Matches a start that can only be EDN, such as `;` or `{:f :read`. Ruby's `{:f=>` is excluded. */
const SURELY_EDN = /^\s*(?:;|#[\w.]+\s*\{|#_|[[(\s]*\{\s*:[\w./?-]+(?![\w./?-]|\s*=>))/;
/** Matches a line that does not start like JSON, EDN or a comment. */
const TEXT = /^\s*[^\s[({;#'\uFEFF]/;

/** Whether this is a Jepsen format. Those have fixed field names, and list events in order. */
export function isJepsenFormat(format: FormatName | undefined): boolean {
  return format === 'edn' || format === 'jepsen-log';
}

/**
 * Detects the format from the first lines of a file. A log or table may start with unrelated lines.
 *
 * @param lines the non-blank lines so far
 * @param isLast whether the format must be decided now, without waiting for more lines
 * @param hasFields whether the user passed `--fields`. JSON Lines is then read as the `log` format.
 * @returns null if more lines are needed
 */
export function detectFormat(
  lines: readonly string[],
  isLast: boolean,
  hasFields: boolean,
): FormatName | null {
  const first = lines[0] ?? '';
  const last = lines.at(-1) ?? '';
  const other = hasFields ? 'log' : 'jsonl';
  if (isStepLine(first)) return 'steps';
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

/**
 * Whether a line indicates the `log` format. Such lines are table headers, logfmt events, JSON
 * after a log prefix, and JavaScript or Python objects such as `{'f': 'read'}`.
 */
function isLog(text: string, countsJson: boolean): boolean {
  if (PRINTED.test(text) || hasEventFields(parseHeader(text)?.columns ?? [])) return true;
  if (!countsJson && JSON_LINE.test(text) && !hasTypedValues(text)) return false;
  try {
    const object =
      new LogRecords(() => false).add({ text, number: 1, ended: true })[0]?.object ?? {};
    return [object, ...findListedObjects(object)].some((candidate) =>
      hasEventFields(Object.keys(candidate)),
    );
  } catch (error) {
    if (error instanceof SyntaxError) return error instanceof LimitError;
    throw error;
  }
}

function hasEventFields(names: readonly string[]): boolean {
  return [/^f$/i, /^(?:type|callAt)$/i].every((field) => names.some((name) => field.test(name)));
}

/** Creates the reader for the records of one format. */
export function createRecords(
  format: FormatName,
  file: string,
  reading: Reading,
  cells?: CellParser,
  model?: string,
): RecordReader {
  if (format === 'jsonl') return new JsonRecords(file, model);
  if (format === 'edn') return new EdnRecords(file);
  if (format === 'jepsen-log') return new JepsenLogRecords();
  if (format === 'steps') return new StepsText();
  const paths = ['f', 'type', 'callAt'].map((field) => reading.paths.get(field) ?? field);
  const isF = (column: string) => column === paths[0] || (paths[0] === 'f' && column === 'F');
  return new LogRecords(({ columns }) => columns.some(isF), cells, paths);
}
