import { h } from '../../html.ts';
import type { NodeMessage } from '../../records/node-records.ts';
import { formatEventId } from '../events.ts';
import { countEarly } from '../scene.ts';
import { type Drawing, round } from './drawing.ts';

/** Arrows are drawn in a column of this width only if it has few, because more would be a blur. */
const COLUMN_PX = 60;
const MAX_PER_COLUMN = 14;
/** Among too many arrows, what the suspect lost or repeated is still drawn, at this distance. */
const SAMPLE_DISTANCE_PX = 22;
const HALF_LANE_PX = 9;
const DOT = 'm-1 0a1 1 0 1 0 2 0a1 1 0 1 0-2 0';

/** Draws the messages between the lanes of the nodes. A cross ends a message that was dropped. */
export function drawMessages(drawing: Drawing, lanesY: ReadonlyMap<number, number>): void {
  const { scene, state, plot } = drawing;
  const { messages } = scene.data.records;
  const countBefore = (atNs: number) =>
    countEarly(messages.length, (at) => (messages[at] as NodeMessage).atNs < atNs);
  const findStart = (x: number) =>
    countBefore(
      drawing.view.findTime(state, Math.min(1, (x - plot.left) / (plot.right - plot.left))),
    );
  const isRepeating = findRepeating(drawing);
  const wrong = scene.data.focus?.steps.findLast(({ isWrong }) => isWrong);
  const suspect = wrong && state.rows === 'steps' ? scene.findStepNode(wrong) : null;
  const lastX = new Map<string, number>();
  let isThinned = false;
  for (let x = plot.left; x < plot.right; x += COLUMN_PX) {
    const [from, to] = [findStart(x), findStart(x + COLUMN_PX)];
    const isDense = to - from > MAX_PER_COLUMN;
    isThinned ||= isDense;
    for (let at = from; at < to; at++) {
      const message = messages[at] as NodeMessage;
      const isMarked = isRepeating(message);
      if (isDense) {
        const isTelling =
          isMarked || (message.from === suspect && message.arrivalsNs?.length === 0);
        const sender = `${message.from} ${isMarked}`;
        if (!isTelling || drawing.x(message.atNs) < (lastX.get(sender) ?? 0) + SAMPLE_DISTANCE_PX)
          continue;
        lastX.set(sender, drawing.x(message.atNs));
      }
      drawMessage(drawing, at, lanesY, isMarked ? 'wrong' : '');
    }
  }
  const { kind, at = 0 } = state.selected ?? {};
  if (kind === 'message' && drawing.isVisible(state.atNs))
    drawMessage(drawing, at, lanesY, 'chosen');
  if (isThinned) drawing.hints.push('zoom in to see every message');
}

/** In an outage: whether a message is like one of those that the steps show. */
function findRepeating({ scene }: Drawing): (message: NodeMessage) => boolean {
  const { focus, notes, records } = scene.data;
  const name = ({ from, to, body }: NodeMessage) => `${from} ${to} ${/"type":"[^"]*"/.exec(body)}`;
  const shown = (focus?.hasLoop ? focus.steps : []).flatMap((step) => {
    const note = 'note' in step ? notes[step.note] : undefined;
    if (note === undefined) return [];
    const sent = records.messages.filter(
      ({ from, atNs }) => from === note.node && Math.abs(atNs - note.atNs) < 2,
    );
    // A leader sends to all nodes at once, and the note names the receiver.
    return (
      sent.find(({ to }) => note.text.split(/[ :]/).includes(scene.nameNode(to))) ?? sent[0] ?? []
    );
  });
  const names = new Set(shown.map(name));
  const [fromNs, toNs] = focus?.outageNs ?? [-Infinity, Infinity];
  return (one) => names.size > 0 && fromNs < one.atNs && one.atNs <= toNs && names.has(name(one));
}

function drawMessage(
  drawing: Drawing,
  at: number,
  lanesY: ReadonlyMap<number, number>,
  name: string,
): void {
  const { atNs, from, to, arrivalsNs } = drawing.scene.data.records.messages[at] as NodeMessage;
  const [fromY, toY] = [lanesY.get(from), lanesY.get(to)];
  if (fromY === undefined || toY === undefined || from === to) return;
  const edge = Math.sign(toY - fromY) * HALF_LANE_PX;
  const [x, startY, endY] = [round(drawing.x(atNs)), fromY + edge, toY - edge];
  const drawArrow = (arrivalNs: number) => {
    const arrivalX = drawing.x(arrivalNs);
    const share = arrivalX > drawing.plot.right ? (drawing.plot.right - x) / (arrivalX - x) : 1;
    const end = `${round(x + share * (arrivalX - x))} ${round(startY + share * (endY - startY))}`;
    return `M${x} ${startY}L${end}${share < 1 ? '' : DOT}`;
  };
  // The cross is always below its sender, because the names of faults are above.
  const isDropped = arrivalsNs?.length === 0;
  const d = isDropped
    ? `M${x} ${fromY + HALF_LANE_PX}v3m-3 -2l6 6m0 -6l-6 6`
    : (arrivalsNs ?? [atNs]).map(drawArrow).join('');
  const fate = isDropped ? 'dropped' : (arrivalsNs?.length ?? 1) > 1 ? 'repeated' : '';
  const event = formatEventId({ kind: 'message', at });
  const properties = { class: `message ${fate} ${name}`.trim(), d, 'data-event': event };
  drawing.add(isDropped || name === 'chosen' ? 'cursor' : 'lines', h('path', properties));
}
