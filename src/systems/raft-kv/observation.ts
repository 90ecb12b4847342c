import type { Observation } from '../../contract/system.ts';
import type { Status } from '../../node/protocol.ts';

/** One node of the bundled store, with all that it reports. */
export interface StoreObservation extends Observation {
  readonly status: Status | null;
}
