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
  /** `sentence` without its leading verdict. Missing in runs of older versions. */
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
   * Like `failure`, for the later reasons of a violation, by their index. The details of reasons
   * without an entry are in `check` and `invariants`.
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
  /** The symptom of each finding, without details. @internal */
  readonly symptoms?: readonly FoundSymptom[];
  /** The findings for which the store may not be to blame. Missing if there is none. @internal */
  readonly doubts?: readonly DoubtedSymptom[];
  /**
   * The symptoms of the exits that were excused only by `allowedExits`, or because the run's night
   * already knew them. Missing if there are none.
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
   * The site of the first failure, and a second site for data that stayed wrong or for a whole
   * outage. Only if the seed cannot reproduce the run.
   * @internal
   */
  readonly sites?: readonly FailureSite[];
  /** The last stops before the first of the `sites`. @internal */
  readonly lastStops?: readonly LastStop[];
}

/** Where and when a run went wrong. @internal */
export interface FailureSite {
  /** The nodes to blame, such as one that gave a wrong answer. Empty if the records name none. */
  readonly nodes: readonly number[];
  /** The node whose answer the wrong answer contradicts. This node may be the broken one. */
  readonly witness?: number;
  /**
   * The last time at which nothing was wrong, such as the call of a write that was lost, or the
   * last success before an outage.
   */
  readonly sinceNs: number;
  /** The time by which the failure had happened, so no later fault can be its cause. */
  readonly atNs: number;
}

/**
 * A fault or a strike that stopped a blamed node. Only shrinking can tell whether it matters.
 * @internal
 */
export interface LastStop {
  readonly atNs: number;
  readonly what: string;
}
