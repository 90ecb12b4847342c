import { formatSeconds } from '../../../base/time.ts';
import { EVENT_NS } from '../../data/operations.ts';
import { moment } from '../../format.ts';
import type { View } from '../view.ts';

/** The layout of the timeline's canvas, in CSS pixels. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  /** The width of the column with the rows' names. */
  readonly gutter: number;
  readonly bandsTop: number;
  readonly bandHeight: number;
  readonly lanesTop: number;
  readonly laneHeight: number;
}

/** The position of a time on the canvas. */
export function xOf(view: View, layout: Layout, ns: number): number {
  return layout.gutter + ((ns - view.fromNs) / view.spanNs) * (layout.width - layout.gutter);
}

/** The time at a position on the canvas. */
export function nsAt(view: View, layout: Layout, x: number): number {
  return view.fromNs + ((x - layout.gutter) / (layout.width - layout.gutter)) * view.spanNs;
}

/** Round times for the axis, at least `gapPx` apart, with their labels. */
export function ticksOf(
  view: View,
  layout: Layout,
  gapPx: number,
  areEvents = false,
): [number, string][] {
  const roughNs = (view.spanNs * gapPx) / (layout.width - layout.gutter);
  const power = 10 ** Math.floor(Math.log10(roughNs));
  const roundNs = power * ([1, 2, 5].find((step) => step * power >= roughNs) ?? 10);
  const stepNs = areEvents ? Math.max(EVENT_NS, roundNs) : roundNs;
  const digits = Math.max(0, 9 - Math.floor(Math.log10(stepNs) + 1e-9));
  const ticks: [number, string][] = [];
  for (let ns = Math.ceil(view.fromNs / stepNs) * stepNs; ns <= view.toNs; ns += stepNs) {
    ticks.push([ns, areEvents ? moment(ns, true) : formatSeconds(ns, digits)]);
  }
  return ticks;
}

/** Fits a canvas to its element and to the screen's resolution; null if it cannot be drawn on. */
export function prepareCanvas(
  canvas: HTMLCanvasElement,
  height: number,
): CanvasRenderingContext2D | null {
  const scale = devicePixelRatio || 1;
  const width = canvas.clientWidth;
  canvas.style.height = `${height}px`;
  canvas.width = Math.round(width * scale);
  canvas.height = Math.round(height * scale);
  const ctx = canvas.getContext('2d');
  ctx?.setTransform(scale, 0, 0, scale, 0, 0);
  return ctx;
}
