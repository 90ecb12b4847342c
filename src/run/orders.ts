/** What a caller asks of one run, and what the run reports back. */

import { OWN_WORKLOAD, type OwnOperations } from '../../workloads/own/own-operations.ts';
import type { Ability, Cluster, ClusterConfig, System } from '../contract/system.ts';
import { parseUpgrade } from '../contract/upgrade.ts';
import { listFaultKinds } from '../nemesis/kinds.ts';
import { usesAbility } from '../nemesis/needs.ts';
import { listPlannedFaults, type Scenario } from '../nemesis/scenario/scenario.ts';
import { clockProfiles } from '../nemesis/targets/clock-profiles.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import type { Symptom } from './findings/symptom.ts';
import type { RunConfig } from './plan/config.ts';

/** The current state of a run, for the progress display. @internal */
export interface RunProgress {
  readonly phase: string;
  readonly elapsedMs: number;
  /** The duration of the run, plus the time by which its warm-up is longer than planned. */
  readonly totalMs: number;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** Null if no node leads, undefined if the store cannot tell. */
  readonly leader: number | null | undefined;
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[];
  /** The faults that are in force or being injected, each as a phrase. */
  readonly faults: readonly string[];
}

/** A run to record, with its callbacks. */
export interface RunOrders {
  readonly system: System;
  readonly config: RunConfig;
  readonly scenario: Scenario;
  /** Ends the run early. What was recorded is still checked. */
  readonly stop: StopSignal;
  readonly onProgress: (progress: RunProgress) => void;
  /**
   * Whether the first wrong answer ends the faults. The run still recovers and reads back.
   * @internal
   */
  readonly windsDown?: boolean | undefined;
  /**
   * Symptoms of exits that do not end the run, because its night has already seen them.
   * @internal
   */
  readonly knownExits?: readonly Symptom[] | undefined;
  /**
   * Called when the scenario has gained a chain, or lost faults that the cluster does not support.
   * @internal
   */
  readonly onScenario?: (scenario: Scenario) => void;
  /**
   * Makes a second cluster like the run's, to test whether a fast clock caused a stall.
   * @internal
   */
  readonly makeSpareCluster?: () => Cluster;
  /** Called when a violation ends the run early, with the time since its start. */
  readonly onViolation?: (foundNs: number) => void;
}

/** The user's own operations, if they are the workload of this run. */
export function findOwnOperations({
  system,
  config,
}: Pick<RunOrders, 'system' | 'config'>): OwnOperations | undefined {
  return config.workload === OWN_WORKLOAD ? system.ownOperations : undefined;
}

/**
 * What a system needs to know to create the cluster of a run.
 *
 * @throws UsageError if the scenario skews the clock of one node in two ways
 */
export function makeClusterOptions(
  { seed, nodes, concurrency, workload, settings, latency, speed, drawn, upgrade }: RunConfig,
  scenario: Scenario,
): Omit<ClusterConfig, 'nodesFolder' | 'runId'> {
  const uses = (ability: Ability) =>
    listPlannedFaults(scenario).some(({ fault }) => usesAbility(fault, ability));
  return {
    seed,
    nodes,
    clients: concurrency,
    workload,
    settings,
    latency,
    speed,
    ...(upgrade !== undefined && { upgrade: parseUpgrade(upgrade) }),
    clockProfiles: clockProfiles(scenario, nodes),
    faults: listFaultKinds(scenario),
    powerCuts: uses('power-cut'),
    crashPoints: uses('crash-points'),
    areFaultsDrawn: drawn?.includes('faults') === true,
  };
}
