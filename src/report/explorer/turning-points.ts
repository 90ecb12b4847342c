/**
 * Chooses the faults, exits and new leaders that matter for a failure. The diagnosis lists them,
 * and the picture draws them.
 */
import { isRead } from '../data/is-read.ts';
import type { Band, NumberedRow } from '../data/page-data.ts';
import type { Scene } from './scene.ts';

/** More would bury the steps. The others that are in force share one line. */
const MAX_NAMED_FAULTS = 3;
const MAX_LEADERS = 2;
/** A fault this soon after the last successful write may have begun an outage. */
const ONSET_NS = 1e9;

/** When and where a failure happened. */
interface Site {
  /** When its first step began. */
  readonly sinceNs: number;
  /** The wrong step, or the beginning of an outage. */
  readonly fromNs: number;
  readonly toNs: number;
  /** Null if the records name none. */
  readonly node: number | null;
  /** Those of all steps. */
  readonly nodes: readonly number[];
}

/** Faults are positions in `bands`. */
export interface TurningPoints {
  /** The fault that matters most among those that were in force at the failure. */
  readonly during: number | undefined;
  /** The same among those that had ended by then. */
  readonly after: number | undefined;
  /** Whether little speaks for the first of these, more than for any other fault in force. */
  readonly isVague: boolean;
  /** These two, and perhaps one more. */
  readonly named: readonly number[];
  /** All that were in force during the last step. */
  readonly inForce: readonly number[];
  /** A position in `processes`. */
  readonly exit: number | undefined;
  readonly leaders: readonly { readonly node: number; readonly atNs: number }[];
  /** When the last step began and ended. */
  readonly lastStepNs: readonly [fromNs: number, toNs: number];
}

/** Null if the scene has no failure. */
export function findTurningPoints(scene: Scene): TurningPoints | null {
  const { focus, bands } = scene.data;
  if (focus === null) return null;
  const last = focus.steps.at(-1);
  const endNs = focus.momentsNs.at(-1) ?? scene.data.endNs;
  const lastStepNs = last === undefined ? ([endNs, endNs] as const) : scene.getStepTimes(last);
  const site = locate(scene, lastStepNs);
  // A node often acts in the instant in which its pause or crash ends.
  const inForce = bands.flatMap((band, at) =>
    overlaps(band, ...lastStepNs) && band.endNs > lastStepNs[0] ? at : [],
  );
  return {
    ...chooseFaults(scene, site),
    inForce,
    exit: findExit(scene, site),
    leaders: listNewLeaders(scene, site),
    lastStepNs,
  };
}

/** The moments that the picture must have room for. */
export function listTurningMoments({ data }: Scene, points: TurningPoints | null): number[] {
  if (points === null) return [];
  const faults = points.named.map((at) => data.bands[at] as Band);
  return [
    ...faults.flatMap(({ startNs, endNs }) => [startNs, endNs]),
    ...points.leaders.map(({ atNs }) => atNs),
  ].filter((atNs) => atNs <= points.lastStepNs[1]);
}

function overlaps({ startNs, endNs }: Band, fromNs: number, toNs: number): boolean {
  return startNs <= toNs && fromNs <= endNs;
}

function locate(scene: Scene, [fromNs, toNs]: readonly [number, number]): Site {
  const { steps = [], outageNs, isCycle, failedNodes } = scene.data.focus ?? {};
  const all = steps.map((step) => scene.findStepNode(step));
  const nodes = all.filter((node) => node !== null);
  if (outageNs !== undefined) {
    const [sinceNs] = outageNs;
    return { sinceNs, fromNs: sinceNs, toNs: sinceNs + ONSET_NS, node: null, nodes: [] };
  }
  const node = isCycle ? null : (all.at(-1) ?? null);
  const firstNs = Math.min(fromNs, ...steps.map((step) => scene.getStepTimes(step)[0]));
  // A start that fails has to do with the stop before it.
  const stop =
    node === null || !failedNodes
      ? undefined
      : scene.listDowns(node).findLast((down) => down.fromNs < firstNs);
  return { sinceNs: stop?.fromNs ?? firstNs, fromNs, toNs, node, nodes };
}

