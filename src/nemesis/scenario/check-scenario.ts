import { messageOf, UsageError } from '../../base/errors.ts';
import { isNode, nodeName } from '../../base/network.ts';
import { listNodesWithClients, listReplicas } from '../../base/roles.ts';
import { suggest } from '../../base/suggest.ts';
import type { Endpoint, NodeId } from '../../contract/system.ts';
import type { SystemTraits } from '../faults/fault-type.ts';
import { type FaultBody, getFaultType, getKind } from '../faults/list.ts';
import { SHOW_LEADER, whyUnsupported } from '../needs.ts';
import { clockProfiles, mayHit } from '../targets/clock-profiles.ts';
import { getTarget, listTargets } from '../targets/fault-aim.ts';
import { endpointName, endpointNames } from '../targets/links.ts';
import { isRole } from '../targets/target.ts';
import {
  type ConditionName,
  describeCondition,
  findMissingEvidence,
  nodeIn,
} from './conditions.ts';
import {
  type ClientsAction,
  faultActions,
  isHurried,
  listInner,
  type Majorities,
  type Scenario,
  type Step,
  stepNumbers,
} from './scenario.ts';

/** The most that a file can have without `repeat`. A run keeps a few kB per background step. */
const MAX_IN_BACKGROUND = 200_000;
const TOO_MANY_IN_BACKGROUND = `with their repetitions, more than ${MAX_IN_BACKGROUND / 1000},000 steps would begin in the background, which is the limit. Lower 'repeat', or add a 'wait' between the repetitions.`;

/** What a scenario will run on. */
export interface Environment {
  readonly system: SystemTraits;
  readonly nodes: readonly NodeId[];
  /** The hosts that clients run on. Default: any. */
  readonly clientHosts?: readonly string[];
  readonly faultPhaseMs?: number;
  /** Creates an error that points to a path in the scenario's file. */
  readonly error?: (path: readonly PropertyKey[], message: string) => UsageError;
}

/**
 * Refuses, before anything starts, a scenario that is ambiguous or that this system cannot do.
 *
 * @throws UsageError that names the location, what is wrong with it, and the fix
 */
export function checkScenario(scenario: Scenario, environment: Environment): void {
  const refuse = (path: readonly PropertyKey[], message: string | null): void => {
    if (message !== null) throw environment.error?.(path, message) ?? new UsageError(message);
  };
  const { isClassic } = scenario;
  if (isClassic) refuse(['classic'], classicProblem(scenario));
  const { inBackground } = measureSteps(scenario.steps, environment.faultPhaseMs ?? Infinity);
  if (inBackground > MAX_IN_BACKGROUND) refuse(['steps'], TOO_MANY_IN_BACKGROUND);
  const names = new Set([
    'all',
    ...faultActions(scenario).flatMap(({ id, fault }) => [getKind(fault), id]),
  ]);
  const ids = new Map<string, string>();
  const timed: TimedFault[] = [];
  const mayBeLonger = isHurried(scenario);
  for (const [step, number] of stepNumbers(scenario.steps)) {
    const path = number.split('.').flatMap((each) => ['steps', Number(each) - 1]);
    const { action, waitUntil } = step;
    // A classic skips or replaces the steps that its store does not support.
    if (waitUntil && !isClassic)
      refuse(
        [...path, step.isExpected ? 'expect' : 'wait-until'],
        conditionProblem(waitUntil, environment),
      );
    if (step.isBeforeUpgrade) refuse([...path, 'before-upgrade'], earlyProblem(step, scenario));
    if (action?.type === 'heal') refuse([...path, 'heal'], healProblem(action.what, names));
    if (action?.type === 'clients' && !isClassic)
      refuse([...path, 'clients'], clientsProblem(action, environment));
    if (action?.type !== 'fault') continue;
    if (!isClassic || whyUnsupported(action.fault, environment.system) === null)
      refuse([...path, getKind(action.fault)], faultProblem(action.fault, environment));
    if (action.substitutes && !(isClassic && getTarget(action.fault)))
      refuse(
        [...path, 'or'],
        "'or' works only in a classic, and for a fault with a target. Remove it.",
      );
    refuse(
      path,
      (mayBeLonger ? null : timeProblem(step, environment)) ?? idProblem(action.id, ids),
    );
    ids.set(action.id, number);
    const times = toTimedFault(step);
    if (times === null) continue;
    refuse(path, overlapProblem(timed, times, environment));
    timed.push(times);
  }
  for (const name of scenario.expect) refuse(['expect'], conditionProblem(name, environment));
  if (scenario.majorities)
    refuse(['majorities'], majoritiesProblem(scenario.majorities, environment));
  try {
    clockProfiles(scenario, environment.nodes, environment.system.nodeNames);
  } catch (error) {
    refuse(['steps'], messageOf(error));
  }
}

