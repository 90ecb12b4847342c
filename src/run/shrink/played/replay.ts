/** Turns the faults of a whole run into a scenario that plays them again, at fixed times. */

import { listReplicas } from '../../../base/roles.ts';
import type { NodeId } from '../../../contract/system.ts';
import { type FaultBody, getFaultType } from '../../../nemesis/faults/list.ts';
import type { FaultAction, Scenario, Step } from '../../../nemesis/scenario/scenario.ts';
import { TARGET_FIELDS } from '../../../nemesis/targets/fault-aim.ts';
import type { Target } from '../../../nemesis/targets/target.ts';
import { findTrueElectionMs } from '../../plan/duration.ts';
import { planPhases, shortestDurationMs } from '../../plan/phases.ts';
import { type PlayedFault, type RecordedRun, USUAL_CLIENTS } from './played.ts';

const REST_ELECTIONS = 2;
/** A process needs some time to start, however quick its elections are. */
const MIN_REST_MS = 1000;
/** Real faults are no more precise than this. */
const GRAIN_MS = 100;

/** The scenario that really happened: each fault once, at its time and for as long as it lasted. */
export function replayOnce(faults: readonly PlayedFault[], run: RecordedRun): Scenario {
  const { warmUpMs } = planPhases(run.config.durationMs);
  const moved = faults.map((fault) => shift(fault, -Math.min(warmUpMs, faults[0]?.startMs ?? 0)));
  const cast = aimByRoles(separate(moved), run);
  const steps = [
    ...listClientSteps(cast),
    ...cast.map((fault, at) => ({
      atMs: round(fault.startMs),
      action: toAction(fault, `f${at + 1}`, run),
    })),
  ];
  steps.sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
  return makeScenario(steps, run, findBackMs(moved) + findRestMs(run));
}

/** How long a store needs after a fault, until clients have seen it serve again. */
export function findRestMs({ config }: RecordedRun): number {
  return Math.max(MIN_REST_MS, REST_ELECTIONS * findTrueElectionMs(config));
}

/** When all nodes are back. */
export function findBackMs(faults: readonly PlayedFault[]): number {
  return faults.reduce((last, { endMs, healingMs }) => Math.max(last, endMs + healingMs), 0);
}

function shift(fault: PlayedFault, byMs: number): PlayedFault {
  return { ...fault, startMs: fault.startMs + byMs, endMs: fault.endMs + byMs };
}

/** A scenario that says how long its run takes. */
export interface SizedScenario extends Scenario {
  readonly run: NonNullable<Scenario['run']> & { readonly durationMs: number };
}

/** Makes a scenario like the run's own, but with other steps, which need `faultsMs`. */
export function makeScenario(
  steps: readonly Step[],
  { scenario, verdict }: RecordedRun,
  faultsMs: number,
): SizedScenario {
  return {
    name: verdict.failure?.name ?? scenario.name,
    run: { ...scenario.run, durationMs: shortestDurationMs(faultsMs) },
    steps,
    ...(verdict.failure?.kind === 'outage' && { majorities: scenario.majorities }),
    expect: [],
  };
}

/**
 * Ends each fault before the next fault that needs the same part of a node, because a scenario
 * refuses such an overlap.
 */
function separate(faults: readonly PlayedFault[]): readonly PlayedFault[] {
  return faults.flatMap((fault, at) => {
    const next = faults.find(
      (other, place) =>
        place > at &&
        areRivals(fault, other) &&
        other.nodes.some((node) => fault.nodes.includes(node)),
    );
    if (next === undefined) return fault;
    return round(next.startMs) > round(fault.startMs)
      ? { ...fault, endMs: Math.min(fault.endMs, next.startMs) }
      : [];
  });
}

function areRivals(a: PlayedFault, b: PlayedFault): boolean {
  const { takes } = getFaultType(a.fault);
  return takes !== null && takes === getFaultType(b.fault).takes;
}

/** The action that injects a fault for as long as it lasted in the run. */
export function toAction(
  { fault, startMs, endMs, injectionMs }: PlayedFault,
  id: string,
  run: RecordedRun,
): FaultAction {
  const action = { type: 'fault', id, fault } as const;
  const forMs = Math.max(GRAIN_MS, round(endMs - injectionMs) - round(startMs));
  if (fault.kind === 'ambush' && fault.point !== undefined)
    return { ...action, forMs: forMs + round(findRestMs(run)), until: 'reaction' };
  const endsByItself = fault.kind === 'replace-node' || fault.kind === 'upgrade-node';
  if (endsByItself || (fault.kind === 'own' && forMs <= 2 * GRAIN_MS)) return action;
  // A transfer ends when it succeeds, and times out after `forMs`.
  return { ...action, forMs: fault.kind === 'transfer' ? findRestMs(run) : forMs };
}

function listClientSteps(faults: readonly PlayedFault[]): readonly Step[] {
  const steps = faults
    .flatMap(({ clients = [], startMs, endMs }) =>
      clients.map((action, at) => ({ atMs: round(at === 0 ? startMs : endMs), action })),
    )
    .sort((a, b) => a.atMs - b.atMs);
  return steps.filter(
    ({ action }, at) =>
      JSON.stringify(action) !== JSON.stringify(steps[at - 1]?.action ?? USUAL_CLIENTS),
  );
}

/**
 * Names the leader by its role, because another node may lead in the next run. Other nodes keep
 * their names: they may differ from each other, and which node `follower` means changes whenever a
 * node is down.
 */
function aimByRoles(
  faults: readonly PlayedFault[],
  { config }: RecordedRun,
): readonly PlayedFault[] {
  if (listReplicas(config.system, config.nodes).length < 2) return faults;
  let oldLeader: NodeId | null = null;
  return faults.map((fault) => {
    const cast = recast(fault, faults, (node) =>
      node === oldLeader ? 'old-leader' : node === fault.leader ? 'leader' : null,
    );
    if (fault.fault.kind === 'transfer') oldLeader = null;
    else if (fault.leader !== null && fault.nodes.includes(fault.leader)) oldLeader = fault.leader;
    return cast;
  });
}

/** A role may resolve to any node, so it is not used where two faults must hit different nodes. */
function recast(
  fault: PlayedFault,
  all: readonly PlayedFault[],
  findRole: (node: NodeId) => Target | null,
): PlayedFault {
  // Each node is upgraded once, whoever leads.
  if (fault.fault.kind === 'upgrade-node') return fault;
  const { takes } = getFaultType(fault.fault);
  const isMeanwhile = ({ startMs, endMs }: PlayedFault) =>
    startMs <= fault.endMs && fault.startMs <= endMs;
  const rivals = all.filter(
    (other) => areRivals(fault, other) && (takes === 'clock' || isMeanwhile(other)),
  );
  const fields = Object.entries(fault.fault).map(([field, value]) => {
    const node = TARGET_FIELDS.some((name) => name === field) ? Object(value).node : undefined;
    const role = node === undefined ? null : findRole(node);
    const isSafe = rivals.length <= 1 || (takes !== 'clock' && role !== 'old-leader');
    return [field, (isSafe && role) || value];
  });
  return { ...fault, fault: Object.fromEntries(fields) as FaultBody };
}

function round(ms: number): number {
  return GRAIN_MS * Math.round(ms / GRAIN_MS);
}
