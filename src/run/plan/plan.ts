import { TXN } from '../../../checker/core/history/steps.ts';
import {
  CONSISTENCIES,
  DEFAULT_CONSISTENCY,
  isForSingleOperations,
} from '../../../checker/other-criteria/transactions/consistency.ts';
import { describeWorkload, findWorkload } from '../../../workloads/own/own.ts';
import { OWN_WORKLOAD } from '../../../workloads/own/own-operations.ts';
import { checkCount } from '../../base/count.ts';
import { UsageError } from '../../base/errors.ts';
import type { NodeActivity } from '../../contract/node-activity.ts';
import type { RunNeeds } from '../../contract/run-options.ts';
import {
  COUNT_OPTIONS,
  DRAWN_OPTIONS,
  type DrawnOption,
  pickByRole,
  RUN_OPTIONS,
} from '../../contract/run-options.ts';
import { getTraits } from '../../contract/runtime.ts';
import { clientHostOf, type Settings, type System } from '../../contract/system.ts';
import { MAX_CHAIN_RATE } from '../../nemesis/chains/chain-options.ts';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { findConflict, listFaultKinds, sortKinds } from '../../nemesis/kinds.ts';
import {
  checkKindNames,
  describeObstacle,
  explainUndrawn,
  possibleFaults,
  possibleFaultsText,
} from '../../nemesis/needs.ts';
import { checkScenario } from '../../nemesis/scenario/check-scenario.ts';
import { STEP_KEYS } from '../../nemesis/scenario/file-schema.ts';
import { type Scenario, withRepeated } from '../../nemesis/scenario/scenario.ts';
import { findClockDriftPpm } from '../../nemesis/targets/clock-profiles.ts';
import { pickOptions, type RunConfig, recordOf } from './config.ts';
import { drawRun, type FixedOptions } from './draw-run.ts';
import {
  chooseDurationMs,
  findFailoverMs,
  findUsualDurationMs,
  fitElectionTimeoutMs,
  neededDurationMs,
  USUAL_DURATION_MS,
} from './duration.ts';
import { type MergedOptions, NODES, type RunOptions, withScenario } from './options.ts';
import { planPhases } from './phases.ts';
import { checkSpeed, findFastTimeoutMs } from './speed.ts';
import { withUpgrade } from './upgrade.ts';

export type { RunOptions };

/** The options of a run whose system has been chosen. */
export type PlanOptions = RunOptions & { readonly system: System };

/** A scenario can refer to nodes by number, so how many there are must not depend on the seed. */
const SCENARIO_NODES = 5;

/** A run that is ready to start. */
export interface PlannedRun {
  readonly system: System;
  readonly config: RunConfig;
  readonly scenario: Scenario;
  /**
   * Only on a fast clock: plans the replacement run for a store that cannot keep up with the clock.
   * @internal
   */
  readonly planTrueSpeed?: (() => PlannedRun) | undefined;
  /**
   * Only if the system may have held back faults: plans the replacement run in case the nodes turn
   * out to need those faults.
   * @internal
   */
  readonly planForActivity?: ((activity: NodeActivity) => PlannedRun) | undefined;
}

/**
 * Decides everything about a run before it starts. Options that are left out are chosen from the
 * seed.
 *
 * @throws UsageError if the options contradict each other or cannot be satisfied
 */
