import type { Subject } from '../../engines/engine.ts';
import type { TooManyLost } from '../../engines/queue/crashed-dequeues.ts';
import type { NeverEmpty } from '../../engines/queue/empty-moments.ts';
import type { ImpossibleDequeue, Item } from '../../engines/queue/items.ts';
import type { LeftOver } from '../../engines/queue/left-over.ts';
import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import { type Wording, wordingOf } from '../wording.ts';

const WHAT = 'the queue';
/** How many items are named in one sentence. */
const SHOWN = 5;

/** Explains a dequeue that is impossible whatever happened to other values. */
export function explainImpossibleDequeue(
  subject: Subject,
  { kind, value, culprits }: ImpossibleDequeue,
): string {
  const say = wordingOf(subject, WHAT, culprits);
  const enqueues = culprits.filter(({ f }) => f === 'enqueue');
  const dequeues = culprits.filter(({ f }) => f === 'dequeue');
  const what = say.value(value);
  const all = describeDequeues(dequeues, what, say);
  if (kind === 'never enqueued') {
    const fix = isNothing(value) ? '; if this is how an empty queue answers, record null' : '';
    return `${all}, but ${what} was never enqueued${fix}.`;
  }
  if (kind === 'too often') {
    return `${all}, but ${what} was enqueued only ${times(enqueues.length)}.`;
  }
  const late = enqueues.at(-1);
  if (late === undefined) throw new Error('internal error: no enqueue came too late');
  const others =
    enqueues.length > 1
      ? `, and ${what} was enqueued only ${times(enqueues.length - 1)} before`
      : '';
  return `${all}, but ${say.by(late)} was called only at ${say.at(late.callAt)}${others}.`;
}

/** How people and programs write that a queue was empty. */
const EMPTY =
  /^(?:\W*|empty|(?:the )?queue (?:is |was )?empty|none|null|nil|nothing|undefined|n\/?a|nan|leer|nichts|vide|vac[ií]o|vuoto)$/i;

/** Whether programs return this if there is no value, as Go does, or whether it says so. */
function isNothing(value: Json): boolean {
  if (typeof value === 'string') return EMPTY.test(value.replaceAll('_', ' '));
  return value === 0 || value === -1 || value === false;
}

/**
 * Explains an item that was enqueued first and dequeued last, or never.
 *
 * @returns null if it is not known which operations belong to the items
 */
export function explainOvertaking(subject: Subject, first: Item, second: Item): string | null {
  if (first.repeated !== null || second.repeated !== null) return null;
  const operations = [first, second].flatMap(({ enqueue, dequeue }) =>
    dequeue === null ? [enqueue] : [enqueue, dequeue],
  );
  const say = wordingOf(subject, WHAT, operations);
  const one = say.value(first.enqueue.input);
  const dequeued = second.dequeue === null ? '' : describeDequeue(second.dequeue, say);
  const contradiction =
    first.dequeue === null
      ? `while ${one} was never dequeued`
      : `before the dequeue of ${one} by process ${first.dequeue.process} was called at ${say.at(first.dequeue.callAt)}`;
  return `${describeOrder(first, second, say)}; but ${dequeued}, ${contradiction}.`;
}

/** Explains an item that was enqueued first, and that a drain took last. */
export function explainReversed(subject: Subject, first: Item, second: Item): string {
  const { dequeue } = first;
  if (dequeue === null) throw new Error('internal error: a drain took an item without a dequeue');
  const say = wordingOf(subject, WHAT, [first.enqueue, second.enqueue, dequeue]);
  const [one, other] = [first, second].map(({ enqueue }) => say.value(enqueue.input));
  return `${describeOrder(first, second, say)}; but the drain by process ${dequeue.process} returned ${other} before ${one} ${say.when(dequeue)}.`;
}

/**
 * Explains a dequeue that found the queue empty although there was always something in it.
 *
 * @returns null if it is not known which operations belong to the items
 */
export function explainNeverEmpty(
  subject: Subject,
  { dequeue, cover, after }: NeverEmpty,
): string | null {
  if (cover.some(({ repeated }) => repeated !== null)) return null;
  const operations = cover.flatMap((one) =>
    one.dequeue === null ? [one.enqueue] : [one.enqueue, one.dequeue],
  );
  const others = after === null ? operations : [after.enqueue, ...operations];
  const say = wordingOf(subject, WHAT, [dequeue, ...others]);
  const stays = cover.slice(0, SHOWN).map((one) => {
    const until =
      one.dequeue === null
        ? 'never dequeued'
        : `dequeued no earlier than ${say.at(one.dequeueFrom)}`;
    return `${say.value(one.enqueue.input)} was enqueued by ${say.at(one.enqueueTo)} and ${until}`;
  });
  const more = cover.length > SHOWN ? `; and ${cover.length - SHOWN} more after that` : '';
  const since =
    after === null
      ? 'during that time'
      : `after the drain had taken ${say.value(after.enqueue.input)}, which was enqueued no earlier than ${say.at(after.enqueueFrom)}`;
  return `process ${dequeue.process} found ${say.where} empty ${say.when(dequeue)}, but it was never empty ${since}: ${stays.join('; ')}${more}.`;
}

