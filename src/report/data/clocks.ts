import type { VerdictFile } from '../../run/records/results.ts';

/** Clock offsets and rates over time, one line per node. */
export interface ClockSeries {
  readonly timeS: readonly number[];
  readonly nodes: readonly number[];
  /** By node, then by time; null if the node was not observed at that time. */
  readonly offsetS: readonly (readonly (number | null)[])[];
  /** Null if every clock ran at normal speed. */
  readonly rate: readonly (readonly (number | null)[])[] | null;
}

/** Smaller deviations are measurement noise. */
const OFFSET_NOISE_MS = 20;
const RATE_NOISE = 0.05;

/** The data of the clock charts; null if no clock was skewed, because the lines would be flat. */
export function clockSeriesOf(
  clocks: VerdictFile['clocks'],
  faults: VerdictFile['faults'],
): ClockSeries | null {
  const isOff = clocks.some((clock) => Math.abs(clock.wallOffsetMs) > OFFSET_NOISE_MS);
  if (clocks.length === 0 || (!isOff && !faults.some((fault) => fault.kind === 'skew')))
    return null;
  const times = [...new Set(clocks.map((clock) => clock.atNs))].sort((a, b) => a - b);
  const nodes = [...new Set(clocks.map((clock) => clock.node))].sort((a, b) => a - b);
  const observed = new Map(clocks.map((clock) => [`${clock.node} ${clock.atNs}`, clock]));
  const lines = <T>(pick: (clock: VerdictFile['clocks'][number]) => T): (T | null)[][] =>
    nodes.map((node) =>
      times.map((atNs) => {
        const clock = observed.get(`${node} ${atNs}`);
        return clock ? pick(clock) : null;
      }),
    );
  const isDrifting = clocks.some((c) => c.rate !== null && Math.abs(c.rate - 1) > RATE_NOISE);
  return {
    timeS: times.map((ns) => ns / 1e9),
    nodes,
    offsetS: lines((clock) => clock.wallOffsetMs / 1000),
    rate: isDrifting ? lines((clock) => clock.rate) : null,
  };
}
