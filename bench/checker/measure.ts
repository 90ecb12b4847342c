import { type CheckOptions, check } from '../../checker/check.ts';
import type { Paired } from '../../checker/core/history/paired.ts';
import type { CheckResult } from '../../checker/result.ts';
import type { Source } from './source.ts';

/** The times of passes over some histories, after the code was warm. */
export interface Measured {
  /** The time of each pass. */
  readonly ms: readonly number[];
  /** How many histories got which verdict, such as `79 violation, 23 valid`. */
  readonly verdicts: string;
  readonly engines: string;
}

const ENOUGH_MS = 4_000;
/** Including the time for reading the histories before every pass. */
const ENOUGH_IN_ALL_MS = 20_000;
const MAX_RUNS = 300;
const MIN_RUNS = 3;
const ROUNDS_OF_EACH = 15;
const RUNS_IN_A_ROW = 5;

/**
 * Checks all histories repeatedly, and measures each pass. The first half of the passes only warms
 * up.
 */
export async function measure(
  source: Source,
  model: string,
  options: CheckOptions = {},
): Promise<Measured> {
  const passes: number[][] = [];
  let results: CheckResult[] = [];
  let spent = 0;
  const endMs = performance.now() + ENOUGH_IN_ALL_MS;
  const isEnough = () => spent >= ENOUGH_MS || performance.now() >= endMs;
  // Collect garbage once, so that no case pays for the one before. Not before every pass: a full
  // collection also discards V8's type feedback and compiled code.
  globalThis.gc?.();
  while (passes.length < MIN_RUNS || (!isEnough() && passes.length < MAX_RUNS)) {
    const pass: number[] = [];
    // Read the histories again for every pass, because a check caches things in them.
    const read = await source();
    // Reading leaves garbage, which must not count. A minor collection keeps the type feedback.
    globalThis.gc?.({ type: 'minor' });
    results = read.map((history) => {
      const startMs = performance.now();
      const result = check(history, model, options);
      pass.push(performance.now() - startMs);
      return result;
    });
    passes.push(pass);
    const took = sum(pass);
    spent += took;
    if (took > ENOUGH_MS) break;
  }
  const warm = passes.slice(passes.length >> 1);
  const engines = results.flatMap((result) => result.results.map(({ engine }) => engine));
  return {
    ms: warm.map(sum),
    verdicts: tally(results.map(({ verdict }) => verdict)),
    engines: tally(engines),
  };
}

/**
 * The time of each history if it is checked several times in a row, as Porcupine is measured. (In a
 * pass over all histories, each finds the processor's caches filled by the one before.) The runs of
 * each history are spread over several rounds, because the machine may be slow for longer than many
 * checks take.
 */
export async function measureEach(
  source: Source,
  model: string,
  options: CheckOptions = {},
): Promise<readonly number[]> {
  const each: number[][] = [];
  for (let round = 0; round < ROUNDS_OF_EACH; round++) {
    const anew: (readonly Paired[])[] = [];
    while (anew.length < RUNS_IN_A_ROW) anew.push(await source());
    globalThis.gc?.({ type: 'minor' });
    for (const number of anew[0]?.keys() ?? []) {
      const ms = anew.map((histories) => timeOf(histories[number] as Paired, model, options));
      // The first run fills the caches, so it does not count.
      each[number] = [...(each[number] ?? []), ...ms.slice(1)];
    }
  }
  return each.map(median);
}

function timeOf(history: Paired, model: string, options: CheckOptions): number {
  const startMs = performance.now();
  check(history, model, options);
  return performance.now() - startMs;
}

export function median(numbers: readonly number[]): number {
  const sorted = [...numbers].sort((a, b) => a - b);
  return sorted[sorted.length >> 1] ?? Number.NaN;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, value) => total + value, 0);
}

function tally(words: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  const only = counts.size === 1 && words.length === 1;
  return [...counts].map(([word, count]) => (only ? word : `${count} ${word}`)).join(', ');
}
