import { getAt } from '../../data/get-at.ts';
import { circle, findMessageType } from '../../format.ts';
import { h } from '../../html.ts';
import type { NodeMessage } from '../../records/node-records.ts';
import { formatEventId } from '../events.ts';
import { type Arrival, countEarly } from '../scene.ts';
import { round, type SvgPicture } from './drawing.ts';

/** Arrows are drawn in a column of this width only if it has few, because more would be a blur. */
const COLUMN_PX = 60;
const MAX_PER_COLUMN = 14;
/** Among too many arrows, those that tell something are still drawn, at this distance. */
const SAMPLE_DISTANCE_PX = 22;
/** The band of dense traffic has a gap if no message arrives for this far. */
const BAND_GAP_PX = 6;
const HALF_LANE_PX = 9;
const HEAD_PX = 5;

/**
 * Draws the messages between the lanes of the nodes. A cross ends a message that was dropped. Where
 * they are dense, a band below a node shows when messages reached it.
 */
export function drawMessages(drawing: SvgPicture, lanesY: ReadonlyMap<number, number>): void {
  const { scene, state, plot } = drawing;
  const { messages } = scene.data.records;
  const findTime = (x: number) =>
    drawing.view.findTime(state, Math.min(1, (x - plot.left) / (plot.right - plot.left)));
  const countSent = (atNs: number) =>
    countEarly(messages.length, (at) => scene.getMessage(at).atNs < atNs);
  const isRepeating = findRepeating(drawing);
  const wrong = scene.data.focus?.steps.findLast(({ isWrong }) => isWrong);
  const suspect = wrong && state.rows === 'steps' ? scene.findStepNode(wrong) : null;
  const lastX = new Map<string, number>();
  const isSample = (kind: string, atNs: number) => {
    const x = drawing.x(atNs);
    const isFree = x >= (lastX.get(kind) ?? -Infinity) + SAMPLE_DISTANCE_PX;
    if (isFree) lastX.set(kind, x);
    return isFree;
  };
  const drawn = new Map<number, string>();
  const bands = new TrafficBands();
  for (let x = plot.left; x < plot.right; x += COLUMN_PX) {
    const [fromNs, toNs] = [findTime(x), findTime(x + COLUMN_PX)];
    const [from, to] = [countSent(fromNs), countSent(toNs)];
    const arrivals = listArrivals(drawing, fromNs, toNs);
    const isDense = Math.max(to - from, arrivals.length) > MAX_PER_COLUMN;
    for (let at = from; at < to; at++) {
      const message = scene.getMessage(at);
      const isMarked = isRepeating(message);
      const isTelling = isMarked || (message.from === suspect && message.arrivalsNs?.length === 0);
      if (!isDense || (isTelling && isSample(`${message.from} ${isMarked}`, message.atNs)))
        drawn.set(at, isMarked ? 'wrong' : '');
    }
    for (const { node, atNs, message } of arrivals) {
      if (isDense) bands.add(node, drawing.x(atNs));
      const isLate = drawing.x(atNs) - drawing.x(scene.getMessage(message).atNs) > COLUMN_PX;
      const isShown = !isDense || (isLate && isSample(`late ${node}`, atNs));
      if (isShown && !drawn.has(message)) drawn.set(message, '');
    }
  }
  // These cross the whole picture.
  const passing = scene.listInFlight(state.fromNs, state.toNs);
  for (const at of passing.slice(-MAX_PER_COLUMN)) drawn.set(at, '');
  for (const { message } of listDecidingMessages(drawing)) drawn.set(message, 'deciding');
  const { kind, at = 0 } = state.selected ?? {};
  if (kind === 'message') drawn.set(at, 'chosen');
  if (kind === 'arrival') drawn.set(getAt(scene.arrivals, at).message, 'chosen');
  for (const [message, name] of drawn) drawMessage(drawing, message, lanesY, name);
  const band = bands.format(lanesY);
  drawing.path('arrows', 'traffic', band);
  if (band !== '')
    drawing.hints.push('a band below a node stands for many arrivals; zoom in to see them');
}

/** The messages that are numbered steps, with their labels: the best one first. */
export function listDecidingMessages({ scene, state }: SvgPicture) {
  const { focus, notes } = scene.data;
  return (state.rows === 'steps' ? (focus?.steps ?? []) : []).flatMap((step, at) => {
    const { message, arrivedNs } = ('note' in step && notes[step.note]) || {};
    if (message === undefined || arrivedNs === undefined) return [];
    const { to, body } = scene.getMessage(message);
    const texts = [`${circle(at + 1)} ${findMessageType(body)}`.trim(), circle(at + 1)];
    return { message, to, arrivedNs, texts };
  });
}

