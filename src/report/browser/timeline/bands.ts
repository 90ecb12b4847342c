import type { Band, PageData } from '../../data/page-data.ts';
import { color } from '../theme.ts';
import type { View } from '../view.ts';
import { type Layout, ticksOf, xOf } from './axis.ts';

/** The rectangle into which bands are painted, with the position of a time in it. */
export interface BandBox {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly x: (ns: number) => number;
}

/** Marks from when and until when each fault was certainly in force, with lines behind the rows. */
export function paintBandEdges(
  ctx: CanvasRenderingContext2D,
  bands: readonly Band[],
  box: BandBox,
): void {
  ctx.save();
  ctx.beginPath();
  ctx.rect(box.left, box.top, box.right - box.left, box.bottom - box.top);
  ctx.clip();
  ctx.globalAlpha = 0.4;
  for (const band of bands) {
    const { inForceNs = [band.startNs, band.endNs] as const } = band;
    if (inForceNs === null) continue;
    ctx.fillStyle = color(band.kind);
    ctx.fillRect(box.x(inForceNs[0]), box.top, 1, box.bottom - box.top);
    ctx.fillRect(box.x(inForceNs[1]) - 1, box.top, 1, box.bottom - box.top);
  }
  ctx.restore();
}

/** Faults that overlap are on different rows. More rows than this do not fit. */
const MAX_ROWS = 8;

export function countRows(bands: readonly Band[]): number {
  return Math.min(MAX_ROWS, Math.max(0, ...bands.map(({ row }) => row + 1)));
}

/** Paints each fault as a stripe, row below row. It is thin while the fault is not certain. */
export function paintStripes(
  ctx: CanvasRenderingContext2D,
  bands: readonly Band[],
  { left, right, top, x }: Omit<BandBox, 'bottom'>,
  rowHeight: number,
): void {
  const paint = (row: number, fromNs: number, toNs: number, share: number) => {
    const from = Math.max(left, x(fromNs));
    const to = Math.min(right, x(toNs));
    if (to < left || from > right || row >= MAX_ROWS) return;
    ctx.fillRect(from, top + row * rowHeight, Math.max(1, to - from), rowHeight * share);
  };
  for (const { kind, row, startNs, endNs, inForceNs } of bands) {
    ctx.fillStyle = color(kind);
    paint(row, startNs, endNs, inForceNs === undefined ? 0.7 : 0.3);
    if (inForceNs) paint(row, ...inForceNs, 0.7);
  }
}

/**
 * When the next fault on the same row begins: until then there is room for the name of this one.
 */
function freeUntilNs({ row, startNs }: Band, bands: readonly Band[]): number {
  const next = bands.find((other) => other.row === row && other.startNs > startNs);
  return next?.startNs ?? Number.MAX_SAFE_INTEGER;
}

/** Shortens a text to a width; returns an empty text if only a few characters would fit. */
function fitted(ctx: CanvasRenderingContext2D, text: string, width: number): string {
  const characters = Math.floor(width / ctx.measureText('0').width);
  if (text.length <= characters) return text;
  return characters < 3 ? '' : `${text.slice(0, characters - 1)}…`;
}

