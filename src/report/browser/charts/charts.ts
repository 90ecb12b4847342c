import type uPlot from 'uplot';
import type { ExplorerControls } from '../explorer-controls.ts';
import { onThemeChange } from '../theme.ts';
import { startChart } from './chart.ts';
import { planCharts } from './plans.ts';

/** How much of the run the picture shows after a click on a chart. */
const CLICKED_NS = 1e9;

/** A click shows the operations at that time in the picture. The end of a drag does not. */
function listenToClicks(chart: uPlot, explorer: ExplorerControls): void {
  let pressX = 0;
  chart.over.addEventListener('pointerdown', (event) => {
    pressX = event.clientX;
  });
  chart.over.addEventListener('click', (event) => {
    if (Math.abs(event.clientX - pressX) >= 4) return;
    const atNs = chart.posToVal(event.offsetX, 'x') * 1e9;
    const span = { fromNs: atNs - CLICKED_NS / 2, toNs: atNs + CLICKED_NS / 2 };
    explorer.show({ ...explorer.state, ...span, rows: 'clients', atNs, selected: null });
    explorer.element.scrollIntoView();
  });
}

/** Marks the explorer's cursor on a chart. */
function markCursor(chart: uPlot, explorer: ExplorerControls): void {
  const mark = document.createElement('div');
  mark.className = 'cursor-mark';
  chart.over.append(mark);
  const place = (): void => {
    const x = chart.valToPos(explorer.state.atNs / 1e9, 'x');
    mark.hidden = !(x >= 0 && x <= chart.over.clientWidth);
    mark.style.left = `${x}px`;
  };
  explorer.onChange(place);
  chart.hooks.draw = [...(chart.hooks.draw ?? []), place];
  place();
}

/** Draws the charts. They zoom together and share the cursor. */
export function startCharts(explorer: ExplorerControls): void {
  const { scene } = explorer.view;
  const { data } = scene;
  const charts: uPlot[] = [];
  const setAll = (min: number, max: number): void => {
    for (const chart of charts) {
      const { x } = chart.scales;
      if (x?.min !== min || x?.max !== max) chart.setScale('x', { min, max });
    }
  };
  const showAll = (): void => setAll(0, data.endNs / 1e9);
  for (const plan of planCharts(scene)) charts.push(startChart(plan, data, showAll));
  for (const chart of charts) {
    chart.hooks.setScale = [
      (_, scale) => {
        const { min, max } = chart.scales.x ?? {};
        if (scale === 'x' && min !== undefined && max !== undefined) setAll(min, max);
      },
    ];
    listenToClicks(chart, explorer);
    markCursor(chart, explorer);
  }
  showAll();
  onThemeChange(() => {
    for (const chart of charts) chart.redraw(true, true);
  });
}
