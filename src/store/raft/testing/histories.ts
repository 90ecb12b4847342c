/** What the leader of one term did to the log. */
export interface LeaderTerm {
  /**
   * The log that the leader started with: the first `kept` entries of the log of the term `from`.
   * Both are reduced modulo what exists.
   */
  readonly from: number;
  readonly kept: number;
  readonly appended: number;
}

/**
 * The logs of successive leaders. Log 0 is empty. The log of term t is a prefix of an earlier log,
 * followed by new entries of term t. So any two logs have the log matching property (§5.3): if they
 * agree on the term at an index, they agree on everything before it.
 */
export function logsOf(terms: readonly LeaderTerm[]): number[][] {
  const logs: number[][] = [[]];
  for (const [i, { from, kept, appended }] of terms.entries()) {
    const base = logs[from % logs.length] ?? [];
    const log = base.slice(0, kept % (base.length + 1));
    logs.push([...log, ...Array.from({ length: appended }, () => i + 1)]);
  }
  return logs;
}

/** The length of the common prefix, found by comparing entry by entry. */
export function commonPrefix(first: readonly number[], other: readonly number[]): number {
  let length = 0;
  while (length < first.length && length < other.length && first[length] === other[length])
    length++;
  return length;
}
