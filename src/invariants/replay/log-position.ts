import type { TraceLine } from '../events.ts';

/** A log index that a node has reached (committed, applied, …), and the event that reported it. */
export class LogPosition {
  index = 0;
  /** Null until an event reports an index. */
  line: TraceLine | null = null;

  /** Moves to an index, which may be lower than before. */
  set(index: number, line: TraceLine): void {
    this.index = index;
    this.line = line;
  }
}
