import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describeWorkload, findWorkload } from '../../workloads/own/own.ts';
import type { OwnOperations } from '../../workloads/own/own-operations.ts';
import { forReader } from '../base/command-line.ts';
import type { UsageError } from '../base/errors.ts';
import { linkLog } from '../base/link-log.ts';
import { nodeName } from '../base/network.ts';
import { packageVersion } from '../base/package-folder.ts';
import { thisProcess } from '../base/process-identity.ts';
import { getTraits } from '../contract/runtime.ts';
import type { StoreChoice } from '../contract/store-choice.ts';
import { formatChoice } from '../contract/store-choice.ts';
import type { Cluster } from '../contract/system.ts';
import type { TraceContext } from '../contract/trace-check.ts';
import { toScenarioFile } from '../nemesis/scenario/file-schema.ts';
import type { Scenario } from '../nemesis/scenario/scenario.ts';
import { makeEngineId } from '../runtimes/containers/engine/names.ts';
import { conductRun, type RunOutput } from './conduct-run.ts';
import { describeActivity } from './findings/activity-wording.ts';
import { describeOutside } from './findings/outside-wording.ts';
import { findOwnOperations, makeClusterOptions, type RunOrders } from './orders.ts';
import { isKnownExit } from './phases/logbook.ts';
import { planFollowUp } from './plan/follow-up.ts';
import type { PlannedRun } from './plan/plan.ts';
import {
  dropNodeData,
  makeRunFolder,
  RUN_FILES,
  readEngineId,
  writeJson,
} from './records/folder.ts';
import { saveModule } from './records/own-records.ts';
import { RUN_FORMAT, type RunFile, type VerdictFile } from './records/results.ts';
import { writeVerdict } from './records/run-records.ts';
import { saveSourceLines } from './source/find-line.ts';

/** The subfolder of a run's folder for the files of its spare cluster. */
const DATE_TRIAL = 'date-trial';

