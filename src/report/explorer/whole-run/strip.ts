import type { Html } from '../../html.ts';
import { h } from '../../html.ts';
import { round, SvgPicture } from '../picture/drawing.ts';
import type { View, ViewState } from '../view.ts';

const TOP_PX = 3;
const HEIGHT_PX = 22;
const MAX_MOMENTS = 400;

/**
 * Draws the whole run in one row: its faults, what went wrong, and the part that the picture shows.
 */
export function drawStrip(view: View, state: ViewState, widthPx: number): Html {
  const { scene } = view;
  const { bands, wrong, moments, nodes } = scene.data;
  const drawing = new SvgPicture(view, view.showWholeRun(state), widthPx);
  const middleY = TOP_PX + HEIGHT_PX / 2;
  drawing.nameRow(['whole run', 'run'], middleY, 'muted');
  drawing.bar({ ...drawing.plot, class: 'track' }, TOP_PX, HEIGHT_PX, 'back');
  const groups = [...new Set(bands.map(({ group }) => group))].sort();
  const lanePx = HEIGHT_PX / groups.length;
  for (const [lane, name] of groups.entries()) {
    const own = bands
      .filter(({ group }) => group === name)
      .map(({ startNs, endNs }) => drawing.clip(startNs, endNs));
    const boxes = own.map(
      ({ left, right }) =>
        `M${round(left)} ${round(TOP_PX + lane * lanePx)}H${round(right)}v${round(lanePx)}H${round(left)}z`,
    );
    drawing.path('marks', `bar shade ${name}`, boxes.join(''));
  }
  const every = Math.ceil(moments.length / MAX_MOMENTS);
  const logged = nodes.length > 0 ? [] : moments.filter((_, at) => at % every === 0);
  const ticks = logged.map(({ atNs }) => `M${round(drawing.x(atNs))} ${TOP_PX}v${HEIGHT_PX}`);
  drawing.path('lines', 'moment', ticks.join(''));
  const failedNs = [
    ...wrong.map((at) => scene.getAnswerNs(at)),
    ...(view.turningPoints?.lastStepNs.slice(1) ?? []),
  ];
  for (const cx of new Set(failedNs.map((atNs) => Math.round(drawing.clip(atNs, atNs).left))))
    drawing.add('cursor', h('circle', { class: 'dot wrong', cx, cy: middleY, r: 3.5 }));
  const { left, right } = drawing.clip(state.fromNs, state.toNs);
  const frame = {
    left: Math.max(drawing.plot.left, left - 5),
    right: Math.min(drawing.plot.right, right + 5),
  };
  drawing.bar({ ...frame, class: 'window' }, TOP_PX - 2, HEIGHT_PX + 4, 'cursor');
  drawing.y = HEIGHT_PX + 2 * TOP_PX;
  return drawing.finish('The whole run, with a frame around the part that the timeline shows.');
}
