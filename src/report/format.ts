import type { Json } from '../../checker/core/history/event.ts';
import { nameOf } from '../../checker/core/history/json.ts';
import { APPEND, areSteps, isTransaction, kindOf, READ } from '../../checker/core/history/steps.ts';
import { keyText, operationName } from '../../checker/core/history/text.ts';
import { partOf } from '../../checker/core/history/visible.ts';
import { KNOWN_OPERATIONS } from '../../checker/core/models/known-operations.ts';
import { isChanged, type OperationSpec } from '../../checker/core/models/operation-table.ts';
import { inflect } from '../../checker/plural.ts';
import type { LineParts } from '../base/logs/lines.ts';
import { formatSeconds, NS_PER_S } from '../base/time.ts';
import type { ProcessEvent } from '../contract/node-files.ts';
import type { PhaseName } from '../run/records/results.ts';
import { isRead } from './data/is-read.ts';
import { EVENT_NS, type ReportedOperation } from './data/operations.ts';

const MAX_VALUE_LENGTH = 120;
const groups = new Intl.NumberFormat('en-US');

/** `12,345`. */
export function count(value: number): string {
  return groups.format(value);
}

/** Like `plural`, with thousands separators: `12,345 faults`. */
export function countNoun(value: number, first: string, many?: string): string {
  return `${count(value)} ${inflect(value, first, many)}`;
}

/**
 * A time of the run, in milliseconds: `12.345 s`. If the history has no times, the position of an
 * event: `event 4`.
 */
export function moment(ns: number, areEvents = false): string {
  if (areEvents) return `event ${Math.round(ns / EVENT_NS)}`;
  return formatSeconds(ns);
}

