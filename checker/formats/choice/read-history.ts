import type { DeclaredOperations } from '../../core/models/operation-table.ts';
import type { Profile } from '../profile/profile.ts';
import type { Reading } from '../reading/reading.ts';

/** A history that has been read once, in one way. Questions are asked about it. */
export interface ReadHistory {
  readonly profile: Profile;
  readonly reading: Reading;
  readonly model: string | undefined;
  /** The model's operations. Undefined unless it is a built-in model of one object. */
  readonly table: DeclaredOperations | undefined;
  /** Whether the operations have no process names. */
  readonly isUnnamed: boolean;
  /** Whether the keys come from the `[key value]` tuples of `jepsen.independent`. */
  readonly isIndependent: boolean;
}
