import { countEarly } from './scene.ts';

/**
 * Time stays to scale while the longest gap between two moments leaves this share to the others.
 */
const MIN_OTHER_SHARE = 0.25;

/**
 * Maps times to positions along the picture. Operations of 5 ms may contradict each other across a
 * minute, and would then be too short to see. So long gaps between the given moments are
 * compressed.
 */
export class TimeScale {
  /** The moments at which the scale changes; empty if time is to scale. */
  readonly knotsNs: readonly number[];
  readonly #positions: readonly number[];

  constructor(momentsNs: readonly number[]) {
    const knotsNs = [...new Set(momentsNs)].sort((a, b) => a - b);
    const gaps = knotsNs.slice(1).map((atNs, at) => atNs - (knotsNs[at] as number));
    const sorted = gaps.toSorted((a, b) => a - b);
    const usual = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
    const total = gaps.reduce((sum, gap) => sum + gap, 0);
    const isEven = gaps.length < 2 || usual * gaps.length >= MIN_OTHER_SHARE * total;
    this.knotsNs = isEven ? [] : knotsNs;
    // A longer gap is still wider, but only by its logarithm.
    let position = 0;
    const ends = gaps.map((gap) => (position += usual * (0.4 + Math.log10(1 + (3 * gap) / usual))));
    this.#positions = [0, ...ends];
  }

  toPosition(atNs: number): number {
    return this.knotsNs.length === 0 ? atNs : interpolate(atNs, this.knotsNs, this.#positions);
  }

  toTime(position: number): number {
    return this.knotsNs.length === 0
      ? position
      : interpolate(position, this.#positions, this.knotsNs);
  }
}

/** Follows straight lines between the points `(xs[i], ys[i])`, and has the slope 1 beyond them. */
function interpolate(x: number, xs: readonly number[], ys: readonly number[]): number {
  const next = countEarly(xs.length, (at) => (xs[at] as number) <= x);
  const from = Math.max(0, next - 1);
  const [x0 = 0, y0 = 0] = [xs[from], ys[from]];
  if (next === 0 || next === xs.length) return y0 + (x - x0);
  return y0 + ((x - x0) / ((xs[next] as number) - x0)) * ((ys[next] as number) - y0);
}
