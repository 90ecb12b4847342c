import type { Consistency } from '../../../checker/other-criteria/transactions/consistency.ts';
import type { Roles } from '../../base/roles.ts';
import type { RunNeeds } from '../../contract/run-options.ts';
import { type DrawnOption, listOptions, SCENARIO_OPTIONS } from '../../contract/run-options.ts';
import type {
  Ability,
  EvidenceKind,
  Latency,
  NodeId,
  RuntimeName,
  Settings,
  SettingsNotes,
  System,
} from '../../contract/system.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';

/** All settings of a run, as plain data. They and `scenario.json` are enough to repeat the run. */
export interface RunConfig extends Omit<RunNeeds, 'nodes'> {
  readonly seed: number;
  readonly system: SystemRecord;
  readonly cluster: RuntimeName;
  readonly nodes: readonly NodeId[];
  readonly workload: string;
  /** The consistency that is checked, if the workload has transactions. */
  readonly consistency?: Consistency;
  /** The system's own settings. */
  readonly settings: Settings;
  readonly faults: readonly FaultKind[];
  /**
   * The options that were chosen at random. A run may be valid even if clients miss a randomly
   * chosen rate, or a randomly chosen kind of fault has no effect.
   */
  readonly drawn?: readonly DrawnOption[];
  /**
   * The kinds of fault that a random run could not use here, each with the reason. Missing if none.
   */
  readonly leftOut?: Readonly<Record<string, string>>;
  /** The whole run: warm-up, faults and healed phase. The final reads come after it. */
  readonly durationMs: number;
  /** The number of clients. */
  readonly concurrency: number;
  /** Operations per second, of all clients together. */
  readonly rate: number;
  /** The highest rate that a step of the scenario sets, if that is higher. */
  readonly peakRate?: number;
  /** Keys in use at any time. */
  readonly keys: number;
  readonly latency?: Latency;
  /**
   * Whether the history is checked while it is recorded, and the run ends at the first violation.
   */
  readonly stopOnViolation?: boolean;
  readonly operationTimeoutMs: number;
  /** The shortest time after which followers replace a leader that is gone. */
  readonly electionTimeoutMs: number;
  /** How long followers really waited, if that was measured before the run. */
  readonly failoverMs?: number;
  /**
   * The speed-up factor of all services' clocks. Default: 1. The election timeout is on those
   * clocks; all other times of a run are in real time.
   */
  readonly speed?: number;
  /**
   * On a fast clock: how long clients waited for an operation, in place of `operationTimeoutMs`.
   */
  readonly fastOperationTimeoutMs?: number;
  /** Why the run stayed at normal speed, although it was planned with faster clocks. */
  readonly speedObstacle?: string;
}

/** The system that was tested. The verdict requires all evidence that it offers. @internal */
export interface SystemRecord
  extends Pick<
    System,
    | 'lateActivity'
    | 'canSetTimeouts'
    | 'hasDriver'
    | 'hasOnlyDriver'
    | 'durableFiles'
    | 'raft'
    | 'hasRaftStatus'
    | 'logFindings'
    | 'maxClockDriftPercent'
  > {
  readonly name: string;
  readonly abilities: readonly Ability[];
  readonly evidence: readonly EvidenceKind[];
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[];
  readonly roles?: Roles;
  /** Errors that a correct store never returns, with the reason. */
  readonly impossibleErrors?: Readonly<Record<string, string>>;
  /** Missing if the system does not explain its settings. */
  readonly settingsNotes?: SettingsNotes;
}

type PickedOptions = Pick<RunConfig, Exclude<keyof RunNeeds, 'nodes' | 'settings'>>;

/** What a scenario must say to repeat a run, apart from the store's settings. */
export function pickOptions(config: RunConfig): PickedOptions & { readonly nodes: number } {
  const names = [...listOptions(SCENARIO_OPTIONS).map(({ property }) => property), 'latency'];
  const picked = Object.entries(config).filter(([name]) => names.includes(name));
  return { ...(Object.fromEntries(picked) as PickedOptions), nodes: config.nodes.length };
}

/**
 * What a run's records keep about its system.
 *
 * @param clockDriftPpm the largest clock drift in the run
 */
export function recordOf(system: System, settings: Settings, clockDriftPpm: number): SystemRecord {
  const settingsNotes = system.explainSettings?.(settings, clockDriftPpm);
  const { impossibleErrors, nodeNames, roles, maxClockDriftPercent } = system;
  return {
    name: system.name,
    abilities: [...system.abilities],
    evidence: [...system.evidence],
    ...(system.canSetTimeouts && { canSetTimeouts: true }),
    ...(system.hasDriver && { hasDriver: true }),
    ...(system.hasOnlyDriver && { hasOnlyDriver: true }),
    ...(system.logFindings && { logFindings: system.logFindings }),
    ...(system.raft && { raft: system.raft }),
    ...(system.hasRaftStatus !== undefined && { hasRaftStatus: system.hasRaftStatus }),
    ...(system.durableFiles && { durableFiles: system.durableFiles }),
    ...(system.lateActivity && { lateActivity: system.lateActivity }),
    ...(maxClockDriftPercent !== undefined && { maxClockDriftPercent }),
    ...(nodeNames !== undefined && { nodeNames }),
    ...(roles !== undefined && { roles }),
    ...(impossibleErrors !== undefined && { impossibleErrors }),
    ...(settingsNotes !== undefined && { settingsNotes }),
  };
}
