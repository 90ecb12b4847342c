import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { getTraits } from '../../contract/runtime.ts';
import { writeReport } from '../../report/write.ts';
import { readFindings } from '../../run/findings/stored-findings.ts';
import type { PlannedRun } from '../../run/plan/plan.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import type { Verdict, VerdictFile } from '../../run/records/results.ts';
import { executeRun, type RunRequest } from '../../run/run.ts';
import type { RunResult } from '../records.ts';

export interface FolderRequest
  extends PlannedRun,
    Pick<RunRequest, 'command' | 'target' | 'stop' | 'onProgress' | 'onCluster'> {
  /** The folder of the night. */
  readonly night: string;
  readonly wanted: WantedRuns;
}

/** The runs whose records are kept. */
export interface WantedRuns {
  /** All with these verdicts. */
  readonly verdicts: readonly Verdict[];
  /** And each that is not valid, unless its `what` is listed here, because the night has a report of it. */
  readonly known: readonly string[];
}

export function isWanted({ verdicts, known }: WantedRuns, file: VerdictFile): boolean {
  if (verdicts.includes(file.verdict)) return true;
  return file.verdict !== 'valid' && !known.includes(readFirstKey(file));
}

/** Runs one seed. Its records stay in the folder of the night if they are wanted. */
export async function runInFolder(request: FolderRequest): Promise<RunResult> {
  const { night, wanted, ...run } = request;
  const { folder, verdict } = await executeRun({ ...run, results: night, startedAt: new Date() });
  const isKept = isWanted(wanted, verdict);
  // The night has one such file for all its runs, in which an expected violation is no failure.
  rmSync(join(folder, RUN_FILES.junit), { force: true });
  if (isKept) await writeReport(folder);
  else rmSync(folder, { recursive: true, force: true });
  // Traces take most of the space.
  const { isRepeatable } = getTraits(request.config);
  if (isKept && isRepeatable && verdict.verdict === 'valid') dropTraces(folder);
  return summarizeRun(verdict, request.config.durationMs, isKept ? basename(folder) : null);
}

function dropTraces(folder: string): void {
  const nodes = join(folder, RUN_FILES.nodes);
  for (const name of readdirSync(nodes)) rmSync(join(nodes, name));
  const note =
    'A night keeps no traces of valid runs in the simulator. To get them, repeat the run with the command in run.json.\n';
  writeFileSync(join(nodes, 'README'), note);
}

export function summarizeRun(file: VerdictFile, durationMs: number, run: string | null): RunResult {
  const { verdict, sentence, check, effects, withoutServiceMs = 0 } = file;
  const faults = Object.entries(effects).map(([kind, { effective }]) => [kind, effective]);
  return {
    ...{ verdict, sentence, run, withoutServiceMs },
    what: readFirstKey(file),
    operations: check?.operations ?? 0,
    timeMs: durationMs,
    faults: Object.fromEntries(faults),
  };
}

/** A night groups runs by their first finding, which is the most serious one. */
function readFirstKey(file: VerdictFile): string {
  return readFindings(file)[0]?.key ?? '';
}