function classicProblem({ everyMs, majorities, expect, steps }: Scenario): string | null {
  const others = {
    every: everyMs !== undefined,
    majorities: majorities !== undefined,
    at: steps.some(({ atMs }) => atMs !== undefined),
  };
  const key = Object.entries(others).find(([, isUsed]) => isUsed)?.[0];
  if (key !== undefined) return `a classic times its rounds itself. Remove '${key}'.`;
  return expect.length === 0 ? null : "a classic has 'expect' only in its steps. Move it there.";
}

function conditionProblem(name: ConditionName, environment: Environment): string | null {
  const { system, nodes } = environment;
  const node = nodeIn(name);
  if (node !== null && !nodes.includes(node)) {
    return `there is no ${nodeName(node, system.nodeNames)}. The nodes are ${listNodes(environment)}.`;
  }
  const missing = findMissingEvidence(name, system.evidence);
  if (missing === undefined) return null;
  const fix = missing === 'leader' ? `${SHOW_LEADER}, or use` : 'Use';
  return `${system.name} cannot tell whether ${describeCondition(name, system.nodeNames)}, because it does not report '${missing}'. ${fix} another condition.`;
}

function majoritiesProblem({ by, without }: Majorities, environment: Environment): string | null {
  const problems = without.map((nodes) =>
    2 * nodes.length >= environment.nodes.length
      ? `majorities: without ${endpointNames(nodes, environment.system.nodeNames)}, no majority is left. Name fewer nodes.`
      : faultProblem({ kind: by, target: { nodes } }, environment),
  );
  return problems.find((problem) => problem !== null) ?? null;
}

/**
 * Checks a `before-upgrade` step, which is played as a separate round without the run's releases.
 */
function earlyProblem(step: Step, { steps }: Scenario): string | null {
  if (!steps.includes(step))
    return "'before-upgrade' is within another step. Move it to that step.";
  return faultActions({ steps: [step] }).some(({ fault }) => fault.kind === 'upgrade-node')
    ? "'upgrade-node' cannot come before the upgrade. Remove 'before-upgrade'."
    : null;
}

function healProblem(what: string, names: ReadonlySet<string>): string | null {
  if (names.has(what)) return null;
  return `heal: there is no fault '${what}' in this scenario.${suggest(what, [...names])} Choose from ${[...names].join(', ')}.`;
}

function clientsProblem(action: ClientsAction, environment: Environment): string | null {
  const { system } = environment;
  const { writers = 0, readers = 0 } = action;
  if (writers + readers > 100) {
    return `clients: ${writers}% writers and ${readers}% readers are more than all clients`;
  }
  if (system.hasOnlyDriver && ((action.only ?? 'all') !== 'all' || action.avoid !== undefined)) {
    return `clients: the driver of ${system.name} chooses its nodes itself. Cut the links of clients with a partition instead, or let the client also export connect.`;
  }
  if (action.scouts && (system.hasOnlyDriver || !system.evidence.has('leader'))) {
    const fix = system.hasOnlyDriver ? 'Remove' : `${SHOW_LEADER}, or remove`;
    return `clients: scouts must know the leader and choose their nodes, which ${system.name} does not allow. ${fix} them.`;
  }
  const isByRole = [action.avoid, action.only].some(isRole);
  if (!isByRole || system.evidence.has('leader')) return onlyProblem(action, environment);
  return `clients: ${system.name} cannot tell which node leads. ${SHOW_LEADER}, or name a node, such as ${nodeName(1, system.nodeNames)}.`;
}

/** Rejects a step that sends clients only to nodes that do not serve clients. */
function onlyProblem({ only }: ClientsAction, { nodes, system }: Environment): string | null {
  if (only === undefined || only === 'all') return null;
  const meant = mayHit(only, listReplicas(system, nodes));
  if (listNodesWithClients(system, meant).length > 0) return null;
  const served = endpointNames(listNodesWithClients(system, nodes), system.nodeNames);
  return `clients: they cannot use ${endpointNames(meant, system.nodeNames)}, only ${served}. See 'roles' in splitbrain.yaml.`;
}

function faultProblem(fault: FaultBody, environment: Environment): string | null {
  const { nodes, clientHosts, system } = environment;
  const obstacle = whyUnsupported(fault, system);
  if (obstacle !== null) return `'${getKind(fault)}' ${obstacle}`;
  const unknown = listEndpoints(fault).find((each) =>
    isNode(each) ? !nodes.includes(each) : clientHosts?.includes(each) === false,
  );
  if (unknown !== undefined) {
    const known = isNode(unknown)
      ? `the nodes are ${listNodes(environment)}`
      : `the client hosts are ${clientHosts?.join(', ')}`;
    return `'${getKind(fault)}' names ${endpointName(unknown, system.nodeNames)}, but ${known}`;
  }
  const type = getFaultType(fault);
  // Orders are about leaders and members, which only replicas can be.
  const members = type.drawing.schedule === 'orders' ? listReplicas(system, nodes) : nodes;
  const proxy = listEndpoints(fault).find((each) => isNode(each) && !members.includes(each));
  if (proxy !== undefined) {
    return `'${getKind(fault)}' names ${endpointName(proxy, system.nodeNames)}, which holds no data. Choose from ${endpointNames(members, system.nodeNames)}.`;
  }
  const problem = type.problem?.(fault, members, system.nodeNames, system.roles) ?? null;
  return problem === null ? null : `${getKind(fault)}: ${problem}`;
}

