/** Lists what reached the guilty node between its last right state and its first wrong one. */

import { linkEvent } from '../brief/brief.ts';
import type { Band, NumberedRow } from '../data/page-data.ts';
import type { Citation } from '../diagnosis/cause.ts';
import { type EventId, findStepEvent, formatEventId, PageEvents } from '../explorer/events.ts';
import { type Arrival, countEarly, type Scene } from '../explorer/scene.ts';
import { circle, count, findMessageType } from '../format.ts';
import { type Html, h } from '../html.ts';

/** The time in which a node went wrong. Without a node, all nodes are suspects. */
interface Window {
  readonly node: number | null;
  readonly fromNs: number;
  readonly toNs: number;
}

/** The last event of its kind. */
interface Item {
  readonly event: EventId;
  /** How many of that kind the window has. */
  readonly count: number;
}

/**
 * The block with these events. Nothing if no single step is wrong, as in an outage or a cycle.
 *
 * @param room how many events fit
 */
export function listWhatReached(scene: Scene, citations: readonly Citation[], room: number): Html {
  const window = findWindow(scene);
  if (window === null) return null;
  const { node, fromNs, toNs } = window;
  const events = new PageEvents(scene);
  const arrivals = listArrivals(scene, window);
  const kinds = [
    // Events of processes say more than the faults behind them, except for a crash point.
    listFaults(scene, window, true).filter(
      ({ event }) =>
        scene.data.records.processes.length === 0 ||
        scene.data.bands[event.at]?.point !== undefined,
    ),
    // Without a last right state, only the last message is suspect.
    chooseArrivals(scene, arrivals).slice(0, fromNs === -Infinity ? 1 : undefined),
    listFaults(scene, window, false),
  ];
  // The kinds take turns, so that none pushes the others out.
  const inTurns = kinds
    .flatMap((items) => items.map((item, turn) => ({ item, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ item }) => item);
  const items = [
    ...listDeciding(scene, window, citations),
    ...listProcessEvents(scene, window),
    ...inTurns,
  ];
  const all = new Map(items.map((item) => [formatEventId(item.event), item]));
  const shown = [...all.values()]
    .slice(0, room)
    .map(({ event, count }) => ({ ...events.describe(event), count }))
    .sort((a, b) => a.atNs - b.atNs);
  const renderLine = (line: (typeof shown)[number]) => {
    const step =
      line.kind === 'arrival' ? scene.findMessageStep(scene.arrivals[line.at]?.message) : 0;
    const band =
      line.kind === 'fault' && line.atNs < fromNs ? scene.data.bands[line.at] : undefined;
    const when = band ? dateEarlierFault(scene, band, window) : scene.formatTime(line.atNs);
    const who = line.who === (node && scene.nameNode(node)) ? '' : `${line.who} `;
    const often = line.count > 1 ? `(last of ${count(line.count)}) ` : '';
    const text = `${step > 0 ? `${circle(step)} ` : ''}${often}${who}${line.text}`;
    return h('li', null, [linkEvent(formatEventId(line), when), ' ', text]);
  };
  const name = node === null ? 'the nodes' : scene.nameNode(node);
  const more = all.size - shown.length;
  const notes = [
    ...(node !== null && arrivals.length === 0 && hasAllArrivals(scene, window)
      ? [`No message from another node reached ${name} in this time.`]
      : []),
    ...(more > 0 ? [`The list of events has ${count(more)} more.`] : []),
  ];
  const content: Html[] = [
    shown.length > 0 && h('ol', { class: 'reached' }, shown.map(renderLine)),
    notes.length > 0 && h('p', null, notes.join(' ')),
  ];
  const since = fromNs === -Infinity ? 'before' : `from ${scene.formatTime(fromNs)} to`;
  return (
    content.some(Boolean) && [
      h('h2', null, `What reached ${name} ${since} ${scene.formatTime(toNs)}`),
      content,
    ]
  );
}

/**
 * What a cause cites, the messages that are steps, and the one that ended the node's last time as
 * leader.
 */
function listDeciding(
  scene: Scene,
  window: Window,
  citations: readonly Citation[],
): readonly Item[] {
  const { focus, notes, bands } = scene.data;
  const named = [
    ...citations.map(({ event }) => event),
    ...(focus?.steps ?? []).map((step) => findStepEvent(scene, step)),
  ];
  const isNamed = (arrival: Arrival & { readonly at: number }) =>
    named.some(({ kind, at }) =>
      kind === 'note'
        ? notes[at]?.message === arrival.message && notes[at].arrivedNs === arrival.atNs
        : kind === 'arrival' && at === arrival.at,
    );
  const roles = window.node === null ? [] : scene.listRoles(window.node);
  const led = roles.findLast(({ role, toNs }) => role === 'leader' && toNs <= window.toNs);
  const arrivals = listArrivals(scene, window)
    .filter((arrival) => isNamed(arrival) || arrival.atNs === led?.toNs)
    .map(({ at }): EventId => ({ kind: 'arrival', at }));
  const faults = named.filter(
    ({ kind, at }) => kind === 'fault' && isFaultInside(window, bands[at] as Band),
  );
  return [...faults, ...arrivals].map((event) => ({ event, count: 1 }));
}

/** The time of a fault that began before the window. */
function dateEarlierFault(scene: Scene, { startNs, inForceNs }: Band, window: Window): string {
  if (inForceNs === null || inForceNs[1] < window.fromNs || inForceNs[0] > window.toNs) {
    return `perhaps in force since ${scene.formatTime(startNs)}`;
  }
  const [since, until] = inForceNs.map((ns) => scene.formatTime(ns));
  return `in force since ${since}${inForceNs[1] < window.toNs ? `, until ${until}` : ''}`;
}

function findWindow(scene: Scene): Window | null {
  const { focus, notes, nodes } = scene.data;
  const wrong = focus?.steps.findLast(({ isWrong }) => isWrong);
  if (!focus || !wrong || focus.hasLoop || focus.outageNs || focus.isCycle || nodes.length === 0)
    return null;
  const node = scene.findStepNode(wrong);
  const [startNs, endNs] = scene.getStepTimes(wrong);
  const getStart = (step: NumberedRow) => scene.getStepTimes(step)[0];
  const earlier = focus.steps.filter((step) => step !== wrong && getStart(step) <= startNs);
  if ('operation' in wrong) {
    // The node was right at least until the last of the other operations was called.
    const fromNs = Math.min(startNs, Math.max(...earlier.map(getStart)));
    const toNs = scene.findSentAnswer(wrong.operation)?.atNs ?? endNs;
    return { node, fromNs: earlier.length === 0 ? startNs : fromNs, toNs };
  }
  const own = earlier.find(
    (step) =>
      'note' in step &&
      notes[step.note]?.message === undefined &&
      scene.findStepNode(step) === node,
  );
  const first = notes[wrong.note]?.isEnd ? undefined : (own ?? earlier[0]);
  return { node, fromNs: first === undefined ? -Infinity : getStart(first), toNs: endNs };
}

function isInside(
  { node, fromNs, toNs }: Window,
  event: { readonly node: number; readonly atNs: number },
): boolean {
  return (node === null || event.node === node) && fromNs <= event.atNs && event.atNs <= toNs;
}

function isFaultInside({ node, fromNs, toNs }: Window, { nodes, startNs, endNs }: Band): boolean {
  const isHit = node === null || nodes.length === 0 || nodes.includes(node);
  return isHit && startNs <= toNs && endNs >= fromNs;
}

/** The last event of each kind, the latest first. */
function takeLasts<T>(
  all: readonly T[],
  getKind: (item: T) => string,
  getEvent: (item: T) => EventId,
): Item[] {
  const lasts = new Map<string, Item>();
  for (const item of all.toReversed()) {
    const last = lasts.get(getKind(item));
    lasts.set(getKind(item), {
      event: last?.event ?? getEvent(item),
      count: (last?.count ?? 0) + 1,
    });
  }
  return [...lasts.values()];
}

function listProcessEvents({ data }: Scene, window: Window): readonly Item[] {
  const { processes } = data.records;
  const inside = processes
    .map((change, at) => ({ ...change, at }))
    // An exit at the very end is the wrong step itself, and the first start is no news.
    .filter(
      (change) =>
        isInside(window, change) &&
        change.atNs > 0 &&
        !(change.event === 'exit' && change.atNs === window.toNs),
    );
  return takeLasts(
    inside,
    ({ event }) => event,
    ({ at }) => ({ kind: 'process', at }),
  );
}

/** The faults that stopped the node, or the others. Those that were still in force come first. */
function listFaults({ data }: Scene, window: Window, areStops: boolean): readonly Item[] {
  const inside = data.bands
    .map((band, at) => ({ ...band, at }))
    .filter((band) => isFaultInside(window, band) && band.hadEffect !== false)
    .filter(({ leavesNodes }) => (leavesNodes === 'down') === areStops)
    .sort((a, b) => Math.min(a.endNs, window.toNs) - Math.min(b.endNs, window.toNs));
  return takeLasts(
    inside,
    ({ kind, point }) => `${kind} ${point}`,
    ({ at }) => ({ kind: 'fault', at }),
  );
}

function listArrivals(
  { arrivals }: Scene,
  window: Window,
): readonly (Arrival & { readonly at: number })[] {
  if (window.node === null) return [];
  const from = countEarly(arrivals.length, (at) => (arrivals[at] as Arrival).atNs < window.fromNs);
  const to = countEarly(arrivals.length, (at) => (arrivals[at] as Arrival).atNs <= window.toNs);
  return arrivals
    .slice(from, to)
    .flatMap((arrival, at) => (isInside(window, arrival) ? { ...arrival, at: from + at } : []));
}

/**
 * The last message, the oldest one that another had overtaken, the last of each other type, and
 * then of each sender.
 */
function chooseArrivals(scene: Scene, arrivals: ReturnType<typeof listArrivals>): readonly Item[] {
  const getMessage = ({ message }: Arrival) => scene.getMessage(message);
  const measureAge = (arrival: Arrival) => arrival.atNs - getMessage(arrival).atNs;
  const newest = new Map<number, number>();
  const overtaken = arrivals.filter((arrival) => {
    const { from, atNs } = getMessage(arrival);
    const newestNs = newest.get(from) ?? atNs;
    newest.set(from, Math.max(atNs, newestNs));
    return atNs < newestNs;
  });
  const late = overtaken.sort((a, b) => measureAge(b) - measureAge(a)).slice(0, 1);
  const getType = (arrival: Arrival) => findMessageType(getMessage(arrival).body);
  const toEvent = ({ at }: (typeof arrivals)[number]): EventId => ({ kind: 'arrival', at });
  const lasts = takeLasts(arrivals, getType, toEvent);
  const ofSenders = takeLasts(
    arrivals,
    (arrival) => `${getMessage(arrival).from} ${getType(arrival)}`,
    toEvent,
  );
  const lates = late.map(({ at }): Item => ({ event: { kind: 'arrival', at }, count: 1 }));
  return [...lasts.slice(0, 1), ...lates, ...lasts.slice(1), ...ofSenders];
}

/** Whether the page knows of every message that can have arrived in this time. */
function hasAllArrivals({ data: { records } }: Scene, { fromNs, toNs }: Window): boolean {
  const [firstNs = -Infinity, lastNs = Infinity] = records.excerpts.messages ?? [];
  const isKnown = records.messages.some(({ arrivalsNs }) => arrivalsNs !== null);
  return isKnown && firstNs <= fromNs && toNs <= lastNs;
}
