/** The classics that come with splitbrain, and which of them a store can play. */
import { isDeepStrictEqual } from 'node:util';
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

/**
 * A tour begins with these, because they are short, have found bugs, and are rare among random
 * chains. The most common bugs come first.
 */
export const OPENERS: readonly string[] = [
  'deposed-read',
  'mute-leader',
  'slow-clock',
  'clock-set-back',
  'pass-it-on',
  'dead-writes',
  'longer-log',
  'old-answers',
  'rivals',
  'failed-sync',
];

let library: readonly Scenario[] | undefined;

/** All built-in classics, ordered by name. */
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

/** All classics in the order of a tour: the openers first, and those with most writes last. */
export function listTour(): readonly Scenario[] {
  const rank = ({ name }: Scenario) =>
    OPENERS.includes(name) ? OPENERS.indexOf(name) : OPENERS.length;
  const countWrites = ({ steps }: Scenario) =>
    withRepeated(steps).reduce(
      (sum, { waitUntil = '' }) => sum + (Number.parseInt(waitUntil, 10) || 0),
      0,
    );
  return listClassics().toSorted((a, b) => rank(a) - rank(b) || countWrites(a) - countWrites(b));
}

export function hasFaults(file: Scenario): boolean {
  return faultActions(file).length > 0;
}

/** Why a run cannot play a classic, as a phrase that begins with `needs`. Null if it can. */
export function findObstacle(file: Scenario, chainOptions: ChainOptions): string | null {
  const { system, plan, replicas } = chainOptions;
  const actions = faultActions(file);
  if (actions.length === 0) return null;
  if (replicas.length < MIN_REPLICAS) return `needs ${MIN_REPLICAS} replicas`;
  if (actions.some(({ fault }) => fault.kind === 'skew' && fault.rate === 1))
    return `needs a 'maxClockDrift' of at least ${MIN_MEASURABLE_PERCENT}%`;
  const lacking = actions.find((action) => listKinds(action, chainOptions).length === 0)?.fault;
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
