import type { VerdictFile } from '../records/results.ts';

/** What showed a violation, such as `linearizability` or the name of an invariant. Empty if there was none. */
export function evidenceIn({
  verdict,
  check,
  invariants,
  reasons,
}: Pick<VerdictFile, 'verdict' | 'check' | 'invariants' | 'reasons'>): readonly string[] {
  if (verdict !== 'violation') return [];
  const broken = (invariants?.findings ?? []).map(({ invariant }) => invariant);
  const evidence = [
    ...(check?.verdict === 'violation' ? [check.consistency ?? 'linearizability'] : []),
    ...broken,
  ];
  if (evidence.length > 0) return [...new Set(evidence)];
  // Such as `wrong answer` or `no service`.
  const named = reasons.flatMap((reason) => /^([a-z ]+): /.exec(reason)?.[1] ?? []);
  return named.length === 0 ? ['different states at the end'] : [...new Set(named)];
}

/** Whether a run failed in the same way as another one. */
export function failsLike(verdict: VerdictFile, other: VerdictFile): boolean {
  const evidence = evidenceIn(other);
  return evidenceIn(verdict).some((one) => evidence.includes(one));
}
