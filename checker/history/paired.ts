import type { Json } from './event.ts';
import type { ClockKind } from './operation.ts';
import type { OperationTable } from './table/table.ts';

/**
 * A history whose events are paired into operations, which is the first step of `check`. Pass it
 * to `check` instead of the events to save their memory, or to check one history several times.
 */
export interface Paired {
  readonly table: OperationTable;
  readonly clock: ClockKind;
  /** The events of the nemesis, for reports. The check ignores them. */
  readonly notes?: readonly Note[];
  /** When the client gave up on each `info` operation, by its id. The check ignores it. */
  readonly givenUpAt?: ReadonlyMap<number, number>;
}

/** An event of the process `nemesis`: a fault, a deploy, or whatever else a report should show. */
export interface Note {
  /** The time of the event, on the same clock as the operations. */
  readonly at: number;
  readonly f: string;
  readonly value: Json | undefined;
}
