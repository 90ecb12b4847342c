/** The classics that come with splitbrain, and which of them a store can play. */
import { isDeepStrictEqual } from 'node:util';
import type { Random } from '../../base/random.ts';
import { isVolatile } from '../../base/roles.ts';
import type { ChainOptions } from '../chains/chain-options.ts';
import {
  findMaxDriftPercent,
  MIN_MEASURABLE_PERCENT,
  toDriftPercent,
  toRate,
} from '../faults/drift.ts';
import type { SystemTraits } from '../faults/fault-type.ts';
import { type FaultBody, type FaultKind, getKind, isKill } from '../faults/list.ts';
import { whyUnsupported } from '../needs.ts';
import { classicNames, scenarioPath } from '../scenario/named-scenarios.ts';
import { readScenario } from '../scenario/read-scenario.ts';
import {
  type FaultAction,
  faultActions,
  type Scenario,
  type Step,
  withRepeated,
} from '../scenario/scenario.ts';
import { isAimedAtLeader } from '../targets/fault-aim.ts';

/** With fewer, no majority is left when one is away. */
const MIN_REPLICAS = 3;

const FEW_WRITES = 100;
/** It fits any store, and random chains hardly form it. */
const FIRST = 'pass-it-on';

/** Random chains hardly form these either, but they need a store with elections. */
export const ABOUT_ELECTIONS: readonly string[] = [
  'slow-clock',
  'clock-set-back',
  'longer-log',
  'rivals',
];

let library: readonly Scenario[] | undefined;

/** All of them, by their names. */
export function listClassics(): readonly Scenario[] {
  library ??= classicNames().map((name) => readScenario(scenarioPath(name)).scenario);
  return library;
}

/**
 * In a classic of the library, a clock drifts as far as the store tolerates. A user's own classic
 * keeps its rates.
 */
export function fitDrift(file: Scenario, system: SystemTraits): Scenario {
  const isSame = ({ name, steps }: Scenario) =>
    name === file.name && isDeepStrictEqual(steps, file.steps);
  const fit = (step: Step): Step => {
    const { action } = step;
    if (action?.type !== 'fault' || action.fault.kind !== 'skew' || !action.fault.rate) return step;
    const rate = toRate(Math.sign(action.fault.rate - 1) * findMaxDriftPercent(system));
    return { ...step, action: { ...action, fault: { ...action.fault, rate } } };
  };
  return listClassics().some(isSame) ? { ...file, steps: file.steps.map(fit) } : file;
}

/**
 * Those that fit between the other chains of a lone run, in the order in which it plays them. Long
 * absences would take most of its time.
 */
export function listShortClassics(can: ChainOptions, random: Random): readonly Scenario[] {
  const isShort = ({ steps }: Scenario) =>
    withRepeated(steps).every(
      ({ waitUntil = '' }) => !(Number.parseInt(waitUntil, 10) > FEW_WRITES),
    );
  const files = listClassics()
    .map((file) => fitDrift(file, can.system))
    .filter((file) => faultActions(file).length > 0 && isShort(file) && !findObstacle(file, can));
  return random
    .fork('classics')
    .shuffle(files)
    .sort((a, b) => Number(b.name === FIRST) - Number(a.name === FIRST));
}

/** Why a run cannot play a classic, as a phrase that begins with `needs`. Null if it can. */
export function findObstacle(file: Scenario, can: ChainOptions): string | null {
  const { system, plan, replicas } = can;
  const actions = faultActions(file);
  if (actions.length === 0) return null;
  if (replicas.length < MIN_REPLICAS) return `needs ${MIN_REPLICAS} replicas`;
  if (actions.some(({ fault }) => fault.kind === 'skew' && fault.rate === 1))
    return `needs a 'maxClockDrift' of at least ${MIN_MEASURABLE_PERCENT}%`;
  const lacking = actions.find((action) => listKinds(action, can).length === 0)?.fault;
  if (lacking === undefined)
    return system.evidence.has('leader') || canGuessLeader(file)
      ? null
      : "needs 'leads' in the client";
  if (isKill(lacking) && isVolatile(system, plan.nodes)) return 'needs nodes with a disk';
  const way =
    lacking.kind === 'skew' && (lacking.rate ? ', with clock drift' : ', with clock jumps');
  return `needs the fault ${getKind(lacking)}${way || ''}`;
}

/** Any node can play the first leader, but nobody can guess which one will succeed it. */
function canGuessLeader({ steps }: Scenario): boolean {
  const all = withRepeated(steps);
  const elected = all.findIndex(({ waitUntil }) => waitUntil === 'another node leads');
  const later = elected === -1 ? [] : faultActions({ steps: all.slice(elected) });
  return !later.some(({ fault }) => isAimedAtLeader(fault));
}

/** The kinds that a run may use for a step: that of its fault, and its substitutes. */
export function listKinds(
  { fault, substitutes = [] }: Pick<FaultAction, 'fault' | 'substitutes'>,
  { system, plan }: ChainOptions,
): readonly FaultKind[] {
  const knowsLeader = { ...system, evidence: new Set([...system.evidence, 'leader' as const]) };
  return [fault, ...substitutes.map((kind) => substitute(fault, kind))]
    .filter(
      (body) =>
        plan.faults.some((strongest) => covers(strongest, body)) &&
        whyUnsupported(body, knowsLeader) === null &&
        !(isKill(body) && isVolatile(system, plan.nodes)),
    )
    .map(getKind);
}

/** A fault of another kind on the same target. */
export function substitute(fault: FaultBody, kind: FaultKind): FaultBody {
  if (kind === getKind(fault)) return fault;
  return { kind, target: 'target' in fault ? fault.target : undefined } as FaultBody;
}

/** A run skews its clocks in only one way, and has told its store how far they drift at most. */
function covers(strongest: FaultBody, fault: FaultBody): boolean {
  if (strongest.kind !== 'skew' || fault.kind !== 'skew')
    return getKind(strongest) === getKind(fault);
  if (strongest.rate === undefined || fault.rate === undefined)
    return strongest.rate === fault.rate;
  return toDriftPercent(fault.rate) <= toDriftPercent(strongest.rate);
}
