import { inflect, plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { writeReport } from '../../report/write.ts';
import type { PlannedRun } from '../../run/plan/plan.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { RunWatcher } from '../../run/shrink/repeat.ts';
import {
  type ShrinkRunRequest,
  type ShrunkOutcome,
  shrinkRun,
} from '../../run/shrink/shrink-run.ts';
import { EXIT_CODES } from '../process/exit-codes.ts';
import { Interrupt } from '../process/interrupt.ts';
import { print, printLine, tell } from '../terminal/print.ts';

/** CPU time. Half of all failures need less than a sixth of it. */
const LIMIT_S = 60;

/** With processes and containers, most of the time is spent waiting. */
const MIN_REAL_LIMIT = 20;

/** The report lists all of them. */
const MAX_LISTED_FAULTS = 5;

const STOP_TEXTS = {
  first: 'Stopping. The simplest run so far counts.',
  second: 'Stopping without a result.',
};

/** Ends after a time on the processor, or of waiting. */
function timeLimit(isExact: boolean): StopSignal {
  const start = process.cpuUsage();
  const startMs = performance.now();
  return {
    get stopped() {
      if (!isExact) return (performance.now() - startMs) / 60_000 > MIN_REAL_LIMIT;
      const { user, system } = process.cpuUsage(start);
      return (user + system) / 1e6 > LIMIT_S;
    },
  };
}

/**
 * Looks for a simpler run that fails like the one in a folder, and writes its report. Prints what
 * is needed to fail, and where the report is.
 *
 * @returns null if there is none
 */
export async function shrinkFailure(
  request: Omit<ShrinkRunRequest, 'stop'>,
): Promise<ShrunkOutcome | null> {
  const { folder, plan } = request;
  const isExact = plan.system.makeClusterInMemory !== undefined;
  const most = isExact ? `${LIMIT_S} s of CPU time` : `${MIN_REAL_LIMIT} minutes`;
  tell(
    `Looking for the simplest run that fails like this, for at most ${most}. Ctrl-C ends the search.`,
  );
  const limit = timeLimit(isExact);
  const interrupt = new Interrupt(() => {}, STOP_TEXTS);
  const stop = {
    get stopped() {
      return interrupt.stop.stopped || limit.stopped;
    },
  };
  const watcher: RunWatcher = {
    onCluster: (cluster) => interrupt.watch(cluster),
    onRun: (number, next) => tell(`  ${`run ${number}`.padEnd(12)}${planText(next)} ...`),
    onResult: (isSame, verdict) => tell(`              ${resultText(isSame, verdict)}`),
  };
  const outcome = await shrinkRun({ ...request, stop, watcher }).finally(() => interrupt.release());
  if (outcome === null) {
    if (interrupt.stop.stopped) process.exitCode = EXIT_CODES.inconclusive;
    const why = stop.stopped
      ? ' in time'
      : ': the failure does not repeat, or only with more faults';
    print(`  simplest    none found${why}`);
    return null;
  }
  print(`  simplest    ${descriptionOf(outcome)}`);
  printLine(`              ${forReader.path(await writeReport(outcome.folder))}`);
  // It links to the other one now.
  await writeReport(folder);
  return outcome;
}

/** Such as `2 faults, 30 s, 6 clients, 2 keys`. */
function planText({ scenario, config }: PlannedRun): string {
  const count = faultActions(scenario).length;
  const repeats = scenario.everyMs === undefined ? '' : ' in each round';
  const faults = count === 0 ? 'no faults' : `${plural(count, 'fault')}${repeats}`;
  const load = [plural(config.concurrency, 'client'), plural(config.keys, 'key')];
  return [faults, `${config.durationMs / 1000} s`, ...load].join(', ');
}

function resultText(isSame: boolean, { verdict, reasons: [reason] }: VerdictFile): string {
  if (isSame) return 'failed in the same way';
  if (verdict === 'violation') return `failed in another way, or with more faults: ${reason}`;
  return verdict === 'valid' || reason === undefined ? verdict : `${verdict}: ${reason}`;
}

/** Such as `1 fault is enough: crashed n2`. */
function descriptionOf({ verdict, shrunk: { repeated } }: ShrunkOutcome): string {
  const faults = verdict.faults.filter(({ state }) => state === 'done');
  const often = repeated ? `, in ${repeated.failed} of ${repeated.runs} repetitions` : '';
  if (faults.length === 0) return `it fails without any fault${often}`;
  const last = faults.slice(-MAX_LISTED_FAULTS).map((fault) => fault.what);
  const what = [...(last.length < faults.length ? ['…'] : []), ...last].join('; ');
  return `${plural(faults.length, 'fault')} ${inflect(faults.length, 'is', 'are')} enough${often}: ${what}`;
}
