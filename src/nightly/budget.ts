import type { Machine } from '../base/machine.ts';
import { getTraits } from '../contract/runtime.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import type { Job, NightRecord } from './records.ts';

/** The decay of the time estimate with each run, so that one slow run is soon forgotten. */
const REMEMBERED = 0.9;
/** The length of a pause, as a multiple of the usual length of a run. */
const PAUSE_RUNS = 2;
/** A longer run would save little more overhead, and a run is only judged when it ends. */
export const LONGEST_RUN_MS = 180_000;
/** How soon a pause ends when the night is stopped. */
const SLICE_MS = 100;

/** The real time of a night. It does not follow changes of the date. */
export class NightBudget {
  /** The budget grows by the time of the runs that extend the night. */
  budgetMs: number;
  readonly #durationMs: number;
  readonly #before: Pick<NightRecord, 'spentMs' | 'busyMs'>;
  readonly #machine: Machine;
  readonly #startMs: number;
  readonly #neededMs: Partial<Record<Job['cluster'], number>> = {};
  #busyMs = 0;
  /**
   * The length of the last run in containers that was longer than usual, and was played to its end.
   */
  #longRunMs = 0;

  /** @param durationMs the usual length of a run, in the time of its cluster */
  constructor(
    night: Pick<NightRecord, 'budgetMs' | 'spentMs' | 'busyMs'>,
    durationMs: number,
    machine: Machine,
  ) {
    this.#machine = machine;
    this.#startMs = machine.nowMs();
    this.budgetMs = night.budgetMs;
    this.#before = night;
    this.#durationMs = durationMs;
  }

  get spent(): Pick<NightRecord, 'spentMs' | 'busyMs'> {
    const spentMs = Math.round(this.#before.spentMs + this.#machine.nowMs() - this.#startMs);
    return { spentMs, busyMs: Math.round(this.#before.busyMs + this.#busyMs) };
  }

  get leftMs(): number {
    return this.budgetMs - this.spent.spentMs;
  }

  /** Whether another run fits into the rest of the night. */
  hasTimeFor(cluster: Job['cluster'], durationMs: number = this.#durationMs): boolean {
    const usualMs = this.#neededMs[cluster] ?? this.estimateMs(cluster);
    const savedMs = this.#findGrowth(cluster) * Math.max(0, this.#longRunMs - durationMs);
    return this.leftMs >= usualMs + this.#findExtraMs(cluster, durationMs) - savedMs;
  }

  /**
   * Chooses a run length that amortizes the cost of starting a cluster. The rest of the night is
   * divided evenly, so that each claim gets a turn. Only the last run may be shorter than usual.
   */
  stretchMs(cluster: Job['cluster'], usualMs: number, claims: number): number {
    const measuredMs = this.#findOverheadMs(cluster);
    // A long run has more to read back than a short one.
    const guessedMs = this.#longRunMs > 0 ? 0 : getTraits({ cluster }).overheadMs;
    const overheadMs = Math.max(guessedMs, measuredMs);
    const growth = this.#findGrowth(cluster);
    const toLengthMs = (ms: number) => {
      const lengthMs = Math.max(ms, (ms + growth * this.#longRunMs) / (1 + growth));
      return 1000 * Math.floor(lengthMs / 1000);
    };
    const slotMs = Math.min(LONGEST_RUN_MS + overheadMs, this.budgetMs / claims);
    const evenMs = toLengthMs(this.leftMs / Math.ceil(this.leftMs / slotMs) - overheadMs);
    const restMs = toLengthMs(this.leftMs - (measuredMs > 0 ? measuredMs : overheadMs));
    return Math.max(Math.min(usualMs, restMs), evenMs);
  }

  /** The measured time that a run takes beyond its length. Not positive before any measurement. */
  #findOverheadMs(cluster: Job['cluster']): number {
    return (this.#neededMs[cluster] ?? 0) - this.#durationMs;
  }

  /**
   * How much the overhead grows per ms of run length. Any overhead beyond the usual start and stop
   * is attributed to the final reads.
   */
  #findGrowth(cluster: Job['cluster']): number {
    const { usesContainers, overheadMs } = getTraits({ cluster });
    const readingMs = Math.max(0, this.#findOverheadMs(cluster) - overheadMs);
    return usesContainers && this.#longRunMs > 0 ? readingMs / this.#longRunMs : 0;
  }

  /** The real time that a run takes because it is longer than usual. Negative for a shorter run. */
  #findExtraMs(cluster: Job['cluster'], durationMs: number): number {
    return getTraits({ cluster }).usesContainers ? durationMs - this.#durationMs : 0;
  }

  /** How much real time a run is expected to take, before any was measured. */
  estimateMs(cluster: Job['cluster']): number {
    const { overheadMs, hasVirtualTime } = getTraits({ cluster });
    return overheadMs + (hasVirtualTime ? 0 : this.#durationMs);
  }

  /**
   * Measures a run.
   *
   * @param share this run's share of the machine's time for runs, from 0 to 1
   * @param isTypical whether the next run may take as long
   */
  async measure<T>(
    cluster: Job['cluster'],
    share: number,
    run: () => Promise<T>,
    durationMs: number = this.#durationMs,
    isTypical: (result: T) => boolean = () => true,
  ): Promise<T> {
    const startMs = this.#machine.nowMs();
    const result = await this.work(share, run);
    if (!isTypical(result)) return result;
    const tookMs = this.#machine.nowMs() - startMs - this.#findExtraMs(cluster, durationMs);
    if (this.#findExtraMs(cluster, durationMs) > 0 && tookMs > this.#durationMs)
      this.#longRunMs = durationMs;
    // This run may have been short or ended at a violation, but the next may take its full length.
    const leastMs = getTraits({ cluster }).hasVirtualTime ? 0 : this.#durationMs;
    this.#neededMs[cluster] = Math.max(
      tookMs,
      leastMs,
      REMEMBERED * (this.#neededMs[cluster] ?? 0),
    );
    return result;
  }

  /** Like `measure`, for work that says nothing about the length of a run. */
  async work<T>(share: number, run: () => Promise<T>): Promise<T> {
    const startMs = this.#machine.nowMs();
    const result = await run();
    this.#busyMs += (this.#machine.nowMs() - startMs) * share;
    return result;
  }

  /**
   * Starts no runs in this runtime for twice the usual run length, or until no further run fits.
   * Containers need almost half of a small machine, which the simulator can use to test far more.
   */
  async pause(cluster: Job['cluster'], stop: StopSignal): Promise<void> {
    const endMs = this.#machine.nowMs() + PAUSE_RUNS * this.#durationMs;
    while (this.#machine.nowMs() < endMs && this.hasTimeFor(cluster) && !stop.stopped) {
      await this.#machine.sleep(SLICE_MS);
    }
  }
}
