/**
 * The chaos suite as a library: plan a run, execute it, read what it left behind.
 *
 * @module splitbrain
 */

import { type PlannedRun, planRun as plan, type RunOptions } from './run/plan/plan.ts';
import { bundledSystem } from './systems/index.ts';

export { HarnessError, UsageError } from './base/errors.ts';
export type { Cluster, ClusterConfig, Link, NodeId, System } from './contract/system.ts';
export type { FaultRecord } from './nemesis/fault-record.ts';
export type { Fault, FaultKind } from './nemesis/faults/list.ts';
export type { Scenario } from './nemesis/scenario/scenario.ts';
export { type HistoryReportOptions, renderReport } from './report/history-report.ts';
export { writeReport } from './report/write.ts';
export type { RunConfig } from './run/plan/config.ts';
export type { PlannedRun, RunOptions } from './run/plan/plan.ts';
export type { RunFile, Verdict, VerdictFile } from './run/records/results.ts';
export { executeRun, type RunOutcome, type RunRequest } from './run/run.ts';
export { simulate } from './run/simulate/simulate.ts';
export {
  type SimulationOptions,
  type SimulationSummary,
  SimulatorPool,
} from './run/simulate/simulator-pool.ts';
export { SimCluster } from './systems/raft-kv/sim/sim-cluster.ts';
export { type TestNodeOptions, testNode } from './test-node.ts';

/**
 * Decides everything about a run before it starts. Options that are left out are chosen from the
 * seed. Without `system`, it plans a run of the bundled store in the simulator.
 *
 * @throws UsageError if the options contradict each other or cannot be satisfied
 */
export function planRun(options: RunOptions): PlannedRun {
  return plan({ ...options, system: options.system ?? bundledSystem('sim') });
}