function listArrivals(
  { scene: { arrivals } }: SvgPicture,
  fromNs: number,
  toNs: number,
): readonly Arrival[] {
  const countUntil = (atNs: number) =>
    countEarly(arrivals.length, (at) => (arrivals[at] as Arrival).atNs < atNs);
  return arrivals.slice(countUntil(fromNs), countUntil(toNs));
}

/** Joins the arrivals at each node that are close together. They must come from left to right. */
class TrafficBands {
  readonly #spans: { readonly node: number; readonly left: number; right: number }[] = [];
  readonly #lasts = new Map<number, { right: number }>();

  add(node: number, x: number): void {
    const last = this.#lasts.get(node);
    if (last !== undefined && x - last.right <= BAND_GAP_PX) {
      last.right = x;
      return;
    }
    const span = { node, left: x, right: x };
    this.#spans.push(span);
    this.#lasts.set(node, span);
  }

  format(lanesY: ReadonlyMap<number, number>): string {
    return this.#spans
      .flatMap(({ node, left, right }) => {
        const y = lanesY.get(node);
        return y === undefined
          ? []
          : `M${round(left - 1)} ${y + HALF_LANE_PX + 2}H${round(right + 1)}`;
      })
      .join('');
  }
}

/** In an outage: whether a message is like one of those that the steps show. */
function findRepeating({ scene }: SvgPicture): (message: NodeMessage) => boolean {
  const { focus, notes } = scene.data;
  const name = ({ from, to, body }: NodeMessage) => `${from} ${to} ${findMessageType(body)}`;
  const shown = (focus?.hasLoop ? focus.steps : []).flatMap((step) =>
    'note' in step ? (notes[step.note]?.message ?? []) : [],
  );
  const names = new Set(shown.map((at) => name(scene.getMessage(at))));
  const [fromNs, toNs] = focus?.outageNs ?? [-Infinity, Infinity];
  return (message) =>
    names.size > 0 && fromNs < message.atNs && message.atNs <= toNs && names.has(name(message));
}

function drawMessage(
  drawing: SvgPicture,
  at: number,
  lanesY: ReadonlyMap<number, number>,
  name: string,
): void {
  const { view, scene } = drawing;
  const { atNs, from, to, arrivalsNs } = scene.getMessage(at);
  const [fromY, toY] = [lanesY.get(from), lanesY.get(to)];
  if (fromY === undefined || toY === undefined || from === to) return;
  const edge = Math.sign(toY - fromY) * HALF_LANE_PX;
  const start = { x: drawing.x(atNs), y: fromY + edge };
  const drawArrow = (arrivalNs: number) =>
    drawing.isVisible(atNs, arrivalNs)
      ? formatArrow(drawing, start, { x: drawing.x(arrivalNs), y: toY - edge })
      : '';
  // The cross is always below its sender, because the names of faults are above.
  const isDropped = arrivalsNs?.length === 0;
  const cross = drawing.isVisible(atNs)
    ? `M${round(start.x)} ${fromY + HALF_LANE_PX}v3m-3 -2l6 6m0 -6l-6 6`
    : '';
  const d = isDropped ? cross : (arrivalsNs ?? [atNs]).map(drawArrow).join('');
  if (d === '') return;
  const fate = isDropped ? 'dropped' : (arrivalsNs?.length ?? 1) > 1 ? 'repeated' : '';
  const id = { kind: 'message', at } as const;
  const { who, text } = view.events.describe(id);
  const properties = {
    class: `message ${fate} ${name}`.trim(),
    d,
    'data-event': formatEventId(id),
  };
  const path = h('path', properties, h('title', null, `${who} ${text}`));
  drawing.add(isDropped || name !== '' ? 'cursor' : 'arrows', path);
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** The part of an arrow that is inside the picture. It has a head only if its end is. */
function formatArrow({ plot }: SvgPicture, start: Point, end: Point): string {
  const [width, height] = [end.x - start.x, end.y - start.y];
  const clip = ({ x, y }: Point) => {
    const inside = Math.min(plot.right, Math.max(plot.left, x));
    return `${round(inside)} ${round(inside === x || width === 0 ? y : y + ((inside - x) * height) / width)}`;
  };
  const line = `M${clip(start)}L${clip(end)}`;
  if (end.x > plot.right) return line;
  const angle = Math.atan2(height, width);
  const [left, right] = [angle - 0.45, angle + 0.45].map(
    (direction) =>
      `${round(end.x - HEAD_PX * Math.cos(direction))} ${round(end.y - HEAD_PX * Math.sin(direction))}`,
  );
  return `${line}M${left}L${clip(end)}L${right}`;
}
