import { describePromise } from '../../src/run/findings/promise.ts';
import type { VerdictFile } from '../../src/run/records/results.ts';

/** The parts of a verdict that say what was found. */
type Judged = Pick<VerdictFile, 'verdict' | 'check' | 'invariants' | 'reasons' | 'findings'>;

/** These come with a violation, but are about splitbrain and not about the store. */
const OWN_BUGS = ['live check failed', 'live check missed', 'live check unconfirmed'];

/**
 * What showed a violation, for tables: `linearizability`, the name of an invariant, `no service`.
 */
export function evidenceIn(judged: Judged): readonly string[] {
  const { verdict, check, invariants } = judged;
  if (verdict !== 'violation') return [];
  const names = [
    ...(check?.verdict === 'violation' ? [describePromise(check).evidence] : []),
    ...(invariants?.findings ?? []).map(({ invariant }) => invariant),
  ];
  if (names.length > 0) return [...new Set(names)];
  const others = (judged.findings ?? []).filter(
    ({ kind }) => ![...OWN_BUGS, 'divergence'].includes(kind),
  );
  if (others.length === 0) return ['different states at the end'];
  return [...new Set(others.map(({ key }) => key))];
}
