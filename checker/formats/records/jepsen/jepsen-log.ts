import type { HistoryEvent, Json } from '../../../history/event.ts';
import type { Line } from '../../bytes/lines.ts';
import { FileFormatError } from '../../file-format-error.ts';
import type { Cut, Reader } from '../records.ts';
import { EdnKinds } from './edn-kinds.ts';
import { jepsenEvent } from './jepsen-event.ts';
import { parseFirstEdn } from './parse-edn.ts';

/** A log line up to its level: a date and a thread may come first. */
const LOGGED = /^(?:\S+\s+){0,6}?(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\s/;
/**
 * The logger's name before an operation: `jepsen.util - `, `jepsen.util: ` or `jepsen.util `. Jepsen 0.3.12 and later
 * has `jepsen.print`.
 */
const LOGGER = /\bjepsen\.(?:util|print)(?:\s+-|:)?\s+/;
/** `3	:invoke	:cas	[3 0]`, with an error after the value if there was one. */
const OPERATION = /^(\d+|:[\w-]+)\s+:(\S+)\s+(\S+)\s*(.*)$/;
/** The beginning of an operation, even if the rest is missing. */
const BEGINNING = /^(?:\d+|:[\w-]+)(?:\s+:|$)/;

/** Whether a line comes from a Jepsen log or a `history.txt`. */
export function isJepsenLine(text: string): boolean {
  return LOGGED.test(text) || /^(?:\d+|:[\w-]+)\s+:\w+\s/.test(text);
}

/** Whether a line has an operation, and not only something else that was logged. */
export function isJepsenOperation(text: string): boolean {
  return LOGGED.test(text) ? LOGGER.test(text) : isJepsenLine(text);
}

/**
 * Reads the operations from a Jepsen log, or from a `history.txt`, which has the same lines without
 * date and thread.
 */
export class JepsenLogReader implements Reader {
  readonly events: HistoryEvent[] = [];
  readonly lines: number[] = [];
  readonly expected =
    'lines like 0 :invoke :read nil, alone or logged by jepsen.util; or, also behind other text, {"process":0,"type":"invoke","f":"read"} or process=0 type=invoke f=read';
  readonly #file: string;
  readonly #kinds: EdnKinds = new EdnKinds();
  #isLog = false;
  /** Whether the last operation had an error, which may continue on the next lines. */
  #hadError = false;
  #cut: Cut | null = null;

  constructor(file: string) {
    this.#file = file;
  }

  add({ text, number, ended }: Line): void {
    if (!ended) {
      const problem =
        'expected a newline at the end of the last line (add one if the line is complete)';
      this.#cut = { what: 'line', line: number, problem };
      return;
    }
    const operationText = this.#operationIn(text);
    if (operationText === null) return;
    const operation = OPERATION.exec(operationText);
    if (operation === null) {
      const got = text.slice(0, 60);
      throw new FileFormatError(this.#file, number, `expected an operation, got ${got}`);
    }
    try {
      const event = eventOf(operation, this.lines.length, this.#kinds);
      this.#hadError = event.error !== undefined;
      this.events.push(event);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw new FileFormatError(this.#file, number, error.message);
    }
    this.lines.push(number);
  }

  end(): Cut | null {
    return this.#cut;
  }

  /** @returns null if the line is about something else, or continues an earlier message */
  #operationIn(text: string): string | null {
    if (LOGGED.test(text)) {
      this.#isLog = true;
      const message = text.split(LOGGER, 2)[1]?.trimEnd() ?? '';
      return BEGINNING.test(message) ? message : null;
    }
    if (this.#isLog || text.trim() === '') return null;
    const trimmed = text.trimEnd();
    return this.#hadError && !OPERATION.test(trimmed) ? null : trimmed;
  }
}

function eventOf(
  [, process = '', type = '', f = '', rest = '']: readonly string[],
  position: number,
  kinds: EdnKinds,
): HistoryEvent {
  const about = {
    ':process': /^\d/.test(process) ? Number(process) : process,
    ':type': type,
    ':f': f,
  };
  // The nemesis logs objects that are not EDN; its values are not needed.
  if (process === ':nemesis') return jepsenEvent(about, position);
  const { value, rest: error } = parseFirstEdn(rest === '' ? 'nil' : rest, kinds);
  // Old versions log the error in place of the value.
  const isReason = (type === 'info' || type === 'fail') && rest.startsWith(':');
  const map: Readonly<Record<string, Json>> = isReason
    ? { ...about, ':error': value }
    : { ...about, ':value': value, ...(error === '' ? {} : { ':error': error }) };
  return jepsenEvent(map, position);
}