/** A fault, and what speaks for it. */
interface Suspect {
  readonly at: number;
  readonly band: Band;
  /** Shrinking has kept its kind, or the cause cites it. */
  readonly isShown: boolean;
  /**
   * 3 if it had cut a node off that took the write of a step, and 2 if it hit a node that went
   * wrong. 1 if it hit the node of another step, or if nobody knows. Else 0.
   */
  readonly closeness: number;
  /** Whether it has ended a process. It may then explain a loss long afterwards. */
  readonly isLasting: boolean;
  /** The same, or whether it has cut its nodes off. */
  readonly isSevere: boolean;
}

function listSuspects(scene: Scene, site: Site): readonly Suspect[] {
  const { bands, focus, records } = scene.data;
  const struck = new Set(
    bands.flatMap(({ kind, id, point }) => (point && kind !== 'ambush' ? id : [])),
  );
  const writes = (focus?.steps ?? []).filter(
    (step) => 'operation' in step && !step.isWrong && !isRead(scene.getFunction(step.operation)),
  );
  const hasExit = ({ failsDisks, nodes, startNs, endNs }: Band) =>
    failsDisks === true &&
    records.processes.some(
      ({ event, node, atNs }) =>
        event === 'exit' &&
        nodes.includes(node) &&
        startNs <= atNs &&
        atNs <= Math.min(endNs, site.toNs),
    );
  const measure = (band: Band) => {
    const { nodes, withoutMajority, inForceNs } = band;
    const isAlone = (step: NumberedRow) => {
      const [fromNs, toNs] = scene.getStepTimes(step);
      const isOpen = 'operation' in step && scene.getOutcome(step.operation) === 'info';
      const isCovered =
        inForceNs !== null &&
        inForceNs[0] <= (isOpen ? toNs : fromNs) &&
        (isOpen ? fromNs : toNs) <= inForceNs[1];
      return isCovered && withoutMajority.some((id) => id === scene.findStepNode(step));
    };
    const hit = withoutMajority.length > 0 ? withoutMajority : nodes;
    if (band.leavesNodes === 'hidden' && writes.some(isAlone)) return 3;
    if (hit.some((id) => id === site.node)) return 2;
    const isOfStep = hit.some((id) => site.nodes.includes(id));
    if (isOfStep && site.node === null) return 2;
    return Number(isOfStep || site.nodes.length === 0 || nodes.length === 0);
  };
  return bands.flatMap((band, at): Suspect[] => {
    const { kind, id, startNs, hadEffect, aftermath, leavesNodes } = band;
    const isAmbush = kind === 'ambush';
    if (startNs > site.toNs || (isAmbush && struck.has(id))) return [];
    const closeness = measure(band);
    // A node that is cut off and goes on taking writes may be why no effect was seen.
    if (hadEffect === false && closeness < 3) return [];
    const isLasting =
      isAmbush || (aftermath !== undefined && leavesNodes !== 'hidden') || hasExit(band);
    const isCited = focus?.citedFaults?.includes(id) === true;
    const isShown = isCited || focus?.keptKinds?.includes(kind) === true;
    const isSevere = isLasting || leavesNodes !== undefined;
    return [{ at, band, isShown, closeness, isLasting, isSevere }];
  });
}

/** The suspects from the time of the steps, the likeliest first. */
function rankSuspects(scene: Scene, site: Site): readonly Suspect[] {
  const weigh = ({ isShown, closeness, isSevere, isLasting, band }: Suspect) =>
    8 * Number(isShown && closeness > 0) +
    2 * (closeness + Number(isSevere)) +
    Number(isLasting && band.endNs <= site.fromNs);
  const findLastNs = ({ band }: Suspect) => Math.min(band.endNs, site.toNs);
  const all = listSuspects(scene, site);
  const inside = all
    .filter(({ band }) => band.endNs >= site.sinceNs)
    .sort(
      (a, b) =>
        weigh(b) - weigh(a) || findLastNs(b) - findLastNs(a) || b.band.startNs - a.band.startNs,
    );
  const isLikely = (suspect: Suspect) =>
    suspect.isShown || (suspect.isSevere && suspect.closeness > 0);
  if (inside.some(isLikely)) return inside;
  // A node may end long after a restart has left it with bad data.
  const isQuiet = inside.length === 0 && scene.data.focus?.steps.every((step) => 'note' in step);
  const isEarlier = (suspect: Suspect) =>
    suspect.isShown || (isQuiet && suspect.isLasting && suspect.closeness > 1);
  const earlier = all.filter(isEarlier).sort((a, b) => b.band.endNs - a.band.endNs);
  return [...earlier.slice(0, 1), ...inside];
}

