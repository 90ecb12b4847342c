import { TXN } from '../../../checker/history/steps.ts';
import {
  CONSISTENCIES,
  DEFAULT_CONSISTENCY,
  isForSingleOperations,
} from '../../../checker/transactions/consistency.ts';
import { describeWorkload, findWorkload } from '../../../workloads/own/own.ts';
import { OWN_WORKLOAD } from '../../../workloads/own/own-operations.ts';
import { checkCount } from '../../base/count.ts';
import { UsageError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import { getTraits } from '../../contract/runtime.ts';
import { clientHostOf, type Settings, type System } from '../../contract/system.ts';
import { drawScenario } from '../../nemesis/draw/draw.ts';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { listFaultKinds } from '../../nemesis/kinds.ts';
import {
  describeObstacle,
  drawableFaults,
  possibleFaults,
  possibleFaultsText,
} from '../../nemesis/needs.ts';
import { checkScenario } from '../../nemesis/scenario/check-scenario.ts';
import { type RunNeeds, type Scenario, withRepeated } from '../../nemesis/scenario/scenario.ts';
import { findClockDriftPpm } from '../../nemesis/targets/clock-profiles.ts';
import { type DrawnOption, type RunConfig, recordOf } from './config.ts';
import { drawKinds, drawLoad, drawNodeCount, drawPace } from './draw-load.ts';
import {
  chooseDurationMs,
  findFailoverMs,
  findUsualDurationMs,
  fitElectionTimeoutMs,
  neededDurationMs,
  USUAL_DURATION_MS,
} from './duration.ts';
import { type MergedOptions, type RunOptions, withScenario } from './options.ts';
import { planPhases } from './phases.ts';

export type { RunOptions };

/** The options of a run whose system has been chosen. */
export type PlanOptions = RunOptions & { readonly system: System };

/** With fewer nodes, no minority can be cut off. More nodes only make a run slower. */
const NODES = { least: 3, most: 9 };
/** A scenario can refer to nodes by number, so how many there are must not depend on the seed. */
const SCENARIO_NODES = 5;
const MAX_CONCURRENCY = 100;

/** A run that is ready to start. */
export interface PlannedRun {
  readonly system: System;
  readonly config: RunConfig;
  readonly scenario: Scenario;
}

/**
 * Decides everything about a run before it starts. Options that are left out are drawn from the
 * seed.
 *
 * @throws UsageError if the options contradict each other or cannot be satisfied
 */
export function planRun(given: PlanOptions): PlannedRun {
  const options = withScenario(given);
  const { nameOf } = options;
  const { system } = given;
  const seed = checkCount('the seed', options.seed, 0, 2 ** 32 - 1);
  const random = new Random(seed).fork('plan');
  const nodeCount = nodeCountOf(options, system, random);
  // A scenario may be written for a run of a minute.
  const usualMs = options.source ? USUAL_DURATION_MS : findUsualDurationMs(system);
  const durationMs =
    options.durationMs ??
    chooseDurationMs(usualMs, findFailoverMs(system), options.source ? [] : options.faults);
  const { healedMs } = planPhases(durationMs, nameOf('durationMs'));
  const work = chooseWorkload(options, system, random);
  const isSimulatedRaft = getTraits(system).hasVirtualTime && system.evidence.has('raft');
  // Transactions need others to conflict with, also on a single node.
  const load = drawLoad(
    random,
    Math.max(nodeCount, work.consistency ? 5 : 1),
    healedMs,
    isSimulatedRaft,
  );
  // Operations take most of the simulator's time, and those before and after the faults hardly find
  // anything.
  const isQuiet =
    getTraits(system).hasVirtualTime && (options.rate ?? options.scenario) === undefined;
  const base = {
    seed,
    cluster: system.cluster,
    nodes: Array.from({ length: nodeCount }, (_, i) => i + 1),
    ...work,
    durationMs,
    concurrency: checkCount(
      nameOf('concurrency'),
      options.concurrency ?? load.concurrency,
      1,
      MAX_CONCURRENCY,
    ),
    rate: checkCount(
      nameOf('rate'),
      options.rate ?? (isQuiet ? load.quietRate : load.rate),
      1,
      100_000,
    ),
    keys: checkCount(nameOf('keys'), options.keys ?? load.keys, 1, 1000),
    ...(options.stopOnViolation === true ? { stopOnViolation: true } : {}),
    operationTimeoutMs: system.operationTimeoutMs,
    electionTimeoutMs: system.electionTimeoutMs,
    ...(system.failoverMs === undefined ? {} : { failoverMs: system.failoverMs }),
  };
  const { scenario: steps, faults } = planFaults(options, base, system, random);
  const scenario = isQuiet && load.rate > base.rate ? withRate(steps, load.rate) : steps;
  const settings = chooseSettings(options, system, scenario, random);
  const drawn = drawnIn(options, system);
  const record = recordOf(system, settings, findClockDriftPpm(scenario));
  const config = {
    ...base,
    ...peakOf(scenario, base.rate),
    system: record,
    settings,
    faults,
    drawn,
  };
  return { system, config, scenario: { ...scenario, run: needsOf(config, options, system) } };
}

/** The same scenario, during which clients do so many operations a second. */
function withRate(scenario: Scenario, rate: number): Scenario {
  return {
    ...scenario,
    steps: [{ atMs: 0, action: { type: 'clients', rate } }, ...scenario.steps],
  };
}

function peakOf({ steps }: Scenario, rate: number): Pick<RunConfig, 'peakRate'> {
  const rates = withRepeated(steps).map(
    ({ action }) => (action?.type === 'clients' && action.rate) || 0,
  );
  const peakRate = rates.reduce((a, b) => Math.max(a, b), rate);
  return peakRate > rate ? { peakRate } : {};
}

/**
 * The settings that repeat the same run. The system's own settings are listed only if the user
 * chose them; the seed draws the others again.
 */
function needsOf(
  { seed, durationMs, nodes, workload, consistency, concurrency, rate, keys }: RunConfig,
  { settings = {} }: RunOptions,
  { nodeCount }: System,
): RunNeeds {
  return {
    seed,
    durationMs,
    ...(nodeCount === undefined ? { nodes: nodes.length } : {}),
    ...{ workload, concurrency, rate, keys },
    ...(consistency && { consistency }),
    ...(Object.keys(settings).length === 0 ? {} : { settings }),
  };
}

/**
 * What the seed decides. With a scenario, that does not include the kinds of fault and the number
 * of nodes.
 */
function drawnIn(options: RunOptions, { nodeCount }: System): readonly DrawnOption[] {
  const { scenario } = options;
  const { nodes = nodeCount ?? scenario, faults = scenario, ...rest } = options;
  const { workload, concurrency, rate, keys } = rest;
  const chosen: Readonly<Record<DrawnOption, unknown>> = {
    nodes,
    workload,
    concurrency,
    rate,
    keys,
    faults,
  };
  return (Object.keys(chosen) as DrawnOption[]).filter((name) => chosen[name] === undefined);
}

function nodeCountOf(
  { nodes, scenario, nameOf }: MergedOptions,
  system: System,
  random: Random,
): number {
  const { name, nodeCount } = system;
  if (nodeCount === undefined) {
    const usual =
      scenario === undefined ? drawNodeCount(random, getTraits(system)) : SCENARIO_NODES;
    return checkCount(nameOf('nodes'), nodes ?? usual, NODES.least, NODES.most);
  }
  if (nodes === undefined || nodes === nodeCount) return nodeCount;
  throw new UsageError(`${nameOf('nodes')}: ${name} has ${nodeCount} nodes. Remove the option.`);
}

function chooseSettings(
  { settings: chosen = {}, settingsError }: MergedOptions,
  system: System,
  scenario: Scenario,
  random: Random,
): Settings {
  const clockDriftPpm = findClockDriftPpm(scenario);
  const drawn = system.drawSettings?.(chosen, random.fork('settings'), clockDriftPpm) ?? {};
  try {
    return system.chooseSettings({ ...drawn, ...chosen });
  } catch (error) {
    throw settingsError(error);
  }
}

/** The faults of a run, and the kinds that must have an effect. */
function planFaults(
  options: MergedOptions,
  base: Pick<RunConfig, 'seed' | 'nodes' | 'durationMs' | 'concurrency'>,
  system: System,
  random: Random,
): { readonly scenario: Scenario; readonly faults: readonly FaultKind[] } {
  const { nodes, seed } = base;
  const electionTimeoutMs = findFailoverMs(system);
  const { source } = options;
  const faultPhaseMs = planPhases(base.durationMs, options.nameOf('durationMs')).faultsMs;
  if (source === null) {
    const context = { nodes, faultPhaseMs, electionTimeoutMs, system };
    const drawable = drawableFaults(system);
    const faults =
      options.faults ?? drawKinds(random.fork('faults'), { ...context, kinds: drawable });
    refuseImpossible(faults, system);
    if (options.faults !== undefined) refuseShort(base.durationMs, electionTimeoutMs, faults);
    const pace = drawPace(random, getTraits(system), context);
    // If not even one kind fits, the faults are shorter than an election.
    const timeoutMs = fitElectionTimeoutMs(base.durationMs, electionTimeoutMs, faults);
    const drawing = { ...context, kinds: faults, pace, electionTimeoutMs: timeoutMs };
    const scenario = drawScenario(new Random(seed).fork('schedule'), drawing);
    return { scenario, faults };
  }
  const { scenario, error } = source;
  const clientHosts = Array.from({ length: base.concurrency }, (_, i) => clientHostOf(i));
  checkScenario(scenario, { system, nodes, clientHosts, faultPhaseMs, error });
  return { scenario, faults: listFaultKinds(scenario) };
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

function refuseImpossible(kinds: readonly FaultKind[], system: System): void {
  const possible = possibleFaults(system);
  const impossible = kinds.find((kind) => !possible.includes(kind));
  if (impossible === undefined) return;
  throw new UsageError(
    `--faults: ${system.name} does not support '${impossible}'${describeObstacle(system, impossible)}. It supports ${possibleFaultsText(system)}.`,
  );
}

/** What a workload checks instead of linearizability: `all ids are unique`. */
export function describeGuarantee(workload: string): string | undefined {
  return describeWorkload(workload).guarantee?.describe;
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

/**
 * What the clients of a run do, and what their transactions must be.
 *
 * @throws UsageError if the system or the other options do not allow it
 */
function chooseWorkload(
  options: MergedOptions,
  system: System,
  random: Random,
): Pick<RunConfig, 'workload' | 'consistency'> {
  const { consistency: asked, nameOf } = options;
  const supported = new Set([...system.workloads, ...(system.workloadsOnRequest ?? [])]);
  const isSingle = isForSingleOperations(asked) && !system.workloads.every(hasTransactions);
  const implied =
    asked === undefined
      ? undefined
      : [...supported].find(isSingle ? hasRegisters : hasTransactions);
  const workload = options.workload ?? implied ?? random.fork('workload').pick(system.workloads);
  const { guarantee } = findWorkload(workload, system.ownOperations);
  if (!supported.has(workload)) {
    throw new UsageError(
      `${nameOf('workload')}: ${system.name} does not support '${workload}'. It supports ${[...supported].join(', ')}.`,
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
