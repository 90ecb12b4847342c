import type { Json } from '../../history/event.ts';
import { jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { readText, timesText, valueText } from '../../history/text.ts';
import { asProof, type Phrase, phrase } from '../phrase.ts';
import {
  createWording,
  describeCall,
  describeUnwritten,
  nameProcess,
  type ObjectHistory,
  type Wording,
} from '../wording.ts';
import { getReadList } from './list-append.ts';

/** The maximum number of list elements to show in an explanation. */
const MAX_SHOWN_ELEMENTS = 4;

/** The reason why a list history is not linearizable. */
export type ListConflict =
  | { readonly kind: 'never appended'; readonly read: Operation; readonly value: Json }
  /** The read contains the value more often than it was appended. */
  | {
      readonly kind: 'duplicate';
      readonly read: Operation;
      readonly value: Json;
      readonly appends: number;
    }
  /** Neither read is a prefix of the other. */
  | { readonly kind: 'diverging'; readonly first: Operation; readonly other: Operation }
  | Inversion;

/** The reads require an order that contradicts real time. */
export interface Inversion {
  readonly kind: 'inverted';
  /** The operation that must have taken effect first, yet was called after `second` returned. */
  readonly first: Operation;
  readonly second: Operation;
  /** The read that shows the order of the two appends. Null if `first` or `second` is a read. */
  readonly read: Operation | null;
}

/** Explains why a list has no linearization. */
export function explainList(history: ObjectHistory, conflict: ListConflict): Phrase {
  const say = createWording(history, 'the list', listOperations(conflict));
  switch (conflict.kind) {
    case 'never appended':
      return phrase`${describeRead(conflict.read, say)}, but ${describeUnwritten(conflict.value, 'appended', history.operations)}`;
    case 'duplicate': {
      const { read, value, appends } = conflict;
      const count = getReadList(read).filter((item) => sameJson(item, value)).length;
      const what = valueText(value);
      const often = count === 2 ? 'twice' : timesText(count);
      return phrase`${describeRead(read, say)} with ${what} in it ${often}, but ${what} was appended only ${timesText(appends)}`;
    }
    case 'diverging':
      return phrase`${describeRead(conflict.first, say)}, and ${describeRead(conflict.other, say)}, but neither list is a prefix of the other`;
    case 'inverted':
      return describeInversion(conflict, say);
  }
}

/** Returns the operations that contradict each other. */
export function listOperations(conflict: ListConflict): Operation[] {
  if (conflict.kind === 'diverging') return [conflict.first, conflict.other];
  if (conflict.kind !== 'inverted') return [conflict.read];
  const { first, second, read } = conflict;
  return read === null ? [first, second] : [first, second, read];
}

function describeInversion({ first, second, read }: Inversion, say: Wording): Phrase {
  const returned = say.at(second.returnAt);
  const called = say.at(first.callAt);
  if (first.f === 'append' && second.f === 'append') {
    const how = read !== null && sees(read, second) ? 'before' : 'without';
    const order = phrase`${describeCall(second)} had finished at ${returned}, before ${describeCall(first)} was called at ${called}`;
    if (read === null) return order;
    return phrase`${describeRead(read, say)}, with ${valueText(first.input)} ${how} ${valueText(second.input)}${asProof(', but ', order)}`;
  }
  if (first.f === 'append') {
    return phrase`${describeRead(second, say)}, but ${describeCall(first)} was called only at ${called}`;
  }
  if (second.f === 'append') {
    return phrase`${describeRead(first, say)} without ${valueText(second.input)}${asProof(', but ', phrase`${describeCall(second)} had finished at ${returned}`)}`;
  }
  return phrase`${describeRead(first, say)}, but ${describeRead(second, say)} before that${asProof(', and ', 'a list never gets shorter')}`;
}

function sees(read: Operation, append: Operation): boolean {
  const value = jsonKey(append.input ?? null);
  return getReadList(read).some((other) => jsonKey(other) === value);
}

function describeRead(read: Operation, say: Wording): Phrase {
  const list = getReadList(read);
  const end = list.slice(-MAX_SHOWN_ELEMENTS).map(valueText).join(',');
  const short = read.output === null ? 'null' : `[${end}]`;
  const text = list.length <= MAX_SHOWN_ELEMENTS ? short : `${list.length} elements, […,${end}],`;
  return phrase`${nameProcess(read)} ${readText(read, text)} from ${say.where} ${say.when(read)}`;
}
