import type { NodeNames } from '../../../base/network.ts';
import { findLastWords } from '../../../base/uncaught.ts';
import type { Symptom } from '../../findings/symptom.ts';
import { quoteWithoutValues } from './quote.ts';
import { listOwnFunctions } from './stack.ts';

/** The top frame alone may be a helper that many mistakes fail in. More would depend on the caller. */
const FRAMES = 2;

/** What stands before an exception in a finding or a log. */
const PREFIX = /^(\S+ ended with |Uncaught exception: |Exception in thread ".*?" )/;
const EXCEPTION = /^(?:\w+\.)*(\w*(?:Error|Exception))\b(?: \[\w+\])?(?:: (.*))?$/;
const PANIC = /^(panic|fatal error|a trap): (.*)/;
const RUST_PANIC = /^thread '.*' (\(\d+\) )?panicked at .*:$/;
/** Programs throw these for any reason, so only the message says which. */
const PLAIN_TYPE = /^(panic|(Assertion|Runtime|IllegalState)?(Error|Exception))$/;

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
 * @param kind for an end without an exception
 * @param report a sentence on what the node did, and then its stack or the end of its log
 */
export function nameCrash(kind: string, report: string, nodeNames: NodeNames): Symptom {
  const lines = report.split('\n');
  const reason = findReason(lines);
  // JavaScript can throw any value, and other languages have types with any name.
  const thrown = /^\S+ ended with (.*)/.exec(report)?.[1];
  const stack = reason !== null || thrown !== undefined ? lines : [];
  const functions = listOwnFunctions(stack, reason?.at ?? 0).slice(0, FRAMES);
  const type = reason?.type ?? kind;
  if (functions.length > 0) {
    const { detail } = withMessage(
      type,
      PLAIN_TYPE.test(type) ? (reason?.message ?? '') : '',
      nodeNames,
    );
    return { kind: type, detail: [`in ${functions.join(', ')}`, detail ?? []].flat().join(' ') };
  }
  // The last words of a node that hangs are chance.
  const hasExited = /\bexit/.test(lines[0] ?? '');
  const lastWords = hasExited ? findLastWords(lines.slice(1), 1).replace(/^: /, '') : '';
  return withMessage(type, reason?.message ?? thrown ?? lastWords, nodeNames);
}

/** The same for a node that traced why it stopped. `message` names the node before a colon. */
export function nameStop(kind: string, message: string, nodeNames: NodeNames): Symptom {
  return withMessage(kind, message.replace(/^.*?: /, ''), nodeNames);
}

function withMessage(kind: string, message: string, nodeNames: NodeNames): Symptom {
  if (message.trim() === '') return { kind };
  return { kind, detail: `with ${quoteWithoutValues(message, nodeNames)}` };
}

/** The first line of a report names its exception. In a log, the last one has ended the node. */
function findReason(lines: readonly string[]): Reason | null {
  const reasons = lines.flatMap((line, at): Reason[] => {
    if (RUST_PANIC.test(line)) return [{ type: 'panic', message: lines[at + 1] ?? '', at }];
    const text = line.replace(PREFIX, '');
    const [, type, message = ''] = EXCEPTION.exec(text) ?? PANIC.exec(text) ?? [];
    return type === undefined ? [] : [{ type: type.replace(/^a /, ''), message, at }];
  });
  return reasons.find(({ at }) => at === 0) ?? reasons.at(-1) ?? null;
}
