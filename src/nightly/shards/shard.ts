import { UsageError } from '../../base/errors.ts';

/** One of several machines that share the work of a night. */
export interface Shard {
  /** Counted from 1. */
  readonly index: number;
  readonly count: number;
  /** The Kubernetes Job that runs it. The shards of all Jobs are in one results folder. */
  readonly job?: string;
  /** Set if the shard ended early for a reason that would affect another pod too. */
  readonly hasFailed?: true;
}

export const MAX_SHARDS = 9999;

const ALONE: Shard = { index: 1, count: 1 };
const SEEDS = 2 ** 32;

/**
 * Parses a shard, such as `2/4`.
 *
 * @throws UsageError if it is not like `2/8`
 */
export function parseShard(text: string): Shard {
  const [, index, count] = (/^(\d{1,4})\/(\d{1,4})$/.exec(text) ?? []).map(Number);
  if (index !== undefined && count !== undefined && index >= 1 && index <= count) {
    return { index, count };
  }
  throw new UsageError(`--shard: '${text}' is not a valid shard, such as 2/8`);
}

/**
 * Whether a seed belongs to a shard. Each seed belongs to exactly one shard, so no seed runs twice,
 * even though the machines do not communicate.
 */
export function ownsSeed({ index, count }: Shard = ALONE, seed: number): boolean {
  return seed % count === index - 1;
}

/** The seed with this number, counted from 0. */
export function seedAt(firstSeed: number, number: number, shard: Shard = ALONE): number {
  const { index, count } = shard;
  const round = Math.floor(firstSeed / count) + number;
  const rounds = Math.floor(SEEDS / count);
  return (round % rounds) * count + index - 1;
}

/** The seeds that the runs of claims in a night may have used. */
export function listSeedRanges(night: {
  readonly firstSeed: number;
  readonly seeds: number;
  readonly shard?: Shard;
  readonly seedRanges?: readonly (readonly [number, number])[];
}): readonly (readonly [from: number, to: number])[] {
  const { firstSeed, seeds, shard, seedRanges } = night;
  const from = seedAt(firstSeed, 0, shard);
  return seedRanges ?? (seeds === 0 ? [] : [[from, from + (seeds - 1) * (shard?.count ?? 1) + 1]]);
}
