/** A night with `--claim` tests one claim. It skips the others, with their bugs and doubts. */
import { UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import type { Reproducer } from '../records.ts';
import { type Claim, findSuccessors, nameOnOneLine } from './claim.ts';
import { addSelfCheck } from './read-claims.ts';

/** The claims of a store, divided into those that a night tests and those that it skips. */
export interface ClaimSelection {
  /** The claims that the night tests, including its self-check. */
  readonly claims: readonly Claim[];
  /** The name of the claim that the user has chosen. Missing if the night tests all. @internal */
  readonly onlyClaim?: string | undefined;
  /** The store's other claims. @internal */
  readonly skippedClaims?: readonly Claim[] | undefined;
}

/**
 * Chooses the claim with this name, whatever its case and spacing. Another claim that expects a
 * violation is skipped like the rest, so the planted bug takes its place as the self-check.
 *
 * @param name undefined chooses all
 * @throws UsageError if no claim has that name
 */
export function selectClaim(claims: readonly Claim[], name: string | undefined): ClaimSelection {
  if (name === undefined) return { claims };
  const own = claims.filter(({ hasPlantedBug }) => !hasPlantedBug);
  const chosen = findClaim(own, name);
  const skippedClaims = own.filter((claim) => claim !== chosen);
  if (skippedClaims.length === 0) return { claims };
  const planted = claims.find(({ hasPlantedBug }) => hasPlantedBug);
  const { defaults, drawnFrom } = chosen;
  const selected = addSelfCheck([chosen]).map((claim) =>
    claim === chosen
      ? claim
      : (planted ?? { ...claim, ...(defaults && { defaults }), ...(drawnFrom && { drawnFrom }) }),
  );
  return { claims: selected, onlyClaim: chosen.name, skippedClaims };
}

function findClaim(claims: readonly Claim[], name: string): Claim {
  const simplify = (text: string) => nameOnOneLine(text).toLowerCase();
  const exact = claims.find((claim) => claim.name === nameOnOneLine(name));
  const alike = claims.filter((claim) => simplify(claim.name) === simplify(name));
  const found = exact ?? (alike.length === 1 ? alike[0] : undefined);
  if (found !== undefined) return found;
  const names = claims.map((claim) => claim.name);
  // Names are sentences, so people type a part of one.
  const [whole, ...others] = names.filter((other) => simplify(other).includes(simplify(name)));
  const hint = suggest(whole !== undefined && others.length === 0 ? whole : name, names);
  throw new UsageError(
    `--claim: there is no claim '${name}'.${hint} Choose from ${names.map((other) => `'${other}'`).join(', ')}.`,
  );
}

/** The claims that a night tests, and those that it skips. */
export function listAllClaims({ claims, skippedClaims = [] }: ClaimSelection): readonly Claim[] {
  return [...claims, ...skippedClaims];
}

/**
 * Whether a night leaves out the runs of a reproducer. This must consider all claims, because the
 * chosen claim alone would look like the successor of every claim with the same settings.
 */
export function skipsReproducer(
  selection: ClaimSelection,
  { claim, conditions }: Pick<Reproducer, 'claim' | 'conditions'>,
): boolean {
  const { onlyClaim } = selection;
  if (onlyClaim === undefined) return false;
  const successors = findSuccessors(listAllClaims(selection), claim, conditions);
  return successors.length === 0
    ? claim !== onlyClaim
    : !successors.some(({ name }) => name === onlyClaim);
}
