import type uPlot from 'uplot';
import type { PageData } from '../../data/page-data.ts';
import { element } from '../data.ts';
import { onThemeChange } from '../theme.ts';
import type { View } from '../view.ts';
import { startChart } from './chart.ts';
import { plansOf } from './plans.ts';

/** How much of the run the timeline shows after a click on a chart. */
const CLICKED_NS = 1e9;

/** A click shows the operations at that time in the timeline. The end of a drag does not. */
function listenToClicks(chart: uPlot, view: View): void {
  let pressX = 0;
  chart.over.addEventListener('pointerdown', (event) => {
    pressX = event.clientX;
  });
  chart.over.addEventListener('click', (event) => {
    if (Math.abs(event.clientX - pressX) >= 4) return;
    const atNs = chart.posToVal(event.offsetX, 'x') * 1e9;
    view.show(atNs - CLICKED_NS / 2, atNs + CLICKED_NS / 2);
    element('timeline').scrollIntoView();
  });
}

/** Marks on a chart which part of the run the timeline shows. */
function markView(chart: uPlot, data: PageData, view: View): void {
  const mark = document.createElement('div');
  mark.className = 'view-mark';
  chart.over.append(mark);
  const place = (): void => {
    const from = Math.max(0, chart.valToPos(view.fromNs / 1e9, 'x'));
    const to = Math.min(chart.over.clientWidth, chart.valToPos(view.toNs / 1e9, 'x'));
    mark.hidden = view.spanNs > data.endNs * 0.98 || to < from;
    mark.style.left = `${from}px`;
    mark.style.width = `${Math.max(3, to - from)}px`;
  };
  view.onChange(place);
  chart.hooks.draw = [...(chart.hooks.draw ?? []), place];
  place();
}

/** Draws the charts. They zoom together and share the cursor. */
export function startCharts(data: PageData, view: View): void {
  const charts: uPlot[] = [];
  const setAll = (min: number, max: number): void => {
    for (const chart of charts) {
      const { x } = chart.scales;
      if (x?.min !== min || x?.max !== max) chart.setScale('x', { min, max });
    }
  };
  const showAll = (): void => setAll(0, data.endNs / 1e9);
  for (const plan of plansOf(data)) charts.push(startChart(plan, data, showAll));
  for (const chart of charts) {
    chart.hooks.setScale = [
      (_, scale) => {
        const { min, max } = chart.scales.x ?? {};
        if (scale === 'x' && min !== undefined && max !== undefined) setAll(min, max);
      },
    ];
    listenToClicks(chart, view);
    markView(chart, data, view);
  }
  showAll();
  onThemeChange(() => {
    for (const chart of charts) chart.redraw(true, true);
  });
}