export function planRun(given: PlanOptions): PlannedRun {
  checkKindNames(given.system, STEP_KEYS);
  const options = withUpgrade(withScenario(given), given);
  const { nameOf, source, upgrade } = options;
  const speed = chooseSpeed(options, given.system);
  const timed = { ...given.system, speed };
  const fixed = checkOptions(options, timed);
  const { scenario, durationMs = fixed.durationMs, ...drawn } = drawRun(timed, fixed);
  const { seed } = fixed;
  const { nodes, concurrency } = drawn;
  const nodeNames = given.system.nameNodes?.(nodes.length);
  const system = nodeNames === undefined ? options.system : { ...options.system, nodeNames };
  const work = checkWorkload(drawn.workload, options, system);
  if (source !== null) {
    const clientHosts = Array.from({ length: concurrency }, (_, i) => clientHostOf(i));
    const faultPhaseMs = planPhases(durationMs, nameOf('durationMs')).faultsMs;
    checkScenario(scenario.chains?.classic?.file ?? scenario, {
      system,
      nodes,
      clientHosts,
      faultPhaseMs,
      error: source.error,
    });
  }
  const settings = chooseSettings(drawn.settings, options, system);
  // If a tour is played alone, a claim's kinds of fault only limit which kinds the tour uses.
  const faults = scenario.chains?.tour?.isAlone ? undefined : fixed.faults;
  const drawnOptions = drawnIn({ ...fixed, faults, workload: options.workload });
  const leftOut = {
    ...(drawnOptions.includes('faults') && explainUndrawn(system)),
    ...system.untested,
  };
  const decided = {
    seed,
    cluster: system.cluster,
    durationMs,
    ...drawn,
    ...work,
    ...(upgrade !== undefined && { faults: sortKinds([...drawn.faults, 'upgrade-node']) }),
    ...(options.stopOnViolation === true && { stopOnViolation: true }),
    operationTimeoutMs: system.operationTimeoutMs,
    electionTimeoutMs: system.electionTimeoutMs,
    ...(system.failoverMs !== undefined && { failoverMs: system.failoverMs }),
    ...(speed > 1 && { speed, fastOperationTimeoutMs: findFastTimeoutMs(timed) }),
    ...peakOf(scenario, drawn.rate),
    system: recordOf(system, settings, findClockDriftPpm(scenario)),
    settings,
    drawn: drawnOptions,
    ...(Object.keys(leftOut).length > 0 && { leftOut }),
  };
  // Any other option is recorded as it was given. A run at normal speed has no `speed`.
  const {
    speed: _,
    consistency: _checked,
    ...others
  } = pickByRole(options, 'store', 'promise', 'method', 'load');
  const config = { ...decided, ...others, ...decided };
  return {
    system,
    config,
    scenario: { ...scenario, run: needsOf(config, options, system) },
    ...(speed > 1 && { planTrueSpeed: () => planTrueSpeed(given) }),
    ...(system.reviseFaults && {
      planForActivity: (activity) => planForActivity(given, activity),
    }),
  };
}

/** Plans the same seed again, with the faults that the system had held back. */
function planForActivity(given: PlanOptions, activity: NodeActivity): PlannedRun {
  const { system } = given;
  const revised = { ...system, ...system.reviseFaults?.(activity), reviseFaults: undefined };
  return planRun({ ...given, system: revised });
}

/** The plan that a finished run followed: `planned`, or the plan that replaced it. */
export function findFollowedPlan(planned: PlannedRun, { system }: RunConfig): PlannedRun {
  return (system.lateActivity && planned.planForActivity?.(system.lateActivity)) ?? planned;
}

/** Plans the same run at normal speed, with a longer duration if its faults need that. */
function planTrueSpeed(given: PlanOptions): PlannedRun {
  const { durationMs: chosenMs, system, faults = [] } = given;
  const durationMs = chosenMs && chooseDurationMs(chosenMs, system.electionTimeoutMs, faults);
  return planRun({ ...given, durationMs, speed: 1 });
}

/** A scenario's times fit only its own speed, so the system's default speed does not apply. */
function chooseSpeed({ speed, source, nameOf }: MergedOptions, system: System): number {
  const isTimed = source !== null && !source.scenario.isClassic;
  if (speed === undefined) return isTimed ? 1 : (system.speed ?? 1);
  return checkSpeed(nameOf('speed'), speed, system);
}

