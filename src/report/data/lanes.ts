import type { ReportedOperation } from './operations.ts';

/** With more processes than this, those that were active one after another share a row. */
const MAX_ROWS = 30;

/** The time in which a process was active. */
interface Lifetime {
  readonly process: number | string;
  startNs: number;
  endNs: number;
}

function lifetimes(operations: readonly ReportedOperation[], runEndNs: number): Lifetime[] {
  const byProcess = new Map<number | string, Lifetime>();
  for (const op of operations) {
    const { process, startNs } = op;
    const endNs = op.endNs ?? runEndNs;
    const known = byProcess.get(process);
    if (known === undefined) byProcess.set(process, { process, startNs, endNs });
    else {
      known.startNs = Math.min(known.startNs, startNs);
      known.endNs = Math.max(known.endNs, endNs);
    }
  }
  return [...byProcess.values()].sort(
    (a, b) => a.startNs - b.startNs || Number(a.process) - Number(b.process),
  );
}

/**
 * Assigns a row of the picture to each process. A client continues as a new process after an
 * unknown outcome. The new process gets the row of the old one, so that there is one row per
 * client. Usually its number is the old one plus the concurrency; otherwise it gets the first free
 * row.
 *
 * @param concurrency how many clients there were at a time; 0 if that is unknown
 */
export function lanesOf(
  operations: readonly ReportedOperation[],
  concurrency: number,
  runEndNs: number,
): Map<number | string, number> {
  const freeFromNs: number[] = [];
  const lanes = new Map<number | string, number>();
  const lives = lifetimes(operations, runEndNs);
  if (concurrency === 0 && lives.length <= MAX_ROWS) {
    return new Map(lives.map(({ process }, lane) => [process, lane]));
  }
  for (const life of lives) {
    const isFree = (lane: number): boolean => (freeFromNs[lane] ?? 0) <= life.startNs;
    const { process } = life;
    const usual = typeof process === 'number' && concurrency > 0 ? process % concurrency : 0;
    let lane = usual;
    if (!isFree(usual)) {
      lane = 0;
      while (!isFree(lane)) lane++;
    }
    while (freeFromNs.length <= lane) freeFromNs.push(0);
    freeFromNs[lane] = life.endNs;
    lanes.set(life.process, lane);
  }
  return lanes;
}
