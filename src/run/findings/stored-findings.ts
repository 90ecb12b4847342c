import type { VerdictFile } from '../records/results.ts';
import {
  dropDetails,
  FAILED_RESTART,
  type FindingLabel,
  OUTAGE,
  WRONG_ANSWER_KINDS,
} from './finding.ts';
import type { Symptom } from './symptom.ts';

type StoredVerdict = Pick<VerdictFile, 'reasons' | 'findings' | 'check' | 'invariants'>;

/** The kind and key of each reason of a verdict, whichever version wrote it. */
export function readFindings(verdict: StoredVerdict): readonly FindingLabel[] {
  return verdict.findings ?? verdict.reasons.map((reason) => migrateReason(reason, verdict));
}

/** The symptom of a violation. Runs of older versions have only the key of their first finding. */
export function readSymptom(verdict: VerdictFile): Symptom {
  return verdict.symptom ?? { kind: readFindings(verdict)[0]?.key ?? '' };
}

/**
 * Older versions stored only the text of a finding, and took its key from the start of that text.
 * Their wording is frozen, so it is safe to take apart.
 */
function migrateReason(reason: string, { check, invariants }: StoredVerdict): FindingLabel {
  const key = dropDetails(reason);
  if (check?.counterexamples.some(({ explanation }) => reason.endsWith(explanation))) {
    return { kind: 'counterexample', key };
  }
  if (invariants?.findings.some(({ message }) => reason.includes(message))) {
    return { kind: 'trace finding', key };
  }
  const kinds = [...WRONG_ANSWER_KINDS, FAILED_RESTART, OUTAGE] as const;
  return { kind: kinds.find((kind) => kind === key) ?? 'unknown', key };
}
