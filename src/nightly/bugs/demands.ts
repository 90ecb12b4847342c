/** How many runs measure a bug and verify its fix: with seeds in the simulator, and with statistics elsewhere. */
import { getTraits } from '../../contract/runtime.ts';
import type { OpenDoubt, Reproducer, Sample } from '../records.ts';
import type { Need } from './exposure.ts';
import {
  countRunsToDiffer,
  countRunsToRuleOut,
  countRunsToShow,
  findLongestGapMs,
  findLowestRate,
  type Rate,
} from './rate.ts';

/** A fix is verified when the old bug would have shown with this probability. */
const CERTAINTY = 0.99;
/** The usual runs agree with a scenario when they would have shown it with this probability. */
const AGREEMENT = 0.95;

/** A sum of samples. */
export interface Counts extends Pick<Sample, 'runs' | 'passed' | 'failed' | 'costMs'> {
  readonly plannedMs: number;
  /** Without the time after a failure. */
  readonly testedMs: number;
  /** Those of passes and of failures. Missing or 0 unless the reproducer counts tries. */
  readonly tries?: number;
  readonly usedFailures?: number;
}

/** So many runs of a reproducer must pass, and together they must last so long and have so many tries. */
export interface Demand {
  readonly reproducer: Reproducer;
  readonly runs: number;
  readonly timeMs: number;
  readonly tries?: number;
  /** The faults that those runs must have. Default: those of all failures */
  readonly needs?: readonly Need[];
}

/** How the runs of a reproducer count. */
interface Method {
  /** A change can make even a certain failure rare, so no fix takes fewer passes. */
  readonly passes: number;
  /** So many failures measure a rate. */
  readonly failures: number;
  /** Each scenario gets so many runs. */
  readonly tries: number;
  /** After so many runs in vain, a reproducer gets no more runs to measure a rate. */
  readonly patience: number;
  /** At most so many usual runs must agree with a scenario. */
  readonly usual: number;
  /**
   * What verifies a fix. It follows from a cautious rate.
   *
   * @param ends that rate is at most half of each of these
   */
  demand(reproducer: Reproducer, all: Counts, ends: readonly Counts[]): Demand;
  /** What the usual runs must add to the passes of a scenario. */
  demandAgreement(usual: Reproducer, rate: Counts): Demand;
}

/** Runs in the simulator are cheap, so it demands more of them. */
const SEEDED: Method = {
  passes: 44,
  failures: 10,
  tries: 5,
  patience: 500,
  usual: 200,
  demand(reproducer, all, ends) {
    const rate = Math.min(findLowestRate(all), ...ends.map((one) => one.failed / one.runs / 2));
    return demandRuns(reproducer, all, Math.max(this.passes, countRunsToShow(rate, CERTAINTY)));
  },
  demandAgreement(reproducer, rate) {
    return demandRuns(reproducer, rate, Math.min(this.usual, countRunsToRuleOut(rate, AGREEMENT)));
  },
};

/**
 * Real runs differ in length, so failures count per try of a chain, or else per minute. But some bugs get one chance
 * per cluster, so each run is one try until the bug has shown on a used cluster.
 */
const STATISTICAL: Method = {
  passes: 5,
  failures: 5,
  tries: 2,
  patience: 10,
  usual: 10,
  demand(reproducer, all, ends) {
    const runs = Math.max(this.passes, countRunsToDiffer(all, CERTAINTY));
    if (all.usedFailures) {
      const toRate = ({ failed, tries = 0 }: Counts) => ({ failed, runs: Math.max(failed, tries) });
      const halves = ends.map(toRate).map((one) => one.failed / one.runs / 2);
      const tries = countRunsToShow(Math.min(findLowestRate(toRate(all)), ...halves), CERTAINTY);
      return { reproducer, runs: this.tries, timeMs: 0, tries };
    }
    if (all.tries) return { reproducer, runs, timeMs: 0 };
    const gapMs = Math.max(findLongestGapMs(all.failed, all.testedMs), ...ends.map(doubleGapMs));
    return { reproducer, runs, timeMs: findTimeToShowMs(gapMs, CERTAINTY) };
  },
  demandAgreement(reproducer, rate) {
    // After this time, luck does not explain why all failures came before the change.
    const surestMs = rate.testedMs * ((1 - AGREEMENT) ** (-1 / rate.failed) - 1);
    const neededMs = Math.max(surestMs, findTimeToShowMs(doubleGapMs(rate), AGREEMENT));
    const timeMs = Math.min(this.usual * reproducer.durationMs, neededMs);
    return { reproducer, runs: this.tries, timeMs };
  },
};

/** One bug of the bundled store can have reproducers of both kinds. */
export function getMethod(reproducer: Reproducer): Method {
  return getTraits(reproducer).isRepeatable ? SEEDED : STATISTICAL;
}

/** So many passes dismiss a doubt with this rate. */
export function countPassesToDismiss(rate: Rate): number {
  return Math.max(STATISTICAL.passes, countRunsToRuleOut(rate, CERTAINTY));
}

/** Whether the scenario of a doubt should get another try. */
export function isWorthTrying({ tries }: Pick<OpenDoubt, 'tries'>): boolean {
  return tries < STATISTICAL.patience;
}

/** So many runs, as long as those that have measured the rate. */
function demandRuns(reproducer: Reproducer, measured: Counts, runs: number): Demand {
  return { reproducer, runs, timeMs: runs * (measured.plannedMs / measured.runs) };
}

/** The mean time between failures at half of the measured rate. */
function doubleGapMs({ failed, testedMs }: Counts): number {
  return (2 * testedMs) / failed;
}

function findTimeToShowMs(gapMs: number, probability: number): number {
  return -Math.log1p(-probability) * gapMs;
}
