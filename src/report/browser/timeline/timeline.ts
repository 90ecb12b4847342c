import type { PageData } from '../../data/page-data.ts';
import { moment } from '../../format.ts';
import { element } from '../data.ts';
import { onThemeChange } from '../theme.ts';
import type { View } from '../view.ts';
import { ALL_KEYS, fillKeys, violationWindow, windowOfKey } from './keys.ts';
import { startOverview } from './overview.ts';
import { listenToPointer } from './pointer.ts';
import { TimelinePainter } from './timeline-painter.ts';

function act(action: string | undefined, data: PageData, view: View, key: number): void {
  const middleNs = (view.fromNs + view.toNs) / 2;
  if (action === 'left') view.pan(-view.spanNs / 3);
  if (action === 'right') view.pan(view.spanNs / 3);
  if (action === 'in') view.zoom(0.5, middleNs);
  if (action === 'out') view.zoom(2, middleNs);
  if (action === 'all') view.showAll();
  const window = violationWindow(data, key);
  if (action === 'violation' && window) view.show(window.fromNs, window.toNs);
}

/** Whether a button would change nothing. */
function isIdle(action: string | undefined, data: PageData, view: View, key: number): boolean {
  if (action === 'left') return view.fromNs <= 0;
  if (action === 'right') return view.toNs >= data.endNs;
  if (action === 'out' || action === 'all') return view.spanNs >= data.endNs;
  return action === 'violation' && violationWindow(data, key) === null;
}

const KEYS: Readonly<Record<string, string>> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  '+': 'in',
  '=': 'in',
  '-': 'out',
  '0': 'all',
};

/** Draws the timeline and makes it interactive. */
export function startTimeline(data: PageData, view: View): void {
  const canvas = element<HTMLCanvasElement>('timeline-canvas');
  const select = element<HTMLSelectElement>('timeline-key');
  const output = element('timeline-window');
  const buttons = document.querySelectorAll<HTMLButtonElement>('button[data-action]');
  const painter = new TimelinePainter(canvas, data, view);
  const drawOverview = startOverview(
    element<HTMLCanvasElement>('timeline-overview'),
    data,
    view,
    () => painter.layout.gutter,
  );
  let isScheduled = false;
  const draw = (): void => {
    if (isScheduled) return;
    isScheduled = true;
    requestAnimationFrame(() => {
      isScheduled = false;
      painter.draw();
      const [from, to] = [view.fromNs, view.toNs].map((ns) => moment(ns, data.areEvents));
      output.textContent = `${from} – ${to}`;
      for (const button of buttons) {
        button.disabled = isIdle(button.dataset.action, data, view, Number(select.value));
      }
    });
  };
  fillKeys(select, data);
  painter.chooseKey(Number(select.value));
  select.addEventListener('change', () => {
    const key = Number(select.value);
    painter.chooseKey(key);
    if (key === ALL_KEYS) return draw();
    const { fromNs, toNs } = violationWindow(data, key) ?? windowOfKey(data, key);
    view.show(fromNs, toNs);
  });
  for (const button of buttons) {
    button.addEventListener('click', () =>
      act(button.dataset.action, data, view, Number(select.value)),
    );
  }
  canvas.addEventListener('keydown', (event) => {
    const action = KEYS[event.key];
    if (action === undefined || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    act(action, data, view, Number(select.value));
  });
  listenToPointer(canvas, painter, data, view);
  view.onChange(draw);
  const drawAll = (): void => {
    draw();
    drawOverview();
  };
  onThemeChange(drawAll);
  new ResizeObserver(drawAll).observe(canvas);
  if (data.window) view.show(data.window.fromNs, data.window.toNs);
  else view.showAll();
}
