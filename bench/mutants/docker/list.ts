import type { ServerRules } from '../../../src/store/server/rules.ts';
import { MUTANTS } from '../catalogue/index.ts';
import type { Mutant } from '../mutant.ts';

/** A mistake that the benchmark in Docker plants in the bundled store. */
export interface ListedMistake extends Pick<Mutant, 'id' | 'bug' | 'rules'> {
  /** Whether its rule is used only with `--reads lease`. Its runs then ask for that. */
  readonly needsLease?: boolean;
}

/** Raft's textbook mistakes. */
export const TEXTBOOK: readonly ListedMistake[] = [
  ...['A3', 'A5', 'A7', 'A10', 'A11', 'B1', 'B2', 'B5', 'C2'].map(findInCatalogue),
  {
    id: 'C7b',
    bug: 'A lease lasts for a whole election timeout, although clocks may drift.',
    rules: () => ({ raft: { leaseMs: (electionTimeoutMs) => electionTimeoutMs } }),
    needsLease: true,
  },
];

/** Other bugs of the catalogue that need no more than partitions, crashes and skewed clocks. */
export const FURTHER: readonly ListedMistake[] = [
  ...['A1', 'A6', 'A9b', 'B7', 'B14', 'C3', 'D1', 'G1'].map(findInCatalogue),
  ...['C7', 'C10'].map((id) => ({ ...findInCatalogue(id), needsLease: true })),
];

/** The rules that a listed mistake overrides. The nodes of a planted copy call this. */
export function findRules(id: string): ServerRules {
  const mistake = [...TEXTBOOK, ...FURTHER].find((listed) => listed.id === id);
  if (mistake === undefined) throw new RangeError(`the list has no mistake ${id}`);
  return mistake.rules();
}

function findInCatalogue(id: string): Mutant {
  const mutant = Object.values(MUTANTS)
    .flat()
    .find((listed) => listed.id === id);
  if (mutant === undefined) throw new RangeError(`there is no mutant ${id}`);
  return mutant;
}
