import type { Subject } from '../../engines/engine.ts';
import { type Conflict, operationsOf } from '../../engines/list-append/conflict.ts';
import { jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { readText } from '../../history/text.ts';
import { type Wording, wordingOf } from '../wording.ts';
import { listSeen } from './list-append.ts';

/** How many elements of a list are shown. */
const SHOWN = 4;

/** Explains in one sentence why the list has no linearization. */
export function explainConflict(subject: Subject, conflict: Conflict): string {
  const say = wordingOf(subject, 'the list', operationsOf(conflict));
  return `${describeConflict(conflict, say)}.`;
}

function describeConflict(conflict: Conflict, say: Wording): string {
  switch (conflict.kind) {
    case 'never appended':
      return `${describeRead(conflict.read, say)}, but ${say.value(conflict.value)} was never appended`;
    case 'duplicate': {
      const value = say.value(conflict.value);
      return `${describeRead(conflict.read, say)} with ${value} in it twice, but ${value} was appended only once`;
    }
    case 'diverging':
      return `${describeRead(conflict.one, say)}, and ${describeRead(conflict.other, say)}, but neither list is a prefix of the other`;
    case 'inverted':
      return describeInversion(conflict.first, conflict.second, conflict.read, say);
  }
}

function describeInversion(
  first: Operation,
  second: Operation,
  read: Operation | null,
  say: Wording,
): string {
  const [returned, called] = [say.at(second.returnAt), say.at(first.callAt)];
  if (first.f === 'append' && second.f === 'append') {
    const how = read !== null && sees(read, second) ? 'before' : 'without';
    const shown =
      read === null
        ? ''
        : `${describeRead(read, say)}, with ${say.value(first.input)} ${how} ${say.value(second.input)}, but `;
    return `${shown}${say.by(second)} had finished at ${returned}, before ${say.by(first)} was called at ${called}`;
  }
  if (first.f === 'append') {
    return `${describeRead(second, say)}, but ${say.by(first)} was called only at ${called}`;
  }
  if (second.f === 'append') {
    return `${describeRead(first, say)} without ${say.value(second.input)}, but ${say.by(second)} had finished at ${returned}`;
  }
  return `${describeRead(first, say)}, but ${describeRead(second, say)} before that, and a list never gets shorter`;
}

function sees(read: Operation, append: Operation): boolean {
  const value = jsonKey(append.input ?? null);
  return listSeen(read).some((other) => jsonKey(other) === value);
}

function describeRead(read: Operation, say: Wording): string {
  const list = listSeen(read);
  const end = list.slice(-SHOWN).map(say.value).join(',');
  const short = read.output === null ? 'null' : `[${end}]`;
  const text = list.length <= SHOWN ? short : `${list.length} elements, […,${end}],`;
  return `process ${read.process} ${readText(read, text)} from ${say.where} ${say.when(read)}`;
}
