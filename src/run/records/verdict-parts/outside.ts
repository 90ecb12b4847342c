import type { CopiedPath } from '../../../contract/copied-path.ts';
import type { OutsideConnection } from '../../../contract/outside.ts';

/** What nodes and clients have used beyond the run's own links and files. */
export interface OutsidePart {
  /**
   * What a JavaScript client tried to connect to besides the nodes. Missing if there is nothing.
   */
  readonly otherAddresses?: readonly string[];
  /** The connections that left the run, or tried to. Missing if there were none. */
  readonly outside?: readonly OutsideConnection[];
  /** The user's files and folders that the run has replaced. Missing if there were none. */
  readonly copies?: readonly CopiedPath[];
  /** What nodes tried to use, although it cannot be simulated. Missing if there is nothing. */
  readonly refusals?: readonly string[];
}
