import { CONSISTENCIES } from '../../checker/other-criteria/transactions/consistency.ts';
import { tryTransactions } from '../../checker/other-criteria/transactions/testing/trial.ts';

const VERDICTS = ['valid', 'violation', 'inconclusive'] as const;

/**
 * Compares the checker of transactions with brute force, and prints how often each consistency got
 * each verdict.
 *
 * @returns how many histories it tried
 * @throws Error at the first mismatch
 */
export function fuzzTransactions(
  firstSeed: number,
  forMs: number,
  say: (text: string) => void,
): number {
  const endMs = performance.now() + forMs;
  const tallies = CONSISTENCIES.map((name) => ({ name, valid: 0, violation: 0, inconclusive: 0 }));
  let count = 0;
  do {
    const outcomes = tryTransactions(firstSeed + count++);
    for (const [at, tally] of tallies.entries())
      tally[VERDICTS.find((verdict) => verdict === outcomes[at]) ?? 'violation'] += 1;
  } while (performance.now() < endMs);
  say(lineOf('consistency', VERDICTS));
  for (const tally of tallies)
    say(
      lineOf(
        tally.name,
        VERDICTS.map((verdict) => tally[verdict]),
      ),
    );
  return count;
}

function lineOf(name: string, cells: readonly (string | number)[]): string {
  return `${name.padEnd(34)}${cells.map((cell) => String(cell).padStart(14)).join('')}\n`;
}
