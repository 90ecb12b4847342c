/**
 * Reads from the records of a run which faults really happened. Its stored scenario is only the
 * plan.
 */

import { isDeepStrictEqual } from 'node:util';
import { NS_PER_MS } from '../../../base/time.ts';
import type { NodeId } from '../../../contract/system.ts';
import { MIN_FAULT_MS } from '../../../nemesis/chains/script.ts';
import { type FaultRecord, findInterruption } from '../../../nemesis/fault-record.ts';
import { type FaultBody, getFaultType, isRequest, isStop } from '../../../nemesis/faults/list.ts';
import { readRound } from '../../../nemesis/scenario/round-faults.ts';
import {
  type ClientsAction,
  faultActions,
  findEndMs,
  listInner,
  type Scenario,
  type Step,
  withRepeated,
} from '../../../nemesis/scenario/scenario.ts';
import { getTarget } from '../../../nemesis/targets/fault-aim.ts';
import { aimAt } from '../../../nemesis/targets/target.ts';
import type { RunConfig } from '../../plan/config.ts';
import { findTrueElectionMs } from '../../plan/duration.ts';
import type { VerdictFile } from '../../records/results.ts';

/** What the folder of a run says about its faults. */
export interface RecordedRun {
  readonly config: RunConfig;
  readonly scenario: Scenario;
  readonly verdict: Pick<
    VerdictFile,
    'faults' | 'leaders' | 'ending' | 'failure' | 'chains' | 'lastWellNs'
  >;
}

/** A fault as it happened. Times are in ms on the run's clock. */
export interface PlayedFault {
  /** Its position among the faults of its run. A simplified form of the fault keeps the number. */
  readonly number: number;
  /** Aimed at the nodes that it hit. */
  readonly fault: FaultBody;
  readonly nodes: readonly NodeId[];
  /** Who led when it began; null if that is not known. */
  readonly leader: NodeId | null;
  readonly startMs: number;
  /** How long before `startMs` the fault was requested. Default: 0 */
  readonly leadMs?: number;
  /** When its healing began, or when it struck. */
  readonly endMs: number;
  /** How much of the time from `startMs` to `endMs` the injection took. */
  readonly injectionMs: number;
  /** The time from `endMs` until its nodes were back. */
  readonly healingMs: number;
  /**
   * Equal for faults that belong together: those of one chain, or of one round of a written
   * scenario.
   */
  readonly group?: string | undefined;
  /**
   * The fault's step, and all steps of its group. Missing if the steps had fixed times instead of
   * following each other.
   */
  readonly origin?: { readonly step: Step; readonly steps: readonly Step[] } | undefined;
  /** What clients did during a stop and after it, if the scenario has steered them. */
  readonly clients?: Clients;
}

type Unnumbered = Omit<PlayedFault, 'number'>;
type Clients = readonly [during: ClientsAction, after: ClientsAction];

/** A node waits briefly at its crash point before the strike, so the trap must be set earlier. */
const TRAP_LEAD_MS = 500;
/** How long it may take to set a trap. */
const ARMING_MS = 200;

export const USUAL_CLIENTS: ClientsAction = { type: 'clients' };

/**
 * The faults that had begun by `untilNs`, in order. An ambush at crash points is replaced by its
 * strikes, and a fault that was measured to have no effect is left out. A chain stays whole,
 * because its failure may have cut a measurement short.
 */
