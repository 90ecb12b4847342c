/** The space before and after a label. */
const PADDING_PX = 4;

/** At 12 px, in DejaVu Sans, which is wider than the fonts of other systems. */
const WIDTHS: readonly (readonly [characters: RegExp, px: number])[] = [
  [/[ijl.,:;'’|· ]/, 4.1],
  [/[frt()[\]/\\!IJ-]/, 5],
  [/[a-ln-vx-z\d"_?*$µ{}`]/, 7.7],
  [/[A-LN-VX-Z&]/, 9.5],
  [/[ -\u024f→…‘×①-⑳]/, 12.1],
];
/** Other fonts fill in for most scripts, and for emoji. */
const FOREIGN_PX = 16;

/** At least the width that a text takes, so that labels can be placed without a browser. */
export function measure(text: string): number {
  let px = 0;
  for (const character of text)
    px += WIDTHS.find(([some]) => some.test(character))?.[1] ?? FOREIGN_PX;
  return px;
}

/** Breaks a text into lines that fit, between words where it can. */
export function wrap(text: string, widthPx: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const character of text) {
    if (line !== '' && measure(line + character) > widthPx) {
      const end = character === ' ' ? line.length : line.lastIndexOf(' ') + 1 || line.length;
      lines.push(line.slice(0, end).trimEnd());
      line = line.slice(end);
    }
    line = (line + character).trimStart();
  }
  return line === '' ? lines : [...lines, line];
}

/** A part of a row, in pixels. */
export interface Extent {
  readonly left: number;
  readonly right: number;
}

/** A mark in a row, and what it may be called: the best text first. */
export interface Labelled extends Extent {
  readonly texts: readonly string[];
}

/** A label that has found room. */
export interface PlacedLabel {
  readonly text: string;
  readonly x: number;
  readonly isInside: boolean;
}

/**
 * Finds room for the labels of one row: in their marks, or else in the free space beside them. No
 * label touches another label or another mark. The last marks choose first, because they are
 * nearest to the failure.
 *
 * @param marks from left to right
 * @returns null for each mark whose texts do not fit
 */
export function placeLabels(marks: readonly Labelled[], row: Extent): (PlacedLabel | null)[] {
  const placed: (PlacedLabel | null)[] = marks.map(() => null);
  let freeUntil = row.right;
  for (let at = marks.length - 1; at >= 0; at--) {
    const { left, right, texts } = marks[at] as Labelled;
    const freeFrom = Math.max(row.left, marks[at - 1]?.right ?? row.left);
    const end = Math.min(right, freeUntil);
    const choose = (room: number) => texts.find((text) => measure(text) + 2 * PADDING_PX <= room);
    const [inside, later, earlier] = [
      choose(end - left),
      choose(freeUntil - right),
      choose(left - freeFrom),
    ];
    const text = inside ?? later ?? earlier;
    freeUntil = Math.min(freeUntil, left);
    if (text === undefined) continue;
    const before = left - PADDING_PX - measure(text);
    const x = inside ? left + PADDING_PX : later ? right + PADDING_PX : before;
    placed[at] = { text, x, isInside: inside !== undefined };
    freeUntil = Math.min(freeUntil, x - PADDING_PX);
  }
  return placed;
}
