import type { Operation } from '../../history/operation.ts';
import { readText } from '../../history/text.ts';
import { type Wording, wordingOf } from '../../models/wording.ts';
import type { Subject } from '../engine.ts';
import type { ImpossibleRead } from './adds-and-reads.ts';
import type { WrongCount } from './assign-adds.ts';

const WHAT = 'the counter';

export function explainImpossibleRead(
  subject: Subject,
  { impossible, delta }: ImpossibleRead,
): string {
  const say = wordingOf(subject, WHAT, [impossible]);
  return `${describeRead(impossible, say)}, but every add adds ${delta}.`;
}

export function explainIndivisible(
  subject: Subject,
  { impossible, delta }: ImpossibleRead,
): string {
  const say = wordingOf(subject, WHAT, [impossible]);
  return `${describeRead(impossible, say)}, but every add adds a multiple of ${delta}.`;
}

/**
 * Explains reads that saw too few or too many adds.
 *
 * @param around one or two reads, in the order in which they happened
 * @param possible the adds that the last of them can have seen
 */
export function explainWrongCount(
  subject: Subject,
  { kind }: WrongCount,
  around: readonly Operation[],
  possible: readonly Operation[],
): string {
  const say = wordingOf(subject, WHAT, around);
  const [one, other] = around;
  if (one === undefined) return 'the adds and the reads contradict one another.';
  if (kind === 'too few') {
    return `${describeRead(one, say)}, but only ${adds(possible.length)} had been called by then.`;
  }
  const last = other ?? one;
  const from = other === undefined ? Number.NEGATIVE_INFINITY : one.returnAt;
  const between = possible.filter(
    ({ callAt, returnAt }) => from < callAt && returnAt < last.callAt,
  ).length;
  if (other === undefined) {
    return `${describeRead(one, say)}, but ${adds(between)} had finished before.`;
  }
  const isPast = Math.abs(Number(one.output)) > Math.abs(Number(other.output));
  const contradiction = isPast
    ? 'although the counter was already past that value'
    : `although ${adds(between)} began and finished between the two`;
  return `${describeRead(one, say)}, then ${describeRead(other, say)}, ${contradiction}.`;
}

function describeRead(read: Operation, say: Wording): string {
  return `process ${read.process} ${readText(read)} from ${say.where} ${say.when(read)}`;
}

function adds(count: number): string {
  return count === 1 ? '1 add' : `${count} adds`;
}
