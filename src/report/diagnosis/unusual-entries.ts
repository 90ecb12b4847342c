/**
 * Lists what was unusual in the logs of all nodes, between the last good and the first bad moment.
 */
import type { EvidenceLine } from '../../run/findings/diagnosis.ts';
import { findLastGoodNs, rankEntries } from '../data/unusual.ts';
import { formatEventId } from '../explorer/events.ts';
import type { Scene } from '../explorer/scene.ts';
import { findTurningPoints } from '../explorer/turning-points.ts';
import { shorten } from '../format.ts';
import type { OutputLine } from '../records/node-records.ts';

const MAX_LENGTH = 130;
/** What a node logged this long before a fault may be what the fault has interrupted. */
const BEFORE_FAULT_NS = 2e9;

type Entry = OutputLine & { readonly at: number };

/** The most telling of these entries, in the order of time. A quiet time reaches further back. */
export function listUnusualEntries(scene: Scene, room: number): readonly EvidenceLine[] {
  const { before, goodNs, guilty } = findEntries(scene);
  // A node may go wrong long before anybody notices.
  const fromNs = Math.min(goodNs, (before.at(-room) ?? before[0])?.atNs ?? goodNs);
  return toLines(scene, rank(scene, before, fromNs, guilty).slice(0, room));
}

/**
 * The same from around the fault of the title on, with the last things that the guilty node did
 * before that fault.
 */
export function listEntriesAtFault(scene: Scene, room: number): readonly EvidenceLine[] {
  const { before, goodNs, guilty } = findEntries(scene);
  const { after, during } = findTurningPoints(scene) ?? {};
  const fault = after ?? during;
  const faultNs = fault === undefined ? undefined : scene.data.bands[fault]?.startNs;
  const fromNs = faultNs === undefined ? goodNs : faultNs - BEFORE_FAULT_NS;
  const own = before.filter(({ node, atNs }) => node === guilty && fromNs <= atNs);
  const earlier = own.filter(({ atNs }) => atNs <= (faultNs ?? -Infinity));
  // The other nodes mostly complain that they miss the guilty one.
  const ranked = new Set([
    ...rank(scene, earlier, fromNs, guilty).slice(0, 1),
    ...earlier.slice(-1),
    ...rank(scene, own, fromNs, guilty),
    ...rank(scene, before, fromNs, guilty),
  ]);
  return toLines(scene, [...ranked].slice(0, room));
}

function findEntries(scene: Scene) {
  const { focus, bands, records } = scene.data;
  const times = [
    ...(focus?.steps ?? []).flatMap((step) => scene.getStepTimes(step)),
    ...(focus?.outageNs ?? focus?.momentsNs ?? []),
  ];
  const wrong = focus?.steps.findLast(({ isWrong }) => isWrong);
  const guilty = wrong === undefined ? null : scene.findStepNode(wrong);
  const toNs = Math.max(...times);
  const before = records.output.flatMap((line, at): Entry[] =>
    line.isUnusual && line.atNs <= toNs && /\p{L}/u.test(line.text) ? [{ ...line, at }] : [],
  );
  return { before, guilty, goodNs: findLastGoodNs(bands, guilty, Math.min(...times)) };
}

function rank(
  { data }: Scene,
  entries: readonly Entry[],
  fromNs: number,
  guilty: number | null,
): readonly Entry[] {
  const eventsNs = [
    ...data.bands.flatMap(({ startNs, endNs, inForceNs }) => [startNs, inForceNs?.[1] ?? endNs]),
    ...data.records.processes.map(({ atNs }) => atNs),
  ];
  return rankEntries(
    entries.filter(({ atNs }) => atNs >= fromNs),
    eventsNs,
    guilty,
  );
}

function toLines(scene: Scene, entries: readonly Entry[]): readonly EvidenceLine[] {
  return entries
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, atNs, node, others = [], text }) => ({
      label: scene.formatTime(atNs),
      text: `${[node, ...others].map((id) => scene.nameNode(id)).join(', ')} ${shorten(text, MAX_LENGTH)}`,
      event: formatEventId({ kind: 'output', at }),
    }));
}
