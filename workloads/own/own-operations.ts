import type { Model } from '../../checker/core/models/model.ts';

/** The copy of the user's module in the folder of a run. No built-in model has this name. */
export const MODULE_COPY = 'operations.mjs';

/** The name of the workload that a user's module defines. */
export const OWN_WORKLOAD = 'own';

/** What a run must know about the user's operations without running their code. @internal */
export interface OwnTraits {
  /**
   * The `f` of the operation that reads a key; null if the model has none. It changes nothing,
   * unless it is `dequeue` or `drain`.
   */
  readonly read: string | null;
  /** The name of the model, if that is a built-in guarantee. */
  readonly guarantee?: string | undefined;
}

/** What the module that `operations` names in a `splitbrain.yaml` provides. @internal */
export interface OwnOperations extends OwnTraits {
  /** The path of the module, for messages. */
  readonly file: string;
  readonly model: Model;
  /** The user's function. Nothing has checked what it returns. */
  readonly generate: (context: unknown) => unknown;
  /** The module and all that it imports, as one file. */
  readonly source: string;
  /** The hash of `source`. */
  readonly digest: string;
}
