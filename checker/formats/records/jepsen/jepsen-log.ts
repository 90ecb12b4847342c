import type { FileLine } from '../../bytes/lines.ts';
import { type FileRecord, type RecordReader, reportCutLine, type Truncation } from '../records.ts';
import { EdnKinds } from './edn-atom.ts';
import { toRecord } from './edn-records.ts';
import { parseFirstEdn } from './parse-edn.ts';

/**
 * Matches the start of a log line, up to a level such as `INFO`. A date and a thread name may come
 * before the level.
 */
const LOGGED = /^(?:\S+\s+){0,6}?(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\s/;
/**
 * Matches the logger name before an operation: `jepsen.util`, or `jepsen.print` since Jepsen
 * 0.3.12.
 */
const LOGGER = /\bjepsen\.(?:util|print)(?:\s+-|:)?\s+/;
/** Matches `3 :invoke :cas [3 0]`. An error may follow the value. */
const OPERATION = /^(\d+|:[\w-]+)\s+:(\S+)\s+(\S+)\s*(.*)$/;
/** Matches the start of an operation, even if the rest is cut off. */
const BEGINNING = /^(?:\d+|:[\w-]+)(?:\s+:|$)/;
/** Matches the number that `cat -n`, `nl` or `grep -n` puts before a process and its event. */
const LINE_NUMBER = /^\s*\d+[\s:.|]\s*(?=(?:\d+|:[\w-]+)\s+:(?:invoke|ok|fail|info)\s)/;

/** Whether a line comes from a Jepsen log or a `history.txt`. */
export function isJepsenLine(text: string): boolean {
  return LOGGED.test(text) || /^(?:\d+|:[\w-]+)\s+:\w+\s/.test(text.replace(LINE_NUMBER, ''));
}

/** Whether a line holds an operation, as opposed to some other log message. */
export function isJepsenOperation(text: string): boolean {
  return LOGGED.test(text) ? LOGGER.test(text) : isJepsenLine(text);
}

/**
 * Reads the operations in a Jepsen log or a `history.txt`. Both have the same lines, but the log
 * puts a date and a thread name in front.
 */
export class JepsenLogRecords implements RecordReader {
  readonly expected =
    'lines like 0 :invoke :read nil, alone or logged by jepsen.util; or, possibly after other text, {"process":0,"type":"invoke","f":"read"} or process=0 type=invoke f=read';
  readonly #kinds: EdnKinds = new EdnKinds();
  #isLog = false;
  /** Whether the last operation had an error, which may continue on the next lines. */
  #hadError = false;
  #cut: Truncation | null = null;

  add({ text, number, ended }: FileLine): FileRecord[] {
    if (!ended) this.#cut = reportCutLine(number);
    const operationText = ended ? this.#extractOperation(text) : null;
    if (operationText === null) return [];
    const operation = OPERATION.exec(operationText);
    if (operation === null)
      throw new SyntaxError(`expected an operation, got ${text.slice(0, 60)}`);
    const object = parseOperation(operation, this.#kinds);
    this.#hadError = 'error' in object;
    return [{ object, line: number }];
  }

  end(): Truncation | null {
    return this.#cut;
  }

  /**
   * Returns the part of a line that describes an operation. Returns null for any other log message,
   * and for the later lines of a multi-line error.
   */
  #extractOperation(text: string): string | null {
    if (LOGGED.test(text)) {
      this.#isLog = true;
      const message = text.split(LOGGER, 2)[1]?.trimEnd() ?? '';
      return BEGINNING.test(message) ? message : null;
    }
    if (this.#isLog || /^\s*(?:\d+\t\s*)?$/.test(text)) return null;
    const trimmed = text.replace(LINE_NUMBER, '').trimEnd();
    return this.#hadError && !OPERATION.test(trimmed) ? null : trimmed;
  }
}

function parseOperation(
  [, client = '', type = '', f = '', rest = '']: readonly string[],
  kinds: EdnKinds,
): object {
  const about = { process: /^\d/.test(client) ? Number(client) : client, type, f };
  // The nemesis logs objects that are not EDN; its values are not needed.
  if (client === ':nemesis') return toRecord(about);
  const { value, rest: error } = parseFirstEdn(rest === '' ? 'nil' : rest, kinds);
  // Old Jepsen versions log the error instead of the value.
  const isReason = (type === 'info' || type === 'fail') && rest.startsWith(':');
  if (isReason) return toRecord({ ...about, error: value });
  return toRecord(error === '' ? { ...about, value } : { ...about, value, error });
}
