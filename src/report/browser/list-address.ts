/** The parameter `lines` of an address, which says how far the reader has extended a list. */
import { formatEventId } from '../explorer/events.ts';
import { STATIC_LAYOUT } from '../explorer/explorer.ts';
import type { Reach } from '../explorer/panels/event-panel.ts';
import type { View, ViewState } from '../explorer/view.ts';

/** Adds nothing for a list that has its first length. */
export function addReach(address: URLSearchParams, { tab }: ViewState, reach: Reach): void {
  const { before, after, around } = reach;
  const isExtended = before > STATIC_LAYOUT.reach.before || after > STATIC_LAYOUT.reach.after;
  if (!isExtended || around === undefined) return;
  const event = around.selected === null ? '' : formatEventId(around.selected);
  address.set('lines', [tab, before, after, around.atNs, event].join('_'));
}

/** Undefined unless the address has extended the list of this tab. */
export function readReach(address: URLSearchParams, tab: string, view: View): Reach | undefined {
  const [own, ...rest] = (address.get('lines') ?? '').split('_');
  const [before = Number.NaN, after = Number.NaN, atNs = Number.NaN] = rest.map(Number);
  if (own !== tab || !(before >= 0 && after >= 0 && Number.isFinite(atNs))) return undefined;
  return { before, after, around: { atNs, selected: view.events.parseId(rest[3] ?? '') } };
}
