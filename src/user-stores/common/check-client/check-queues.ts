import { randomUUID } from 'node:crypto';
import type { Json } from '../../../../checker/core/history/event.ts';
import { sameJson } from '../../../../checker/core/history/json.ts';
import type { Completion } from '../../../../workloads/workload.ts';
import { explainSuccess } from '../../../base/diagnosis.ts';
import { REAL_MACHINE } from '../../../base/machine.ts';
import { pollFor } from '../../../base/waits.ts';
import type { ClientCheck, Trial } from './trial.ts';

/** A dequeue needs fewer answers than this. */
const MAX_REPLIES = 6;
/** How long a value may take to come out of a healthy queue, and how often a check looks. */
const WAIT = { totalMs: 3000, pauseMs: 100 };

const show = (value: Json) => JSON.stringify(value);

const enqueue = (trial: Trial, key: string, value: Json) =>
  trial.invoke({ f: 'enqueue', key, value, isForQueue: true });
const take = (trial: Trial, f: 'dequeue' | 'drain', key: string) =>
  trial.invoke({ f, key, value: null, isForQueue: true });

/** Checks of `enqueue`, `dequeue` and `drain`. */
export const QUEUE_CHECKS: readonly ClientCheck[] = [
  {
    name: 'a dequeue returns what was enqueued',
    async run(trial, key) {
      const added = await enqueue(trial, key, 7);
      if (added.type !== 'ok') return `enqueue failed: ${added.error}.`;
      const { values, failure } = await collect(trial, 'dequeue', key, 1);
      const [value = null] = values;
      if (failure !== null || value === 7) return failure;
      const problem = `dequeue returned ${show(value)} after enqueue(key, 7).`;
      if (value === '7') return `${problem} Return the number, as in: JSON.parse(text)`;
      return `${problem} Check that each key has a queue of its own, and that dequeue returns only the value.`;
    },
  },
  {
    name: 'a dequeue of an empty queue returns null',
    async run(trial, key) {
      await enqueue(trial, randomUUID(), 1);
      const { type, value, error } = await take(trial, 'dequeue', key);
      if (type !== 'ok')
        return `dequeue failed: ${error}. Return null if there is no value, and do not wait for one.`;
      if (value === null) return null;
      return `dequeue returned ${show(value)} for a key that was never enqueued to. Give each key a queue of its own, and return null if it is empty.`;
    },
  },
  {
    name: 'a drain returns all values that are left',
    async run(trial, key) {
      const expected = [1, 2, 3];
      for (const value of expected) await enqueue(trial, key, value);
      const { values, failure } = await collect(trial, 'drain', key, expected.length);
      if (failure !== null || sameJson(values.toSorted(), expected)) return failure;
      return `drain returned ${show(values)} after 1, 2 and 3 were enqueued. Return each value as it was given.`;
    },
  },
  {
    name: 'an enqueue does not succeed if its request is lost',
    async run(trial, key) {
      const { type, wasDisturbed } = await trial.during('cut-requests', () =>
        enqueue(trial, key, 1),
      );
      if (type !== 'ok') return null;
      return `enqueue succeeded without a connection. Wait until the store confirms the value. ${explainSuccess(wasDisturbed)}`;
    },
  },
  {
    name: 'a drain does not succeed if its request is lost',
    async run(trial, key) {
      await enqueue(trial, key, 1);
      const drain = await trial.during('cut-requests', () => take(trial, 'drain', key));
      // A client that has fetched the value ahead may return it.
      if (drain.type !== 'ok' || sameJson(drain.value, [1])) return null;
      return `drain returned ${show(drain.value)} without a connection, so the values that are left would look lost. ${explainSuccess(drain.wasDisturbed)}`;
    },
  },
];

/** What `total-queue` demands, and `unordered-queue` does not. The store may only be slow. */
export const REDELIVERY_CHECK: ClientCheck = {
  name: 'a value is redelivered if the answer to its dequeue is lost',
  isWarning: true,
  async run(trial, prefix) {
    for (let passed = 0; passed < MAX_REPLIES; passed++) {
      const key = `${prefix}-${passed}`;
      await enqueue(trial, key, 1);
      const first = await trial.during('cut-one-reply', () => take(trial, 'dequeue', key), passed);
      if (!first.wasDisturbed) return null;
      if (first.type === 'ok' && first.value === 1) continue;
      const { values, failure } = await collect(trial, 'drain', key, 1);
      if (values.length > 0) continue;
      return (
        failure ??
        `the value was not redelivered within ${WAIT.totalMs / 1000} s. If the store delivers it later, there is nothing to fix. ` +
          'Otherwise, runs will report such values as lost. Let dequeue return a value without waiting for its acknowledgement. ' +
          "If a dequeue removes the value at once, write 'workload: unordered-queue' in splitbrain.yaml."
      );
    }
    return null;
  },
};

/**
 * Takes values until it has enough, but not for long. A queue may hand out a value a little later.
 */
async function collect(trial: Trial, f: 'dequeue' | 'drain', key: string, count: number) {
  const values: Json[] = [];
  const takeMore = async () => {
    const { type, value, error }: Completion = await take(trial, f, key);
    if (type !== 'ok') return `${f} failed: ${error}.`;
    if (f === 'drain') values.push(...(value as readonly Json[]));
    else if (value !== null) values.push(value);
    return null;
  };
  const polling = { time: REAL_MACHINE, limitMs: WAIT.totalMs, pauseMs: WAIT.pauseMs };
  const failure = await pollFor(
    takeMore,
    (failed) => failed !== null || values.length >= count,
    polling,
  );
  return { values, failure };
}
