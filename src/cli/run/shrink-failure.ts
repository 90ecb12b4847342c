import { inflect, plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { writeReport } from '../../report/write.ts';
import { type ShrinkRunRequest, shrinkRun } from '../../run/shrink/shrink-run.ts';
import type { ShrunkOutcome } from '../../run/shrink/shrunk-folder.ts';
import { EXIT_CODES } from '../process/exit-codes.ts';
import { Interrupt } from '../process/interrupt.ts';
import { print, printLine, tell } from '../terminal/print.ts';

/** CPU time. Half of all failures need less than a sixth of it. */
export const SIMULATED_LIMIT_S = 60;

/** The report lists all of them. */
const MAX_LISTED_FAULTS = 5;

export const SHRINK_STOP_TEXTS = {
  first: 'Stopping. Keeping the smallest scenario found so far.',
  second: 'Stopping without a result.',
};

/** Ends after the user's budget, or else after a time on the processor. */
function timeLimit(budgetMs: number | undefined): StopSignal {
  const start = process.cpuUsage();
  const startMs = performance.now();
  return {
    get stopped() {
      if (budgetMs !== undefined) return performance.now() - startMs > budgetMs;
      const { user, system } = process.cpuUsage(start);
      return (user + system) / 1e6 > SIMULATED_LIMIT_S;
    },
  };
}

/**
 * Looks for a simpler run that fails like one in the simulator, and writes its report. Prints what
 * is needed to fail, and where the report is.
 *
 * @returns null if there is none
 */
export async function shrinkFailure(
  request: Omit<ShrinkRunRequest, 'stop'>,
  budgetMs?: number,
): Promise<ShrunkOutcome | null> {
  const most =
    budgetMs === undefined ? `${SIMULATED_LIMIT_S} s of CPU time` : `${budgetMs / 1000} s`;
  tell(
    `Looking for a minimal scenario that fails the same way, for at most ${most}. Ctrl-C ends the search.`,
  );
  const limit = timeLimit(budgetMs);
  const interrupt = new Interrupt(() => {}, SHRINK_STOP_TEXTS);
  const stop = {
    get stopped() {
      return interrupt.stop.stopped || limit.stopped;
    },
  };
  const outcome = await shrinkRun({ ...request, stop }).finally(() => interrupt.release());
  if (outcome === null) {
    if (interrupt.stop.stopped) process.exitCode = EXIT_CODES.inconclusive;
    const why = stop.stopped
      ? ' in time'
      : ': the failure is not reproducible, or needs more faults';
    print(`  minimal     none found${why}`);
    return null;
  }
  print(`  minimal     ${descriptionOf(outcome)}`);
  printLine(`              ${forReader.path(await writeReport(outcome.folder))}`);
  // It links to the other one now.
  await writeReport(request.folder);
  return outcome;
}

/** Such as `1 fault is enough: crashed n2`. */
function descriptionOf({ verdict }: ShrunkOutcome): string {
  const faults = verdict.faults.filter(({ state }) => state === 'done');
  if (faults.length === 0) return 'it fails without any fault';
  const last = faults.slice(-MAX_LISTED_FAULTS).map((fault) => fault.what);
  const what = [...(last.length < faults.length ? ['…'] : []), ...last].join('; ');
  return `${plural(faults.length, 'fault')} ${inflect(faults.length, 'is', 'are')} enough: ${what}`;
}
