import type { HistoryEvent } from '../../../history/event.ts';
import type { Line } from '../../bytes/lines.ts';
import { FileFormatError } from '../../file-format-error.ts';
import { pairCas } from '../../jsonl/cas-members.ts';
import { isExactEvent, normalizeEvent } from '../../jsonl/jsonl-event.ts';
import { eventsIn } from '../../jsonl/operation-record.ts';
import { unwrapResult } from '../../jsonl/result.ts';
import { Clients } from '../../reading/clients.ts';
import { UnreadMembers } from '../../unread/unread-members.ts';
import { type ClockStart, EventTimes } from '../../values/event-times.ts';
import { parseExactJson } from '../../values/exact-json.ts';
import { TimeMember } from '../../values/time-member.ts';
import type { Cut, Reader } from '../records.ts';
import { isEtcdRecord } from './etcd-record.ts';
import { JsonObjects } from './json-objects.ts';
import { parseLines } from './parse-lines.ts';

/** Numbers that Python writes, in the message of `JSON.parse`. */
const NOT_A_NUMBER = /[:,[] ?(?:NaN|-?Infinity)\b/;

type Timed = { time: number };

/** Reads events as JSON objects: one a line, as this package writes them, or in another layout. */
export class JsonlReader implements Reader {
  readonly events: HistoryEvent[] = [];
  readonly expected = 'one JSON object per line';
  readonly times: EventTimes;
  /** Null as long as each line is an event. */
  lines: number[] | null = null;
  readonly #file: string;
  readonly #objects: JsonObjects = new JsonObjects();
  readonly #timeMember: TimeMember = new TimeMember();
  /** The first objects and their lines, until it is known which of their members is the time. */
  readonly #held: (readonly [object: unknown, line: number])[] = [];
  readonly #clients: Clients = new Clients();
  readonly #unread: UnreadMembers = new UnreadMembers();
  #count = 0;
  /** Whether all lines so far were events without long numbers. Then `JSON.parse` is enough. */
  #areExact = true;
  /** The first events, until the unit of their times is known. */
  readonly #waiting: HistoryEvent[] = [];
  #lastLine: Line | null = null;
  #cut: Cut | null = null;

  readonly #prepare: ((event: HistoryEvent) => void) | undefined;

  /** @param prepare may change each event of `addObject` */
  constructor(
    file: string,
    others?: readonly ClockStart[],
    prepare?: (event: HistoryEvent) => void,
  ) {
    this.#file = file;
    this.#prepare = prepare;
    this.times = new EventTimes(others);
  }

  get isUnnamed(): boolean {
    return this.#clients.areUnnamed === true;
  }

  add(line: Line): void {
    const { text, number, ended } = line;
    if (text.trim() !== '') this.#lastLine = line;
    let at = number;
    try {
      for (const object of this.#objects.add(text, number)) {
        at = object.line;
        this.addObject(parseExactJson(object.text), at);
      }
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      const isAll = number === 1;
      if (ended || isAll) throw this.#unexpected(error.message, this.#objects.openLine ?? at);
      // A write that a kill interrupted leaves no newline.
      const problem = 'expected a newline at the end of the last line';
      this.#cut = { what: 'line', line: number, problem };
    }
  }

  addAll(text: string, before: number): number {
    if (this.#objects.openLine !== null || this.#timeMember.name === null) return 0;
    let line = before;
    if (this.#areExact) {
      const list = parseLines(text, JSON.parse);
      if (list === null) return 0;
      this.#areExact = list.every((event, index) => {
        this.#timeMember.rename(event);
        return isExactEvent(event, this.#count + index) && this.#unread.isPlain(event as object);
      });
      if (this.#areExact) {
        for (const event of list) this.#add(event as HistoryEvent, ++line);
        return list.length;
      }
    }
    const list = parseLines(text, parseExactJson);
    if (list === null) return 0;
    for (const object of list) this.addObject(object, ++line);
    return list.length;
  }

  end(): Cut | null {
    this.#timeMember.end();
    this.#releaseObjects();
    this.times.end();
    this.#release();
    const line = this.#objects.openLine;
    if (this.#cut !== null || line === null) return this.#cut;
    if (this.#lastLine?.number !== line) {
      const problem = 'expected the end of the object or list that begins here';
      return { what: 'event', line, problem };
    }
    if (this.#lastLine.ended) throw this.#unexpected('only its beginning', line);
    return { what: 'line', line, problem: 'expected a newline at the end of the last line' };
  }

  /** Adds what stands for a parsed object of the file. */
  addObject(object: unknown, line: number): void {
    if (this.#timeMember.name !== null) return this.#addEventsIn(object, line);
    this.#timeMember.see(object);
    this.#held.push([object, line]);
    if (this.#timeMember.name !== null) this.#releaseObjects();
  }

  #releaseObjects(): void {
    for (const [object, line] of this.#held.splice(0)) this.#addEventsIn(object, line);
  }

  #addEventsIn(object: unknown, line: number): void {
    this.#timeMember.rename(object);
    unwrapResult(object);
    if (typeof object === 'object' && object !== null) pairCas(object as Record<string, unknown>);
    const events = eventsIn(object, this.#count, this.#clients);
    if (typeof events === 'string') throw new FileFormatError(this.#file, line, events);
    this.#refuseUnread(object, events, line);
    for (const event of events) {
      const problem = normalizeEvent(event, this.#count);
      if (problem !== null) throw new FileFormatError(this.#file, line, problem);
      this.#prepare?.(event as HistoryEvent);
      this.#add(event as HistoryEvent, line);
    }
  }

  /** Refuses members that may change what an operation did, if it may have happened as it was asked for. */
  #refuseUnread(object: unknown, events: readonly unknown[], line: number): void {
    if (isEtcdRecord(object as object)) return;
    const { type } = (events.at(-1) ?? {}) as { readonly type?: unknown };
    if (type !== 'ok' && type !== 'invoke') return;
    const problem = this.#unread.problemWith(object as object, line);
    if (problem !== null) throw new FileFormatError(this.#file, line, problem);
  }

  #add(event: HistoryEvent, line: number): void {
    this.#count += 1;
    if (this.lines !== null || line !== this.#count) {
      this.lines ??= Array.from({ length: this.#count - 1 }, (_, index) => index + 1);
      this.lines.push(line);
    }
    if (this.times.isKnown) return this.#pass(event, this.#count - 1);
    this.times.see(event.time);
    this.#waiting.push(event);
    if (this.times.isKnown) this.#release();
  }

  /** Passes on the events that waited for the unit of their times. */
  #release(): void {
    const first = this.#count - this.#waiting.length;
    for (const [place, event] of this.#waiting.splice(0).entries())
      this.#pass(event, first + place);
  }

  #pass(event: HistoryEvent, position: number): void {
    try {
      if (event.time !== undefined) (event as Timed).time = this.times.convert(event.time);
    } catch (error) {
      const line = this.lines?.[position] ?? position + 1;
      throw new FileFormatError(this.#file, line, messageOf(error));
    }
    if (this.#timeMember.isOther && this.times.origin === null) {
      if (this.#timeMember.isCounter(event.time ?? 0)) throw this.#counter(position);
    }
    this.events.push(event);
  }

  #counter(position: number): FileFormatError {
    const line = this.lines?.[position] ?? position + 1;
    const name = this.#timeMember.name ?? 'time';
    const problem = `${name} falls, so it may be a counter and not the time`;
    const fix = `if it is the time, pass --fields time=${name}; if not, pass --fields time=`;
    return new FileFormatError(this.#file, line, `${problem}; ${fix}`);
  }

  #unexpected(got: string, line: number): FileFormatError {
    const fix = NOT_A_NUMBER.test(got) ? '; JSON has no such numbers: write them as text' : '';
    const problem = `expected an event as a JSON object, got ${got}${fix}`;
    return new FileFormatError(this.#file, line, problem);
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
