import type { Json } from '../../core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { timesText, valueText } from '../../core/history/text.ts';
import { validateQueueOperation } from '../../core/models/fifo-queue/fifo-queue.ts';
import { rejectMissingAnswer } from '../../core/models/objections.ts';
import { plural } from '../../plural.ts';
import {
  type Context,
  describeFailedWrite,
  ensureEntry,
  type GuaranteeModel,
  type ObjectJudgement,
  sumOf,
} from './guarantee-model.ts';

/** What the check of a queue has counted, for its summary. */
interface QueueFacts {
  readonly dequeued: number;
  /** Acknowledged values that never came out. */
  readonly missing: number;
  /** Dequeues with an unknown outcome. Each may have taken one value. */
  readonly infos: number;
}

/** All operations with one value. */
interface Item {
  readonly value: Json;
  /** Those that may have happened, in the order of their calls. */
  readonly enqueues: Operation[];
  failedEnqueue?: Operation;
  /** In the order of their returns. A drain that took the value twice is listed twice. */
  readonly dequeues: Operation[];
}

/**
 * What Jepsen's `total-queue` and its `queue` with an unordered model demand together: each value
 * comes out exactly once, in any order. A dequeue may find nothing at any time, but a drain must
 * leave nothing behind.
 */
export const unorderedQueue: GuaranteeModel<QueueFacts> = {
  name: 'unordered-queue',
  describe: 'no value is lost, made up or dequeued twice',
  finalRead: 'drain',
  operationNames: ['enqueue', 'dequeue', 'drain'],
  judge: (operations, context) => judge(operations, context, false),
  describeBasis: (facts, isValid) => {
    if (!isValid) return [];
    const missing = sumOf(facts, 'missing');
    const infos = sumOf(facts, 'infos');
    const cameOut = `${plural(sumOf(facts, 'dequeued'), 'value')} came out`;
    return [
      missing === 0
        ? `${cameOut}, and no acknowledged one is left`
        : `${cameOut}; ${missing} did not, which ${describeInfos(infos)} may have taken`,
      'not checked: the order of values, and dequeues that found nothing; for these, pass --model fifo-queue',
    ];
  },
};

/**
 * Jepsen's `total-queue`: each value comes out at least once. A queue that redelivers must also do
 * so if an answer gets lost, so a dequeue with an unknown outcome excuses nothing.
 */
export const totalQueue: GuaranteeModel<QueueFacts> = {
  ...unorderedQueue,
  name: 'total-queue',
  describe: 'no value is lost or made up',
  judge: (operations, context) => judge(operations, context, true),
};

function judge(
  operations: readonly Operation[],
  context: Context,
  redelivers: boolean,
): ObjectJudgement<QueueFacts> {
  for (const operation of operations) {
    const lacking = operation.f === 'drain' ? rejectMissingAnswer(operation) : null;
    const problem = validateQueueOperation(operation) ?? lacking;
    if (problem !== null) context.refuse(operation, problem);
  }
  const items = collectItems(operations);
  for (const item of items) findSurplus(item, context, redelivers);
  const select = (f: string, outcome: string) =>
    operations.filter((operation) => operation.f === f && operation.outcome === outcome);
  const drains = select('drain', 'ok');
  // Values may wait for their redelivery, or on another node, until a test calls a drain final.
  const drain = drains.findLast(({ id }) => context.extras?.get(id)?.['final?'] !== false);
  // What began after the drain cannot have taken a value that the drain did not find.
  const countInfos = (f: string) =>
    select(f, 'info').filter(({ callAt }) => !redelivers && callAt <= (drain?.returnAt ?? Infinity))
      .length;
  const infos = countInfos('dequeue');
  const missing = items.flatMap((item) => listMissing(item, Number.POSITIVE_INFINITY));
  const lost = drain === undefined ? [] : items.flatMap((item) => listMissing(item, drain.callAt));
  const dequeued = items.reduce((sum, { dequeues }) => sum + dequeues.length, 0);
  const facts = { dequeued, missing: missing.length, infos };
  const left = `${plural(missing.length, 'acknowledged value')} never came out`;
  if (drain !== undefined && lost.length > infos) {
    const doubt = `${left}, but a drain with an unknown outcome may have taken any number`;
    if (countInfos('drain') > 0) return { facts, doubt, isVacuous: false };
    const unexcused = redelivers ? select('dequeue', 'info').length : 0;
    reportLost(drain, lost, { infos, unexcused }, context);
  }
  if (missing.length > lost.length) {
    const lack =
      drains.at(-1) === drain ? 'a drain after the last enqueue' : 'a drain that is final';
    const why = `without ${lack}, a lost value looks like one that is still queued`;
    return { facts, doubt: `${left}; ${why}`, isVacuous: false };
  }
  const doubt = dequeued > 0 ? null : 'no value was dequeued, so this proves nothing';
  return { facts, doubt, isVacuous: true };
}