/** @throws UsageError if an option is out of range, or the system does not support it */
function checkOptions(options: MergedOptions, system: System): FixedOptions {
  const { nameOf, source, faults } = options;
  const seed = checkCount('the seed', options.seed, 0, 2 ** 32 - 1);
  const nodes = findNodeCount(options, system);
  // A scenario may be written for a run of a minute.
  const usualMs = source ? USUAL_DURATION_MS : findUsualDurationMs(system);
  const durationMs =
    options.durationMs ?? chooseDurationMs(usualMs, findFailoverMs(system), source ? [] : faults);
  planPhases(durationMs, nameOf('durationMs'));
  for (const name of COUNT_OPTIONS) {
    checkCount(nameOf(name), options[name] ?? 1, 1, RUN_OPTIONS[name].max);
  }
  if (options.latency !== undefined && !getTraits(system).hasVirtualTime) {
    throw new UsageError(
      "network-latency and disk-latency work only in the simulator. Remove them from the scenario's 'run'.",
    );
  }
  refuseImpossible(faults ?? [], system);
  refuseConflict(source === null ? (faults ?? []) : listFaultKinds(source.scenario));
  if (faults !== undefined && source === null)
    refuseShort(durationMs, findFailoverMs(system), faults);
  const workload = options.workload ?? findImpliedWorkload(options, system);
  const isLengthChosen = options.durationMs !== undefined;
  const scenario = source?.scenario;
  return { ...options, seed, nodes, durationMs, isLengthChosen, workload, scenario };
}

function peakOf({ steps, chains }: Scenario, rate: number): Pick<RunConfig, 'peakRate'> {
  const rates = withRepeated(steps).map(
    ({ action }) => (action?.type === 'clients' && action.rate) || 0,
  );
  const peakRate = rates.reduce(
    (a, b) => Math.max(a, b),
    chains?.clients.mayChangeRate ? MAX_CHAIN_RATE : rate,
  );
  return peakRate > rate ? { peakRate } : {};
}

/**
 * The settings that repeat the same run. The system's own settings are listed only if the user
 * chose them; the seed draws the others again.
 */
function needsOf(config: RunConfig, { settings = {} }: RunOptions, system: System): RunNeeds {
  const { nodes, ...others } = pickOptions(config);
  return {
    ...others,
    ...(!hasFixedNodes(system) && { nodes }),
    ...(Object.keys(settings).length > 0 && { settings }),
  };
}

function drawnIn(fixed: FixedOptions): readonly DrawnOption[] {
  return DRAWN_OPTIONS.filter(
    (name) => fixed[name] === undefined && !(name === 'faults' && fixed.scenario),
  );
}

/** Undefined if the seed draws the number of nodes. */
function findNodeCount(
  { nodes, source, nameOf }: MergedOptions,
  system: System,
): number | undefined {
  const { name, nodeCount } = system;
  if (!hasFixedNodes(system)) {
    if (nodes !== undefined) return checkCount(nameOf('nodes'), nodes, NODES.least, NODES.most);
    return source === null || source.scenario.isClassic ? undefined : (nodeCount ?? SCENARIO_NODES);
  }
  if (nodes === undefined || nodes === nodeCount) return nodeCount;
  throw new UsageError(`${nameOf('nodes')}: ${name} has ${nodeCount} nodes. Remove the option.`);
}

function hasFixedNodes({ nodeCount, nameNodes }: System): boolean {
  return nodeCount !== undefined && nameNodes === undefined;
}

function chooseSettings(
  settings: Settings,
  { settingsError }: MergedOptions,
  system: System,
): Settings {
  try {
    return system.chooseSettings(settings);
  } catch (error) {
    throw settingsError(error);
  }
}

