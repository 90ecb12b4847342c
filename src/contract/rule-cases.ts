/**
 * The rules of Raft whose cases are counted, by their names in claims, in JSON and on the terminal.
 */
export const RULE_NAMES = [
  'terms never decrease',
  'one vote per term',
  'election safety',
  'election restriction',
  'log matching',
  'acknowledged entries stay',
  'committed on a majority',
  'leader commits own term',
  'leader completeness',
  'committed entries never change',
  'state machine safety',
  'leader append-only',
  'monotonic progress',
  'durable entries survive',
  'new incarnation after a restart',
  'disk not ahead of memory',
  'disjoint leases',
  'configuration follows the log',
  'one change at a time',
  'overlapping majorities',
  'snapshot label equals state',
  'commands applied once',
] as const;

export type RuleName = (typeof RULE_NAMES)[number];

/** The events that one rule applies to, such as the commits of leaders. */
export interface RuleCases {
  /** How often the evidence showed whether the rule was kept. Without any, it was not checked. */
  readonly decided: number;
  /** How often unclear evidence would have let a mistake pass. */
  readonly blind: number;
  /** The most frequent causes of that, such as a type of message, each with its cases. */
  readonly blindBy?: Readonly<Record<string, number>>;
}

/** A rule that the kind of evidence can never decide is missing. */
export type CasesByRule = { readonly [R in RuleName]?: RuleCases };

/** A program may have a new type or property in each message. */
const MAX_CAUSES = 3;

/** Adds up the cases of several sources or runs. */
export function addCases(all: readonly (CasesByRule | undefined)[]): CasesByRule {
  const sums = RULE_NAMES.flatMap((rule) => {
    const parts = all.flatMap((cases) => cases?.[rule] ?? []);
    if (parts.length === 0) return [];
    const causes = new Map<string, number>();
    for (const [cause, count] of parts.flatMap(({ blindBy = {} }) => Object.entries(blindBy))) {
      causes.set(cause, (causes.get(cause) ?? 0) + count);
    }
    const commonest = [...causes].sort(([, a], [, b]) => b - a).slice(0, MAX_CAUSES);
    const sum: RuleCases = {
      decided: parts.reduce((total, { decided }) => total + decided, 0),
      blind: parts.reduce((total, { blind }) => total + blind, 0),
      ...(commonest.length > 0 && { blindBy: Object.fromEntries(commonest) }),
    };
    return [[rule, sum] as const];
  });
  return Object.fromEntries(sums);
}

/** The rules that were decided at least once. Only these may be called checked. */
export function listCheckedRules(cases: CasesByRule): readonly RuleName[] {
  return RULE_NAMES.filter((rule) => (cases[rule]?.decided ?? 0) > 0);
}
