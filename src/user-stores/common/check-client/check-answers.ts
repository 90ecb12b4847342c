import type { Json } from '../../../../checker/core/history/event.ts';
import type { Completion } from '../../../../workloads/workload.ts';
import type { ClientCheck } from './trial.ts';

const show = (value: Json) => JSON.stringify(value);

/** A read that has failed says nothing about what the cas did. */
const describeFailedRead = (cas: string, { error }: Completion) =>
  `read failed after ${cas}: ${error}.`;

/** From outside, a wrong answer of the store looks like one of the client. */
const OR_STORE =
  'If the client passes the condition on, the store ignores it, which is a bug in the store.';

/** Checks on an undisturbed connection. */
export const ANSWER_CHECKS: readonly ClientCheck[] = [
  {
    name: 'a read returns what was written',
    async run(trial, key) {
      const write = await trial.write(key, 1);
      if (write.type !== 'ok') return `write failed: ${write.error}.`;
      const read = await trial.readBack(key, 1);
      if (read.type !== 'ok') return `read failed: ${read.error}.`;
      if (read.value === 1) return null;
      const problem = `read returned ${show(read.value)} after write(key, 1).`;
      if (read.value === '1') return `${problem} Return the number, as in: JSON.parse(text)`;
      return (
        `${problem} The store may have reported an error in its answer to the write: look for one, and ` +
        'throw it. Otherwise, check that both use the same key, and that read returns the value.'
      );
    },
  },
  {
    name: 'a read of a missing key returns null',
    async run(trial, key) {
      const read = await trial.read(key);
      if (read.type !== 'ok')
        return `read failed: ${read.error}. Return null if there is no value.`;
      if (read.value === null) return null;
      return `read returned ${show(read.value)} for a key that was never written. Return null.`;
    },
  },
  {
    name: 'a cas swaps the expected value',
    needsCas: true,
    async run(trial, key) {
      await trial.write(key, 1);
      const cas = await trial.cas(key, 1, 2);
      if (cas.type !== 'ok' && cas.error !== 'mismatch') return `cas failed: ${cas.error}.`;
      const read = await trial.readBack(key, 2);
      if (read.type !== 'ok') return describeFailedRead('cas(key, 1, 2)', read);
      const { value } = read;
      if (cas.type === 'ok' && value === 2) return null;
      if (cas.type === 'ok') {
        return `cas(key, 1, 2) returned true, but the value is ${show(value)}. It must write the new value.`;
      }
      return `cas(key, 1, 2) returned false, though the value was 1. It is ${show(value)} now.`;
    },
  },
  {
    name: 'a cas with the wrong expected value returns false',
    needsCas: true,
    async run(trial, key) {
      await trial.write(key, 1);
      const cas = await trial.cas(key, 2, 3);
      const read = await trial.readBack(key, 1);
      if (read.type !== 'ok') return describeFailedRead('cas(key, 2, 3)', read);
      if (read.value !== 1) {
        return `cas(key, 2, 3) changed the value from 1 to ${show(read.value)}. It must compare and write in one step. ${OR_STORE}`;
      }
      if (cas.error === 'mismatch') return null;
      const what = cas.type === 'ok' ? 'returned true' : `threw an error: ${cas.error}`;
      return `cas(key, 2, 3) ${what}, though the value was 1. Return false.`;
    },
  },
  {
    name: 'a cas treats a missing key as null',
    needsCas: true,
    async run(trial, key) {
      const other = await trial.cas(key, 1, 2);
      if (other.type === 'ok') {
        return `cas(key, 1, 2) returned true for a key that was never written. Return false. ${OR_STORE}`;
      }
      const cas = await trial.cas(key, null, 3);
      if (cas.type !== 'ok' && cas.error !== 'mismatch') return null;
      const read = await trial.readBack(key, 3);
      if (read.type !== 'ok') return describeFailedRead('cas(key, null, 3)', read);
      if (cas.type === 'ok' && read.value === 3) return null;
      return (
        `cas(key, null, 3) returned ${cas.type === 'ok'} for a key that was never written, and its value is ` +
        `${show(read.value)} now. Write the value if there is none, or throw an error with definite: true.`
      );
    },
  },
];
