import { UsageError } from '../../base/errors.ts';
import { readVerdictFile } from '../../run/records/folder.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { readRecords } from '../../run/records/run-records.ts';
import { conclude } from '../../run/verdict/conclude.ts';
import { findBundledStore } from '../../systems/index.ts';

type Conclusion = Pick<VerdictFile, 'verdict' | 'sentence' | 'reasons'>;

/** Judges the folder of a splitbrain run by all of its records, as the run itself did. */
export async function checkRun(folder: string): Promise<VerdictFile> {
  const run = conclude(await readRecords(folder, findBundledStore));
  return { ...run, sentence: mentionStoredViolation(run, readStoredVerdict(folder)) };
}

/** Returns null if `verdict.json` is missing or corrupted. The records are enough for a verdict. */
function readStoredVerdict(folder: string): VerdictFile | null {
  try {
    return readVerdictFile(folder);
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}

/**
 * Returns the verdict's sentence. If an earlier version stored a different violation for this run,
 * the sentence names both, so that a reader of the old report still recognizes the run.
 */
export function mentionStoredViolation(
  { verdict, sentence, reasons }: Conclusion,
  stored: Conclusion | null,
): string {
  const [reported] = stored?.verdict === 'violation' ? stored.reasons : [];
  if (verdict !== 'violation' || reported === undefined || reasons.includes(reported))
    return sentence;
  return `${sentence} The run was reported with another violation: ${reported}`;
}
