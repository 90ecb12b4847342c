import type { PageData } from '../../data/page-data.ts';
import { cell, endNsOf } from '../data.ts';
import { type BarStyle, styleOf } from '../outcome.ts';
import { color, hatch } from '../theme.ts';
import type { View } from '../view.ts';
import { type Layout, xOf } from './axis.ts';
import { firstFrom } from './rows.ts';

/** The width of a character of the labels' font. */
const CHARACTER_PX = 6.7;

const LABEL_COLORS: Readonly<Record<BarStyle, string>> = {
  violation: 'panel',
  fail: 'muted',
  info: 'on-info',
  'ok-read': 'on-ok-read',
  'ok-write': 'on-ok-write',
};

/** A bar's rectangle on the canvas. */
interface Bar {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** How the operations of a row are painted. */
export interface Brush {
  readonly view: View;
  readonly layout: Layout;
  readonly alpha: number;
  readonly hasLabels: boolean;
}

/**
 * Paints the visible operations of one row. If many share a pixel, only one of each style is
 * painted: rare outcomes stay visible, and the cost depends on the width of the screen, not on the
 * run.
 */
export function paintLane(
  ctx: CanvasRenderingContext2D,
  data: PageData,
  lane: readonly number[],
  brush: Brush,
): void {
  const { view, layout } = brush;
  const height = layout.laneHeight - (layout.laneHeight > 12 ? 5 : 2);
  const widthOf = (i: number): number => {
    const fromX = xOf(view, layout, cell(data.operations.startNs, i));
    const minWidth = styleOf(data, i) === 'violation' ? 4 : 1.5;
    return Math.max(minWidth, xOf(view, layout, endNsOf(data, i)) - fromX);
  };
  const last: Partial<Record<BarStyle, number>> = {};
  ctx.globalAlpha = brush.alpha;
  ctx.font = '11px ui-monospace, Menlo, Consolas, monospace';
  ctx.textBaseline = 'middle';
  for (let at = firstFrom(data, lane, view.fromNs); at < lane.length; at++) {
    const i = lane[at] ?? 0;
    const startNs = cell(data.operations.startNs, i);
    if (startNs > view.toNs) break;
    const style = styleOf(data, i);
    const x = xOf(view, layout, startNs);
    const width = widthOf(i);
    const pixel = Math.floor(x);
    if (width < 2 && last[style] === pixel) continue;
    last[style] = pixel;
    const y = layout.lanesTop + cell(data.operations.lane, i) * layout.laneHeight + 2;
    const left = Math.max(x, layout.gutter);
    const box = { x: left, y, width: x + width - left, height };
    paintBar(ctx, style, box);
    const isTooSmall = layout.laneHeight < 13 || width < 2;
    if (!brush.hasLabels || isTooSmall || style === 'violation') continue;
    const next = lane[at + 1];
    const freeUntil =
      next === undefined ? layout.width : xOf(view, layout, cell(data.operations.startNs, next));
    paintLabel(ctx, data.operations.text[i] ?? '', style, box, Math.min(freeUntil, layout.width));
  }
  ctx.globalAlpha = 1;
}

function paintBar(ctx: CanvasRenderingContext2D, style: BarStyle, box: Bar): void {
  const { x, y, width, height } = box;
  ctx.fillStyle = color(style);
  if (style === 'fail' && width > 3) {
    ctx.strokeStyle = color('fail');
    ctx.lineWidth = 1.2;
    ctx.strokeRect(x + 0.6, y + 0.6, width - 1.2, height - 1.2);
  } else if (style === 'info' && width > 4) {
    ctx.globalAlpha *= 0.3;
    ctx.fillRect(x, y, width, height);
    ctx.globalAlpha /= 0.3;
    ctx.fillStyle = hatch(ctx, color('info'));
    ctx.fillRect(x, y, width, height);
    ctx.fillStyle = color('info');
    ctx.fillRect(x, y, 2, height);
  } else {
    ctx.fillRect(x, y, width, height);
  }
}

/**
 * Writes the text into the bar if it fits, or else right of it if there is room.
 *
 * @param freeUntil the left edge of the next bar
 */
function paintLabel(
  ctx: CanvasRenderingContext2D,
  text: string,
  style: BarStyle,
  box: Bar,
  freeUntil: number,
): void {
  const needed = estimateWidthPx(text);
  const right = box.x + box.width;
  const y = box.y + box.height / 2 + 0.5;
  if (needed <= box.width) {
    // Text on stripes needs a plain background.
    if (style === 'info') {
      ctx.fillStyle = color('info');
      ctx.fillRect(box.x + 2, box.y + 1, needed, box.height - 2);
    }
    ctx.fillStyle = color(LABEL_COLORS[style]);
    ctx.fillText(text, box.x + 5, y);
  } else if (style !== 'fail' && right + needed <= freeUntil) {
    // Lines in the background would cross the text.
    ctx.fillStyle = color('panel');
    ctx.fillRect(right + 2, box.y, needed - 4, box.height);
    ctx.fillStyle = color('ink');
    ctx.fillText(text, right + 4, y);
  }
}

/** Computed, because measuring every text would be slow. All characters have the same width. */
function estimateWidthPx(text: string): number {
  return text.length * CHARACTER_PX + 8;
}