function collectItems(operations: readonly Operation[]): Item[] {
  const items = new Map<JsonKey, Item>();
  const itemOf = (value: Json) =>
    ensureEntry(items, jsonKey(value), (): Item => ({ value, enqueues: [], dequeues: [] }));
  for (const operation of operations) {
    const { f, outcome, input = null, output = null } = operation;
    if (f === 'enqueue' && outcome === 'fail') itemOf(input).failedEnqueue ??= operation;
    else if (f === 'enqueue') itemOf(input).enqueues.push(operation);
    else if (output !== null) {
      const taken = f === 'drain' && isList(output) ? output : [output];
      for (const value of taken) itemOf(value).dequeues.push(operation);
    }
  }
  for (const { dequeues } of items.values()) dequeues.sort((a, b) => a.returnAt - b.returnAt);
  return [...items.values()];
}

/** Reports the first dequeue of a value that returned before there was an enqueue for it. */
function findSurplus(item: Item, { who, when, report }: Context, redelivers: boolean): void {
  const { value, enqueues, dequeues, failedEnqueue } = item;
  const at = dequeues.findIndex(({ returnAt }, i) => (enqueues[i]?.callAt ?? Infinity) > returnAt);
  const dequeue = dequeues[at];
  const earlier = dequeues[at - 1];
  if (dequeue === undefined) return;
  const hasFailed = failedEnqueue !== undefined && failedEnqueue.callAt <= dequeue.returnAt;
  // Jepsen's tests record an enqueue that the broker did not confirm as `fail`.
  if (redelivers && (earlier !== undefined || hasFailed)) return;
  const took = () => `${who(dequeue)} dequeued ${valueText(value)} at ${when(dequeue.returnAt)}`;
  if (earlier !== undefined) {
    report('duplicate value', dequeue, [...enqueues.slice(at - 1, at), earlier], () => {
      const again =
        earlier === dequeue
          ? ' more than once'
          : `, as ${who(earlier)} had at ${when(earlier.returnAt)}`;
      return `${took()}${again}, but it had been enqueued only ${timesText(at)}`;
    });
  } else if (hasFailed) {
    const explain = () => `${took()}, ${describeFailedWrite(failedEnqueue)}`;
    report('made-up value', dequeue, [failedEnqueue], explain);
  } else report('made-up value', dequeue, [], () => `${took()}, which nobody had enqueued`);
}

/**
 * The enqueues of a value that were acknowledged before a time, and for which no dequeue is left.
 * Each dequeue takes the oldest enqueue, which leaves as few as possible.
 */
function listMissing({ enqueues, dequeues }: Item, before: number): Operation[] {
  const acknowledged = enqueues.filter(({ returnAt }) => returnAt < before);
  let taken = 0;
  for (const { returnAt } of dequeues) {
    if ((acknowledged[taken]?.callAt ?? Infinity) <= returnAt) taken += 1;
  }
  return acknowledged.slice(taken);
}

/** @param unexcused the dequeues with an unknown outcome whose values had to come out again */
function reportLost(
  drain: Operation,
  lost: readonly Operation[],
  { infos, unexcused }: { readonly infos: number; readonly unexcused: number },
  { who, when, report }: Context,
): void {
  const first = lost[0] as Operation;
  report('lost value', drain, [first], () => {
    const drained = `${who(drain)} drained the queue at ${when(drain.returnAt)}`;
    const enqueued = `it had been enqueued at ${when(first.returnAt)}`;
    const more = lost.length === 1 ? '' : `. ${plural(lost.length, 'value')} are missing in all`;
    const excuse = infos === 0 ? '' : `, and ${describeInfos(infos)} cannot have taken all`;
    const hint =
      unexcused < lost.length
        ? ''
        : `. In total-queue, unlike unordered-queue, ${describeInfos(unexcused)} cannot explain this: a value must be delivered again`;
    return `the value ${valueText(first.input)} never came out, although ${enqueued} and ${drained}${more}${excuse}${hint}`;
  });
}

function describeInfos(count: number): string {
  return `${plural(count, 'dequeue')} with an unknown outcome`;
}
