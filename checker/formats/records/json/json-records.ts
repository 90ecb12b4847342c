import type { Line } from '../../bytes/lines.ts';
import { FileFormatError } from '../../file-format-error.ts';
import { parseExactJson } from '../../values/exact-json.ts';
import { type Cut, cutLine, type FileRecord, type Records } from '../records.ts';
import { isEtcdRecord, operationsOfEtcd } from './etcd-record.ts';
import { JsonObjects } from './json-objects.ts';

/** Numbers that Python writes, in the message of `JSON.parse`. */
const NOT_A_NUMBER = /[:,[] ?(?:NaN|-?Infinity)\b/;

/** Finds JSON objects: one a line, as this package writes them, or in another layout. */
export class JsonRecords implements Records {
  readonly expected = 'one JSON object per line';
  readonly #file: string;
  readonly #objects: JsonObjects = new JsonObjects();
  /** Whether all numbers so far were integers below 2^53. Then `JSON.parse` is enough. */
  #areExact = true;
  #lastLine: Line | null = null;
  #cut: Cut | null = null;

  constructor(file: string) {
    this.#file = file;
  }

  add(line: Line): FileRecord[] {
    const { text, number, ended } = line;
    if (text.trim() !== '') this.#lastLine = line;
    const records: FileRecord[] = [];
    let at = number;
    try {
      for (const one of this.#objects.add(text, number)) {
        at = one.line;
        const parsed = parseExactJson(one.text) as object;
        const objects = isEtcdRecord(parsed) ? operationsOfEtcd(parsed) : [parsed];
        if (typeof objects === 'string') throw new FileFormatError(this.#file, at, objects);
        for (const object of objects) records.push({ object, line: at });
      }
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      const isAll = number === 1;
      if (ended || isAll) throw this.#unexpected(error.message, this.#objects.openLine ?? at);
      // A write that a kill interrupted leaves no newline.
      this.#cut = cutLine(number);
    }
    return records;
  }

  /**
   * Parses all lines with one call, which takes a quarter less time. This is possible only if every line starts with `{`,
   * ends with `}` and has no other brace: then no object spans two lines, and no line holds two objects.
   */
  addAll(text: string): readonly object[] | null {
    if (this.#objects.openLine !== null || !text.startsWith('{') || !text.endsWith('}'))
      return null;
    const joined = text.replaceAll('}\n{', '}, {');
    const lines = joined.length - text.length + 1;
    if (joined.includes('\n') || countBraces(text) !== lines) return null;
    try {
      let list = this.#areExact ? (JSON.parse(`[${joined}]`) as object[]) : [];
      this.#areExact &&= list.every(isExact);
      if (!this.#areExact) list = parseExactJson(`[${joined}]`) as object[];
      return list.length === lines ? list : null;
    } catch {
      return null;
    }
  }

  end(): Cut | null {
    const line = this.#objects.openLine;
    if (this.#cut !== null || line === null) return this.#cut;
    if (this.#lastLine?.number !== line) {
      const problem = 'expected the end of the object or list that begins here';
      return { what: 'event', line, problem };
    }
    if (this.#lastLine.ended) throw this.#unexpected('only its beginning', line);
    return cutLine(line);
  }

  #unexpected(got: string, line: number): FileFormatError {
    const fix = NOT_A_NUMBER.test(got) ? '; JSON has no such numbers: write them as text' : '';
    const problem = `expected an event as a JSON object, got ${got}${fix}`;
    return new FileFormatError(this.#file, line, problem);
  }
}

function countBraces(text: string): number {
  let count = 0;
  for (let at = text.indexOf('{'); at >= 0; at = text.indexOf('{', at + 1)) count += 1;
  return count;
}

/** Whether surely no number in a record was rounded. It has no objects in it, only lists. */
function isExact(record: object): boolean {
  for (const name in record) if (!isExactValue(record[name as keyof object])) return false;
  return true;
}

function isExactValue(value: unknown): boolean {
  if (typeof value === 'number') return Number.isSafeInteger(value);
  return !Array.isArray(value) || value.every(isExactValue);
}
