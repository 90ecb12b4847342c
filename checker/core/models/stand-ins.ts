import { guaranteeModels } from '../../other-criteria/guarantees/index.ts';
import { defineModel } from './define-model.ts';
import type { Model } from './model.ts';

/** Lets a module name a guarantee where a model is expected. `chooseCriterion` knows these. */
export const standIns: readonly Model[] = guaranteeModels.map(({ name, describe }) =>
  defineModel({
    name,
    describe,
    guaranteeName: name,
    init: () => null,
    step: () => refuseGuarantee(name),
  }),
);

/**
 * The names that `check --model` knows, but that describe no operations on one key, with the fix.
 */
export const OTHER_NAMES: ReadonlyMap<string, string> = new Map([
  [
    'rw-register',
    "it checks transactions. Give the client a method transact, and add 'consistency: serializable' to splitbrain.yaml. In TypeScript, call checkTransactions",
  ],
  [
    'etcd',
    "it reads only the files of etcd's robustness tests. For keys with etcd's revisions, use 'revision-kv'",
  ],
]);

/** @throws RangeError always, because no search for an order can check a guarantee */
export function refuseGuarantee(name: string): never {
  throw new RangeError(
    `'${name}' is a guarantee, which has no order to search for. Export it from a module of operations, or check a file: checkHistoryFiles(paths, { model: '${name}' })`,
  );
}
