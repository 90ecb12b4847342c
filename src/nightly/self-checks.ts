/** Marks the runs in a results folder with what their nights know: self-checks, and bugs. */
import { join } from 'node:path';
import { findRecoveryProblem } from '../run/findings/finding.ts';
import { type ListedRun, listRuns } from '../run/records/list.ts';
import { hasPlantedBug } from '../run/records/planted-bug.ts';
import { listNightFolders, readNightFolder } from './night-folder.ts';
import { type RunLine, readRuns } from './run-list.ts';

/** A run in a results folder. */
export interface MarkedRun extends ListedRun {
  /**
   * Whether the run was set up to fail. If it hit an outage or a crash instead, it counts like any
   * other run.
   */
  readonly isSelfCheck: boolean;
  /** The names of the bugs that its night has filed it under. */
  readonly bugs: readonly string[];
}

/**
 * All runs in a results folder, oldest first.
 *
 * @throws UsageError if the folder cannot be read
 */
export function listMarkedRuns(results: string): readonly MarkedRun[] {
  const nights = listNightFolders(results).map((folder) => ({ folder, lines: readRuns(folder) }));
  const checks = new Set(nights.flatMap(({ folder, lines }) => listSelfChecks(folder, lines)));
  const names = new Map(
    nights.flatMap(({ folder, lines }) =>
      lines.flatMap(({ run, bugs }) => (run && bugs ? [[join(folder, run), bugs] as const] : [])),
    ),
  );
  return listRuns(results).map((listed) => {
    const { folder, run, verdict } = listed;
    const bugs = names.get(folder) ?? [];
    if (run === null || verdict === null) return { ...listed, bugs, isSelfCheck: false };
    const isSetUp = checks.has(folder) || hasPlantedBug(run);
    const isReal = findRecoveryProblem(verdict.findings?.[0]?.key) !== null;
    return { ...listed, bugs, isSelfCheck: isSetUp && !isReal };
  });
}

/**
 * The folders of a night's self-checks. The night's record names some of them, even if its list of
 * runs is gone.
 */
function listSelfChecks(folder: string, lines: readonly RunLine[]): readonly string[] {
  const { claims = [], tallies = [] } = readNightFolder(folder)?.night ?? {};
  const isExpected = (name: string) =>
    claims.some((claim) => claim.name === name && claim.isViolationExpected);
  const runs = [
    ...lines.flatMap(({ purpose, run }) => (purpose === 'self-check' && run) || []),
    ...tallies.flatMap(({ claim, examples }) => (isExpected(claim) ? Object.values(examples) : [])),
  ];
  return runs.map((run) => join(folder, run));
}
