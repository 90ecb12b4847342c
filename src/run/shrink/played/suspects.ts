/** Says which faults of a run are worth a try, and in which order. Only the tries decide. */
import { NS_PER_MS } from '../../../base/time.ts';
import { isStop } from '../../../nemesis/faults/list.ts';
import type { FailureSite } from '../../records/results.ts';
import { dropPoint, type PlayedFault } from './played.ts';

/** Some faults of a run, in the order in which they began. */
export type Suspects = readonly PlayedFault[];

/** A scenario with so few faults is easy to read. */
const FEW = 3;

/**
 * The likely causes of a failure first: the guilty node's last stops with their sequences, then the faults from the lost write
 * on, then ever longer windows up to all of them. The list may have duplicates.
 *
 * @param played the faults before that failure
 */
export function listSuspects(
  played: Suspects,
  { nodes, witness, sinceNs }: FailureSite,
): readonly Suspects[] {
  const isLate = ({ endMs }: PlayedFault) => endMs >= sinceNs / NS_PER_MS;
  const own = listAt(nodes, played);
  const listStops = (among: Suspects) => among.filter(({ fault }) => isStop(fault));
  // Of several stops since the write, the first one had the best chance to lose it.
  const listLastStops = (among: Suspects) =>
    [listStops(among).find(isLate), listStops(among).at(-1)].flatMap((stop) =>
      stop ? [listOverlapping(stop, among)] : [],
    );
  const last = listLastStops(own);
  const earlier = listStops(own)
    .slice(-FEW)
    .map((stop) => listOverlapping(stop, own));
  // A strike in the middle of a request, at a rare point, may do damage that shows much later.
  const [rarest = [], ...interrupted] = played
    .filter(({ interruption }) => interruption)
    .reverse()
    .sort((a, b) => (a.interruption?.calls ?? 0) - (b.interruption?.calls ?? 0))
    .slice(0, FEW)
    .map((one) =>
      listOverlapping(one, listAt(one.nodes, played)).filter(
        (other) => other === one || hasPoint(other),
      ),
    );
  const likely = [
    ...last,
    rarest,
    ...listLastStops(witness === undefined ? [] : listAt([witness], played)).slice(0, 1),
    ...interrupted,
    ...last.map(listStops),
    // The node that has answered may only have passed the request on.
    ...listLastStops(played).slice(0, 1),
    ...earlier.reverse(),
  ];
  const windows = [];
  for (let size = FEW; size < 2 * played.length; size *= 2) {
    windows.push(played.filter(isLate).slice(0, size), own.slice(-size), played.slice(-size));
  }
  const sequences = [listStops(own).at(-1), listStops(own).find(isLate)].map((stop) =>
    played.filter(({ sequence }) => sequence !== undefined && sequence === stop?.sequence),
  );
  const all = [
    // If no node is to blame, as in an outage, the faults around the last success come first.
    nodes.length === 0 && witness === undefined
      ? listStops(played).filter(isLate).slice(0, FEW)
      : [],
    ...sequences,
    ...likely.map((some) => keepLikeliest(some, FEW)),
    ...last,
    ...windows,
  ];
  return [...all.filter(({ length }) => length > 0), played, []];
}

/** @param nodes none stands for all */
function listAt(nodes: readonly number[], faults: Suspects): Suspects {
  return faults.filter(
    (one) => nodes.length === 0 || one.nodes.some((node) => nodes.includes(node)),
  );
}

function listOverlapping({ startMs, endMs }: PlayedFault, faults: Suspects): Suspects {
  return faults.filter((one) => one.startMs <= endMs && startMs <= one.endMs);
}

/** Simpler forms of faults that have failed, the most promising first. */
export function listSimpler(faults: Suspects): readonly Suspects[] {
  const unlikely = rank(faults).toReversed();
  const simpler = [keepLikeliest(faults, FEW), faults.filter(({ fault }) => isStop(fault))];
  for (let size = Math.floor(faults.length / 2); size > 1; size = Math.floor(size / 2)) {
    for (let from = 0; from < faults.length; from += size)
      simpler.push(faults.toSpliced(from, size));
  }
  return [
    ...simpler,
    ...unlikely.map((dropped) => faults.filter((one) => one !== dropped)),
    faults.map(dropPoint),
    faults.map(dropTear),
  ].filter((some) => weigh(some) < weigh(faults));
}

/** How much a reader has to understand: a crash point counts as half a fault, and so does a tear. */
export function weigh(faults: Suspects): number {
  return faults.length + (faults.filter(hasPoint).length + faults.filter(hasTear).length) / 2;
}

function hasTear({ fault }: PlayedFault): boolean {
  return 'torn' in fault && fault.torn === true;
}

function dropTear(one: PlayedFault): PlayedFault {
  if (!('torn' in one.fault)) return one;
  const { torn: _, ...fault } = one.fault;
  return { ...one, fault };
}

function hasPoint(one: PlayedFault): boolean {
  return dropPoint(one) !== one;
}

function keepLikeliest(faults: Suspects, count: number): Suspects {
  const kept = rank(faults).slice(0, count);
  return faults.filter((one) => kept.includes(one));
}

/** Stops first. The longer a fault lasts, the more likely it was there by chance. */
function rank(faults: Suspects): Suspects {
  const measureMs = ({ startMs, endMs }: PlayedFault) => endMs - startMs;
  return faults.toSorted(
    (a, b) => Number(isStop(b.fault)) - Number(isStop(a.fault)) || measureMs(a) - measureMs(b),
  );
}