/** Paints the bars above the timeline's rows that name each fault. */
export function paintBandNames(
  ctx: CanvasRenderingContext2D,
  bands: readonly Band[],
  view: View,
  layout: Layout,
): void {
  ctx.font = '11px system-ui, sans-serif';
  ctx.textBaseline = 'middle';
  let hasFault = false;
  for (const band of bands) {
    const from = Math.max(layout.gutter, xOf(view, layout, band.startNs));
    const to = Math.min(layout.width, xOf(view, layout, band.endNs));
    if (to <= layout.gutter || from >= layout.width) continue;
    hasFault = true;
    if (band.row >= MAX_ROWS) continue;
    const top = layout.bandsTop + band.row * layout.bandHeight;
    ctx.fillStyle = color(band.kind);
    ctx.globalAlpha = 0.28;
    ctx.fillRect(from, top, Math.max(2, to - from), layout.bandHeight - 2);
    ctx.globalAlpha = 1;
    ctx.fillRect(from, top, 2, layout.bandHeight - 2);
    ctx.fillStyle = color('ink');
    const fullName = `${band.id} ${band.kind}: ${band.what}${band.hadEffect === false ? ' (no effect)' : ''}`;
    const name = to - from < 70 ? band.id : fullName;
    const room = Math.min(layout.width, xOf(view, layout, freeUntilNs(band, bands))) - from;
    const width = to - from < 70 ? room : to - from;
    ctx.fillText(fitted(ctx, name, width - 10), from + 6, top + layout.bandHeight / 2 - 0.5);
  }
  if (hasFault || bands.length === 0) return;
  ctx.fillStyle = color('muted');
  ctx.fillText('no fault at this time', layout.gutter + 6, layout.bandsTop + layout.bandHeight / 2);
}

/** Paints times along the top with thin vertical lines, and marks the run's phases and findings. */
export function paintAxis(
  ctx: CanvasRenderingContext2D,
  data: PageData,
  view: View,
  layout: Layout,
): void {
  ctx.font = '11px system-ui, sans-serif';
  ctx.textBaseline = 'middle';
  for (const [ns, text] of ticksOf(view, layout, 80, data.areEvents)) {
    const x = xOf(view, layout, ns);
    ctx.fillStyle = color('grid');
    ctx.fillRect(x, layout.bandsTop, 1, layout.height - layout.bandsTop);
    ctx.fillStyle = color('muted');
    if (x + 4 + ctx.measureText(text).width < layout.width) ctx.fillText(text, x + 4, 10);
  }
  const box = { left: layout.gutter, right: layout.width, top: 20, bottom: layout.height };
  const moments = data.moments.filter(({ atNs }) => atNs > 0);
  paintMoments(ctx, moments, { ...box, x: (ns) => xOf(view, layout, ns) }, 25);
}

/**
 * Marks moments of the run, such as its phases, with dashed lines and names. The names have the
 * font and the baseline that are set.
 *
 * @param nameY the position of the names
 * @param scale pixels of the canvas per CSS pixel
 */
export function paintMoments(
  ctx: CanvasRenderingContext2D,
  moments: PageData['moments'],
  box: BandBox,
  nameY: number,
  scale = 1,
): void {
  const lines = moments
    .map(({ name, atNs }) => ({ name, x: box.x(atNs), width: ctx.measureText(name).width }))
    .filter(({ x }) => x >= box.left && x <= box.right);
  const places = positionNames(lines, box);
  ctx.fillStyle = color('muted');
  lines.forEach(({ name, x }, i) => {
    for (let y = box.top; y < box.bottom; y += 6 * scale) ctx.fillRect(x, y, scale, 3 * scale);
    const place = places[i] ?? null;
    if (place !== null) ctx.fillText(name, place, nameY);
  });
}

/** The distance between a name and its line, and the minimum between two names. */
const GAP_PX = 4;

/** A vertical line and the width of its name. */
interface NamedLine {
  /** The position of the line. */
  readonly x: number;
  readonly width: number;
}

/**
 * Finds a position for each name so that none overlap: right of its line, or left of it if there is
 * no room, as for the last phase, which is short.
 *
 * @param lines from left to right
 * @returns the left edge of each name; null if there is no room for it
 */
export function positionNames(
  lines: readonly NamedLine[],
  box: { readonly left: number; readonly right: number },
): (number | null)[] {
  const places: (number | null)[] = [];
  let freeUntil = box.right;
  for (const { x, width } of lines.toReversed()) {
    const hasRoomRight = x + GAP_PX + width <= freeUntil;
    const place = hasRoomRight ? x + GAP_PX : Math.min(x - GAP_PX, freeUntil) - width;
    places.push(place < box.left ? null : place);
    if (place >= box.left) freeUntil = place - GAP_PX;
  }
  return places.reverse();
}
