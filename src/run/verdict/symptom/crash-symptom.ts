import { CRASH_SIGNALS } from '../../../base/exits/judge-exit.ts';
import type { NodeEnd } from '../../../base/failed-restart.ts';
import { TRACEBACK } from '../../../base/logs/entries.ts';
import { findLastLine, readKind } from '../../../base/logs/lines.ts';
import { quoteWithoutValues } from '../../../base/logs/quote.ts';
import { isLoggerFrame, keepOwnFrames, listOwnFunctions } from '../../../base/logs/stacks.ts';
import type { NodeNames } from '../../../base/network.ts';
import { UNEXPECTED_EXIT } from '../../findings/finding.ts';
import { isSameSymptom, nameByWords, type Symptom, toOwnKind } from '../../findings/symptom.ts';

/**
 * How many stack frames a symptom names. The top frame alone may be a helper in which many bugs
 * fail, and more frames would make the symptom depend on the caller.
 */
const FRAMES = 2;

/** The text that may precede an exception in a log line. */
const PREFIX = /^(Uncaught exception: |Exception in thread ".*?" )/;
const EXCEPTION = /^(?:\w+\.)*(\w*(?:Error|Exception))\b(?: \[\w+\])?(?:: (.*))?$/;
const PANIC = /^(panic|fatal error|a trap): (.*)/;
const RUST_PANIC = /^thread '.*' (\(\d+\) )?panicked at .*:$/;
/** Programs throw these generic types for any reason, so only the message identifies the bug. */
const PLAIN_TYPE = /^(panic|(Assertion|Runtime|IllegalState)?(Error|Exception))$/;
const CAUSE = 'Caused by: ';
const JSON_ERROR = /"(?:error|reason)":"((?:[^"\\]|\\.)+)"/;

/** An exception or a panic, and the position of its line. */
interface Reason {
  readonly type: string;
  readonly message: string;
  readonly at: number;
}

/**
 * The symptom of a node that ended by itself. An exception has the same symptom whether or not it
 * came soon after a restart.
 *
 * @param kind the kind to use if the node ended without an exception
 * @param isPlain whether to name only the innermost function, if there is one
 */
export function nameCrash(
  kind: Symptom['kind'],
  end: NodeEnd,
  nodeNames: NodeNames,
  isPlain = false,
): Symptom {
  return nameByWords((read) => {
    const { thrown, output, cause } = end;
    const words = {
      output: output.map(read),
      ...(thrown && { thrown: read(thrown) }),
      ...(cause && { cause: cause.map(read) }),
    };
    return nameEnd(kind, { ...end, ...words }, nodeNames, isPlain);
  });
}

function nameEnd(
  kind: Symptom['kind'],
  end: NodeEnd,
  nodeNames: NodeNames,
  isPlain: boolean,
): Symptom {
  const formerly = nameLastLines(kind, end, nodeNames, isPlain);
  if (end.cause === undefined) return formerly;
  const { cause } = end;
  const reason = findTracebackEnd(cause) ?? findReason(cause);
  const symptom = reason
    ? nameException(reason, cause, nodeNames, isPlain)
    : { kind, detail: `with ${readKind(cause[0] ?? '', nodeNames)}` };
  return isSameSymptom(symptom, formerly) ? formerly : { ...symptom, formerly };
}

function nameLastLines(
  kind: Symptom['kind'],
  { thrown, output, hasExited, code = 1 }: NodeEnd,
  nodeNames: NodeNames,
  isPlain: boolean,
): Symptom {
  const lines = [thrown ?? '', ...output].flatMap((text) => text.split('\n'));
  // The last log line of a node that hangs is arbitrary, so it is not used.
  const lastLine = hasExited ? findLastLine(lines, code) : undefined;
  const reason = findReason(lines);
  // A node that has served may have survived any exception that precedes its last message.
  const sinceAt = lastLine === undefined ? Infinity : lines.lastIndexOf(lastLine);
  const isThrown = reason !== null && (kind !== UNEXPECTED_EXIT || reason.at >= sinceAt);
  if (isThrown) return nameException(reason, lines, nodeNames, isPlain);
  // JavaScript can throw any value, and other languages have types with any name.
  if (thrown !== undefined)
    return nameException({ type: kind, message: thrown, at: 0 }, lines, nodeNames, isPlain);
  if (kind !== UNEXPECTED_EXIT && lastLine !== undefined)
    return { kind, detail: `with ${quoteFailedStart(lastLine, nodeNames)}` };
  if (lastLine !== undefined) return { kind, detail: `with ${readKind(lastLine, nodeNames)}` };
  if (code in CRASH_SIGNALS) return { kind, detail: `by ${CRASH_SIGNALS[code]}` };
  return kind === UNEXPECTED_EXIT ? { kind, detail: `with code ${code}` } : { kind };
}