export function listPlayed(run: RecordedRun, untilNs = Infinity): readonly PlayedFault[] {
  const { config, scenario, verdict } = run;
  const steps = withRepeated(scenario.steps);
  const byId = new Map(
    steps.flatMap((step) => (step.action?.type === 'fault' ? [[step.action.id, step]] : [])),
  );
  const chains = scenario.followsCluster
    ? scenario.steps.filter(({ action }) => action?.type === 'sequence')
    : [];
  const findPlace = ({ id }: FaultRecord, step?: Step): Pick<PlayedFault, 'group' | 'origin'> => {
    const chain = chains.find((other) => step && withRepeated([other]).includes(step));
    if (scenario.followsCluster && chain === undefined) return {};
    const own = chain ? withRepeated(listInner(chain)) : steps;
    return {
      group: chain ? `chain ${chains.indexOf(chain)}` : `round ${readRound(id)}`,
      origin:
        step && own.every(({ atMs }) => atMs === undefined) ? { step, steps: own } : undefined,
    };
  };
  const strikes = verdict.faults.flatMap(({ strikes = [] }) => strikes);
  const played = verdict.faults.flatMap((record): Unnumbered | readonly Unnumbered[] => {
    const { id, kind, startNs, hadEffect, leaderChangeRequired } = record;
    if (startNs === null || startNs > untilNs) return [];
    // Later rounds add `.2` to the id of their step, and repetitions `-2`.
    const step = [id, id.replace(/-\d+$/, ''), id.replace(/\.\d+(-\d+)?$/, '')].flatMap(
      (key) => byId.get(key) ?? [],
    )[0];
    const planned =
      step?.action?.type === 'fault'
        ? step.action.fault
        : (findMove(record) ?? findMinority(record, run));
    const place = findPlace(record, step);
    if (kind === 'ambush' && config.system.abilities.includes('crash-points')) {
      const isAimed = planned?.kind === 'ambush' && planned.point !== undefined;
      return readStrikes(record, run, untilNs, isAimed).map((strike) => ({ ...strike, ...place }));
    }
    const interruption = findInterruption(record, strikes);
    const isIdle = hadEffect === false && !leaderChangeRequired && !interruption;
    if (planned === null || (isIdle && !place.origin)) return [];
    const clients = step && isStop(record) && { clients: findClients(step, scenario.steps) };
    const fault = {
      ...readFault(record, planned, run, untilNs),
      ...clients,
      ...place,
    };
    if (interruption === undefined) return fault;
    const armedMs = interruption.startNs / NS_PER_MS - TRAP_LEAD_MS + ARMING_MS;
    return { ...fault, startMs: Math.max(fault.startMs, armedMs) };
  });
  const joined = joinAdjacent(played.sort((a, b) => a.startMs - b.startMs));
  return joined.map((current, number) => ({ ...current, number }));
}

/**
 * Joins two faults into one longer fault if a node is isolated or paused again in the same way
 * before it was back.
 */
function joinAdjacent(faults: readonly Unnumbered[]): readonly Unnumbered[] {
  const joined: Unnumbered[] = [];
  for (const current of faults) {
    const at = joined.findLastIndex(
      ({ fault, endMs, healingMs }) =>
        current.startMs <= endMs + healingMs + ARMING_MS &&
        fault.kind === current.fault.kind &&
        getTarget(fault) !== null &&
        isDeepStrictEqual(getTarget(fault), getTarget(current.fault)),
    );
    const before = joined[at];
    const isPlain =
      getFaultType(current.fault).leavesNodes === 'hidden' &&
      !('point' in current.fault) &&
      !current.origin;
    if (before && isPlain && before.group === current.group)
      joined[at] = { ...before, endMs: Math.max(before.endMs, current.endMs) };
    else joined.push(current);
  }
  return joined;
}

function readFault(
  record: FaultRecord,
  planned: FaultBody,
  run: RecordedRun,
  untilNs: number,
): Unnumbered {
  const { nodes, withoutMajority = [], cutClients, aimedAtLeader } = record;
  const startNs = record.startNs ?? 0;
  const inForceNs = record.inForceNs ?? startNs;
  const healingNs = record.healingNs ?? record.endNs ?? run.verdict.ending.atNs;
  // A request to the store or a trap takes effect from its start. Any other fault begins when it is
  // in force.
  const beganNs = isRequest(planned) || record.point ? startNs : Math.min(inForceNs, untilNs);
  const isSplit = planned.kind === 'partition' && (planned.split ?? planned.groups) !== undefined;
  const isolates = isSplit && withoutMajority.length === 1 && cutClients === undefined;
  const hasTarget = getTarget(planned) !== null && nodes.length > 0;
  const fault = isolates
    ? {
        kind: planned.kind,
        target: aimAt(withoutMajority),
        lag: planned.lag,
        jitter: planned.jitter,
      }
    : {
        ...planned,
        ...(hasTarget && getTarget(planned) !== 'all' && { target: aimAt(nodes) }),
        ...(record.point && { point: record.point }),
      };
  // A run may end at its failure. A replay needs some spare time, because its elections differ.
  const endNs =
    healingNs > untilNs ? untilNs + findTrueElectionMs(run.config) * NS_PER_MS : healingNs;
  return {
    fault: fault as FaultBody,
    nodes: isolates ? withoutMajority : nodes,
    leader: aimedAtLeader && nodes.length === 1 ? (nodes[0] ?? null) : findLeader(run, startNs),
    startMs: beganNs / NS_PER_MS,
    leadMs: (beganNs - startNs) / NS_PER_MS,
    endMs: (planned.kind === 'transfer' ? inForceNs : endNs) / NS_PER_MS,
    injectionMs: (inForceNs - beganNs) / NS_PER_MS,
    healingMs: ((record.endNs ?? healingNs) - healingNs) / NS_PER_MS,
  };
}