/** A duration with three significant digits: `850 µs`, `12.3 ms`, `4.20 s`. */
export function duration(ns: number): string {
  if (ns < 1e3) return `${Math.round(ns)} ns`;
  if (ns < 1e6) return `${digits(ns / 1e3)} µs`;
  if (ns < 1e9) return `${digits(ns / 1e6)} ms`;
  if (ns < 120e9) return `${digits(ns / NS_PER_S)} s`;
  const minutes = Math.floor(ns / 60e9);
  const rest = Math.round((ns - minutes * 60e9) / NS_PER_S);
  return minutes < 60
    ? `${minutes} min ${rest} s`
    : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

function digits(value: number): string {
  return value >= 100 ? value.toFixed(0) : value >= 10 ? value.toFixed(1) : value.toFixed(2);
}

/** A duration in milliseconds, without trailing zeros: `60 s`. */
export function durationOfMs(ms: number): string {
  return duration(ms * 1e6)
    .replace(/\.0+ /, ' ')
    .replace(/ 0 (s|min)$/, '');
}

/** A value as JSON, shortened if it is very long. */
export function valueText(value: Json | undefined): string {
  if (value === undefined) return '';
  const text = JSON.stringify(value);
  return text.length <= MAX_VALUE_LENGTH ? text : `${partOf(text, 0, MAX_VALUE_LENGTH)}…`;
}

/** The steps of a transaction: `read x → [1]`, `append 2 to y`. Null for other operations. */
export function stepTexts({ input, output, outcome }: ReportedOperation): readonly string[] | null {
  const steps = outcome === 'ok' ? (output ?? input) : input;
  if (!areSteps(steps)) return null;
  return steps.map((step) => {
    const kind = kindOf(step);
    const key = keyText(nameOf(step[1]));
    const value = valueText(step[2]);
    if (kind === READ) return outcome === 'ok' ? `read ${key} → ${value}` : `read ${key}`;
    return `${kind === APPEND ? 'append' : 'write'} ${value} to ${key}`;
  });
}

/** An operation with its result, as short as possible: `read → 5`, `cas 1→2`. */
export function operationText(op: ReportedOperation): string {
  const { input, output, f, text } = op;
  if (text !== undefined) return text;
  const steps = isTransaction(f) ? stepTexts(op) : null;
  if (steps !== null) return `T${op.index}: ${steps.join(', ')}`;
  if (f === 'cas' && Array.isArray(input) && input.length === 2) {
    return `cas ${valueText(input[0])}→${valueText(input[1])}`;
  }
  if (operationName(f, input) !== f) return operationName(f, input);
  const spec = KNOWN_OPERATIONS.get(f);
  const question = input === null && (isRead(f) || spec?.arguments === 0) ? '' : valueText(input);
  const answer = op.outcome === 'ok' ? formatAnswer(output, spec) : '';
  const call = question === '' ? f : `${f} ${question}`;
  // The answer of an `add-and-get` is no echo, even if it equals the argument.
  const isEcho = answer === question && spec?.answer !== 'before' && spec?.answer !== 'after';
  return answer === '' || isEcho ? call : `${call} → ${answer}`;
}

function formatAnswer(output: Json | undefined, spec: OperationSpec | undefined): string {
  if (spec?.answer !== 'changed') return valueText(output);
  return isChanged(output) ? 'changed' : valueText(output ?? undefined);
}

/** A date in UTC: `2026-11-23 14:28:01 UTC`. */
export function date(iso: string): string {
  const time = new Date(iso);
  if (Number.isNaN(time.getTime())) return iso;
  return `${time.toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

/** A day in UTC, without its year: `3 Jan`. */
export function shortDate(iso: string): string {
  const [, day, month] = new Date(iso).toUTCString().split(' ');
  return month === undefined ? iso : `${Number(day)} ${month}`;
}

/** The name of a phase of the run, for readers. */
export function phaseName(name: PhaseName): string {
  return name === 'final' ? 'final reads' : name;
}

/** Shortens a text in its middle, because lists and keys often differ only at the end. */
export function shorten(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const half = Math.floor((maxLength - 1) / 2);
  return `${partOf(text, 0, maxLength - 1 - half)}…${partOf(text, -half)}`;
}

/** Only an explanation that lists a great many operations is longer. */
const MAX_EXPLANATION_LENGTH = 1000;

/** An explanation is read from its start, so a very long one loses its last words. */
export function shortenExplanation(text: string): string {
  if (text.length <= MAX_EXPLANATION_LENGTH) return text;
  const start = partOf(text, 0, MAX_EXPLANATION_LENGTH);
  return `${start.replace(/ \S*$/, '')} …`;
}

/** A line of a log, with all its parts. */
export function joinLine({ prefix, text, fields }: LineParts): string {
  return [prefix, text, fields].filter(Boolean).join(' ');
}

/** The type of a message in JSON; empty if it has none. */
export function findMessageType(json: string): string {
  return /"type":"([^"]*)"/.exec(json)?.[1] ?? '';
}

/** Words a message in JSON, which may be cut off: `AppendEntries term 4, entries []`. */
export function formatBody(json: string): string {
  const [typed = '', type = ''] = /"type":"([^"]*)",?/.exec(json) ?? [];
  const rest = json
    .replace(typed, '')
    .replaceAll(/,?"(msg_id|in_reply_to)":\d+/g, '')
    .replaceAll(/^\{,?|,?\}$/g, '')
    .replaceAll(/"(\w+)":|("(?:[^"\\]|\\.)*")|,/g, (_, name, text) =>
      name === undefined ? shorten(text ?? ', ', 30) : `${name} `,
    );
  return `${type} ${rest}`.trim();
}

/** `a`, `a or b`, `a, b or c`. */
export function joinWords(words: readonly string[], last: 'and' | 'or'): string {
  return words.length < 2
    ? words.join('')
    : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`;
}

/** The number of a step, which must not look like a value: `③`. */
export function circle(number: number): string {
  return number >= 1 && number <= 20 ? String.fromCodePoint(0x245f + number) : `(${number})`;
}

/** Leaves a first word as it is if it may be the name of a node, such as kv1. */
export function capitalize(text: string): string {
  return /^[a-z]+\s/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

/** Makes a sentence of a phrase. */
export function endSentence(phrase: string): string {
  const text = capitalize(phrase.trim());
  return text === '' || /[.?!:]$/.test(text) ? text : `${text}.`;
}

/** What happens to a process, as the rest of a sentence that begins with the name of its node. */
export const PROCESS_PHRASES: Readonly<Record<ProcessEvent, string>> = {
  start: 'starts',
  crash: 'is killed',
  'power cut': 'loses power',
  shutdown: 'is shut down',
  exit: 'exits by itself',
  'failed write': 'fails to write: its disk is full',
  'failed sync': 'fails to sync: its disk reports an error',
};
