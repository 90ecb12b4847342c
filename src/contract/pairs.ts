/** What the chains of runs have tried: which kind of fault came at which event. */

/** The moments at which a step of a chain can begin. Nights store these names. */
export const EVENTS = ['any time', 'return', 'new leader', 'rare disk call'] as const;

export type ChainEvent = (typeof EVENTS)[number];

/** How often each pair has taken effect, by `namePair`. Pairs that a store cannot have are missing. @internal */
export type PairCounts = Readonly<Record<string, number>>;

export interface Pair {
  readonly event: ChainEvent;
  readonly kind: string;
}

export function namePair({ event, kind }: Pair): string {
  return `${event}: ${kind}`;
}

/** The kinds of fault in these pairs, each once. */
export function listPairKinds(counts: PairCounts): readonly string[] {
  return [...new Set(Object.keys(counts).map((name) => name.slice(name.indexOf(': ') + 2)))];
}

export function addPairCounts(all: readonly (PairCounts | undefined)[]): PairCounts {
  const sums: Record<string, number> = {};
  for (const [name, count] of all.flatMap((one) => Object.entries(one ?? {})))
    sums[name] = (sums[name] ?? 0) + count;
  return sums;
}
