import { median } from '../checker/measure.ts';
import { table } from '../page.ts';

/** One way to use a store. */
export interface Way {
  readonly name: string;
  /** Returns operations per second. */
  readonly measure: () => Promise<number>;
  /** The name of an earlier way to compare it with. */
  readonly comparedWith?: string | undefined;
}

/** The throughput of one way to send operations. */
export interface Result extends Omit<Way, 'measure'> {
  readonly perSecond: number;
  /** The median of the shares of each round; null if it is compared with nothing. */
  readonly share: number | null;
}

/** Measures all ways in turn, several times. The first round is a warm-up. */
export async function compareWays(ways: readonly Way[], rounds: number): Promise<Result[]> {
  const measured = new Map(ways.map(({ name }) => [name, [] as number[]]));
  for (let round = 0; round <= rounds; round++) {
    for (const { name, measure } of ways) {
      const perSecond = await measure();
      if (round > 0) measured.get(name)?.push(perSecond);
    }
  }
  return ways.map(({ measure: _, ...way }) => {
    const own = measured.get(way.name) ?? [];
    const others = measured.get(way.comparedWith ?? '');
    const shares = own.map((perSecond, round) => perSecond / (others?.[round] ?? Number.NaN));
    return { ...way, perSecond: median(own), share: others === undefined ? null : median(shares) };
  });
}

/** The results as a table in Markdown. */
export function tableOf(results: readonly Result[]): string {
  const rows = results.map((result) => {
    const { name, perSecond, share, comparedWith } = result;
    const compared = share === null ? '' : `${percent(share)} of "${comparedWith}"`;
    return [name, perSecond.toFixed(0), compared];
  });
  return table(['', 'operations per second, median', 'share within a round, median'], rows);
}

function percent(share: number): string {
  return `${(100 * share).toFixed(share < 0.1 ? 1 : 0)} %`;
}
