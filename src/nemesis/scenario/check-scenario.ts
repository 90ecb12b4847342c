import { messageOf, UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import type { Endpoint, NodeId } from '../../contract/system.ts';
import { type Body, typeOf } from '../faults/list.ts';
import { whyUnsupported } from '../needs.ts';
import type { Offer } from '../offer.ts';
import { clockProfiles, mayHit } from '../targets/clock-profiles.ts';
import { targetsOf } from '../targets/fault-aim.ts';
import { endpointName, isNode } from '../targets/links.ts';
import { overlapWith, type TimedFault, timesOf } from './check-overlaps.ts';
import { type ConditionName, conditionOf, nodeIn } from './conditions.ts';
import {
  type ClientsAction,
  faultActions,
  type Scenario,
  type Step,
  stepNumbers,
} from './scenario.ts';

/** What a scenario will run on. */
export interface Environment {
  readonly system: Offer;
  readonly nodes: readonly NodeId[];
  /** The hosts that clients run on. Default: any. */
  readonly clientHosts?: readonly string[];
  readonly faultPhaseMs?: number;
  /** Creates an error that points to a place in the scenario's file. */
  readonly error?: (path: readonly PropertyKey[], message: string) => UsageError;
}

/**
 * Refuses, before anything starts, a scenario that is ambiguous or that this system cannot do.
 *
 * @throws UsageError that names the place, what is wrong with it, and the fix
 */
export function checkScenario(scenario: Scenario, environment: Environment): void {
  const refuse = (path: readonly PropertyKey[], message: string | null): void => {
    if (message !== null) throw environment.error?.(path, message) ?? new UsageError(message);
  };
  const names = new Set([
    'all',
    ...faultActions(scenario).flatMap(({ id, fault }) => [fault.kind, id]),
  ]);
  const ids = new Map<string, string>();
  const timed: TimedFault[] = [];
  for (const [step, number] of stepNumbers(scenario.steps)) {
    const path = number.split('.').flatMap((each) => ['steps', Number(each) - 1]);
    const { action, waitUntil } = step;
    if (waitUntil) refuse([...path, 'wait-until'], conditionProblem(waitUntil, environment));
    if (action?.type === 'heal') refuse([...path, 'heal'], healProblem(action.what, names));
    if (action?.type === 'clients')
      refuse([...path, 'clients'], clientsProblem(action, environment));
    if (action?.type !== 'fault') continue;
    refuse([...path, action.fault.kind], faultProblem(action.fault, environment));
    refuse(path, timeProblem(step, environment) ?? idProblem(action.id, ids));
    ids.set(action.id, number);
    const times = timesOf(step);
    if (times === null) continue;
    refuse(path, overlapWith(timed, times, environment.nodes));
    timed.push(times);
  }
  for (const name of scenario.expect) refuse(['expect'], conditionProblem(name, environment));
  try {
    clockProfiles(scenario, environment.nodes);
  } catch (error) {
    refuse(['steps'], messageOf(error));
  }
}

function conditionProblem(name: ConditionName, { system, nodes }: Environment): string | null {
  const node = nodeIn(name);
  if (node !== null && !nodes.includes(node)) {
    return `there is no n${node}. The nodes are ${nodes.map(endpointName).join(', ')}.`;
  }
  const missing = conditionOf(name).evidence.find((each) => !system.evidence.has(each));
  if (missing === undefined) return null;
  return `${system.name} cannot tell whether ${name}, because it does not report '${missing}'. Use another condition.`;
}

function healProblem(what: string, names: ReadonlySet<string>): string | null {
  if (names.has(what)) return null;
  return `heal: there is no fault '${what}' in this scenario.${suggest(what, [...names])} Choose from ${[...names].join(', ')}.`;
}

function clientsProblem(action: ClientsAction, { system }: Environment): string | null {
  const { writers = 0, readers = 0 } = action;
  if (writers + readers > 100) {
    return `clients: ${writers}% writers and ${readers}% readers are more than all clients`;
  }
  const isByRole = ['avoid', 'only'].some((key) =>
    ['leader', 'old-leader', 'follower'].includes(String(action[key as keyof typeof action])),
  );
  if (!isByRole || system.evidence.has('leader')) return null;
  return `clients: ${system.name} cannot tell which node leads. Name a node, such as n1.`;
}

function faultProblem(fault: Body, environment: Environment): string | null {
  const { nodes, clientHosts, system } = environment;
  const obstacle = whyUnsupported(fault, system);
  if (obstacle !== null) return `'${fault.kind}' ${obstacle}`;
  const unknown = endpointsOf(fault).find((each) =>
    isNode(each) ? !nodes.includes(each) : clientHosts?.includes(each) === false,
  );
  if (unknown !== undefined) {
    const known = isNode(unknown)
      ? `the nodes are ${nodes.map(endpointName).join(', ')}`
      : `the client hosts are ${clientHosts?.join(', ')}`;
    return `'${fault.kind}' names ${endpointName(unknown)}, but ${known}`;
  }
  const problem = typeOf(fault).problem?.(fault, nodes) ?? null;
  return problem === null ? null : `${fault.kind}: ${problem}`;
}

/** Every node and client host that a fault names. */
function endpointsOf(fault: Body): readonly Endpoint[] {
  const named = targetsOf(fault).flatMap((target) =>
    typeof target === 'string' ? [] : mayHit(target, []),
  );
  return [...named, ...(typeOf(fault).endpoints?.(fault) ?? [])];
}

function timeProblem({ atMs }: Step, { faultPhaseMs }: Environment): string | null {
  if (atMs === undefined || faultPhaseMs === undefined || atMs < faultPhaseMs) return null;
  return `it starts after ${atMs} ms, but the faults of this run end after ${faultPhaseMs} ms. Raise --duration.`;
}

/** @param ids the steps that have them */
function idProblem(id: string, ids: ReadonlyMap<string, string>): string | null {
  const first = ids.get(id);
  return first === undefined ? null : `step ${first} also has the id '${id}'. Rename one.`;
}
