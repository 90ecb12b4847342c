import type { Json } from '../../../core/history/event.ts';
import { nameOf } from '../../../core/history/json.ts';
import { areSteps, TXN } from '../../../core/history/steps.ts';
import type { FileLine } from '../../bytes/lines.ts';
import { locateSyntaxError } from '../../file-format-error.ts';
import { memoize } from '../../values/memoize.ts';
import { FlatLines } from '../flat-lines.ts';
import type { FileRecord, RecordReader, Truncation } from '../records.ts';
import { EdnKinds } from './edn-atom.ts';
import { EdnMapSplitter } from './edn-maps.ts';
import { parseEdn } from './parse-edn.ts';

type Fields = Record<string, Json | undefined>;

const GOT_JSON = 'expected one JSON object per line, without an enclosing list';

const stripColon = memoize((word) => (word.startsWith(':') ? word.slice(1) : word));

/** Reads the EDN histories of Jepsen and Knossos, one record per map. */
export class EdnRecords implements RecordReader {
  readonly expected = 'maps like {:process 0, :type :invoke, :f :read, :value nil}';
  readonly #file: string;
  readonly #splitter: EdnMapSplitter = new EdnMapSplitter();
  readonly #kinds: EdnKinds = new EdnKinds();
  readonly flat: FlatLines = new FlatLines({
    first: /^ *(?:#[a-z][\w.]* ?)?\{(:[a-z][\w?-]* )/i,
    next: /^,? (:[a-z][\w?-]* )/i,
    separator: 0x20,
    parse: (text) => stripColons(parseEdn(text, this.#kinds)),
  });

  constructor(file: string) {
    this.#file = file;
  }

  add({ text, number }: FileLine): FileRecord[] {
    return this.#splitter.add(text, number).map((map) => {
      try {
        return { object: toRecord(parseEdn(map.text, this.#kinds)), line: map.line };
      } catch (error) {
        if (!(error instanceof SyntaxError)) throw error;
        const isJson = /^\{\s*"\w+"\s*:/.test(map.text);
        throw locateSyntaxError(isJson ? new SyntaxError(GOT_JSON) : error, this.#file, map.line);
      }
    });
  }

  readFlat(from: number): object | null {
    const record = this.#splitter.isBetweenMaps ? this.flat.read(from) : null;
    return record && normalize(record as Fields);
  }

  end(): Truncation | null {
    const { open } = this.#splitter;
    return open === null ? null : { what: 'event', ...open };
  }
}

/**
 * Converts a Jepsen map to a plain object: `{:f :read, :value :a}` becomes
 * `{f: 'read', value: ':a'}`. Keywords keep their colon only in `value` and `key`.
 */
export function toRecord(map: Json): object {
  return normalize(stripColons(map));
}

function stripColons(map: Json): Fields {
  const record: Fields = {};
  const fields = map as Readonly<Record<string, Json>>;
  for (const keyword in fields) {
    const value = fields[keyword];
    const name = stripColon(keyword);
    const isWord = typeof value === 'string' && name !== 'value' && name !== 'key';
    if (name !== '__proto__') record[name] = isWord ? stripColon(value) : value;
  }
  return record;
}

function normalize(record: Fields): object {
  const { process, f, key = null, value } = record;
  if (process === undefined && record['valid?'] !== undefined) {
    throw new SyntaxError('this is a Jepsen results file; use history.edn from the same folder');
  }
  // Elle's examples omit :process if the transactions run one after another.
  if (process === undefined && (f === TXN || areSteps(value))) record.process = 0;
  // With a composed nemesis, `f` can be a list, such as [:clock :start].
  if (Array.isArray(f)) record.f = nameOf(f);
  if (key !== null) record.key = nameOf(key);
  return record;
}
