import { EVENT_NS } from '../../data/operations.ts';
import { round, type SvgPicture } from './drawing.ts';
import { measure } from './labels.ts';

export const AXIS_PX = 24;
const TICK_DISTANCE_PX = 130;

/** A round time between two labels. */
function findStepNs({ state: { fromNs, toNs }, plot, scene }: SvgPicture): number {
  const distancePx = Math.min(TICK_DISTANCE_PX, (plot.right - plot.left) / 4);
  const roughNs = ((toNs - fromNs) * distancePx) / (plot.right - plot.left);
  const power = 10 ** Math.floor(Math.log10(roughNs));
  const roundNs = ([1, 2, 5].find((factor) => factor * power >= roughNs) ?? 10) * power;
  return Math.max(roundNs, scene.data.areEvents ? EVENT_NS : 1);
}

/** Round times, or the moments at which the scale changes. */
function listTicks(drawing: SvgPicture): readonly number[] {
  const { view, state } = drawing;
  const { fromNs, toNs } = state;
  const knots = view.getScale(state).knotsNs.filter((atNs) => fromNs <= atNs && atNs <= toNs);
  if (knots.length > 1) return knots;
  const stepNs = findStepNs(drawing);
  const first = Math.ceil(fromNs / stepNs);
  const length = Math.max(0, Math.floor(toNs / stepNs) - first + 1);
  return Array.from({ length }, (_, at) => (first + at) * stepNs);
}

/** Labels the times above a picture, and draws their lines down to its last row. */
export function drawAxis(drawing: SvgPicture): void {
  const { view, state, scene, widthPx, plot } = drawing;
  const ticks = listTicks(drawing);
  const isToScale = view.getScale(state).knotsNs.length === 0;
  const gaps = ticks.slice(1).map((atNs, at) => atNs - (ticks[at] as number));
  const apartNs = isToScale ? findStepNs(drawing) : Math.min(1e6, Math.max(1, ...gaps) / 10);
  let freeUntil = widthPx - 2;
  let lastText = '';
  for (const atNs of ticks.toReversed()) {
    const x = drawing.x(atNs);
    const text = scene.formatTime(atNs, apartNs);
    const left = Math.min(
      Math.max(x - measure(text) / 2, plot.left - 4),
      widthPx - 2 - measure(text),
    );
    if (left + measure(text) > freeUntil || text === lastText) continue;
    drawing.text(text, left, 11, 'muted');
    drawing.path('back', 'grid', `M${round(x)} ${AXIS_PX - 4}V${drawing.y}`);
    freeUntil = left - 12;
    lastText = text;
  }
  if (!isToScale) drawing.nameRow(['not to scale', 'uneven'], 11, 'muted');
}
