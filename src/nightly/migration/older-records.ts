/** The fields of nights of the formats 2 to 4 that today's records no longer have. */
import type { FaultKind } from '../../nemesis/fault-record.ts';
import type { Needs } from '../../run/findings/coverage.ts';
import type { DoubtedSymptom, Symptom } from '../../run/findings/symptom.ts';
import type {
  Bug,
  FailureFacts,
  FailureLine,
  Ledger,
  NightRecord,
  Reproducer,
  RunCount,
  Sample,
  Study,
} from '../records.ts';
import type { RetiredCounts } from './retired-counts.ts';

export interface OlderNight extends NightRecord {
  readonly trials?: readonly RunCount[];
  readonly trialSeeds?: number;
}

export interface OlderLedger extends Omit<Ledger, 'doubts'> {
  readonly trials?: Ledger['counts'];
  readonly doubts?: readonly OlderDoubt[];
}

export interface OlderBug extends Bug {
  /** The symptoms with their details, if a night recorded only the first finding of each run. */
  readonly olderSymptoms?: readonly Symptom[];
  /** For such a bug: the first version on which all findings of its runs were recorded. */
  readonly upgradedOn?: string;
  readonly symptomFaults?: unknown;
  /** The bug's last run that was counted. Only set while a night is being filed. */
  readonly lastCounted?: string;
}

export type OlderSimplest = NonNullable<Study['simplest']> & Pick<Reproducer, 'trigger'>;

export interface OlderDoubt {
  readonly name: string;
  readonly since: string;
  readonly faults?: readonly FaultKind[] | undefined;
  readonly uses?: Needs | undefined;
  readonly isOfAnyClaim?: boolean | undefined;
  readonly symptom: DoubtedSymptom;
  /** A run of the last night in which it showed, and the name of that night's folder. */
  readonly line: FailureLine;
  readonly night: string;
  /** Its rate in the usual runs of the nights in which it showed. */
  readonly failed: number;
  readonly runs: number;
  /** The passes since then, for each of its needs. Null until another night has begun. */
  readonly passes: readonly number[] | null;
  /** The scenario that may confirm it, how often that has run, and whether it has shown it. */
  readonly reproducer: Reproducer;
  readonly tries: number;
  readonly isReplayable: boolean;
}

export interface OlderSample extends Sample, RetiredCounts {
  /** The rounds of its passes in which each step took effect. */
  readonly tries?: number;
}

export interface OlderFacts extends FailureFacts {
  /** The rounds up to the failure, and whether all was still well after the first. */
  readonly tries?: { readonly count: number; readonly isOnUsedCluster: boolean };
}
