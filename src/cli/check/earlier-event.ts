import { Damaged } from '../../../checker/formats/bytes/unpack.ts';
import type { HistoryEvent } from '../../../checker/index.ts';

/** How often to see whether a history is still being recorded. */
const WAIT_MS = 1_000;
/** Events that are recorded now come no faster than they happen, but a busy machine may deliver some late. */
const FASTEST = 2;

/** What follows a violation. */
interface Later {
  /** The events that were read already. */
  readonly next: readonly HistoryEvent[];
  readonly rest: AsyncIterable<readonly HistoryEvent[]>;
  /** Ends the input; null if it has an end. */
  readonly end: (() => void) | null;
}

/**
 * Whether an event after a violation happened before it, as in joined files. It could explain the violation. This
 * reads to the end, or until events come as they happen: a history that is still being recorded may never end.
 *
 * @param last the event at which the violation was certain
 */
export async function hasEarlierEvent(last: HistoryEvent, later: Later): Promise<boolean> {
  const violationAt = atOf(last);
  let [newest, before] = [violationAt, violationAt];
  const isEarlier = (event: HistoryEvent) => {
    newest = atOf(event);
    return newest < violationAt;
  };
  const endIfLive = () => {
    if (newest - before < FASTEST * WAIT_MS * 1e6) later.end?.();
    before = newest;
  };
  const timer = setInterval(endIfLive, WAIT_MS);
  try {
    if (later.next.some(isEarlier)) return true;
    for await (const events of later.rest) if (events.some(isEarlier)) return true;
  } catch (error) {
    // After a violation, it does not matter if the rest is malformed. But a wrong checksum is about the beginning too.
    if (error instanceof Error && error.cause instanceof Damaged) throw error;
  } finally {
    clearInterval(timer);
  }
  return false;
}

/** Its time; or its index, in a history without times. */
export function atOf({ time, index }: HistoryEvent): number {
  return time ?? index;
}
