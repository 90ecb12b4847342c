import type { Claim } from './claims/claim.ts';
import type { NightOptions } from './night.ts';
import type { Job, NightRecord, RunResult, StoredNight } from './records.ts';
import type { StoreDeclarations } from './state/night-state.ts';

/** Everything that a night needs to start. */
export interface NightRequest
  extends NightOptions,
    StoreDeclarations,
    Pick<
      NightRecord,
      | 'version'
      | 'code'
      | 'defaults'
      | 'commit'
      | 'startedIn'
      | 'command'
      | 'budgetMs'
      | 'firstSeed'
      | 'shard'
    > {
  readonly results: string;
  /** The runtimes that the night cannot use, each with the reason. */
  readonly leftOut?: Readonly<Record<string, string>> | undefined;
  /** The usual length of a run, in the time of its cluster. */
  readonly durationMs: number;
  /** Whether the three laps of the tour and the work on new bugs extend the budget. */
  readonly isExtensible?: boolean;
  /** Receives the estimated total time of such a night, before its first run and on each change. */
  readonly onEstimate?: (totalMs: number) => void;
  /** Called first. A continued night already has runs. */
  readonly onBegin: (night: StoredNight) => void;
  /** Called when a search for the short scenario of a bug begins, which takes minutes. */
  readonly onSearch?: (bug: string) => void;
  readonly onRun: (job: Job, claim: Claim, result: RunResult) => void;
}