function refuseShort(
  durationMs: number,
  electionTimeoutMs: number,
  kinds: readonly FaultKind[],
): void {
  const neededMs = neededDurationMs(electionTimeoutMs, kinds);
  const fits = fitElectionTimeoutMs(durationMs, electionTimeoutMs, kinds) === electionTimeoutMs;
  if (kinds.length === 0 || fits) return;
  throw new UsageError(
    `--duration: the run is too short for faults of the kind ${kinds.join(', ')}. ` +
      `Make it at least ${neededMs / 1000}s long, ` +
      `because faults last several times as long as the election timeout of ${electionTimeoutMs / 1000}s.`,
  );
}

function refuseConflict(kinds: readonly FaultKind[]): void {
  const conflict = findConflict(kinds);
  if (conflict === undefined) return;
  const { pair, reason } = conflict;
  throw new UsageError(
    `a run with '${pair[0]}' cannot have '${pair[1]}', because ${reason}. Test them in two runs.`,
  );
}

function refuseImpossible(kinds: readonly FaultKind[], system: System): void {
  const possible = possibleFaults(system);
  const impossible = kinds.find((kind) => !possible.includes(kind));
  if (impossible === undefined) return;
  throw new UsageError(
    `--faults: ${system.name} does not support '${impossible}'${describeObstacle(system, impossible)}. It supports ${possibleFaultsText(system)}.`,
  );
}

/** What a workload checks instead of linearizability: `all ids are unique`. */
export function describeGuarantee(workload: string, system: System): string | undefined {
  return describeWorkload(workload, system.ownOperations).guarantee?.describe;
}

export function isOwnWorkload(workload: string | undefined): boolean {
  return workload === OWN_WORKLOAD;
}

function hasTransactions(workload: string): boolean {
  return describeWorkload(workload).writes.includes(TXN);
}

function hasRegisters(workload: string): boolean {
  return describeWorkload(workload).model === 'cas-register';
}

function listWorkloads({ workloads, workloadsOnRequest = [] }: System): readonly string[] {
  return [...new Set([...workloads, ...workloadsOnRequest])];
}

function findImpliedWorkload({ consistency }: MergedOptions, system: System): string | undefined {
  if (consistency === undefined) return undefined;
  const isSingle = isForSingleOperations(consistency) && !system.workloads.every(hasTransactions);
  return listWorkloads(system).find(isSingle ? hasRegisters : hasTransactions);
}

/**
 * The workload of a run, and the consistency model that its transactions must satisfy.
 *
 * @throws UsageError if the system or the other options do not allow them
 */
function checkWorkload(
  workload: string,
  options: MergedOptions,
  system: System,
): Pick<RunConfig, 'workload' | 'consistency'> {
  const { consistency: asked, nameOf } = options;
  const supported = listWorkloads(system);
  const implied = findImpliedWorkload(options, system);
  const { guarantee } = findWorkload(workload, system.ownOperations);
  if (!supported.includes(workload)) {
    throw new UsageError(
      `${nameOf('workload')}: ${system.name} does not support '${workload}'. It supports ${supported.join(', ')}.`,
    );
  }
  if (
    options.workload !== undefined &&
    guarantee !== undefined &&
    options.stopOnViolation === true
  ) {
    throw new UsageError(
      `--stop-on-violation: the workload '${workload}' is only checked at the end. Remove the option.`,
    );
  }
  const name = asked ?? system.consistency ?? DEFAULT_CONSISTENCY;
  if (!hasTransactions(workload) && !(isForSingleOperations(name) && hasRegisters(workload))) {
    if (asked === undefined) return { workload };
    const who = implied === undefined ? system.name : `the workload '${workload}'`;
    const fix = 'Leave it out, or check the workload register as sequential or causal';
    throw new UsageError(`${nameOf('consistency')}: ${who} has no transactions. ${fix}.`);
  }
  const consistency = CONSISTENCIES.find((each) => each === name);
  if (consistency !== undefined) return { workload, consistency };
  throw new UsageError(
    `${nameOf('consistency')}: there is no '${name}'. Choose from ${CONSISTENCIES.join(', ')}.`,
  );
}
