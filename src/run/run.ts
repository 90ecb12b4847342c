import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { workloadByName } from '../../workloads/index.ts';
import { UsageError } from '../base/errors.ts';
import { packageVersion } from '../base/package-folder.ts';
import { thisProcess } from '../base/process-identity.ts';
import type { Cluster, System } from '../contract/system.ts';
import { toScenarioFile } from '../nemesis/scenario/file-schema.ts';
import { clusterOptionsOf, type RunOrders, recordRun } from './record-run.ts';
import { dropNodeData, makeRunFolder, RUN_FILES, writeJson } from './records/folder.ts';
import { RUN_FORMAT, type RunFile, type VerdictFile } from './records/results.ts';
import { writeVerdict } from './records/run-records.ts';

/** Everything that `executeRun` needs. */
export interface RunRequest extends RunOrders {
  readonly system: System;
  /** The folder in which the run creates its own folder. */
  readonly results: string;
  /** The command that repeats the run, for the report. */
  readonly command: string;
  /**
   * The command line arguments that select the tested store, such as `['--node', './my-raft']`.
   * They are saved in `run.json`, so that later commands can test the same store.
   */
  readonly target?: readonly string[];
  readonly startedAt: Date;
  /** Called with the cluster before it starts, so that it can be removed in an emergency. */
  readonly onCluster?: (cluster: Cluster) => void;
  /** Called if the start is slow, with the reason, such as `pulling redis:7.0`. */
  readonly onDelay?: (reason: string) => void;
}

/** A finished run: its folder, what was requested, and the verdict. */
export interface RunOutcome {
  readonly folder: string;
  readonly run: RunFile;
  readonly verdict: VerdictFile;
}

/**
 * Executes one run, from start to verdict. However it ends, its folder then holds the verdict and
 * all records, and the cluster has been removed.
 *
 * @throws UsageError if the scenario cannot run, or the system cannot be tested as it is. The run
 *   then leaves no folder
 * @throws HarnessError if the results folder cannot be written
 */
export async function executeRun(request: RunRequest): Promise<RunOutcome> {
  const { system, config, scenario, results, command, target, startedAt, onDelay } = request;
  const clusterOptions = clusterOptionsOf(config, scenario);
  await system.checkFiles?.(config.settings);
  const { runId, folder } = makeRunFolder(results, config, startedAt);
  const run = {
    ...runFileOf({ runId, config, command, startedAt: startedAt.toISOString() }),
    ...(target === undefined ? {} : { target }),
    harness: thisProcess(),
  };
  writeJson(join(folder, RUN_FILES.run), run);
  writeJson(join(folder, RUN_FILES.scenario), toScenarioFile(scenario));
  const nodesFolder = join(folder, RUN_FILES.nodes);
  const cluster = system.makeCluster({
    ...clusterOptions,
    ...(onDelay && { onDelay }),
    nodesFolder,
    runId,
  });
  request.onCluster?.(cluster);
  const files = {
    history: join(folder, RUN_FILES.history),
    observations: join(folder, RUN_FILES.observations),
  };
  const recording = recordRun(request, cluster, files).catch((error: unknown) => {
    if (error instanceof UsageError) rmSync(folder, { recursive: true, force: true });
    throw error;
  });
  const { events: history, observations } = await recording;
  const verdict = writeVerdict(folder, {
    run,
    history,
    observations,
    checkTraces: (context) => system.checkTraces?.(nodesFolder, context) ?? null,
  });
  // Copies of the nodes' disks are large, and needed only to explain a problem.
  if (['valid', 'inconclusive'].includes(verdict.verdict)) dropNodeData(nodesFolder);
  return { folder, run, verdict };
}

/** Adds what does not depend on the run's options. */
export function runFileOf(
  chosen: Pick<RunFile, 'runId' | 'config' | 'command' | 'startedAt'>,
): RunFile {
  return {
    format: RUN_FORMAT,
    ...chosen,
    model: workloadByName(chosen.config.workload).model,
    versions: { splitbrain: packageVersion(), node: process.versions.node },
  };
}