/** Explains a dequeue that found the queue empty although too few others can have taken what was in it. */
export function explainLeftOver(
  subject: Subject,
  { dequeue, values }: LeftOver,
  culprits: readonly Operation[],
): string {
  const say = wordingOf(subject, WHAT, culprits);
  const enqueues = culprits.filter(({ f, outcome, returnAt }) => {
    return f === 'enqueue' && outcome === 'ok' && returnAt < dequeue.callAt;
  });
  const takers = culprits.filter((one) => {
    return one.f === 'dequeue' && one !== dequeue && one.callAt <= dequeue.returnAt;
  });
  const shown = values.slice(0, SHOWN).map(say.value);
  const more = values.length > SHOWN ? ` and ${values.length - SHOWN} more` : '';
  const others = takers.length === 0 ? 'no other dequeue' : `only ${countDequeues(takers.length)}`;
  const count = enqueues.length === 1 ? 'one enqueue' : `${enqueues.length} enqueues`;
  const taken = enqueues.length === 1 ? 'it' : 'them';
  return `process ${dequeue.process} found ${say.where} empty ${say.when(dequeue)}, but ${count} of ${shown.join(', ')}${more} had finished before, and ${others} that can have taken ${taken} had been called by ${say.at(dequeue.returnAt)}.`;
}

/**
 * Explains items that left the queue although too few dequeues can have taken them.
 *
 * @returns null if it is not known which operations belong to the items
 */
export function explainTooManyLost(
  subject: Subject,
  { lost, crashed }: TooManyLost,
): string | null {
  const last = lost.at(-1);
  if (last === undefined || lost.some(({ item }) => item.repeated !== null)) return null;
  const { reason } = last;
  const dequeue = 'enqueue' in reason ? reason.dequeue : reason;
  if (dequeue === null || ('enqueue' in reason && reason.repeated !== null)) return null;
  const enqueues = lost.map(({ item }) => item.enqueue);
  const say = wordingOf(subject, WHAT, [...enqueues, dequeue, ...crashed]);
  const shown = enqueues.slice(0, SHOWN).map(({ input }) => say.value(input));
  const more = enqueues.length > SHOWN ? ` and ${enqueues.length - SHOWN} more` : '';
  const when =
    'enqueue' in reason ? describeDequeue(dequeue, say) : describeEmptyDequeue(dequeue, say);
  const takers = crashed.length === 0 ? 'no dequeue' : `only ${countDequeues(crashed.length)}`;
  return `no dequeue returned ${shown.join(', ')}${more}, which must have left ${say.where} by the time ${when}; ${takers} without an answer had been called by then.`;
}

/** Why the first item was in the queue before the second. */
function describeOrder(first: Item, second: Item, say: Wording): string {
  const [one, other] = [first, second].map(({ enqueue }) => say.value(enqueue.input));
  return `${one} was in ${say.where} before ${other}: ${describeEnqueue(first, say)}, and ${say.by(second.enqueue)} was called at ${say.at(second.enqueueFrom)}`;
}

function describeEnqueue({ enqueue, enqueueTo }: Item, say: Wording): string {
  const how =
    enqueueTo < enqueue.returnAt
      ? 'had taken effect, because its value was dequeued,'
      : 'had finished';
  return `${say.by(enqueue)} ${how} at ${say.at(enqueueTo)}`;
}

/** `process 1 dequeued 5 (…) and process 2 dequeued 5 (…)`, or just how many there were. */
function describeDequeues(all: readonly Operation[], what: string, say: Wording): string {
  if (all.length <= 2) return all.map((one) => describeDequeue(one, say)).join(' and ');
  const last = all.reduce((latest, { returnAt }) => Math.max(latest, returnAt), 0);
  return `${countDequeues(all.length)} returned ${what} by ${say.at(last)}`;
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

function countDequeues(count: number): string {
  return count === 1 ? 'one dequeue' : `${count} dequeues`;
}

function describeEmptyDequeue(dequeue: Operation, say: Wording): string {
  return `process ${dequeue.process} found it empty ${say.when(dequeue)}`;
}

function describeDequeue(dequeue: Operation, say: Wording): string {
  return `process ${dequeue.process} dequeued ${say.value(dequeue.output)} ${say.when(dequeue)}`;
}
