import type { TraceLine } from '../events.ts';

export class LogPosition {
  index = 0;
  line: TraceLine | null = null;

  /** Moves to an index, which may be lower than before. */
  set(index: number, line: TraceLine): void {
    this.index = index;
    this.line = line;
  }
}
