import { plural } from '../../../plural.ts';
import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import { timesText, valueText } from '../../history/text.ts';
import { aside, asProof, joinPhrases, mention, type Phrase, phrase } from '../phrase.ts';
import {
  createWording,
  describeCall,
  describeUnwritten,
  nameProcess,
  type ObjectHistory,
  type Wording,
} from '../wording.ts';
import { foundEmpty } from './facts.ts';

const NOUN = 'the queue';
/** The maximum number of items to name in one sentence. */
const MAX_NAMED_ITEMS = 5;

/**
 * One item that passed through the queue. Its enqueue takes effect between `enqueueFrom` and
 * `enqueueTo`, and its dequeue between `dequeueFrom` and `dequeueTo`. These ranges can be narrower
 * than the operations' intervals, because an item is enqueued before it is dequeued.
 */
export interface QueueItem {
  readonly enqueue: Operation;
  /** The dequeue that took the item. If there is none, both dequeue times are Infinity. */
  readonly dequeue: Operation | null;
  readonly enqueueFrom: number;
  readonly enqueueTo: number;
  readonly dequeueFrom: number;
  readonly dequeueTo: number;
}

/** The reason why a queue history is not linearizable, as found by the queue engine. */
export type QueueConflict = ImpossibleDequeue | WrongOrder | NeverEmpty | LeftOver | Lost;

/** A value was dequeued more often than it was enqueued, or before it was enqueued. */
export interface ImpossibleDequeue {
  readonly kind: 'never enqueued' | 'too often' | 'too early';
  readonly value: Json;
  readonly culprits: readonly Operation[];
}

/**
 * `first` was enqueued before `second`, but dequeued after it. The kind is `reversed in drain` if
 * one drain returned both items, and `overtaken` otherwise.
 */
interface WrongOrder {
  readonly kind: 'overtaken' | 'reversed in drain';
  readonly first: QueueItem;
  readonly second: QueueItem;
}

/** A dequeue reported an empty queue, but the queue was never empty while the dequeue ran. */
export interface NeverEmpty<Item = QueueItem> {
  readonly kind: 'never empty';
  readonly dequeue: Operation;
  /** At each moment of the dequeue, at least one of these items was certainly in the queue. */
  readonly cover: readonly Item[];
  /**
   * An item that the same drain took before it found the queue empty, or null. For example, a drain
   * that returned `[5]` can have found the queue empty only after 5 was enqueued. So `cover` leaves
   * out the time before that enqueue.
   */
  readonly after: Item | null;
}

/** A dequeue found the queue empty, but more items had been enqueued than dequeues could take. */
interface LeftOver {
  readonly kind: 'left over';
  readonly dequeue: Operation;
  readonly values: readonly Json[];
  /**
   * The dequeue that found the queue empty, the enqueues of the left-over values, and all dequeues
   * that may have taken those values.
   */
  readonly culprits: readonly Operation[];
}

/** More items vanished from the queue than the info dequeues can account for. */
interface Lost {
  readonly kind: 'lost';
  readonly enqueues: readonly Operation[];
  /** The dequeue that revealed the loss: it skipped the lost items, or found the queue empty. */
  readonly dequeue: Operation;
  /** The info dequeues that were called before `dequeue` returned. */
  readonly infos: readonly Operation[];
}

/** Explains why a queue has no linearization. */
export function explainQueue(history: ObjectHistory, conflict: QueueConflict): Phrase {
  switch (conflict.kind) {
    case 'never enqueued':
    case 'too often':
    case 'too early':
      return explainImpossibleDequeue(history, conflict);
    case 'overtaken':
      return explainOvertaken(history, conflict);
    case 'reversed in drain':
      return explainReversed(history, conflict);
    case 'never empty':
      return explainNeverEmpty(history, conflict);
    case 'left over':
      return explainLeftOver(history, conflict);
    case 'lost':
      return explainLost(history, conflict);
  }
}

