import type { PageData } from '../../data/page-data.ts';
import { cell, endNsOf } from '../data.ts';
import { color } from '../theme.ts';
import type { View } from '../view.ts';
import { type Layout, nsAt, prepareCanvas, xOf } from './axis.ts';
import { countRows, paintAxis, paintBandEdges, paintBandNames } from './bands.ts';
import { paintLane } from './bars.ts';
import { ALL_KEYS, violationOf } from './keys.ts';
import { firstFrom, operationsByLane } from './rows.ts';
import { LABEL_PX, paintBounds, paintViolation } from './violation.ts';

const BAND_HEIGHT = 18;
/** Longer names of processes would reach into the timeline. */
const NAME_LENGTH = 7;
/** A click this close to a bar selects it. */
const NEAR_PX = 5;

/** Draws the timeline and finds what is at a point of it. */
export class TimelinePainter {
  readonly #canvas: HTMLCanvasElement;
  readonly #data: PageData;
  readonly #view: View;
  readonly #all: readonly (readonly number[])[];
  #chosen: readonly (readonly number[])[];
  #key = ALL_KEYS;

  constructor(canvas: HTMLCanvasElement, data: PageData, view: View) {
    this.#canvas = canvas;
    this.#data = data;
    this.#view = view;
    this.#all = operationsByLane(data, () => true);
    this.#chosen = this.#all;
  }

  /** Highlights the operations of one key; `ALL_KEYS` shows all alike. */
  chooseKey(key: number): void {
    this.#key = key;
    const { key: keys } = this.#data.operations;
    this.#chosen =
      key === ALL_KEYS ? this.#all : operationsByLane(this.#data, (i) => keys[i] === key);
  }

  get layout(): Layout {
    const width = this.#canvas.clientWidth;
    const lanes = this.#data.laneCount;
    const laneHeight = lanes <= 14 ? 25 : lanes <= 30 ? 18 : lanes <= 80 ? 9 : 5;
    const bandsTop = 36;
    const lanesTop = bandsTop + countRows(this.#data.bands) * BAND_HEIGHT + 6;
    const height = lanesTop + lanes * laneHeight + 4 + (this.#data.violation ? LABEL_PX : 0);
    const gutter = width < 600 ? 38 : 56;
    return { width, height, gutter, bandsTop, bandHeight: BAND_HEIGHT, lanesTop, laneHeight };
  }

  draw(): void {
    const { layout } = this;
    const ctx = prepareCanvas(this.#canvas, layout.height);
    if (!ctx) return;
    const data = this.#data;
    const view = this.#view;
    const x = (ns: number): number => xOf(view, layout, ns);
    const box = {
      left: layout.gutter,
      right: layout.width,
      top: layout.lanesTop - 4,
      bottom: layout.height,
      x,
    };
    paintAxis(ctx, data, view, layout);
    paintBandEdges(ctx, data.bands, box);
    paintBandNames(ctx, data.bands, view, layout);
    this.#paintRows(ctx, layout);
    if (this.#key !== ALL_KEYS) {
      for (const lane of this.#all)
        paintLane(ctx, data, lane, { view, layout, alpha: 0.16, hasLabels: false });
    }
    const violation = violationOf(data, this.#key);
    if (violation !== null) paintBounds(ctx, data, view, layout, violation);
    for (const lane of this.#chosen)
      paintLane(ctx, data, lane, { view, layout, alpha: 1, hasLabels: true });
    if (violation !== null) paintViolation(ctx, data, view, layout, violation);
  }

  /**
   * Names each row after the process of an operation that the page explains, so that the reader
   * finds it, or else after the one that was active at the left edge of the view.
   */
  #paintRows(ctx: CanvasRenderingContext2D, layout: Layout): void {
    ctx.font = '11px system-ui, sans-serif';
    ctx.textBaseline = 'middle';
    ctx.textAlign = 'left';
    const { operation, conflicting } = this.#data.violation ?? { operation: -1, conflicting: [] };
    const explained = [operation, ...conflicting].filter((i) => {
      const startNs = this.#data.operations.startNs[i] ?? -1;
      return startNs >= this.#view.fromNs && startNs <= this.#view.toNs;
    });
    this.#all.forEach((lane, row) => {
      const y = layout.lanesTop + row * layout.laneHeight;
      ctx.fillStyle = color('grid');
      ctx.fillRect(layout.gutter, y + layout.laneHeight - 1, layout.width - layout.gutter, 1);
      if (layout.laneHeight < 12 && row % 5 !== 0) return;
      const at = Math.min(firstFrom(this.#data, lane, this.#view.fromNs), lane.length - 1);
      const named = explained.find((i) => this.#data.operations.lane[i] === row) ?? lane[at] ?? 0;
      ctx.fillStyle = color('muted');
      const process = this.#data.operations.process[named] ?? '';
      const name = typeof process === 'number' ? `p${process}` : process.slice(0, NAME_LENGTH);
      ctx.fillText(name, 8, y + layout.laneHeight / 2);
    });
  }

  /** The operation at a point; -1 if there is none. */
  operationAt(x: number, y: number): number {
    const { layout } = this;
    const lane = this.#chosen[Math.floor((y - layout.lanesTop) / layout.laneHeight)];
    if (!lane || y < layout.lanesTop || x < layout.gutter) return -1;
    const ns = nsAt(this.#view, layout, x);
    const at = firstFrom(this.#data, lane, ns);
    const distance = (i: number): number => {
      const from = xOf(this.#view, layout, cell(this.#data.operations.startNs, i));
      return Math.max(from - x, x - xOf(this.#view, layout, endNsOf(this.#data, i)), 0);
    };
    const near = [lane[at - 1], lane[at]].filter((i) => i !== undefined);
    near.sort((a, b) => distance(a) - distance(b));
    const best = near[0];
    return best !== undefined && distance(best) <= NEAR_PX ? best : -1;
  }

  /** The band whose name is at a point, as an index into `bands`; -1 if there is none. */
  bandAt(x: number, y: number): number {
    const { layout } = this;
    if (y < layout.bandsTop || y >= layout.lanesTop || x < layout.gutter) return -1;
    const row = Math.floor((y - layout.bandsTop) / layout.bandHeight);
    const ns = nsAt(this.#view, layout, x);
    return this.#data.bands.findIndex((b) => b.row === row && b.startNs <= ns && ns <= b.endNs);
  }
}
