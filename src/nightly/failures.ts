import { findRecoveryProblem } from '../run/findings/finding.ts';
import type { StoredNight } from './night-folder.ts';
import type { FailureLine, Job, NightRecord } from './records.ts';

/** Runs of one claim that failed in the same way, over all nights: probably one bug. */
export interface Failure {
  readonly claim: string;
  readonly what: string;
  readonly verdict: 'violation' | 'error';
  readonly status: FailureStatus;
  /** The night in which it appeared. If a fixed failure returns, it is a new one. */
  readonly since: NightRecord;
  readonly isNew: boolean;
  /** In the order in which they were found. */
  readonly seeds: readonly FailedSeed[];
}

/** What the last night says about a failure. */
export type FailureStatus =
  /** Its seeds fail each time. */
  | 'certain'
  /** A seed failed in some runs and not in others, with the same version of the store. */
  | 'flaky'
  /** Its seeds do not fail any more, with another version of the store. */
  | 'fixed'
  /** It was known before, and the last night has not tried it yet. */
  | 'not tried';

/** One seed that has failed, and how often. */
export interface FailedSeed {
  /** The latest run that failed. */
  readonly line: FailureLine;
  /** The folder of the night that has this run. */
  readonly folder: string;
  /** The version of the store for which runs are counted. */
  readonly version: string;
  readonly runs: number;
  readonly failed: number;
}

/** The failures of the last of these nights, and those that it took over from earlier ones. */
export function failuresOf(nights: readonly StoredNight[]): readonly Failure[] {
  return nights.reduce(failuresAfter, [] as readonly Failure[]);
}

/**
 * Updates the known failures with those of one more night.
 *
 * @param known the failures after the night before
 */
export function failuresAfter(known: readonly Failure[], stored: StoredNight): readonly Failure[] {
  const linesOf = groupBySeed(stored.failures);
  const failures = new Map<string, Failure>();
  /** Each seed belongs to one failure of each class. */
  const assigned = new Set<string>();
  const assign = (seed: FailedSeed) => {
    const kind = classOf(seed.line);
    assigned.add(`${kind} ${seedKey(seed.line)}`);
    // A run that failed in another way does not show that a violation is fixed.
    const isTelling = (line: FailureLine) =>
      kind === 'error' || [kind, null].includes(classOf(line));
    return withLines(seed, (linesOf.get(seedKey(seed.line)) ?? []).filter(isTelling), stored);
  };
  for (const failure of known) {
    if (failure.status === 'fixed') continue;
    failures.set(failureKey(failure), {
      ...failure,
      seeds: failure.seeds.map(assign),
      isNew: false,
    });
  }
  for (const line of stored.failures) {
    const kind = classOf(line);
    if (kind === null || assigned.has(`${kind} ${seedKey(line)}`)) continue;
    const { claim, what } = line;
    const verdict = line.verdict === 'violation' ? 'violation' : 'error';
    const none = { since: stored.night, isNew: true, status: 'certain', seeds: [] } as const;
    const failure = failures.get(failureKey(line)) ?? { claim, what, verdict, ...none };
    const empty = { line, folder: stored.folder, version: '', runs: 0, failed: 0 };
    failures.set(failureKey(line), { ...failure, seeds: [...failure.seeds, assign(empty)] });
  }
  return [...failures.values()].map((failure) => concluded(failure, stored));
}

/** Adds the runs of one night. Runs of another version of the store say nothing about this one. */
function withLines(
  seed: FailedSeed,
  lines: readonly FailureLine[],
  { folder, night: { version } }: StoredNight,
): FailedSeed {
  const { runs, failed } = seed.version === version ? seed : { runs: 0, failed: 0 };
  const failedLines = lines.filter((line) => classOf(line) === classOf(seed.line));
  const line = failedLines.findLast((one) => one.run !== null) ?? failedLines.at(-1);
  return {
    ...(line === undefined ? seed : { line, folder }),
    version,
    runs: runs + lines.length,
    failed: failed + failedLines.length,
  };
}

function concluded(failure: Failure, { failures: lines }: StoredNight): Failure {
  const failing = failure.seeds.filter(({ failed }) => failed > 0);
  const isFlaky = failing.some(({ failed, runs }) => failed < runs);
  if (failing.length > 0) {
    return { ...failure, seeds: failing, status: isFlaky ? 'flaky' : 'certain' };
  }
  const passed = lines.filter((line) => failure.verdict === 'error' || classOf(line) === null);
  const tonight = new Set(passed.map(seedKey));
  const isTried = failure.seeds.some(({ line }) => tonight.has(seedKey(line)));
  return { ...failure, status: isTried ? 'fixed' : 'not tried' };
}

function groupBySeed(lines: readonly FailureLine[]): Map<string, FailureLine[]> {
  const groups = new Map<string, FailureLine[]>();
  for (const line of lines) {
    const group = groups.get(seedKey(line));
    if (group === undefined) groups.set(seedKey(line), [line]);
    else group.push(line);
  }
  return groups;
}

/** Names a run of the night. */
export function seedKey({ claim, cluster, seed }: Pick<Job, 'claim' | 'cluster' | 'seed'>): string {
  return `${cluster} ${seed} ${claim}`;
}

/** Failures with the same key look alike. */
export function failureKey({ claim, what }: Pick<Failure, 'claim' | 'what'>): string {
  return `${claim}: ${what}`;
}

/** What a run says about the store; null if it did not fail. */
function classOf({ verdict, what }: FailureLine): string | null {
  if (verdict === 'violation') return findRecoveryProblem(what) ?? 'refutation';
  return verdict === 'error' ? verdict : null;
}
