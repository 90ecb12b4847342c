/** Says which faults of a run are worth a try, and in which order. Only the tries decide. */
import { NS_PER_MS } from '../../../base/time.ts';
import { isStop } from '../../../nemesis/faults/list.ts';
import type { FailureSite } from '../../records/results.ts';
import { dropPoint, type PlayedFault } from './played.ts';
import { followsChains } from './replay-chains.ts';

/** Some faults of a run, in the order in which they began. */
export type Suspects = readonly PlayedFault[];

/** A scenario with so few faults is easy to read. */
const FEW = 3;

/**
 * What may reproduce a failure: its chain as a whole, then ever more chains around it, and at last no fault.
 * A loss may show long after its cause, so up to three chains may be its own. The list may have duplicates.
 *
 * @param played the faults before that failure
 */
export function listSuspects(
  played: Suspects,
  { nodes, sinceNs }: FailureSite,
): readonly Suspects[] {
  const chains = listChains(played);
  const stopsGuilty = (chain: Suspects) =>
    chain.some(
      (one) =>
        isStop(one.fault) && (nodes.length === 0 || one.nodes.some((node) => nodes.includes(node))),
    );
  const isLate = (chain: Suspects) =>
    chain.some(({ fault, endMs }) => isStop(fault) && endMs >= sinceNs / NS_PER_MS);
  const guilty = chains.filter(stopsGuilty);
  // The first stop since all was well had the best chance. But the node that has answered may only have passed the request on.
  const own = [guilty.find(isLate), guilty.at(-1), chains.at(-1)].filter(
    (one) => one !== undefined,
  );
  const windows = [];
  for (let size = 2; size < chains.length; size *= 2) {
    for (const some of [chains.slice(-size), chains.filter(isLate).slice(0, size)]) {
      const kept = new Set(some.flat());
      if (kept.size > 0) windows.push(played.filter((one) => kept.has(one)));
    }
  }
  return [...own, ...windows, played, []];
}

/** In a run with neither chains nor rounds, each stop stands for a chain, with the faults that overlap it. */
function listChains(played: Suspects): readonly Suspects[] {
  return played.flatMap((one) => {
    if (one.group === undefined) return isStop(one.fault) ? [listOverlapping(one, played)] : [];
    const chain = played.filter(({ group }) => group === one.group);
    return chain[0] === one ? [chain] : [];
  });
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
    faults.map((one) => ({ ...one, origin: undefined })),
    faults.map(dropPoint),
    faults.map(dropTear),
  ].filter((some) => weigh(some) < weigh(faults));
}

/** How much a reader has to understand: a crash point counts as half a fault, and so do a tear and the waits of a chain. */
export function weigh(faults: Suspects): number {
  return (
    faults.length +
    (faults.filter(hasPoint).length +
      faults.filter(hasTear).length +
      Number(followsChains(faults))) /
      2
  );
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
