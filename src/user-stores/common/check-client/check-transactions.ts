import { sameJson } from '../../../../checker/core/history/json.ts';
import type { TransactionStep } from '../../../../checker/core/history/steps.ts';
import type { Completion } from '../../../../workloads/workload.ts';
import { explainSuccess } from '../../../base/diagnosis.ts';
import type { ClientCheck, Trial } from './trial.ts';

/** A transaction with one append needs fewer answers than this. */
const MAX_REPLIES = 12;

/** Checks of `transact`. */
export const TRANSACTION_CHECKS: readonly ClientCheck[] = [
  {
    name: 'a transaction reads what earlier ones appended, in order',
    async run(trial, key) {
      const first = await trial.transact(['append', key, 2], ['append', key, 1]);
      if (first.type !== 'ok') return `transact failed: ${first.error}.`;
      const fix = 'Commit before you return, and keep the elements in the order of their appends.';
      return difference(await trial.readListBack(key, [2, 1]), [['r', key, [2, 1]]], fix);
    },
  },
  {
    name: 'a transaction reads a missing key as empty, and then its own append',
    async run(trial, key) {
      const answer = await trial.transact(['r', key, null], ['append', key, 1], ['r', key, null]);
      const expected: TransactionStep[] = [
        ['r', key, []],
        ['append', key, 1],
        ['r', key, [1]],
      ];
      return difference(
        answer,
        expected,
        'Do the operations one after the other, on one connection.',
      );
    },
  },
  {
    name: 'a transaction does not succeed if its requests are lost',
    async run(trial, key) {
      const { type, wasDisturbed } = await trial.during('cut-requests', () =>
        trial.transact(['append', key, 1]),
      );
      return type === 'ok'
        ? `transact succeeded without a connection. ${explainSuccess(wasDisturbed)}`
        : null;
    },
  },
  {
    name: 'a transaction whose answer is lost is neither retried nor wrongly reported as failed',
    async run(trial, key) {
      for (let passed = 0; passed < MAX_REPLIES; passed++) {
        const own = `${key}-${passed}`;
        const append = () => trial.transact(['append', own, 1]);
        const outcome = await trial.during('cut-one-reply', append, passed);
        const problem = await checkOutcome(trial, own, outcome);
        if (problem !== null) return problem;
      }
      return null;
    },
  },
];

async function checkOutcome(
  trial: Trial,
  key: string,
  { type, error, wasDisturbed }: Completion & { readonly wasDisturbed: boolean },
): Promise<string | null> {
  const read = await (type === 'ok'
    ? trial.readListBack(key, [1])
    : trial.transact(['r', key, null]));
  if (read.type !== 'ok') return `transact failed on a new connection: ${read.error}.`;
  const has = (list: readonly number[]) => sameJson(read.value, [['r', key, list]]);
  if (has([])) {
    return type === 'ok'
      ? `transact succeeded, though its append is missing.${wasDisturbed ? ` ${explainSuccess(true)}` : ''}`
      : null;
  }
  if (!has([1]))
    return 'an append was applied twice after its connection broke. Turn off automatic retries.';
  if (type !== 'fail') return null;
  return `the error '${error}' has definite: true, but the transaction committed. Never set it if the answer to the commit is missing.`;
}

function difference(
  answer: Completion,
  expected: readonly TransactionStep[],
  fix: string,
): string | null {
  if (answer.type !== 'ok') return `transact failed: ${answer.error}.`;
  if (sameJson(answer.value, expected)) return null;
  return `transact returned ${JSON.stringify(answer.value)} instead of ${JSON.stringify(expected)}. ${fix}`;
}
