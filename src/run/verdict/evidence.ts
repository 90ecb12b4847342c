import { type FindingLabel, makeFindingKey } from '../findings/finding.ts';
import { readFindings } from '../findings/stored-findings.ts';
import type { VerdictFile } from '../records/results.ts';

/** The parts of a verdict that say what was found. */
export type Judged = Pick<VerdictFile, 'verdict' | 'check' | 'invariants' | 'reasons' | 'findings'>;

/** These come with a violation, but are about splitbrain and not about the store. */
export const OWN_BUGS: readonly FindingLabel['kind'][] = [
  'live check failed',
  'live check missed',
  'live check unconfirmed',
];

/** Whether two runs have a violation in common. */
export function failsLike(verdict: Judged, other: Judged): boolean {
  const keys = findCauseKeys(other);
  return findCauseKeys(verdict).some((key) => keys.includes(key));
}

/**
 * The keys of the findings that are closest to the cause of a violation. Counterexamples and trace
 * findings come first, because an outage or a failed restart is often only their consequence.
 */
function findCauseKeys(judged: Judged): readonly string[] {
  if (judged.verdict !== 'violation') return [];
  const findings = readFindings(judged).filter(({ kind }) => !OWN_BUGS.includes(kind));
  // The first broken rule of an observed Raft is its verdict. All else may follow from it.
  if (judged.invariants?.rules !== undefined && findings[0]?.kind === 'trace finding') {
    return [findings[0].key];
  }
  const causes = [
    ...findings.filter(({ kind }) => kind === 'counterexample').map(({ key }) => key),
    // The cause is the same whether a node notices it when it starts or later.
    ...(judged.invariants?.findings ?? []).map(({ invariant, atNs, message: detail }) =>
      makeFindingKey({ kind: 'trace finding', invariant, isAtStart: false, atNs, detail }),
    ),
  ];
  return causes.length > 0 ? causes : findings.map(({ key }) => key);
}
