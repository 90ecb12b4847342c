import { shorten } from '../../format.ts';
import { type Html, h } from '../../html.ts';
import { type EventId, formatEventId } from '../events.ts';
import type { Scene } from '../scene.ts';
import type { View, ViewState } from '../view.ts';
import { type Extent, type Labelled, measure, placeLabels } from './labels.ts';

/** From back to front. Lines never cross the front of a label. */
const LAYERS = ['back', 'lines', 'marks', 'arrows', 'cursor', 'labels'] as const;
type Layer = (typeof LAYERS)[number];

const RIGHT_MARGIN_PX = 2;
const MAX_NAME_LENGTH = 30;

/** The left and right edge of the part of a picture in which time passes. */
export function findPlot(widthPx: number): Extent {
  return { left: widthPx < 600 ? 72 : 104, right: widthPx - RIGHT_MARGIN_PX };
}

/** Puts bars into as few rows as their extents allow. They must come from left to right. */
export function packRows<T extends Extent>(bars: readonly T[], overlapPx = 3): T[][] {
  const rows: T[][] = [];
  for (const bar of bars) {
    const row = rows.find((some) => (some.at(-1)?.right ?? 0) <= bar.left + overlapPx);
    if (row === undefined) rows.push([bar]);
    else row.push(bar);
  }
  return rows;
}

/** A bar in a row. */
export interface Bar extends Labelled {
  readonly class: string;
  /** What a click on it selects. */
  readonly event?: EventId;
  readonly title?: string | undefined;
}

/** Rounds a coordinate, to keep the page small. */
export function round(px: number): number {
  return Math.round(px * 10) / 10;
}

/** A picture in SVG that is being drawn, row by row from the top. */
export class SvgPicture {
  readonly view: View;
  readonly scene: Scene;
  readonly state: ViewState;
  readonly widthPx: number;
  readonly plot: Extent;
  /** Where the next row begins. */
  y = 0;
  /** What the picture leaves out, in phrases for its last line. */
  readonly hints: string[] = [];
  readonly #layers: Record<Layer, Html[]> = {
    back: [],
    lines: [],
    marks: [],
    arrows: [],
    cursor: [],
    labels: [],
  };
  readonly #toX: (atNs: number) => number;

  constructor(view: View, state: ViewState, widthPx: number) {
    this.view = view;
    this.scene = view.scene;
    this.state = state;
    this.widthPx = widthPx;
    this.plot = findPlot(widthPx);
    const { left, right } = this.plot;
    const scale = view.getScale(state);
    const from = scale.toPosition(state.fromNs);
    const pxPerUnit = (right - left) / (scale.toPosition(state.toNs) - from);
    this.#toX = (atNs) => left + (scale.toPosition(atNs) - from) * pxPerUnit;
  }

  /** Where a time is. That may be outside the picture. */
  x(atNs: number): number {
    return this.#toX(atNs);
  }

  isVisible(fromNs: number, toNs: number = fromNs): boolean {
    return fromNs <= this.state.toNs && toNs >= this.state.fromNs;
  }

  /** The visible part of a time. */
  clip(fromNs: number, toNs: number, minWidthPx = 1): Extent {
    const { plot } = this;
    const left = Math.min(Math.max(plot.left, this.x(fromNs)), plot.right - minWidthPx);
    return { left, right: Math.max(left + minWidthPx, Math.min(plot.right, this.x(toNs))) };
  }

  add(layer: Layer, element: Html): void {
    this.#layers[layer].push(element);
  }

  path(layer: Layer, name: string, d: string): void {
    if (d !== '') this.add(layer, h('path', { class: name, d }));
  }

  /** @param middleY the middle of the line */
  text(text: string, x: number, middleY: number, name = ''): void {
    this.add(
      'labels',
      h('text', { class: name || undefined, x: round(x), y: round(middleY + 4) }, text),
    );
  }

  /**
   * Names a row, left of the plot: by the first of these names that fits, or else the last,
   * shortened.
   */
  nameRow(names: readonly string[], middleY: number, name = 'row'): void {
    const room = this.plot.left - 8;
    let text = names.find((candidate) => measure(candidate) <= room) ?? names.at(-1) ?? '';
    for (let length = Math.min(text.length, MAX_NAME_LENGTH); measure(text) > room; length--) {
      text = shorten(text, length);
    }
    this.text(text, 1, middleY, name);
  }

  bar(bar: Omit<Bar, 'texts'>, top: number, height: number, layer: Layer = 'marks'): void {
    const { left, right, event, title } = bar;
    const box = { x: round(left), y: round(top), width: round(right - left), height };
    const properties = {
      ...box,
      class: `bar ${bar.class}`,
      'data-event': event && formatEventId(event),
    };
    this.add(layer, h('rect', properties, title && h('title', null, title)));
  }

  /** Labels the bars of one row, as far as there is room. */
  labelBars(bars: readonly Bar[], middleY: number, mustBeInside = false): void {
    const labels = mustBeInside
      ? bars.map((bar) => placeLabels([bar], bar)[0] ?? null)
      : placeLabels(bars, this.plot);
    for (const [at, label] of labels.entries()) {
      if (label === null) continue;
      this.text(label.text, label.x, middleY, label.isInside ? `on ${bars[at]?.class}` : 'beside');
    }
  }

  /** Draws bars that do not overlap, from left to right. */
  barRow(bars: readonly Bar[], top: number, height: number, mustBeInside = false): void {
    for (const bar of bars) this.bar(bar, top, height);
    this.labelBars(bars, top + height / 2, mustBeInside);
  }

  /** @param description for those who cannot see it */
  finish(description: string): Html {
    return h(
      'svg',
      { viewBox: `0 0 ${this.widthPx} ${this.y}`, role: 'img', 'aria-label': description },
      LAYERS.map((layer) => h('g', { class: layer }, this.#layers[layer])),
    );
  }
}
