import type { Diagnosis } from '../../run/findings/diagnosis.ts';
import { migrateVerdict } from '../../run/migration/migrate-verdict.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { diagnose, type ReportInput, renderRun } from '../report.ts';

/**
 * The verdict of a run that a test has written by hand needs only sentences, like that of an old
 * folder.
 */
function migrate(input: ReportInput): ReportInput {
  const { summary, ...stored } = input.verdict;
  return { ...input, verdict: migrateVerdict(stored as VerdictFile, () => input.run.config) };
}

/** The page of such a run. */
export function renderStored(input: ReportInput): string {
  return renderRun(migrate(input)).page;
}

/** The diagnosis of such a run, which must be a violation. */
export function diagnoseStored(input: ReportInput): Diagnosis {
  const diagnosis = diagnose(migrate(input));
  if (diagnosis === null) throw new Error('this run is no violation');
  return diagnosis;
}