/**
 * @param isAimed whether the ambush waited for one specific crash point. Otherwise a trap that is
 *   set earlier at that point might catch another call
 */
function readStrikes(
  { strikes = [], startNs: armedNs }: FaultRecord,
  run: RecordedRun,
  untilNs: number,
  isAimed: boolean,
): readonly Unnumbered[] {
  const early = strikes.filter(({ startNs }) => startNs <= untilNs);
  return early.flatMap(
    ({ nodes, point, after, how, hold, tornFiles, startNs, isInRecovery }, at) => {
      const before = early[at - 1];
      const leadMs = isAimed && !before ? Infinity : TRAP_LEAD_MS + (after ?? 0);
      const trapNs =
        isInRecovery && before
          ? before.startNs
          : Math.max(armedNs ?? 0, startNs - leadMs * NS_PER_MS);
      const caught = nodes.slice(0, 1);
      const strike: Unnumbered = {
        fault: {
          kind: 'ambush',
          target: aimAt(caught),
          point,
          ...(after !== undefined && { after }),
          how,
          ...(hold !== 'disk' && { hold }),
          ...(tornFiles && { torn: true }),
        },
        nodes: caught,
        leader: findLeader(run, trapNs),
        startMs: trapNs / NS_PER_MS,
        endMs: startNs / NS_PER_MS,
        injectionMs: 0,
        healingMs: findTrueElectionMs(run.config),
      };
      const plain = dropPoint({ ...strike, nodes });
      // A node can have only one trap, and the trap for its recovery must be set before it starts.
      if (early[at + 1]?.isInRecovery) return plain;
      return nodes.length > 1 ? [strike, plain] : strike;
    },
  );
}

/**
 * Turns a strike into a plain crash or power cut at the same moment, without a crash point. Other
 * faults are returned unchanged.
 */
export function dropPoint<F extends Unnumbered>(played: F): F {
  const { fault, nodes, endMs } = played;
  if (fault.kind !== 'ambush' || fault.point === undefined) return played;
  const { how = 'crash', torn } = fault;
  const plain = { kind: how, target: aimAt(nodes), ...(torn && { torn }) };
  return { ...played, fault: plain, startMs: endMs, endMs: endMs + MIN_FAULT_MS };
}

/** The node upgrades of a rollout have no steps in the scenario. */
function findMove({ kind, nodes }: FaultRecord): FaultBody | null {
  return kind === 'upgrade-node' ? { kind: 'upgrade-node', target: aimAt(nodes) } : null;
}

/**
 * Bare majorities have no steps in the scenario. An outage needs their long waits, so the scenarios
 * for an outage keep the bare majorities unchanged.
 */
function findMinority(
  { kind, nodes }: FaultRecord,
  { scenario, verdict }: RecordedRun,
): FaultBody | null {
  const by = scenario.majorities?.by;
  return by !== undefined && by === kind && verdict.failure?.kind !== 'outage'
    ? { kind: by, target: { nodes } }
    : null;
}

/** @param outer what clients do unless these steps say otherwise */
function findClients(
  step: Step,
  steps: readonly Step[],
  outer: Clients = [USUAL_CLIENTS, USUAL_CLIENTS],
): Clients {
  const place = steps.findIndex((other) => withRepeated([other]).includes(step));
  const holder = steps[place] ?? step;
  const findAt = (ms: number, before: number) => {
    const isEarlier = ({ atMs }: Step, at: number) =>
      atMs === undefined ? at < before : atMs <= ms;
    const last = steps.findLast(
      (candidate, at) => candidate.action?.type === 'clients' && isEarlier(candidate, at),
    );
    return last?.action as ClientsAction | undefined;
  };
  // The step after a sequence begins when the faults of that sequence are over.
  const next = place + (holder.action?.type === 'sequence' ? 2 : 0);
  const during = findAt(holder.atMs ?? 0, place) ?? outer[0];
  const clients = [during, findAt(findEndMs(holder), next) ?? outer[1]] as const;
  if (holder === step) return clients;
  const inner = listInner(holder);
  const found = findClients(step, inner, clients);
  const isLastOfSequence =
    holder.action?.type === 'sequence' && faultActions({ steps: inner }).at(-1) === step.action;
  return isLastOfSequence ? [found[0], clients[1]] : found;
}

function findLeader({ verdict }: RecordedRun, timeNs: number): NodeId | null {
  return verdict.leaders.findLast(({ atNs }) => atNs <= timeNs)?.node ?? null;
}