function explainImpossibleDequeue(
  history: ObjectHistory,
  { kind, value, culprits }: ImpossibleDequeue,
): Phrase {
  const say = createWording(history, NOUN, culprits);
  const enqueues = culprits.filter(({ f }) => f === 'enqueue');
  const dequeues = culprits.filter(({ f }) => f === 'dequeue');
  const what = valueText(value);
  const all = describeDequeues(dequeues, what, say);
  if (kind === 'never enqueued') {
    return mayMeanEmpty(value)
      ? phrase`${all}, but ${what} was never enqueued${asProof('; ', 'if this is how an empty queue answers, record null')}`
      : phrase`${all}, but ${describeUnwritten(value, 'enqueued', history.operations)}`;
  }
  if (kind === 'too often')
    return phrase`${all}, but ${what} was enqueued only ${timesText(enqueues.length)}`;
  const late = enqueues.at(-1);
  if (late === undefined) throw new Error('internal error: no enqueue came too late');
  const others =
    enqueues.length > 1
      ? `, and ${what} was enqueued only ${timesText(enqueues.length - 1)} before`
      : '';
  return phrase`${all}, but ${describeCall(late)} was called only at ${say.at(late.callAt)}${others}`;
}

/** Matches strings that clients commonly return for an empty queue. */
const EMPTY =
  /^(?:\W*|empty|(?:the )?queue (?:is |was )?empty|none|null|nil|nothing|undefined|n\/?a|nan|leer|nichts|vide|vac[ií]o|vuoto)$/i;

/** True if the value is a word such as "empty", or a placeholder such as 0, -1 or false. */
function mayMeanEmpty(value: Json): boolean {
  if (typeof value === 'string') return EMPTY.test(value.replaceAll('_', ' '));
  return value === 0 || value === -1 || value === false;
}

function explainOvertaken(history: ObjectHistory, { first, second }: WrongOrder): Phrase {
  const say = createWording(history, NOUN, [first, second].flatMap(listOperations));
  const firstText = valueText(first.enqueue.input);
  const dequeued = second.dequeue === null ? '' : describeDequeue(second.dequeue, say);
  const contradiction =
    first.dequeue === null
      ? `while ${firstText} was never dequeued`
      : phrase`before the dequeue of ${firstText} by ${nameProcess(first.dequeue)} was called ${aside(`at ${say.at(first.dequeue.callAt)}`)}`;
  return phrase`${asProof('', describeOrder(first, second, say))}${aside('; but ')}${dequeued}, ${contradiction}`;
}

function explainReversed(history: ObjectHistory, { first, second }: WrongOrder): Phrase {
  const { dequeue } = first;
  if (dequeue === null) throw new Error('internal error: a drain took an item without a dequeue');
  const say = createWording(history, NOUN, [first.enqueue, second.enqueue, dequeue]);
  const [firstText = '', other = ''] = [first, second].map(({ enqueue }) =>
    valueText(enqueue.input),
  );
  return phrase`${asProof('', describeOrder(first, second, say))}${aside('; but ')}the drain by ${nameProcess(dequeue)} returned ${other} before ${firstText} ${say.when(dequeue)}`;
}

function explainNeverEmpty(history: ObjectHistory, { dequeue, cover, after }: NeverEmpty): Phrase {
  const taken = after === null ? [] : [after.enqueue];
  const say = createWording(history, NOUN, [dequeue, ...taken, ...cover.flatMap(listOperations)]);
  const stays = cover.slice(0, MAX_NAMED_ITEMS).map((item) => {
    const until =
      item.dequeue === null
        ? 'never dequeued'
        : `dequeued no earlier than ${say.at(item.dequeueFrom)}`;
    return phrase`${mention(valueText(item.enqueue.input), listOperations(item))} was enqueued by ${say.at(item.enqueueTo)} and ${until}`;
  });
  const more =
    cover.length > MAX_NAMED_ITEMS ? `; and ${cover.length - MAX_NAMED_ITEMS} more after that` : '';
  const since =
    after === null
      ? 'during that time'
      : `after the drain had taken ${valueText(after.enqueue.input)}, which was enqueued no earlier than ${say.at(after.enqueueFrom)}`;
  return phrase`${nameProcess(dequeue)} found ${say.where} empty ${say.when(dequeue)}, but it was never empty ${since}${asProof(': ', phrase`${joinPhrases(stays, '; ')}${more}`)}`;
}

