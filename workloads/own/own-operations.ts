import type { Model } from '../../checker/models/model.ts';

/** The copy of the user's module in the folder of a run. No built-in model has this name. */
export const MODULE_COPY = 'operations.mjs';

/** The name of the workload that a user's module defines. */
export const OWN_WORKLOAD = 'own';

/** What the module that `operations` names in a `splitbrain.yaml` provides. @internal */
export interface OwnOperations {
  /** The path of the module, for messages. */
  readonly file: string;
  readonly model: Model;
  /** The `f` of the operation that reads a key and changes nothing. */
  readonly read: string;
  /** The user's function. Nothing has checked what it returns. */
  readonly generate: (context: unknown) => unknown;
  /** The module and all that it imports, as one file. */
  readonly source: string;
  /** The hash of `source`. */
  readonly digest: string;
}
