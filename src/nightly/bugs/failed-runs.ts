/**
 * Remembers which faults preceded the failures of a bug. A scenario only covers the failures that
 * its faults can explain, so any other failure may be a second bug.
 */
import type { Bug, FailedRun, OpenBug, Reproducer } from '../records.ts';

const MAX_FAILED_RUNS = 30;

/**
 * Whether a run had one of a scenario's kinds of fault. A scenario without faults explains any run.
 */
export function explains({ id, trigger, faults }: Reproducer, run: FailedRun): boolean {
  const kinds = trigger ?? faults ?? [];
  return (
    id === run.scenario || kinds.length === 0 || kinds.some((kind) => run.faults.includes(kind))
  );
}

/** Whether a bug has shrunk scenarios, and none of them explains a run. */
export function isStray({ reproducers }: Bug, run: FailedRun): boolean {
  const shrunk = reproducers.filter(({ source }) => source === 'simplest');
  return shrunk.length > 0 && !shrunk.some((scenario) => explains(scenario, run));
}

/** Notes a failure, unless an earlier one makes it redundant. */
export function addFailedRun(bug: OpenBug, run: FailedRun): void {
  const { failedRuns = [] } = bug;
  if (failedRuns.some((known) => standsIn(known, run))) return;
  const rank = (known: FailedRun) => Number(!isStray(bug, known));
  bug.failedRuns = [...failedRuns.filter((known) => !standsIn(run, known)), run]
    .sort((a, b) => rank(a) - rank(b) || a.faults.length - b.faults.length)
    .slice(0, MAX_FAILED_RUNS);
}

/**
 * Whether `run` makes `other` redundant: every scenario that explains `run` also explains `other`,
 * and `other` is no better as the start of a search.
 */
export function standsIn(run: FailedRun, other: FailedRun): boolean {
  const findKept = ({ example }: FailedRun) => (example?.run ? example.night : '');
  return (
    (run.scenario === undefined || run.scenario === other.scenario) &&
    run.faults.every((kind) => other.faults.includes(kind)) &&
    findKept(run) >= findKept(other)
  );
}