function explainLeftOver(history: ObjectHistory, { dequeue, values, culprits }: LeftOver): Phrase {
  const say = createWording(history, NOUN, culprits);
  const enqueues = culprits.filter(({ f, outcome, returnAt }) => {
    return f === 'enqueue' && outcome === 'ok' && returnAt < dequeue.callAt;
  });
  const takers = culprits.filter((culprit) => {
    return culprit.f === 'dequeue' && culprit !== dequeue && culprit.callAt <= dequeue.returnAt;
  });
  const others =
    takers.length === 0 ? 'no other dequeue' : `only ${plural(takers.length, 'dequeue')}`;
  const enqueued = `${plural(enqueues.length, 'enqueue')} of ${describeValues(values)}`;
  const them = enqueues.length === 1 ? 'it' : 'them';
  const why = `${others} that can have taken ${them} had been called by ${say.at(dequeue.returnAt)}`;
  return phrase`${nameProcess(dequeue)} found ${say.where} empty ${say.when(dequeue)}, but ${enqueued} had finished before${asProof(', and ', why)}`;
}

function explainLost(history: ObjectHistory, { enqueues, dequeue, infos }: Lost): Phrase {
  const say = createWording(history, NOUN, [...enqueues, dequeue, ...infos]);
  const values = describeValues(enqueues.map(({ input = null }) => input));
  const gone = foundEmpty(dequeue)
    ? phrase`${nameProcess(dequeue)} found it empty ${say.when(dequeue)}`
    : describeDequeue(dequeue, say);
  const takers = infos.length === 0 ? 'no dequeue' : `only ${plural(infos.length, 'dequeue')}`;
  return phrase`no dequeue returned ${values}, which must have left ${say.where} by the time ${gone}${asProof('; ', `${takers} without an answer had been called by then`)}`;
}

function listOperations({ enqueue, dequeue }: QueueItem): Operation[] {
  return dequeue === null ? [enqueue] : [enqueue, dequeue];
}

/** Lists values, for example `1, 2, 3, 4, 5 and 7 more`. */
function describeValues(values: readonly Json[]): string {
  const named = values.slice(0, MAX_NAMED_ITEMS).map(valueText).join(', ');
  return values.length > MAX_NAMED_ITEMS
    ? `${named} and ${values.length - MAX_NAMED_ITEMS} more`
    : named;
}

/** Describes why `first` entered the queue before `second`. */
function describeOrder(first: QueueItem, second: QueueItem, say: Wording): Phrase {
  const [firstText = '', other = ''] = [first, second].map(({ enqueue }) =>
    valueText(enqueue.input),
  );
  const how =
    first.enqueueTo < first.enqueue.returnAt
      ? 'had taken effect, because its value was dequeued,'
      : 'had finished';
  return phrase`${firstText} was in ${say.where} before ${other}: ${describeCall(first.enqueue)} ${how} at ${say.at(first.enqueueTo)}, and ${describeCall(second.enqueue)} was called at ${say.at(second.enqueueFrom)}`;
}

/** Describes one or two dequeues in full, or gives only their number if there are more. */
function describeDequeues(all: readonly Operation[], what: string, say: Wording): Phrase {
  if (all.length <= 2)
    return joinPhrases(
      all.map((operation) => describeDequeue(operation, say)),
      ' and ',
    );
  const last = all.reduce((latest, { returnAt }) => Math.max(latest, returnAt), 0);
  return phrase`${mention(plural(all.length, 'dequeue'), all)} returned ${what} by ${say.at(last)}`;
}

function describeDequeue(dequeue: Operation, say: Wording): Phrase {
  return phrase`${nameProcess(dequeue)} dequeued ${valueText(dequeue.output)} ${say.when(dequeue)}`;
}
