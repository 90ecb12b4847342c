import type { ProcessIdentity } from '../../base/process-identity.ts';
import type { StoreChoice } from '../../contract/store-choice.ts';
import type { RunConfig } from '../plan/config.ts';
import type {
  ChecksPart,
  CoveragePart,
  SituationsPart,
  StreamPart,
  WatchesPart,
} from './verdict-parts/checks.ts';
import type { OperationsPart, PerformancePart } from './verdict-parts/clients.ts';
import type { ExplanationPart } from './verdict-parts/explanation.ts';
import type {
  ChainsPart,
  CrashPointsPart,
  DamagePart,
  FaultsPart,
  SpeedPart,
} from './verdict-parts/faults.ts';
import type {
  HarnessErrorPart,
  JudgementPart,
  SitesPart,
  SymptomsPart,
} from './verdict-parts/judgement.ts';
import type {
  ClocksPart,
  LeadersPart,
  LogsPart,
  NodeEventsPart,
  RestartsPart,
} from './verdict-parts/nodes.ts';
import type { OutsidePart } from './verdict-parts/outside.ts';

export type { InvariantsRecord, StreamRecord } from './verdict-parts/checks.ts';
export type { Propagation } from './verdict-parts/clients.ts';
export type { ClueLine, StoryLine } from './verdict-parts/explanation.ts';
export type { PhaseName, PhaseRecord } from './verdict-parts/faults.ts';
export type { FailureSite, LastStop, Verdict } from './verdict-parts/judgement.ts';
export type {
  ClockRecord,
  LeaderRecord,
  LeadershipRecord,
  RestartRecord,
} from './verdict-parts/nodes.ts';

/** Must be raised when older versions would misread a run folder. */
export const RUN_FORMAT = 4;

/** `results/<run-id>/run.json`: what was requested. Written before the cluster starts. */
export interface RunFile {
  readonly format: typeof RUN_FORMAT;
  readonly runId: string;
  /**
   * Names the run's containers, and is their label `splitbrain.run`. Default: `runId`
   * @internal
   */
  readonly engineId?: string;
  readonly config: RunConfig;
  readonly model: string;
  /**
   * Only if the workload is the user's own. `digest` is the hash of the copy in the folder, and
   * `read` is empty if the model has none. With a built-in `guarantee`, the verdict does not need
   * that copy.
   */
  readonly operations?: {
    readonly digest: string;
    readonly read: string;
    readonly guarantee?: string;
  };
  readonly versions: { readonly splitbrain: string; readonly node: string };
  /** ISO 8601. */
  readonly startedAt: string;
  /** The command that repeats the run. */
  readonly command: string;
  /**
   * The command line arguments that select the tested store, such as `['--node', './my-raft']`.
   * Missing in the oldest runs, and if a program started the run through the API.
   */
  readonly target?: readonly string[];
  /**
   * `target` as structured data. splitbrain reads this field.
   * @internal
   */
  readonly store?: StoreChoice;
  /**
   * The process that executes the run. While it is alive, a run without a verdict is still running.
   */
  readonly harness?: ProcessIdentity;
}

/** `results/<run-id>/verdict.json`: the verdict of a run, and the evidence for it. */
export interface VerdictFile
  extends JudgementPart,
    SymptomsPart,
    HarnessErrorPart,
    SpeedPart,
    OperationsPart,
    OutsidePart,
    FaultsPart,
    CrashPointsPart,
    NodeEventsPart,
    LogsPart,
    RestartsPart,
    DamagePart,
    LeadersPart,
    ClocksPart,
    SituationsPart,
    ChecksPart,
    CoveragePart,
    WatchesPart,
    ExplanationPart,
    StreamPart,
    PerformancePart,
    SitesPart,
    ChainsPart {
  readonly format: typeof RUN_FORMAT;
  readonly runId: string;
  /** Whether the run finished, or why and when it ended early. */
  readonly ending: RunEnding;
  /** The hash of the history that the user's own model has judged. */
  readonly historyDigest?: string;
}

/** How a run ended, and how much of it was recorded. */
export interface RunEnding {
  /**
   * `interrupted`: the user stopped it, or it stopped at a violation. `killed`: the harness was
   * killed. `failed`: the harness or the cluster failed.
   */
  readonly how: 'complete' | 'interrupted' | 'killed' | 'failed';
  readonly atNs: number;
  /** The planned duration, without the final reads. */
  readonly ofNs: number;
}
