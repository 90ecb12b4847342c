import type { NodeEnd } from '../../../base/failed-restart.ts';
import type { NodeNames } from '../../../base/network.ts';
import { findLastWords } from '../../../base/uncaught.ts';
import type { Symptom } from '../../findings/symptom.ts';
import { quoteWithoutValues } from './quote.ts';
import { listOwnFunctions } from './stack.ts';

/** The top frame alone may be a helper that many mistakes fail in. More would depend on the caller. */
const FRAMES = 2;

/** What stands before an exception in a log. */
const PREFIX = /^(Uncaught exception: |Exception in thread ".*?" )/;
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
 * @param isPlain whether to name only the innermost function, if there is one
 */
export function nameCrash(
  kind: string,
  { thrown, output, hasExited }: NodeEnd,
  nodeNames: NodeNames,
  isPlain = false,
): Symptom {
  const lines = [thrown ?? '', ...output].flatMap((text) => text.split('\n'));
  const reason = findReason(lines);
  // JavaScript can throw any value, and other languages have types with any name.
  const stack = reason !== null || thrown !== undefined ? lines : [];
  const functions = listOwnFunctions(stack, reason?.at ?? 0).slice(0, FRAMES);
  const type = reason?.type ?? kind;
  if (isPlain && functions.length > 0) return { kind: type, detail: `in ${functions[0]}` };
  if (functions.length > 0) {
    const { detail } = withMessage(
      type,
      PLAIN_TYPE.test(type) ? (reason?.message ?? '') : '',
      nodeNames,
    );
    return { kind: type, detail: [`in ${functions.join(', ')}`, detail ?? []].flat().join(' ') };
  }
  // The last words of a node that hangs are chance.
  const lastWords = hasExited ? findLastWords(lines.slice(1), 1).replace(/^: /, '') : '';
  return withMessage(type, reason?.message ?? thrown ?? lastWords, nodeNames);
}

/** The same for a node that traced why it stopped. `message` is what it traced. */
export function nameStop(kind: string, message: string, nodeNames: NodeNames): Symptom {
  return withMessage(kind, message, nodeNames);
}

function withMessage(kind: string, message: string, nodeNames: NodeNames): Symptom {
  if (message.trim() === '') return { kind };
  return { kind, detail: `with ${quoteWithoutValues(message, nodeNames)}` };
}

/** The first line names what was thrown. In a log, the last one has ended the node. */
function findReason(lines: readonly string[]): Reason | null {
  const reasons = lines.flatMap((line, at): Reason[] => {
    if (RUST_PANIC.test(line)) return [{ type: 'panic', message: lines[at + 1] ?? '', at }];
    const text = line.replace(PREFIX, '');
    const [, type, message = ''] = EXCEPTION.exec(text) ?? PANIC.exec(text) ?? [];
    return type === undefined ? [] : [{ type: type.replace(/^a /, ''), message, at }];
  });
  return reasons.find(({ at }) => at === 0) ?? reasons.at(-1) ?? null;
}
