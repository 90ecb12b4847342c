import { formatSeconds } from '../../base/time.ts';
import type { ShownRound } from '../records/verdict-parts/faults.ts';

/** The titles of the columns of `describeSteps`. */
export const STEP_COLUMNS = ['Step', 'From', 'To', 'Condition', 'Reads', 'Writes', 'What it did'];

/** One row for each step of a round, for the terminal and the report. */
export function describeSteps({ steps }: ShownRound): readonly (readonly string[])[] {
  return steps.map(({ number, startNs, endNs, wasMet, reads, writes, text }) => [
    number,
    formatSeconds(startNs, 2),
    formatSeconds(endNs, 2),
    wasMet === undefined ? '' : wasMet ? 'came true' : 'timed out',
    String(reads),
    String(writes),
    text,
  ]);
}
