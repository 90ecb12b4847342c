/** Turns faults that were played into a scenario that plays them again. */

import { listReplicas } from '../../../base/roles.ts';
import type { NodeId } from '../../../contract/system.ts';
import { type Body, getFaultType, isStop } from '../../../nemesis/faults/list.ts';
import { faultActions, type Scenario, type Step } from '../../../nemesis/scenario/scenario.ts';
import { TARGET_FIELDS } from '../../../nemesis/targets/fault-aim.ts';
import type { Target } from '../../../nemesis/targets/target.ts';
import { findTrueElectionMs } from '../../plan/duration.ts';
import { planPhases, shortestDurationMs } from '../../plan/phases.ts';
import { type PlayedFault, type RecordedRun, USUAL_CLIENTS } from './played.ts';
import { followsChains, replayChains } from './replay-chains.ts';

/** After so many election timeouts without a fault, a store serves again, and clients have seen it. */
const REST_ELECTIONS = 2;
/** A process needs some time to start, however quick its elections are. */
const MIN_REST_MS = 1000;
/** A store that does not recover gets its next round anyway. */
const MAX_RECOVERY_MS = 10_000;
/** Real faults are no more precise than this. */
const GRAIN_MS = 100;

/** The scenario that really happened: each fault once, at its time and for as long as it lasted. */
export function replayOnce(faults: readonly PlayedFault[], run: RecordedRun): Scenario {
  const { warmUpMs } = planPhases(run.config.durationMs);
  const moved = faults.map((one) => shift(one, -Math.min(warmUpMs, faults[0]?.startMs ?? 0)));
  return toScenario(moved, run, findBackMs(moved) + findRestMs(run));
}

/**
 * A scenario that plays some faults of a run again and again on one cluster, without the time that the
 * others took.
 *
 * @param faultsMs for how long at least
 */
export function replayInRounds(
  faults: readonly PlayedFault[],
  run: RecordedRun,
  faultsMs: number,
): Scenario {
  if (faults.length === 0) {
    const calm = toScenario([], run, faultsMs);
    const { steps, everyMs } = run.scenario;
    return faultActions(run.scenario).length === 0 ? { ...calm, steps, everyMs } : calm;
  }
  const restMs = findRestMs(run);
  const close = closeGaps(trimToStops(faults, restMs), restMs);
  const everyMs = 1000 * Math.ceil((findBackMs(close) + restMs) / 1000);
  // A second damage could take more copies than the store can lose, and an upgrade happens once.
  const isOnce = faults.some(({ fault }) => getFaultType(fault).drawing.schedule === 'last');
  const rounds = isOnce ? 1 : Math.ceil(faultsMs / everyMs);
  const scenario = toScenario(close, run, rounds * everyMs - restMs);
  if (isOnce) return scenario;
  // On a slower machine, the next round would otherwise hit a store that has nothing new to lose.
  const recovery: Step = {
    waitUntil: 'a write succeeds',
    limitMs: MAX_RECOVERY_MS,
    waitMs: round(restMs / 2),
  };
  const steps = followsChains(faults)
    ? [replayChains(aimByRoles(faults, run), recovery)]
    : [...scenario.steps, { atMs: round(findBackMs(close)), ...recovery }];
  return { ...scenario, everyMs, steps };
}

function findRestMs({ config }: RecordedRun): number {
  return Math.max(MIN_REST_MS, REST_ELECTIONS * findTrueElectionMs(config));
}

/** When all nodes are back. */
function findBackMs(faults: readonly PlayedFault[]): number {
  return faults.reduce((last, { endMs, healingMs }) => Math.max(last, endMs + healingMs), 0);
}

/** A fault in the background, such as a slow link, keeps only its time around the stops. */
function trimToStops(faults: readonly PlayedFault[], restMs: number): readonly PlayedFault[] {
  const stops = faults.filter(({ fault }) => isStop(fault));
  const fromMs = Math.min(...stops.map(({ startMs }) => startMs)) - restMs;
  const toMs = findBackMs(stops);
  const trimmed = faults.map((one) => {
    const [startMs, endMs] = [Math.max(one.startMs, fromMs), Math.min(one.endMs, toMs)];
    return startMs < endMs ? { ...one, startMs, endMs } : one;
  });
  return trimmed.sort((a, b) => a.startMs - b.startMs);
}

/** The first fault begins at once, and no calm lasts longer than a rest. */
function closeGaps(faults: readonly PlayedFault[], restMs: number): readonly PlayedFault[] {
  let [savedMs, dueMs] = [0, 0];
  return faults.map((one) => {
    savedMs = Math.max(savedMs, one.startMs - dueMs);
    const moved = shift(one, -savedMs);
    dueMs = Math.max(dueMs, findBackMs([moved]) + restMs);
    return moved;
  });
}

