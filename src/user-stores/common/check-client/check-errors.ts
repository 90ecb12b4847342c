import type { Completion } from '../../../../workloads/workload.ts';
import { explainSuccess } from '../../../base/diagnosis.ts';
import type { ClientCheck, Trial } from './trial.ts';
import type { WireState } from './wire.ts';

const LOST: readonly (readonly [state: WireState, what: string])[] = [
  ['cut-requests', 'the connection broke before the request arrived'],
  ['cut-replies', 'the connection broke before the answer arrived'],
  ['drop-replies', 'no answer arrived'],
];

/** Checks on a disturbed connection. */
export const ERROR_CHECKS: readonly ClientCheck[] = [
  ...LOST.map(
    ([state, what]): ClientCheck => ({
      name: `a read fails if ${what}`,
      async run(trial, key) {
        await trial.write(key, 1);
        const read = await trial.during(state, () => trial.read(key));
        if (read.type !== 'ok') return null;
        return `read returned ${JSON.stringify(read.value)}, though ${what}. ${explainSuccess(read.wasDisturbed)}`;
      },
    }),
  ),
  ...LOST.map(
    ([state, what]): ClientCheck => ({
      name: `a write does not succeed if ${what}`,
      async run(trial, key) {
        const write = await trial.during(state, () => trial.write(key, 1));
        if (write.type === 'ok')
          return `write succeeded, though ${what}. ${explainSuccess(write.wasDisturbed)}`;
        return await checkDefinite(write, trial, key);
      },
    }),
  ),
  {
    name: 'the client does not retry',
    needsCas: true,
    async run(trial, key) {
      await trial.write(key, 1);
      const cas = await trial.during('cut-one-reply', () => trial.cas(key, 1, 2));
      const { value } = await trial.readBack(key, 2);
      const isRepeated = cas.error === 'mismatch' && value === 2;
      if (!isRepeated) return await checkDefinite(cas, trial, key);
      return (
        'cas(key, 1, 2) returned false, but the value was swapped. Its connection broke, and the client ' +
        'sent it again. Turn off automatic retries: a write that is repeated can undo a later one.'
      );
    },
  },
];

/** Reports a problem if the error says that the write was certainly not done, although it was. */
async function checkDefinite(
  outcome: Completion,
  trial: Trial,
  key: string,
): Promise<string | null> {
  if (outcome.type !== 'fail' || outcome.error === 'mismatch') return null;
  const [written = null] = [outcome.value].flat().slice(-1);
  const { value } = await trial.readBack(key, written);
  if (value !== written) return null;
  return (
    `the error '${outcome.error}' has definite: true, but the write took effect. Set it only if the store ` +
    'refused the request or never received it.'
  );
}
