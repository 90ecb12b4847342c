import { UsageError } from '../../base/errors.ts';
import type { PairCounts } from '../../contract/pairs.ts';
import { namePair } from '../../contract/pairs.ts';
import type { System } from '../../contract/system.ts';
import { ChainSource } from '../../nemesis/chains/chain-source.ts';
import { type ByKind, getKind } from '../../nemesis/faults/list.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { planPhases } from '../../run/plan/phases.ts';
import { planRun } from '../../run/plan/plan.ts';
import type { Claim } from '../claims/claim.ts';
import { toRunOptions, withOwnKinds } from '../claims/read-claims.ts';

/** So many seeds are compared for one run. */
const MAX_SEEDS = 24;

/** A usual run of a claim that has no seed yet. */
export interface SeedRequest {
  readonly system: System;
  readonly claim: Claim;
  readonly durationMs: number;
  /** How many faults of each kind it should have. A fraction asks for one, with less weight. */
  readonly wanted: ByKind<number>;
  /** What the claim's chains have tried so far. Missing for a run that must be an ordinary sample. */
  readonly pairs?: PairCounts | undefined;
}

/**
 * Finds the seed of a series that comes closest to the wanted faults, and of those the one whose chains have the
 * least tried pairs. The seed still decides the whole run, so its command repeats it.
 *
 * @returns its position in the series
 */
export function chooseSeed(request: SeedRequest, seedAt: (position: number) => number): number {
  const { pairs = {} } = request;
  const wanted = Object.entries(request.wanted);
  const hasPairs = Object.keys(pairs).length > 0;
  const total = hasPairs ? Infinity : wanted.reduce((sum, [, count]) => sum + count, 0);
  const least = Math.min(...Object.values(pairs));
  let best = { position: 0, score: 0, novelty: 0 };
  for (let position = 0; position < MAX_SEEDS && best.score < total; position++) {
    const { kinds, tries } = previewRun(request, seedAt(position));
    const score = wanted.reduce(
      (sum, [kind, count]) => sum + Math.min(count, kinds.filter((one) => one === kind).length),
      0,
    );
    const novelty = hasPairs
      ? [...new Set(tries)].reduce(
          (sum, name) => sum + 1 / (1 + (pairs[name] ?? least) - least) ** 2,
          0,
        )
      : 0;
    if ((score - best.score || novelty - best.novelty) > 0) best = { position, score, novelty };
  }
  return best.position;
}

/** The kind of each fault and the name of each pair that a run will probably have time for. */
function previewRun(
  { system, claim, durationMs }: SeedRequest,
  seed: number,
): Readonly<Record<'kinds' | 'tries', readonly string[]>> {
  try {
    const options = toRunOptions(withOwnKinds(claim, system, { seed, durationMs }));
    const { scenario, config } = planRun({ seed, system, durationMs, ...options });
    const { faultsMs } = planPhases(durationMs);
    const chains = scenario.chains
      ? new ChainSource(scenario.chains, system).preview(faultsMs)
      : [];
    const steps = [scenario, ...chains]
      .flatMap((one) => one.steps)
      .filter(({ atMs }) => (atMs ?? 0) < faultsMs);
    const moves = config.upgrade === undefined ? [] : config.nodes.map(() => 'upgrade-node');
    return {
      kinds: [...faultActions({ steps }).map(({ fault }) => getKind(fault)), ...moves],
      tries: chains.flatMap(({ tries }) => tries.map(namePair)),
    };
  } catch (error) {
    // The run itself reports that.
    if (error instanceof UsageError) return { kinds: [], tries: [] };
    throw error;
  }
}
