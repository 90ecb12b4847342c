import { readLines, splitLines } from '../bytes/lines.ts';
import { getLastName, isObject } from '../reading/reading.ts';
import { findDate } from '../reading/time-fields.ts';
import { ALL_OPERATIONS, toRegisterOperation } from '../reading/vocabulary.ts';
import { detectFormat } from '../records/format.ts';
import { EdnRecords } from '../records/jepsen/edn-records.ts';
import { findFirstObject } from '../records/log/json-in-text.ts';
import { findListedObjects, LogRecords } from '../records/log/log-records.ts';
import type { RecordReader } from '../records/records.ts';

/** All properties of a record by path, also those of nested objects and of JSON inside strings. */
export type FlatRecord = ReadonlyMap<string, unknown>;

/** An operation in a file. If one record holds all of it, `call` and `end` are the same. */
export interface SampledOperation {
  /** The file's word or code for the operation. */
  readonly word: string;
  readonly call: FlatRecord;
  readonly end: FlatRecord | undefined;
}

/** The first records of some files. */
export interface RecordSample {
  readonly rows: readonly FlatRecord[];
  /** The rows that have a date before them on their line. */
  readonly dated: ReadonlySet<FlatRecord>;
  /** Whether they are Jepsen's, whose fields have fixed names. */
  readonly isEdn: boolean;
}

/** Common names of the field that names the operation. */
export const F_NAME: RegExp =
  /^(?:f|op|operation|action|method|command|cmd|verb|func|function|name)$/i;
/**
 * Common names of the field that tells a call from a completion. Some files name the operation so.
 */
export const TYPE_NAME: RegExp =
  /^(?:type|event|status|phase|kind|state|stage|msg|message|outcome)$/i;

const MAX_ROWS = 20_000;
const MAX_DEPTH = 5;

/** @param source the files, or the first lines of a pipe that cannot be read again */
export async function readSample(source: readonly string[] | string): Promise<RecordSample> {
  const rows: FlatRecord[] = [];
  const dated = new Set<FlatRecord>();
  const files =
    typeof source === 'string'
      ? [splitLines(source, true, 0).slice(0, -1)]
      : source.map((file) => readLines(file));
  let isEdn = false;
  for (const lines of files) {
    const limit = rows.length + MAX_ROWS / files.length;
    const log = new LogRecords(({ columns }) =>
      columns.some((column) => hasName(column, F_NAME) || hasName(column, TYPE_NAME)),
    );
    let reader: RecordReader | undefined;
    for await (const line of lines) {
      if (rows.length >= limit) break;
      const format = reader ? null : detectFormat([line.text], false, true);
      if (format === 'edn') isEdn = true;
      if (format !== null) reader = isEdn ? new EdnRecords('') : log;
      for (const { object, text = '' } of (reader ?? log).add(line)) {
        for (const row of object === null ? [] : findRows(object, 0).slice(0, MAX_ROWS)) {
          rows.push(row);
          if (findDate(text) !== undefined) dated.add(row);
        }
      }
    }
  }
  return { rows, dated, isEdn };
}

/** Returns the object itself, unless it only wraps a list of records. */
function findRows(object: object, depth: number): FlatRecord[] {
  const row = new Map(listPaths(object, '', 0));
  const listed = depth === MAX_DEPTH ? [] : findListedObjects(object);
  const records = listed.filter((item) => !Array.isArray(item) || item.some(isObject));
  // The settings of a test may name an operation too: `{"workload":"append","ops":[…]}`.
  const isOwn = [...row].some(([path, value]) => hasName(path, F_NAME) && isOperation(value));
  return isOwn || records.length === 0
    ? [row]
    : records.flatMap((record) => findRows(record, depth + 1));
}

function listPaths(object: object, parent: string, depth: number): [string, unknown][] {
  return Object.entries(object).flatMap(([name, value]): [string, unknown][] => {
    const inner = typeof value === 'string' && value.includes('{') ? findFirstObject(value) : value;
    const isOpen = isObject(inner) && !Array.isArray(inner) && depth < MAX_DEPTH;
    const children = isOpen ? listPaths(inner, `${parent}${name}.`, depth + 1) : [];
    return [...children, [parent + name, value]];
  });
}

/** Lists the paths that `--fields` can name, in the order of their first appearance. */
export function listColumns(rows: readonly (FlatRecord | undefined)[]): string[] {
  const paths = new Set<string>();
  for (const row of rows) for (const path of row?.keys() ?? []) paths.add(path);
  return [...paths].filter((path) => !path.includes(','));
}

/** Returns the distinct values at a path, without null and "". */
export function listValues(rows: readonly (FlatRecord | undefined)[], path: string): unknown[] {
  const values = new Set(rows.map((row) => row?.get(path) ?? ''));
  values.delete('');
  return [...values];
}

/** Whether the name at the end of a path, or one of its words, matches: `val` in `InputVal`. */
export function hasName(path: string, names: RegExp): boolean {
  const name = getLastName(path);
  return [name, ...name.split(/[ _-]|(?<=[a-z])(?=[A-Z])/)].some((word) => names.test(word));
}

/** Whether a value is the name of an operation that some built-in model has. */
export function isOperation(word: unknown): boolean {
  if (typeof word !== 'string') return false;
  return toRegisterOperation(word) !== undefined || ALL_OPERATIONS.includes(word.toLowerCase());
}

/** Whether a value may be the constant of an operation, as Go's `iota` makes them. */
export function isCode(word: unknown): boolean {
  return /^(?:\d|true|false)$/.test(`${typeof word === 'object' ? '' : word}`);
}

/** Lists the columns that only the operations with this word fill. */
export function listOwnColumns(
  all: readonly SampledOperation[],
  columns: readonly string[],
  word: string,
): string[] {
  return columns.filter((path) => {
    const fills = ({ call, end }: SampledOperation) => Boolean(call.get(path) || end?.get(path));
    return (
      all.some(fills) && all.every((operation) => operation.word === word || !fills(operation))
    );
  });
}
