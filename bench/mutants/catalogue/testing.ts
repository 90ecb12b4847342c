import { RaftAssertionError, type Rules } from '../../../src/store/raft/index.ts';
import { InvariantBroken } from '../../../src/store/raft/testing/invariants.ts';
import * as profiles from '../../../src/store/raft/testing/profiles.ts';
import { type BrokenSeed, findBrokenSeed } from '../../../src/store/raft/testing/seeds.ts';
import type { Detection, Masking, Mutant } from '../mutant.ts';
import { CORE_ONLY, LEGAL, MUTANTS } from './index.ts';

/** An entry of the catalogue, as the simulation of the Raft core runs it. */
interface CoreMutant {
  readonly title: string;
  readonly override: Partial<Rules>;
}

type DetectedMutant = CoreMutant & Detection;
type MaskedMutant = CoreMutant & Masking;

/** Mutants that need at least this many seeds run in the slow tests. */
export const SLOW_TEST_SEEDS = 100;

const mutants = Object.values(MUTANTS).flat();

export const DETECTED: readonly DetectedMutant[] = mutants.flatMap(({ core, ...mutant }) =>
  core !== undefined && 'breaks' in core ? [{ ...toCoreMutant(mutant), ...core }] : [],
);

/** Bugs that the simulation cannot detect, and changes that are safe. */
export const MASKED: readonly MaskedMutant[] = [
  ...mutants.flatMap(({ core, ...mutant }) =>
    core !== undefined && 'maskedBecause' in core ? [{ ...toCoreMutant(mutant), ...core }] : [],
  ),
  ...[...LEGAL, ...CORE_ONLY].flatMap(({ id, change, why, rules, core }) =>
    core === undefined
      ? []
      : [{ ...toCoreMutant({ id, bug: change, rules }), ...core, maskedBecause: why }],
  ),
];

function toCoreMutant({ id, bug, rules }: Pick<Mutant, 'id' | 'bug' | 'rules'>): CoreMutant {
  const { raft } = rules();
  if (raft === undefined) throw new Error(`${id} overrides no Raft rule. Remove its "core".`);
  return { title: `${id}: ${bug}`, override: raft };
}

/** Runs the seeds from 1 to `seeds` until one violates an invariant; null if none does. */
export function simulateCore(
  { profile = 'THREE_SERVERS', override }: DetectedMutant | MaskedMutant,
  seeds: number,
): BrokenSeed | null {
  // biome-ignore lint/performance/noDynamicNamespaceImportAccess: tests are not bundled
  return findBrokenSeed(1, seeds, profiles[profile], override);
}

/**
 * The first invariant or assertion that fails when the simulation runs a mutant. `nothing` if the
 * mutant survives all its seeds.
 */
export function brokenInvariantOf(mutant: DetectedMutant): string {
  const found = simulateCore(mutant, mutant.seeds);
  if (found === null) return 'nothing';
  const { error } = found;
  if (error instanceof InvariantBroken) return error.invariant;
  return error instanceof RaftAssertionError ? error.problem : error.message;
}
