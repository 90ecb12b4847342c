import { describePromise } from '../../src/run/findings/promise.ts';
import { readFindings } from '../../src/run/findings/stored-findings.ts';
import { type Judged, OWN_BUGS } from '../../src/run/verdict/evidence.ts';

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
  const others = readFindings(judged).filter(
    ({ kind }) => ![...OWN_BUGS, 'divergence'].includes(kind),
  );
  if (others.length === 0) return ['different states at the end'];
  return [...new Set(others.map(({ key }) => key))];
}