function chooseFaults(
  scene: Scene,
  site: Site,
): Pick<TurningPoints, 'during' | 'after' | 'named' | 'isVague'> {
  const { keptKinds, outageNs } = scene.data.focus ?? {};
  const ranked = rankSuspects(scene, site);
  // Once shrinking has told which kinds matter, a title names no other.
  const isKnown =
    keptKinds?.length === 0 || (keptKinds !== undefined && ranked.some(({ isShown }) => isShown));
  const [best, ...others] = ranked.filter((suspect) =>
    isKnown ? suspect.isShown : suspect.closeness > 0 || suspect.isSevere,
  );
  const isDuring = ({ band }: Suspect) => outageNs === undefined && band.endNs > site.fromNs;
  const second = others.find(
    (other) =>
      best !== undefined &&
      isDuring(other) !== isDuring(best) &&
      other.band.kind !== best.band.kind &&
      other.closeness > 1 &&
      (other.isShown || (isDuring(other) ? other.isSevere : other.isLasting)),
  );
  const titled = [best, second].filter((suspect) => suspect !== undefined);
  const isNamed = (suspect: Suspect) =>
    suspect.isShown || (suspect.isSevere && suspect.closeness > Number(site.nodes.length > 0));
  // The same fault on the same nodes again says nothing new, unless it lasts until the failure.
  const describe = (suspect: Suspect) =>
    `${suspect.band.kind} ${suspect.band.nodes} ${suspect.band.withoutMajority} ${isDuring(suspect)}`;
  const named = [...titled, ...ranked.filter(isNamed)].filter(
    (suspect, at, all) => at === all.findIndex((other) => describe(other) === describe(suspect)),
  );
  return {
    during: titled.find(isDuring)?.at,
    after: titled.find((suspect) => !isDuring(suspect))?.at,
    named: named.slice(0, MAX_NAMED_FAULTS).map(({ at }) => at),
    isVague: best !== undefined && !best.isShown && !best.isSevere,
  };
}

/** The last time that a node of the steps has ended by itself before the last step. */
function findExit({ data }: Scene, { sinceNs, fromNs, node, nodes }: Site): number | undefined {
  const at = data.records.processes.findLastIndex(
    (process) =>
      process.event === 'exit' &&
      (node === null ? nodes.includes(process.node) : process.node === node) &&
      sinceNs <= process.atNs &&
      process.atNs < fromNs,
  );
  return at < 0 ? undefined : at;
}

/** Those who took over on the way to the failure and have a part in it, or lead at its end. */
function listNewLeaders(scene: Scene, site: Site): TurningPoints['leaders'] {
  const { focus, bands } = scene.data;
  if (focus?.outageNs !== undefined || focus?.steps.some((step) => 'note' in step)) return [];
  const reigns = scene.nodes
    .flatMap((node) => scene.listRoles(node).map((span) => ({ ...span, node })))
    .filter(({ role, fromNs }) => role === 'leader' && fromNs <= site.toNs)
    .sort((a, b) => a.fromNs - b.fromNs);
  // An old leader may have been replaced before the first step.
  const cutNs = bands
    .filter((band) => overlaps(band, site.fromNs, site.toNs) && band.leavesNodes === 'hidden')
    .filter(({ nodes }) => nodes.some((node) => node === site.node))
    .map(({ startNs }) => startNs);
  const sinceNs = Math.min(site.sinceNs, ...cutNs);
  const changes = reigns.filter(
    (reign, at) => at > 0 && reign.fromNs >= sinceNs && reign.node !== reigns[at - 1]?.node,
  );
  const isInvolved = (reign: (typeof reigns)[number]) =>
    focus?.steps.some((step) => {
      const [fromNs, toNs] = scene.getStepTimes(step);
      return (
        scene.findStepNode(step) === reign.node && reign.fromNs <= toNs && fromNs <= reign.toNs
      );
    });
  return changes
    .filter((change) => change === changes.at(-1) || isInvolved(change))
    .slice(-MAX_LEADERS)
    .map(({ node, fromNs: atNs }) => ({ node, atNs }));
}
