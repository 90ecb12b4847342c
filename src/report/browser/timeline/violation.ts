import type { PageData } from '../../data/page-data.ts';
import { cell, endNsOf } from '../data.ts';
import { color } from '../theme.ts';
import type { View } from '../view.ts';
import { type Layout, xOf } from './axis.ts';

/** Over a shorter distance the arrow would be illegible. */
const MIN_ARROW_PX = 40;
/** The height of the label below the rows. */
export const LABEL_PX = 22;

/** Where an operation's bar is, in CSS pixels. */
interface BarBox {
  readonly from: number;
  readonly to: number;
  readonly top: number;
  readonly bottom: number;
}

/** The bar is cut at the left edge, to keep the names of the rows free. */
function locateBar(data: PageData, view: View, layout: Layout, i: number): BarBox {
  const x = (ns: number): number => Math.max(layout.gutter, xOf(view, layout, ns));
  const top = layout.lanesTop + cell(data.operations.lane, i) * layout.laneHeight;
  return {
    from: x(cell(data.operations.startNs, i)),
    to: x(endNsOf(data, i)),
    top,
    bottom: top + layout.laneHeight - 1,
  };
}

function isVisible({ from, to }: BarBox, { gutter, width }: Layout): boolean {
  return to > gutter && from <= width;
}

/**
 * Dashed lines at the call and the answer of an operation: operations left of them finished before.
 * Painted below the bars.
 */
export function paintBounds(
  ctx: CanvasRenderingContext2D,
  data: PageData,
  view: View,
  layout: Layout,
  operation: number,
): void {
  const bar = locateBar(data, view, layout, operation);
  ctx.fillStyle = color('violation');
  for (const x of [bar.from, bar.to]) {
    if (x <= layout.gutter || x > layout.width) continue;
    for (let y = layout.lanesTop - 4; y < layout.height - LABEL_PX; y += 8)
      ctx.fillRect(x - 0.6, y, 1.2, 5);
  }
}

function paintOutline(ctx: CanvasRenderingContext2D, { from, to, top, bottom }: BarBox): void {
  ctx.strokeRect(from - 1.5, top + 1, Math.max(6, to - from + 3), bottom - top - 3);
}

/**
 * An arrow from the write of a value to its read. It runs between two rows, where it hides no
 * operation. The write may be left of the canvas.
 */
function paintArrow(ctx: CanvasRenderingContext2D, write: BarBox, read: BarBox): void {
  const isBelow = write.top > read.top;
  const startX = Math.min((write.from + write.to) / 2, read.from - 20);
  const betweenY = isBelow ? read.bottom : read.top - 1;
  const middleY = (read.top + read.bottom) / 2 - 1;
  ctx.beginPath();
  ctx.moveTo(startX, isBelow || write.top === read.top ? write.top + 2 : write.bottom - 2);
  ctx.lineTo(startX, betweenY);
  ctx.lineTo(read.from - 14, betweenY);
  ctx.lineTo(read.from - 8, middleY);
  ctx.stroke();
  ctx.beginPath();
  ctx.moveTo(read.from - 1, middleY);
  ctx.lineTo(read.from - 9, middleY - 5);
  ctx.lineTo(read.from - 9, middleY + 5);
  ctx.fill();
}

/** Names the violating operation below the rows, where the label hides no other operation. */
function paintLabel(
  ctx: CanvasRenderingContext2D,
  layout: Layout,
  { from }: BarBox,
  text: string,
): void {
  ctx.font = '600 11.5px system-ui, sans-serif';
  ctx.textBaseline = 'middle';
  const width = ctx.measureText(text).width + 12;
  const left = Math.max(layout.gutter, Math.min(from - 1, layout.width - width));
  const top = layout.height - LABEL_PX;
  ctx.fillRect(left, top, width, LABEL_PX - 2);
  ctx.fillStyle = color('panel');
  ctx.fillText(text, left + 6, top + LABEL_PX / 2 - 0.5);
}

/**
 * Names a violating operation. Painted above the bars. For the one that the page explains, also
 * outlines the operations that contradict it, and shows where its value came from.
 */
export function paintViolation(
  ctx: CanvasRenderingContext2D,
  data: PageData,
  view: View,
  layout: Layout,
  operation: number,
): void {
  const bar = locateBar(data, view, layout, operation);
  ctx.fillStyle = color('violation');
  ctx.strokeStyle = color('violation');
  ctx.lineWidth = 1.6;
  const isExplained = operation === data.violation?.operation;
  const { conflicting = [], writers = [], label } = (isExplained && data.violation) || {};
  const others = conflicting.map((i) => locateBar(data, view, layout, i));
  for (const other of others) if (isVisible(other, layout)) paintOutline(ctx, other);
  if (!isVisible(bar, layout)) return;
  for (const writer of writers) {
    const write = locateBar(data, view, layout, writer);
    if (bar.from - write.from > MIN_ARROW_PX) paintArrow(ctx, write, bar);
  }
  paintLabel(
    ctx,
    layout,
    bar,
    `${data.violationName}: ${label ?? data.operations.text[operation]}`,
  );
}
