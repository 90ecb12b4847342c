import type { ByKind } from '../../../nemesis/fault-record.ts';
import type { Failure } from '../../findings/failure.ts';
import type { FindingLabel } from '../../findings/finding.ts';
import type { DoubtedSymptom, FoundSymptom, Symptom } from '../../findings/symptom.ts';

/** The result of a run. Only `valid` is a pass. `error` says nothing about the store. */
export type Verdict = 'valid' | 'violation' | 'inconclusive' | 'error';

/** A verdict with its reasons. */
export interface JudgementPart {
  readonly verdict: Verdict;
  /** The verdict in one sentence. */
  readonly sentence: string;
  /** The sentence without the word of the verdict. Missing in runs of older versions. */
  readonly summary: string;
  /** All reasons for the verdict. The first one is in the sentence. Empty if the run is valid. */
  readonly reasons: readonly string[];
  /** The kind and key of each reason. Missing if there is none, and in runs of older versions. */
  readonly findings?: readonly FindingLabel[];
  /**
   * The first reason, as data. Missing if there is none, and in runs of older versions.
   * @internal
   */
  readonly failure?: Failure;
  /**
   * The same for the later reasons of a violation, by their positions. `check` and `invariants` have
   * those that are missing.
   * @internal
   */
  readonly laterFailures?: Readonly<Record<number, Failure>>;
  /** For each kind, how many faults were injected, and how many had an effect. */
  readonly effects: ByKind<{ readonly injected: number; readonly effective: number }>;
}

/** How the problems of a run show. Nights recognise a bug by these. */
export interface SymptomsPart {
  /** How a violation shows. Missing for other verdicts, and in runs of older versions. */
  readonly symptom?: Symptom;
  /** The same for each of its findings, without details. @internal */
  readonly symptoms?: readonly FoundSymptom[];
  /** The findings for which the store may not be to blame. Missing if there is none. @internal */
  readonly doubts?: readonly DoubtedSymptom[];
  /**
   * The symptoms of the exits that only `allowedExits` excuses, or that its night knew. Missing if
   * there is none.
   * @internal
   */
  readonly allowedExits?: readonly FoundSymptom[];
}

/** Why a run could not go on, if that is not the store's fault. */
export interface HarnessErrorPart {
  /** Whether the error is a mistake in the user's files, so that other seeds would end alike. */
  readonly isMistake?: true;
  /**
   * What the machine was running out of, if that has ended the run. Also after a violation.
   * @internal
   */
  readonly shortage?: string;
}

/** Where and when a run went wrong, so that it can be repeated without a seed. */
export interface SitesPart {
  /**
   * Of its first failure, and of data that stayed wrong or of a whole outage. Only if no seed
   * repeats the run.
   * @internal
   */
  readonly sites?: readonly FailureSite[];
  /** Before the first of these. @internal */
  readonly lastStops?: readonly LastStop[];
}

/** Where and when a run went wrong. @internal */
export interface FailureSite {
  /** The guilty nodes, such as the one that gave a wrong answer. Empty if the records name none. */
  readonly nodes: readonly number[];
  /** The node that gave the answer which the wrong one contradicts. It may be the broken one. */
  readonly witness?: number;
  /**
   * Until when all was well, such as the call of a write that was lost, or the last success before
   * an outage.
   */
  readonly sinceNs: number;
  /** By when it had gone wrong, so that no later fault is its cause. */
  readonly atNs: number;
}

/**
 * A fault or a strike that stopped a guilty node. Only shrinking can tell whether it matters.
 * @internal
 */
export interface LastStop {
  readonly atNs: number;
  readonly what: string;
}