function listNodes({ nodes, system }: Environment): string {
  return nodes.map((node) => nodeName(node, system.nodeNames)).join(', ');
}

/** Every node and client host that a fault names. */
function listEndpoints(fault: FaultBody): readonly Endpoint[] {
  const named = listTargets(fault).flatMap((target) =>
    typeof target === 'string' ? [] : mayHit(target, []),
  );
  return [...named, ...(getFaultType(fault).endpoints?.(fault) ?? [])];
}

function timeProblem({ atMs }: Step, { faultPhaseMs }: Environment): string | null {
  if (atMs === undefined || faultPhaseMs === undefined || atMs < faultPhaseMs) return null;
  return `it starts after ${atMs} ms, but the faults of this run end after ${faultPhaseMs} ms. Raise --duration.`;
}

/** @param ids the number of the step that uses each id */
function idProblem(id: string, ids: ReadonlyMap<string, string>): string | null {
  const first = ids.get(id);
  return first === undefined ? null : `step ${first} also has the id '${id}'. Rename one.`;
}

/** A fault that lasts from one fixed time to another. */
interface TimedFault {
  readonly id: string;
  readonly fault: FaultBody;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Null if the step has no fault with fixed times. */
function toTimedFault({ atMs, limitMs = 0, action }: Step): TimedFault | null {
  if (atMs === undefined || action?.type !== 'fault' || action.forMs === undefined) return null;
  return { id: action.id, fault: action.fault, fromMs: atMs, toMs: atMs + limitMs + action.forMs };
}

/**
 * Why a fault must not overlap with one of the earlier ones; null if it may. Partitions may
 * overlap: a link stays cut until both end. But two faults that stop a node, remove it, or skew its
 * clock at the same time could not be measured. Only steps with a time and a length are compared.
 */
function overlapProblem(
  earlierFaults: readonly TimedFault[],
  later: TimedFault,
  environment: Environment,
): string | null {
  for (const earlier of earlierFaults) {
    if (later.fromMs >= earlier.toMs || earlier.fromMs >= later.toMs) continue;
    const common = describeCommonNodes(earlier.fault, later.fault, environment);
    if (common === null) continue;
    return (
      `'${getKind(later.fault)}' (${later.id}) overlaps in time with '${getKind(earlier.fault)}' (${earlier.id}), and both may ` +
      `hit ${common}. Move one, or choose different targets.`
    );
  }
  return null;
}

/**
 * The nodes that both faults may hit. A fault aimed at the leader or at a follower finds a node
 * that is up and votes, so it never hits one that is down or removed. But it can hit one whose
 * clock is already skewed.
 */
function describeCommonNodes(
  a: FaultBody,
  b: FaultBody,
  { nodes, system }: Environment,
): string | null {
  const { takes } = getFaultType(a);
  if (takes === null || takes !== getFaultType(b).takes) return null;
  const first = getTarget(a);
  const second = getTarget(b);
  if (first === null || second === null) return null;
  const isByRole = [first, second].some((target) => target === 'leader' || target === 'follower');
  const hitsAll = [first, second].includes('all');
  if (isByRole && !hitsAll && takes !== 'clock') return null;
  const hit = mayHit(second, nodes);
  const common = mayHit(first, nodes).filter((node) => hit.includes(node));
  return common.length === 0 ? null : endpointNames(common, system.nodeNames);
}

/**
 * The most steps that can begin in the background, and the least time that the other steps wait.
 */
function measureSteps(
  steps: readonly Step[],
  phaseMs: number,
): { readonly inBackground: number; readonly waitMs: number } {
  const sum = { inBackground: 0, waitMs: 0 };
  for (const step of steps) {
    const { action, isInBackground, waitMs = 0 } = step;
    const inner = measureSteps(listInner(step), phaseMs);
    const fitting = 1 + Math.floor(phaseMs / inner.waitMs);
    const times = action?.type === 'repeat' ? Math.min(action.times, fitting) : 1;
    sum.inBackground += times * inner.inBackground + Number(isInBackground === true);
    if (!isInBackground) sum.waitMs += waitMs + times * inner.waitMs;
  }
  return sum;
}
