import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../history/text.ts';
import { asProof, joinPhrases, type Phrase, phrase } from '../phrase.ts';
import {
  createWording,
  describeUnwritten,
  nameProcess,
  type ObjectHistory,
  summarizeList,
  type Wording,
} from '../wording.ts';
import { isCountedChange } from './facts.ts';

const NOUN = 'the set';
/** The maximum number of elements to show in an explanation. A longer result is summarized. */
const MAX_SHOWN_ELEMENTS = 4;

/** The reason why a set history is not linearizable, as found by the set engine. */
export type SetConflict = NeverAdded | Duplicate | OneValue | IncomparableReads | WrongSetOrder;

/** A read or a `contains` saw a value that nothing added. */
export interface NeverAdded {
  readonly kind: 'never added';
  readonly seenBy: Operation;
  readonly value: Json;
}

/** A read returned a value more than once. */
export interface Duplicate {
  readonly kind: 'duplicate';
  readonly read: Operation;
  readonly value: Json;
}

/** A value was added only once, and the operations on that value alone are not linearizable. */
interface OneValue {
  readonly kind: 'one value';
  readonly value: Json;
  readonly culprits: readonly Operation[];
  readonly isRemoved: boolean;
}

/** Each of two reads saw a value that the other did not see, although nothing was removed. */
export interface IncomparableReads {
  readonly kind: 'incomparable';
  readonly first: Operation;
  readonly other: Operation;
  readonly onlyInFirst: Json;
  readonly onlyInOther: Json;
}

/**
 * The reads show that `first` took effect before `second`. But `first` was called after `second`
 * returned.
 */
export interface WrongSetOrder {
  readonly kind: 'wrong order';
  readonly first: Operation;
  readonly second: Operation;
  readonly firstAdd: Operation;
  readonly secondAdd: Operation;
  /**
   * The read that proves the order of the two adds: it saw `firstAdd` but not `secondAdd`. Null if
   * the conflict involves only one add.
   */
  readonly between: Operation | null;
}

/** Explains why a set has no linearization. */
export function explainSet(history: ObjectHistory, conflict: SetConflict): Phrase {
  switch (conflict.kind) {
    case 'never added':
      return explainNeverAdded(history, conflict);
    case 'duplicate':
      return explainDuplicate(history, conflict);
    case 'one value':
      return explainOneValue(history, conflict);
    case 'incomparable':
      return explainIncomparable(history, conflict);
    case 'wrong order':
      return explainWrongOrder(history, conflict);
  }
}

function explainNeverAdded(history: ObjectHistory, { seenBy, value }: NeverAdded): Phrase {
  const saw = describe(seenBy, createWording(history, NOUN, [seenBy]));
  return phrase`${saw}, but ${describeUnwritten(value, 'added', history.operations)}`;
}

function explainDuplicate(history: ObjectHistory, { read, value }: Duplicate): Phrase {
  const say = createWording(history, NOUN, [read]);
  const what = phrase`${nameProcess(read)}'s read of ${say.where} ${say.when(read)}`;
  return phrase`${what} returned ${valueText(value)} twice, but a set holds a value only once`;
}

function explainOneValue(history: ObjectHistory, { value, culprits, isRemoved }: OneValue): Phrase {
  const say = createWording(history, NOUN, culprits);
  const all = culprits
    .toSorted((a, b) => a.callAt - b.callAt)
    .map((culprit) => describe(culprit, say));
  const once = isRemoved ? 'added and removed once' : 'added once and never removed';
  return phrase`${valueText(value)} was ${once}, and no order explains these operations${asProof(': ', joinPhrases(all, '; '))}`;
}

function explainIncomparable(history: ObjectHistory, reads: IncomparableReads): Phrase {
  const { first: operation, other, onlyInFirst, onlyInOther } = reads;
  const say = createWording(history, NOUN, [operation, other]);
  const relevant = [onlyInFirst, onlyInOther];
  return phrase`${describe(operation, say, relevant)}, and ${describe(other, say, relevant)}${asProof(': ', 'each lacks a value that the other has, but nothing was ever removed')}`;
}

function explainWrongOrder(history: ObjectHistory, conflict: WrongSetOrder): Phrase {
  const { first, second, firstAdd, secondAdd, between } = conflict;
  const say = createWording(history, NOUN, [first, second, ...(between === null ? [] : [between])]);
  const [value = '', otherValue = ''] = [firstAdd, secondAdd].map(({ input }) => valueText(input));
  const why =
    between === null
      ? `${value} was added only once and never removed`
      : phrase`${describe(between, say)}, with ${value} and without ${otherValue}, so ${value} was added first`;
  const [before = [], after = []] = [second, first].map((operation) =>
    describe(operation, say, [firstAdd.input ?? null]),
  );
  return phrase`${before}, and after that ${after}${asProof(', but ', why)}`;
}

/**
 * Describes an operation. For a read with a long result, it gives only the number of values, and
 * says which of the `relevant` values are among them.
 */
function describe(operation: Operation, say: Wording, relevant: readonly Json[] = []): Phrase {
  const { f, input, output } = operation;
  const who = nameProcess(operation);
  const value = valueText(input);
  const where = phrase`${say.where} ${say.when(operation)}`;
  switch (f) {
    case 'add':
      return phrase`${who} added ${value} to ${where}`;
    case 'remove':
      return phrase`${who} ${isCountedChange(operation) ? 'found and removed' : 'removed'} ${value} from ${where}`;
    case 'contains':
      return phrase`${who} ${output === true ? 'found' : 'did not find'} ${value} in ${where}`;
    default: {
      const isLong = isList(output) && output.length > MAX_SHOWN_ELEMENTS;
      const text = isLong ? summarizeList(output, relevant) : valueText(output);
      return phrase`${who} read ${text} from ${where}`;
    }
  }
}
