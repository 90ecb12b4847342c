import type { VerdictFile } from '../records/results.ts';

type Judged = Pick<VerdictFile, 'verdict' | 'sentence' | 'reasons' | 'findings' | 'check'>;

/**
 * Returns the verdict's sentence. If an earlier version stored a different violation for this run,
 * the sentence names both, so that a reader of the old report still recognizes the run.
 */
export function mentionStoredViolation(run: Judged, stored: Judged | null): string {
  const [reported] = stored?.verdict === 'violation' ? identifyFindings(stored) : [];
  if (run.verdict !== 'violation' || reported === undefined) return run.sentence;
  if (identifyFindings(run).includes(reported)) return run.sentence;
  return `${run.sentence} The run was reported with another violation: ${stored?.reasons[0]}`;
}

/** Returns an identifier for each finding that does not depend on a version's wording. */
function identifyFindings(verdict: Judged): readonly string[] {
  const wrong = verdict.check?.counterexamples.map(({ violatingOperation }) => violatingOperation);
  return (verdict.findings ?? []).map(({ kind, key }) =>
    kind === 'counterexample' ? `operation ${wrong?.shift()}` : key,
  );
}
