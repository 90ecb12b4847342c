import { migrateVerdict } from '../../run/findings/stored-findings.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { type ReportInput, renderRun } from '../report.ts';

/** The page of a run that a test has written by hand. Its verdict needs only sentences, like that of an old folder. */
export function renderStored(input: ReportInput): string {
  const { summary, ...stored } = input.verdict;
  return renderRun({
    ...input,
    verdict: migrateVerdict(stored as VerdictFile, () => input.run.config),
  }).page;
}