/** Everything that `executeRun` needs. */
export interface RunRequest extends RunOrders {
  /** @internal */
  readonly planTrueSpeed?: PlannedRun['planTrueSpeed'];
  /** @internal */
  readonly planForActivity?: PlannedRun['planForActivity'];
  /** The folder in which the run creates its own folder. */
  readonly results: string;
  /** The command that repeats the run, for the report. */
  readonly command: string;
  /** Saved in `run.json`, so that later commands can test the same store. @internal */
  readonly store?: StoreChoice;
  readonly startedAt: Date;
  /** Writes the report into a folder that has its verdict. Default: no report @internal */
  readonly writePage?: (folder: string) => Promise<unknown>;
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
 *   then leaves a folder only if its nodes logged something, and the message names it
 * @throws HarnessError if the results folder cannot be written
 */
export async function executeRun(request: RunRequest): Promise<RunOutcome> {
  return requireStarted(await attemptRun(request));
}

/** A run that may not have started. */
export interface RunAttempt extends RunOutcome {
  /** Why the system cannot be tested as it is. */
  readonly refusal: UsageError | null;
}

/** Throws the refusal of a run that did not start, and keeps its folder only for its logs. */
export function requireStarted({ refusal, ...outcome }: RunAttempt): RunOutcome {
  if (refusal === null) return outcome;
  const refused = describeOutside(
    (outcome.verdict.outside ?? []).filter((connection) => connection.refusal),
  );
  // Prepended, not appended, for the same reason as below.
  if (refused.length > 0) refusal.message = `${refused.join('; ')}. ${refusal.message}`;
  const logs = describeLogs(outcome.folder);
  if (logs === null) rmSync(outcome.folder, { recursive: true, force: true });
  // Prepended, because the message may end with a command to copy or with a node's log.
  else refusal.message = `the run did not start (${logs}): ${refusal.message}`;
  throw refusal;
}

/** Says where the logs of a run's nodes are. Null if they logged nothing. */
export function describeLogs(folder: string): string | null {
  const nodes = join(folder, RUN_FILES.nodes);
  const isLog = (name: string) => name.endsWith('.log') && statSync(join(nodes, name)).size > 0;
  return readdirSync(nodes).some(isLog) ? `the nodes' logs are in ${forReader.path(nodes)}` : null;
}

/** Like `executeRun`, but a system that cannot be tested as it is gets the verdict `error`. */
export async function attemptRun(request: RunRequest): Promise<RunAttempt> {
  const { followUp, ...attempt } = await attemptAsPlanned(request);
  const { planTrueSpeed, stop, onDelay } = request;
  if (followUp !== null && !stop.stopped) {
    const { faults, system } = followUp.config;
    const reason = describeActivity(system.lateActivity ?? {});
    onDelay?.(`starting again with the faults ${faults.join(', ')}, because ${reason}`);
    rmSync(attempt.folder, { recursive: true, force: true });
    return await attemptRun({ ...request, ...followUp, planForActivity: undefined });
  }
  const { phases, reasons, shortage } = attempt.verdict;
  if (planTrueSpeed === undefined || phases.length > 0 || shortage || stop.stopped) return attempt;
  // Only another start can show whether the fast clock was the cause.
  const [reason = ''] = (attempt.refusal?.message ?? reasons[0] ?? '').split('\n');
  const speedObstacle = `at speed ${request.config.speed}, ${reason.replace(/[.:]$/, '')}`;
  onDelay?.(`starting again at normal speed, because ${speedObstacle}`);
  const { config, scenario } = planTrueSpeed();
  rmSync(attempt.folder, { recursive: true, force: true });
  const again = { scenario, config: { ...config, speedObstacle }, planTrueSpeed: undefined };
  return await attemptRun({ ...request, ...again });
}

/** One execution of a plan. */
interface PlannedAttempt extends RunAttempt {
  /** The plan that must replace this attempt; null if the attempt's verdict stands. */
  readonly followUp: PlannedRun | null;
}

async function attemptAsPlanned(request: RunRequest): Promise<PlannedAttempt> {
  const { system, config, scenario, results, command, startedAt, onDelay, store } = request;
  const clusterOptions = makeClusterOptions(config, scenario);
  // A run that is repeated may name a workload that the system no longer has.
  findWorkload(config.workload, system.ownOperations);
  await system.checkFiles?.(config.settings);
  const { runId, folder } = makeRunFolder(results, config, startedAt);
  const ownOperations = findOwnOperations(request);
  if (ownOperations !== undefined) saveModule(folder, ownOperations);
  const run = {
    ...runFileOf({ runId, config, command, startedAt: startedAt.toISOString() }, ownOperations),
    ...(store && { store, target: formatChoice(store) }),
    ...(getTraits(config).usesContainers && { engineId: makeEngineId(config) }),
    harness: thisProcess(),
  };
  writeJson(join(folder, RUN_FILES.run), run);
  const onScenario = (known: Scenario) => {
    writeJson(join(folder, RUN_FILES.scenario), toScenarioFile(known));
    request.onScenario?.(known);
  };
  onScenario(scenario);
  const makeCluster = (nodesFolder: string) => {
    const cluster = system.makeCluster({
      ...clusterOptions,
      ...(onDelay && { onDelay }),
      nodesFolder,
      runId: readEngineId(run),
      ...(request.knownExits && { isKnownExit: (error) => isKnownExit(error, request) }),
    });
    request.onCluster?.(cluster);
    return cluster;
  };
  const makeSpareCluster = () => {
    onDelay?.('trying the future date on a fresh cluster');
    const nodesFolder = join(folder, DATE_TRIAL, RUN_FILES.nodes);
    mkdirSync(nodesFolder, { recursive: true });
    return makeCluster(nodesFolder);
  };
  const cluster = makeCluster(join(folder, RUN_FILES.nodes));
  return await conductRun(
    { ...request, onScenario, makeSpareCluster },
    cluster,
    outputTo(folder, run, request),
  );
}

function outputTo(folder: string, run: RunFile, request: RunRequest): RunOutput<PlannedAttempt> {
  const { system, config } = request;
  const nodesFolder = join(folder, RUN_FILES.nodes);
  const checkTraces = (context: TraceContext) => system.checkTraces?.(nodesFolder, context) ?? null;
  const ownOperations = findOwnOperations(request);
  return {
    files: {
      history: join(folder, RUN_FILES.history),
      observations: join(folder, RUN_FILES.observations),
    },
    checkTraces,
    check: ({ events: history, observations, watches, refusal }) => {
      rmSync(join(folder, DATE_TRIAL), { recursive: true, force: true });
      for (const node of config.nodes) {
        linkLog(join(nodesFolder, `${node}.log`), nodeName(node, config.system.nodeNames));
      }
      const records = { run, history, observations, watches, ownOperations, checkTraces };
      const verdict = writeVerdict(folder, records);
      const followUp = planFollowUp(request, verdict, observations);
      return { folder, run, verdict, refusal, followUp };
    },
    report: async ({ verdict, refusal }, { events: history, observations }) => {
      // Copies of the nodes' disks are large, and needed only to explain a problem.
      if (['valid', 'inconclusive'].includes(verdict.verdict)) dropNodeData(nodesFolder);
      await saveSourceLines(request, { verdict, history, observations }, folder, request.stop);
      if (refusal === null) await request.writePage?.(folder);
    },
  };
}

/** Adds what does not depend on the run's options. */
export function runFileOf(
  chosen: Pick<RunFile, 'runId' | 'config' | 'command' | 'startedAt'>,
  own?: OwnOperations,
): RunFile {
  return {
    format: RUN_FORMAT,
    ...chosen,
    model: describeWorkload(chosen.config.workload, own).model,
    ...(own && {
      operations: {
        digest: own.digest,
        read: own.read ?? '',
        ...(own.guarantee && { guarantee: own.guarantee }),
      },
    }),
    versions: { splitbrain: packageVersion(), node: process.versions.node },
  };
}
