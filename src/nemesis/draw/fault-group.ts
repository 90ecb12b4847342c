import type { Random } from '../../base/random.ts';
import { listReplicas } from '../../base/roles.ts';
import type { NodeId } from '../../contract/system.ts';
import type { Aim, DrawContext, DrawRules } from '../faults/fault-type.ts';
import { type Fault, type FaultBody, type FaultKind, getFaultType } from '../faults/list.ts';
import { sortKinds } from '../kinds.ts';
import { averageMs, layOut, leastMs, type Slot, type Span, type Timing } from './timing.ts';

/** An entry of a schedule: one fault, or several that belong together. */
export interface FaultGroup extends Span {
  readonly parts: readonly [GroupPart, ...GroupPart[]];
  /** Whether its parts depend on each other's times, so that none may wait for a moment. */
  readonly keepsTimes?: boolean;
}

/** One fault of a group, and its share of the group's time. */
export interface GroupPart {
  readonly body: FaultBody;
  /** When it begins and ends, as shares of the group's time. Default: it lasts all of the time. */
  readonly from?: number;
  readonly to?: number;
}

/** Draws faults of one kind for one schedule. */
export interface FaultSource {
  readonly kind: FaultKind;
  draw(random: Random, aim: Aim): FaultGroup;
}

/** The requested kinds that belong to a schedule. */
export function kindsIn(
  schedule: DrawRules<Fault>['schedule'],
  kinds: readonly FaultKind[],
): readonly FaultKind[] {
  return sortKinds(kinds).filter((kind) => getFaultType({ kind }).drawing.schedule === schedule);
}

/** The nodes for which faults of a kind are drawn. */
export function listDrawnNodes(
  kind: FaultKind,
  { nodes, system }: Pick<DrawContext, 'nodes' | 'system'>,
): readonly NodeId[] {
  return getFaultType({ kind }).drawing.needsReplicas ? listReplicas(system ?? {}, nodes) : nodes;
}

/**
 * Creates the `FaultSource` for one kind.
 *
 * @param chooseSpan how long a fault lasts if its kind does not define that
 */
export function faultSourceFor(
  kind: FaultKind,
  random: Random,
  context: DrawContext,
  timing: Timing,
  chooseSpan: (body: FaultBody, aim: Aim, random: Random) => Span,
): FaultSource {
  const { drawing } = getFaultType({ kind });
  const draw = drawing.begin(random, { ...context, kind, nodes: listDrawnNodes(kind, context) });
  return {
    kind,
    draw: (each, aim) => {
      const body = draw(each, aim);
      return { parts: [{ body }], ...(drawing.span?.(timing, aim) ?? chooseSpan(body, aim, each)) };
    },
  };
}

/** The time for a schedule. */
export interface Phase {
  readonly faultPhaseMs: number;
  readonly timing: Timing;
}

/** Adds groups until one more of average length would not fit. */
export function fill(
  groups: FaultGroup[],
  { faultPhaseMs, timing }: Phase,
  draw: () => FaultGroup,
): void {
  let average = averageMs(groups, timing);
  let least = leastMs(groups, timing);
  for (;;) {
    const group = draw();
    average += averageMs([group], timing) - timing.leadInMs;
    least += leastMs([group], timing) - timing.leadInMs;
    if (Math.max(average, least) > faultPhaseMs) return;
    groups.push(group);
  }
}

/** Places the groups one after the other at random times. */
export function placeGroups(
  random: Random,
  groups: readonly FaultGroup[],
  { faultPhaseMs, timing }: Phase,
): readonly Slot<FaultGroup>[] {
  return layOut(groups, faultPhaseMs, timing, (mostMs) => random.int(mostMs + 1));
}
