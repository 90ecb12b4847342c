/** Extra fields that stored lines of `repeat` may have. Only the migration reads them. */
export interface RetiredCounts {
  /** Only up to format 4: the time that the failed runs had left. */
  readonly unusedMs?: number;
  /** Only up to format 4: their rounds up to the failure. */
  readonly failedTries?: number;
  /** Only up to format 4: how many failed after their first round. */
  readonly usedFailures?: number;
  /** Only up to format 4: how many had each kind of symptom. */
  readonly symptoms?: Readonly<Record<string, number>>;
}
