import type { Machine } from '../base/machine.ts';
import { getTraits } from '../contract/runtime.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import type { Job, NightRecord } from './records.ts';

/** One slow run is forgotten after some others. */
const REMEMBERED = 0.9;
/** How long a pause is, in usual lengths of a run. */
const PAUSE_RUNS = 2;
/** A longer run would hardly save more, and is judged only when it is over. */
export const LONGEST_RUN_MS = 180_000;
/** How soon a pause ends when the night is stopped. */
const SLICE_MS = 100;

/** The real time of a night. It does not follow changes of the date. */
export class NightBudget {
  /** It grows by the time of the runs that come on top of it. */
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
   * The length of a run that spreads the cost of its start. The rest of the night is divided
   * evenly, and each claim gets its turn. Only the last run may be shorter than usual.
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

  /** What a run has taken besides its length. Not positive if nothing was measured. */
  #findOverheadMs(cluster: Job['cluster']): number {
    return (this.#neededMs[cluster] ?? 0) - this.#durationMs;
  }

  /**
   * By how much that overhead grows with each ms of a run. What exceeds the usual start and stop is
   * taken for final reads.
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
   * @param share the part of the machine's time for runs that belongs to it, from 0 to 1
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
    // A run may be short, or end at its violation, and the next one may not.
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
   * Makes no runs in this runtime for twice the usual length of one, or until there is no time for
   * another one. Containers need almost half of a small machine, on which the simulator tests far
   * more.
   */
  async pause(cluster: Job['cluster'], stop: StopSignal): Promise<void> {
    const endMs = this.#machine.nowMs() + PAUSE_RUNS * this.#durationMs;
    while (this.#machine.nowMs() < endMs && this.hasTimeFor(cluster) && !stop.stopped) {
      await this.#machine.sleep(SLICE_MS);
    }
  }
}
