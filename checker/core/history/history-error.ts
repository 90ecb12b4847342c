/**
 * The history contradicts itself or the format, so there is no verdict. The message says what is
 * wrong and what was expected.
 */
export class HistoryError extends Error {
  override readonly name = 'HistoryError';
  /** The event's position in the history, from 1. In a JSON Lines file this is its line. */
  readonly line: number;
  /** The event's `index`, if it has a valid one. */
  readonly index: number | null;
  /** The message without the line and index. */
  readonly problem: string;

  constructor(line: number, index: number | null, problem: string) {
    super(`line ${line}${index === null ? '' : ` (event ${index})`}: ${problem}`);
    this.line = line;
    this.index = index;
    this.problem = problem;
  }
}
