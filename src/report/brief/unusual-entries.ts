/** Lists what was unusual in the logs of all nodes, between the last good and the first bad moment. */
import { findLastGoodNs, rankEntries } from '../data/unusual.ts';
import { formatEventId } from '../explorer/events.ts';
import type { Scene } from '../explorer/scene.ts';
import { count } from '../format.ts';
import { h } from '../html.ts';
import type { Block } from './brief.ts';

/** About so much of an entry fits on a row. It gets at most two rows. */
const ROW_LENGTH = 65;

/**
 * The block with the most telling of these entries. Nothing if no entry was unusual before the failure.
 *
 * @param room how many long entries fit
 * @param run names the run in links
 */
export function listUnusualEntries(scene: Scene, room: number, run?: string): readonly Block[] {
  const { focus, bands, records } = scene.data;
  const times = [
    ...(focus?.steps ?? []).flatMap((step) => scene.getStepTimes(step)),
    ...(focus?.outageNs ?? focus?.momentsNs ?? []),
  ];
  const wrong = focus?.steps.findLast(({ isWrong }) => isWrong);
  const guilty = wrong === undefined ? null : scene.findStepNode(wrong);
  const [goodNs, toNs] = [findLastGoodNs(bands, guilty, Math.min(...times)), Math.max(...times)];
  const before = records.output.flatMap((one, at) =>
    one.isUnusual && one.atNs <= toNs ? { ...one, at } : [],
  );
  const last = before.at(-1);
  if (last === undefined) return [];
  const link = (at: number, text: string) => {
    const address = { event: formatEventId({ kind: 'output', at }), only: 'unusual' };
    return h('a', { href: `#${new URLSearchParams({ ...address, ...(run && { run }) })}` }, text);
  };
  // A node may go wrong long before anybody notices, so a quiet time reaches further back.
  const fromNs = Math.min(goodNs, (before.at(-room) ?? before[0] ?? last).atNs);
  const eventsNs = [
    ...bands.flatMap(({ startNs, endNs, inForceNs }) => [startNs, inForceNs?.[1] ?? endNs]),
    ...records.processes.map(({ atNs }) => atNs),
  ];
  const inside = before.filter(({ atNs }) => atNs >= fromNs);
  let rows = 2 * room;
  const lines = rankEntries(inside, eventsNs, guilty)
    .filter(({ text }) => {
      rows -= text.length > ROW_LENGTH ? 2 : 1;
      return rows >= 0;
    })
    .sort((a, b) => a.atNs - b.atNs)
    .map(({ at, atNs, node, others = [], text }) =>
      h('li', { title: text }, [
        link(at, scene.formatTime(atNs)),
        ` ${[node, ...others].map((one) => scene.nameNode(one)).join(', ')} ${text}`,
      ]),
    );
  const all = `List all ${count(before.length)}`;
  const note = h('p', null, ['No node had logged such lines before. ', link(last.at, all)]);
  const [from, to] = [fromNs, toNs].map((atNs) => scene.formatTime(atNs));
  return [
    [`Unusual in the logs from ${from} to ${to}`, [h('ol', { class: 'evidence' }, lines), note]],
  ];
}
