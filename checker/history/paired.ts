import type { Json } from './event.ts';
import type { ClockKind } from './operation.ts';
import type { OperationTable } from './table/table.ts';

/**
 * A history whose events are already paired into operations. `check` accepts it instead of events,
 * and then skips the pairing. Use it to save memory, or to check one history several times.
 */
export interface Paired {
  readonly table: OperationTable;
  readonly clock: ClockKind;
  /** The events of the nemesis, for reports. The check ignores them. */
  readonly notes?: readonly Note[];
  /**
   * Maps the id of each `info` operation to the time at which its client stopped waiting. A verdict
   * depends on these times only under `maxLatenessMs`.
   */
  readonly givenUpAt?: ReadonlyMap<number, number>;
}

/** An event of the process `nemesis`: a fault, a deploy, or whatever else a report should show. */
export interface Note {
  /** The time of the event, on the same clock as the operations. */
  readonly at: number;
  readonly f: string;
  readonly value: Json | undefined;
}