function shift(one: PlayedFault, byMs: number): PlayedFault {
  return { ...one, startMs: one.startMs + byMs, endMs: one.endMs + byMs };
}

function toScenario(faults: readonly PlayedFault[], run: RecordedRun, faultsMs: number): Scenario {
  const { scenario, verdict } = run;
  const cast = aimByRoles(separate(faults), run);
  const steps = [
    ...listClientSteps(cast),
    ...cast.map((one, at) => toStep(one, `f${at + 1}`, run)),
  ];
  const durationMs = shortestDurationMs(
    Math.max(faultsMs, (faults.at(-1)?.startMs ?? 0) + GRAIN_MS),
  );
  return {
    name: verdict.failure?.name ?? scenario.name,
    run: { ...scenario.run, durationMs },
    steps: steps.sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0)),
    ...(verdict.failure?.kind === 'outage' && { majorities: scenario.majorities }),
    expect: [],
  };
}

/** A scenario refuses faults that need the same part of a node at once, so each ends before the next. */
function separate(faults: readonly PlayedFault[]): readonly PlayedFault[] {
  return faults.flatMap((one, at) => {
    const next = faults.find(
      (other, place) =>
        place > at && areRivals(one, other) && other.nodes.some((node) => one.nodes.includes(node)),
    );
    if (next === undefined) return one;
    return round(next.startMs) > round(one.startMs)
      ? { ...one, endMs: Math.min(one.endMs, next.startMs) }
      : [];
  });
}

function areRivals(a: PlayedFault, b: PlayedFault): boolean {
  const { takes } = getFaultType(a.fault);
  return takes !== null && takes === getFaultType(b.fault).takes;
}

function toStep(
  { fault, startMs, endMs, injectionMs }: PlayedFault,
  id: string,
  run: RecordedRun,
): Step {
  const atMs = round(startMs);
  const forMs = Math.max(GRAIN_MS, round(endMs - injectionMs) - atMs);
  if (fault.kind === 'ambush' && fault.point !== undefined) {
    const waitMs = forMs + round(findRestMs(run));
    return { atMs, action: { type: 'fault', id, fault, forMs: waitMs, until: 'reaction' } };
  }
  const endsByItself = fault.kind === 'replace-node' || fault.kind === 'upgrade-node';
  if (endsByItself || (fault.kind === 'own' && forMs <= 2 * GRAIN_MS))
    return { atMs, action: { type: 'fault', id, fault } };
  // A transfer is over when it has worked, and gives up after its length.
  return {
    atMs,
    action: {
      type: 'fault',
      id,
      fault,
      forMs: fault.kind === 'transfer' ? findRestMs(run) : forMs,
    },
  };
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
 * Another node may lead in the next run. So the leader is named by its role. Other nodes keep their names:
 * they may differ from each other, and which one `follower` means changes whenever one is down.
 */
function aimByRoles(
  faults: readonly PlayedFault[],
  { config }: RecordedRun,
): readonly PlayedFault[] {
  if (listReplicas(config.system, config.nodes).length < 2) return faults;
  let oldLeader: NodeId | null = null;
  return faults.map((one) => {
    const cast = recast(one, faults, (node) =>
      node === oldLeader ? 'old-leader' : node === one.leader ? 'leader' : null,
    );
    if (one.fault.kind === 'transfer') oldLeader = null;
    else if (one.leader !== null && one.nodes.includes(one.leader)) oldLeader = one.leader;
    return cast;
  });
}

/** A role may mean any node. So it is left out where two faults must not hit the same one. */
function recast(
  one: PlayedFault,
  all: readonly PlayedFault[],
  findRole: (node: NodeId) => Target | null,
): PlayedFault {
  // Each node moves once, whoever leads.
  if (one.fault.kind === 'upgrade-node') return one;
  const { takes } = getFaultType(one.fault);
  const isMeanwhile = ({ startMs, endMs }: PlayedFault) =>
    startMs <= one.endMs && one.startMs <= endMs;
  const rivals = all.filter(
    (other) => areRivals(one, other) && (takes === 'clock' || isMeanwhile(other)),
  );
  const fields = Object.entries(one.fault).map(([field, value]) => {
    const node = TARGET_FIELDS.some((name) => name === field) ? Object(value).node : undefined;
    const role = node === undefined ? null : findRole(node);
    const isSafe = rivals.length <= 1 || (takes !== 'clock' && role !== 'old-leader');
    return [field, (isSafe && role) || value];
  });
  return { ...one, fault: Object.fromEntries(fields) as Body };
}

function round(ms: number): number {
  return GRAIN_MS * Math.round(ms / GRAIN_MS);
}
