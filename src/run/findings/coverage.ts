/** Defines the record of what a run has tested, and the rule for whether a passing run counts. */

/**
 * For each feature, how much of it was tested, or why it could not be. A feature is a kind of
 * fault, a rule of Raft, an optional function of the client, or one of the constants below. Nights
 * store these names.
 * @internal
 */
export type Coverage = Readonly<Record<string, number | Gap>>;

/** A feature that was not tested. @internal */
interface Gap {
  readonly missing: string;
  /** Set if runs can test the feature, but only when it is requested. */
  readonly isOptional?: true;
}

/** The least amount of each feature that a run must have. @internal */
export type Needs = Readonly<Record<string, number>>;

/** The amount of this feature is the size of the largest value, in bytes. */
export const LARGE_VALUES = 'large values';
export const FAST_CLOCK = 'runs on a fast clock';
/** The amount of this feature is the number of steps from one release to the next. */
export const UPGRADE_STEPS = 'upgrade steps';
/** Stands for the rules that have no cases of their own, and are checked whenever others are. */
export const ANY_RULE = 'rules of Raft';
export const LEAKED_CUT = 'a cut that leaked';
export const CLIENT_FUNCTIONS: readonly string[] = ['delete', 'watch'];

export function nameLogCheck(pattern: string): string {
  return `'${pattern}' in logFindings`;
}

/**
 * The needed features that a run lacks. A passing run counts towards a claim, a fix or a bisection
 * only if this list is empty.
 */
export function listLacking(coverage: Coverage, needs: Needs): readonly string[] {
  return Object.entries(needs)
    .filter(([feature, needed]) => (getAmount(coverage, feature) ?? 0) < needed)
    .map(([feature]) => feature);
}

/** Requires an amount of 1 for each of these features. */
export function needEach(features: readonly string[]): Needs {
  return Object.fromEntries(features.map((feature) => [feature, 1]));
}

/** Undefined if the feature was not in use. */
export function getAmount(coverage: Coverage, feature: string): number | undefined {
  const amount = coverage[feature];
  return typeof amount === 'number' ? amount : undefined;
}

/** The features that could not be tested, each with the reason. */
export function listMissing(coverage: Coverage = {}): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(coverage).flatMap(([feature, amount]) =>
      typeof amount === 'number' ? [] : [[feature, amount.missing]],
    ),
  );
}

/** The inverse of `listMissing`. */
export function markMissing(
  reasons: Readonly<Record<string, string>> = {},
  more: Pick<Gap, 'isOptional'> = {},
): Coverage {
  return Object.fromEntries(
    Object.entries(reasons).map(([feature, missing]) => [feature, { missing, ...more }]),
  );
}

/**
 * Merges the coverage of several runs: the highest amount of each feature, or else the first reason
 * why it is missing.
 */
export function joinCoverage(...all: readonly (Coverage | undefined)[]): Coverage {
  const joined: Record<string, Coverage[string]> = {};
  for (const [feature, amount] of all.flatMap((coverage) => Object.entries(coverage ?? {}))) {
    if (typeof amount === 'number')
      joined[feature] = Math.max(amount, getAmount(joined, feature) ?? 0);
    else if (joined[feature] === undefined || Object(joined[feature]).isOptional)
      joined[feature] = amount;
  }
  return joined;
}
