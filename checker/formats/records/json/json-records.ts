import type { FileLine } from '../../bytes/lines.ts';
import { FileFormatError } from '../../file-format-error.ts';
import { parseExactJson, parseExactToken } from '../../values/exact-json.ts';
import { FlatLines } from '../flat-lines.ts';
import { type FileRecord, type RecordReader, reportCutLine, type Truncation } from '../records.ts';
import { ETCD } from './etcd-model.ts';
import { convertEtcdRecord, describeUnchecked, isEtcdRecord } from './etcd-record.ts';
import { JsonObjects } from './json-objects.ts';

/** Matches `NaN` or `Infinity` as a value. Python writes them, but they are not valid JSON. */
const NOT_A_NUMBER = /[:,[] ?(?:NaN|-?Infinity)\b/;

/** Reads JSON Lines, and JSON objects in any other layout. */
export class JsonRecords implements RecordReader {
  readonly expected = 'one JSON object per line';
  readonly remarks: Set<string> = new Set();
  readonly #file: string;
  readonly #isForEtcd: boolean;
  readonly #objects: JsonObjects = new JsonObjects();
  /** A list under the excluded names may hold all events, as in `{"events":[…]}`. */
  readonly flat: FlatLines = new FlatLines({
    first: /^[ \t]*\{(?:\r?\n)?[ \t]*("(?!events|operations|history)[\w@.?-]+": ?)/,
    next: /^,(?:\r?\n)?[ \t]*("(?!events|operations|history)[\w@.?-]+": ?)/,
    separator: 0x2c,
    parse: parseExactJson,
    parseWord: parseExactToken,
    canNest: true,
  });
  #lastLine: FileLine | null = null;
  #cut: Truncation | null = null;

  /** @param model the name of the model that will check the history */
  constructor(file: string, model?: string) {
    this.#file = file;
    this.#isForEtcd = model === ETCD;
  }

  add(line: FileLine): FileRecord[] {
    const { text, number, ended } = line;
    if (text.trim() !== '') this.#lastLine = line;
    const records: FileRecord[] = [];
    let at: number | undefined;
    try {
      for (const finished of this.#objects.add(text, number)) {
        at = finished.line;
        const parsed = parseExactJson(finished.text) as object;
        if (isEtcdRecord(parsed))
          for (const remark of describeUnchecked(parsed, this.#isForEtcd)) this.remarks.add(remark);
        const objects = isEtcdRecord(parsed)
          ? convertEtcdRecord(parsed, this.#isForEtcd)
          : [parsed];
        if (typeof objects === 'string') throw new FileFormatError(this.#file, at, objects);
        for (const object of objects) records.push({ object, line: at });
      }
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      const isAll = number === 1;
      if (ended || isAll)
        throw this.#unexpected(error.message, at ?? this.#objects.openLine ?? number);
      // The last line has no newline, so the writer was probably killed in the middle of it.
      this.#cut = reportCutLine(number);
    }
    return records;
  }

  readFlat(from: number): object | null {
    const record = this.#objects.isBetweenObjects ? this.flat.read(from) : null;
    if (record === null || isEtcdRecord(record)) return null;
    this.#lastLine = null;
    return record;
  }

  end(): Truncation | null {
    const line = this.#objects.openLine;
    if (this.#cut !== null || line === null) return this.#cut;
    if (this.#lastLine?.number !== line) {
      const problem = 'expected the end of the object or list that begins here';
      return { what: 'event', line, problem };
    }
    if (this.#lastLine.ended) throw this.#unexpected('only its beginning', line);
    return reportCutLine(line);
  }

  #unexpected(got: string, line: number): FileFormatError {
    const fix = NOT_A_NUMBER.test(got) ? '; JSON has no such numbers: write them as text' : '';
    const problem = `expected an event as a JSON object, got ${got}${fix}`;
    return new FileFormatError(this.#file, line, problem);
  }
}
