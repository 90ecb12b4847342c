/**
 * The chaos suite as a library: plan a run, execute it, read what it left behind.
 *
 * @module splitbrain
 */

export { HarnessError, UsageError } from './base/errors.ts';
export type { Cluster, ClusterConfig, Link, NodeId, System } from './contract/system.ts';
export type { FaultRecord } from './nemesis/fault-record.ts';
export type { Fault, FaultKind } from './nemesis/faults/list.ts';
export type { Scenario } from './nemesis/scenario/scenario.ts';
export { type HistoryReportOptions, renderReport } from './report/history/render-report.ts';
export { writeReport } from './report/write.ts';
export type { RunConfig } from './run/plan/config.ts';
export { type PlannedRun, planRun, type RunOptions } from './run/plan/plan.ts';
export type { RunFile, Verdict, VerdictFile } from './run/records/results.ts';
export { executeRun, type RunOutcome, type RunRequest } from './run/run.ts';
export { simulate } from './run/simulate/simulate.ts';
export { SimulatorPool } from './run/simulate/simulator-pool.ts';
export type { SimulationOptions, SimulationSummary } from './run/simulate/summary.ts';
export { SimCluster } from './systems/raft-kv/sim/sim-cluster.ts';
