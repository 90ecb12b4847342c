import type { Json } from '../../checker/core/history/event.ts';
import type { Random } from '../base/random.ts';

/** Values of a system's own settings, such as `{"reads": "stale"}`. */
export type Settings = Readonly<Record<string, Json>>;

/** What the settings of a run mean, for readers of its report. @internal */
export interface SettingsNotes {
  /** What the chosen value means, by setting. */
  readonly meanings: Readonly<Record<string, string>>;
  /** Present only if these settings allow violations of linearizability. */
  readonly expectedViolation?: {
    /** As a sentence. */
    readonly reason: string;
    /** The command line option that causes it, such as `--reads stale`. */
    readonly option: string;
    /** The option that makes the store linearizable, such as `--reads index`. */
    readonly instead: string;
  };
}

/** Lets each seed test other settings, and explains them in the report. */
export interface VariesSettings {
  /**
   * Chooses random values for settings that the user did not choose, so that each seed tests
   * something else. The store must be linearizable with all of them, as long as no clock drifts by
   * more than `clockDriftPpm`.
   */
  drawSettings?(chosen: Settings, random: Random, clockDriftPpm: number): Settings;
  /**
   * The plainest value of each setting that `drawSettings` may choose. Shrinking tries them on a
   * failed run.
   */
  readonly plainSettings?: Settings;
  /** @param clockDriftPpm the largest clock drift in the run */
  explainSettings?(settings: Settings, clockDriftPpm: number): SettingsNotes;
}
