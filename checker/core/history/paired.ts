import type { Json, RecordedEvent } from './event.ts';
import type { ClockKind } from './operation.ts';
import type { OperationTable } from './table/table.ts';

/**
 * A history whose events are already paired into operations. `check` accepts it instead of events,
 * and then skips the pairing. Use it to save memory, or to check one history several times.
 */
export interface Paired {
  /** @internal */
  readonly table: OperationTable;
  readonly clock: ClockKind;
  /** The events of the nemesis, for reports. The check ignores them. @internal */
  readonly notes?: readonly Note[];
  /**
   * Maps the id of each `info` operation to the time at which its client stopped waiting. A verdict
   * depends on these times only under `maxLatenessMs`.
   * @internal
   */
  readonly givenUpAt?: ReadonlyMap<number, number>;
  /** The nanoseconds that were added to all times, so that none is negative. @internal */
  readonly shiftNs?: number;
  /** Maps the ids of a few operations to what else their events say. @internal */
  readonly extras?: ReadonlyMap<number, Extras>;
}

/**
 * Fields that only some models use, under Jepsen's names. `value` is that of a `fail` or an `info`
 * that shows how far the sends and polls of a transaction got.
 */
export type Extras = {
  readonly [name in (typeof EXTRA_FIELDS)[number] | 'value']?: Json | undefined;
};

export const EXTRA_FIELDS = ['final?', 'seek-to-beginning?', 'rebalance-log'] as const;

/** An event as the file readers make it. */
export type EventWithExtras = RecordedEvent & { readonly extras?: Extras };

/** An event of the process `nemesis`: a fault, a deploy, or whatever else a report should show. */
export interface Note {
  /** The time of the event, on the same clock as the operations. */
  readonly at: number;
  readonly f: string;
  readonly value: Json | undefined;
}