function nameException(
  { type, message, at }: Reason,
  lines: readonly string[],
  nodeNames: NodeNames,
  isPlain: boolean,
): Symptom {
  const kind = toOwnKind(type);
  const functions = listOwnFunctions(lines, at).slice(0, isPlain ? 1 : FRAMES);
  if (functions.length === 0) return withMessage(kind, message, nodeNames);
  const place = `in ${functions.join(', ')}`;
  const stack = lines.slice(at);
  const [thrownIn] = listOwnFunctions([...lines.slice(0, at), ...keepOwnFrames(stack)], at);
  const common = { kind, ...(thrownIn !== undefined && { thrownIn }) };
  // One function may wrap or log the errors of many others.
  const cause = stack.findLast((line) => line.startsWith(CAUSE))?.slice(CAUSE.length);
  // logrus panics with the address of the entry that it has logged.
  const logged = message.startsWith('(*logrus.Entry)')
    ? lines.find((line) => /level\W+panic/.test(line))
    : message;
  const words = cause ?? (stack.some(isLoggerFrame) ? logged : undefined);
  if (words) return { ...common, detail: `${place} with ${readKind(words, nodeNames)}` };
  const { detail } = withMessage(kind, !isPlain && PLAIN_TYPE.test(kind) ? message : '', nodeNames);
  return { ...common, detail: detail === undefined ? place : `${place} ${detail}` };
}

/** Nights have stored the short quote, so it is kept whenever it includes the line's words. */
function quoteFailedStart(line: string, nodeNames: NodeNames): string {
  const error = JSON_ERROR.exec(line)?.[1];
  const short = quoteWithoutValues(error ?? line, nodeNames);
  const hasWords = /[a-z]{2}/i.test(short) && !/\b(msg|message)=…/.test(short);
  return hasWords ? short : readKind(line, nodeNames);
}

/** The symptom of a node whose trace says why it stopped. `message` is the traced reason. */
export function nameStop(kind: Symptom['kind'], message: string, nodeNames: NodeNames): Symptom {
  return withMessage(kind, message, nodeNames);
}

function withMessage(kind: Symptom['kind'], message: string, nodeNames: NodeNames): Symptom {
  if (message.trim() === '') return { kind };
  return { kind, detail: `with ${quoteWithoutValues(message, nodeNames)}` };
}

/** In Python, an exception may have any name. */
function findTracebackEnd(lines: readonly string[]): Reason | null {
  const at = lines.findLastIndex((line, at) => /^\S/.test(line) && /^\s/.test(lines[at - 1] ?? ''));
  const last = lines[at];
  if (!lines.includes(TRACEBACK) || last === undefined) return null;
  const [name = '', ...message] = last.split(': ');
  return { type: EXCEPTION.exec(name)?.[1] ?? name, message: message.join(': '), at };
}

/**
 * Prefers the first line, which names what was thrown. Otherwise takes the last exception in the
 * log, because that one ended the node.
 */
function findReason(lines: readonly string[]): Reason | null {
  const reasons = lines.flatMap((line, at): Reason[] => {
    if (RUST_PANIC.test(line)) return [{ type: 'panic', message: lines[at + 1] ?? '', at }];
    const text = line.replace(PREFIX, '');
    const [, type, message = ''] = EXCEPTION.exec(text) ?? PANIC.exec(text) ?? [];
    return type === undefined ? [] : [{ type: type.replace(/^a /, ''), message, at }];
  });
  return reasons.find(({ at }) => at === 0) ?? reasons.at(-1) ?? null;
}
