/*! uPlot: Copyright (c) Leon Sorokin, MIT License, https://github.com/leeoniya/uPlot */
import uPlot from 'uplot';
import type { PageData } from '../../data/page-data.ts';
import { placeLabels } from '../../explorer/picture/labels.ts';
import { color } from '../theme.ts';

/** The properties in which the charts differ. */
export interface ChartPlan {
  readonly id: string;
  readonly height: number;
  readonly series: readonly uPlot.Series[];
  readonly columns: readonly (readonly (number | null)[])[];
  readonly y: uPlot.Scale;
  readonly axis: uPlot.Axis;
  readonly cursor?: uPlot.Cursor;
  /** Paints behind the lines, but above bands and grid. */
  readonly paint?: (chart: uPlot) => void;
}

/** The height of a row of faults above a chart. */
const STRIPE_PX = 5;
const MAX_STRIPES = 6;

const CURSOR_EVENTS = ['mousemove', 'mouseenter', 'mouseleave'];

/** Clips what `paint` does to the chart's plotting area. */
export function clipped(chart: uPlot, paint: (ctx: CanvasRenderingContext2D) => void): void {
  const { left, top, width, height } = chart.bbox;
  chart.ctx.save();
  chart.ctx.beginPath();
  chart.ctx.rect(left, top, width, height);
  chart.ctx.clip();
  paint(chart.ctx);
  chart.ctx.restore();
}

function element(id: string): HTMLElement {
  return document.getElementById(id) as HTMLElement;
}

function countRows(bands: PageData['bands']): number {
  return Math.min(MAX_STRIPES, Math.max(0, ...bands.map(({ row }) => row + 1)));
}

/** Paints the faults as stripes above a chart, and the starts of the phases as lines in it. */
function bandsHook({ bands, moments }: PageData): (chart: uPlot) => void {
  return (chart) => {
    const { ctx, bbox } = chart;
    const scale = devicePixelRatio || 1;
    const [left, right, bottom] = [bbox.left, bbox.left + bbox.width, bbox.top + bbox.height];
    const x = (ns: number): number => chart.valToPos(ns / 1e9, 'x', true);
    const rowPx = STRIPE_PX * scale;
    for (const { kind, row, startNs, endNs } of bands) {
      const [from, to] = [Math.max(left, x(startNs)), Math.min(right, x(endNs))];
      if (from > to || row >= MAX_STRIPES) continue;
      ctx.fillStyle = color(kind);
      ctx.fillRect(
        from,
        bbox.top + (row - countRows(bands)) * rowPx,
        Math.max(1, to - from),
        rowPx * 0.7,
      );
    }
    const lines = moments
      .filter(({ atNs }) => x(atNs) >= left && x(atNs) <= right)
      .map(({ name, atNs }) => ({ left: x(atNs) / scale, right: x(atNs) / scale, texts: [name] }));
    const labels = placeLabels(lines, { left: left / scale, right: right / scale });
    clipped(chart, () => {
      ctx.font = `${11 * scale}px system-ui, sans-serif`;
      ctx.textAlign = 'left';
      ctx.textBaseline = 'bottom';
      ctx.fillStyle = color('muted');
      for (const line of lines) {
        for (let y = bbox.top; y < bottom; y += 6 * scale)
          ctx.fillRect(line.left * scale, y, scale, 3 * scale);
      }
      for (const label of labels)
        if (label) ctx.fillText(label.text, label.x * scale, bottom - 6 * scale);
    });
  };
}

/** The rows of faults come on top. */
function heightOf({ height }: ChartPlan, { bands }: PageData): number {
  return height + countRows(bands) * STRIPE_PX;
}

function axes(plan: ChartPlan): uPlot.Axis[] {
  const isNarrow = element(plan.id).clientWidth < 600;
  const look: uPlot.Axis = {
    stroke: () => color('muted'),
    grid: { stroke: () => color('grid'), width: 1 },
    ticks: { show: false },
    font: '11px system-ui, sans-serif',
  };
  const time: uPlot.Axis = {
    ...look,
    size: 28,
    gap: 5,
    values: (_, splits) => splits.map((s) => `${Number(s.toFixed(6))} s`),
  };
  // With the same left edge, the stripes of all charts are aligned.
  return [time, { ...look, size: isNarrow ? 38 : 56, gap: 4, ...plan.axis }];
}

function optionsOf(plan: ChartPlan, data: PageData, showAll: () => void): uPlot.Options {
  const filters = { pub: (type: string) => CURSOR_EVENTS.includes(type) };
  return {
    width: element(plan.id).clientWidth,
    height: heightOf(plan, data),
    padding: [8 + countRows(data.bands) * STRIPE_PX, 10, 0, 0],
    series: [
      {
        value: (_, s) =>
          s === null ? '– (point at the chart to see values)' : `${s.toFixed(2)} s`,
        label: 'time',
      },
      ...plan.series,
    ],
    scales: { x: { time: false, auto: false, min: 0, max: data.endNs / 1e9 }, y: plan.y },
    axes: axes(plan),
    cursor: {
      drag: { x: true, y: false },
      // Charts share the cursor's time, but not the highlighted line.
      sync: {
        key: 'run',
        setSeries: false,
        filters: filters as unknown as uPlot.Cursor.Sync.Filters,
      },
      bind: {
        dblclick: () => () => {
          showAll();
          return null;
        },
      },
      ...plan.cursor,
    },
    legend: {
      markers: {
        width: 2,
        dash: (chart, i) => (chart.series[i]?.dash?.length ? 'dashed' : 'solid'),
      },
    },
    hooks: { drawClear: [bandsHook(data)], drawAxes: plan.paint ? [plan.paint] : [] },
  };
}

/** Draws a chart into its element, and again when the width of the page changes. */
export function startChart(plan: ChartPlan, data: PageData, showAll: () => void): uPlot {
  const frame = element(plan.id);
  const columns = plan.columns as unknown as uPlot.AlignedData;
  const chart = new uPlot(optionsOf(plan, data, showAll), columns, frame);
  new ResizeObserver(() => {
    if (frame.clientWidth !== chart.width) {
      chart.setSize({ width: frame.clientWidth, height: heightOf(plan, data) });
    }
  }).observe(frame);
  return chart;
}
