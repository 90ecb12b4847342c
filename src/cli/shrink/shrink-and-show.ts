import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflect, plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import { HarnessError, UsageError } from '../../base/errors.ts';
import { getMachine } from '../../base/machine.ts';
import { getKind } from '../../nemesis/faults/list.ts';
import { faultActions, type Scenario } from '../../nemesis/scenario/scenario.ts';
import { Runner, type RunnerRequest } from '../../nightly/runs/runner.ts';
import {
  type PlayedOutcome,
  type PlayedRequest,
  type PlayedTrial,
  shrinkPlayed,
} from '../../nightly/runs/shrink-played.ts';
import { fitMachine } from '../../run/plan/fit-machine.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { locateShrunkScenario, type ShrunkOutcome } from '../../run/shrink/shrunk-folder.ts';
import { EXIT_CODES } from '../process/exit-codes.ts';
import { Interrupt } from '../process/interrupt.ts';
import { SHRINK_STOP_TEXTS } from '../run/shrink-failure.ts';
import { print, printLine, tell } from '../terminal/print.ts';
import { formatClock, quoteLines } from '../terminal/text.ts';

const MAX_NAMED_FAULTS = 4;

type ShownRequest = Pick<PlayedRequest, 'folder' | 'system' | 'budgetMs' | 'failure'> &
  Pick<RunnerRequest, 'source' | 'clusters'>;

/**
 * Shrinks a run that no seed repeats. Prints each try, and then the scenario with its rate.
 *
 * @throws UsageError or HarnessError if the store does not start
 */
export async function shrinkAndShow(request: ShownRequest): Promise<PlayedOutcome> {
  const { folder, budgetMs } = request;
  const machine = getMachine(request.system);
  const startMs = machine.nowMs();
  const system = await fitMachine(request.system, (reason) => tell(`${reason} ...`));
  tell(
    `Playing the likely faults of this run again, for at most ${formatClock(budgetMs)}. Ctrl-C ends the search.`,
  );
  const interrupt = new Interrupt(() => {}, SHRINK_STOP_TEXTS);
  const say = (number: number, text: string) =>
    tell(`  ${formatClock(machine.nowMs() - startMs)}  run ${number}  ${text}`);
  const results = join(folder, '..');
  const runner = new Runner(
    {
      ...request,
      systems: [system],
      stop: interrupt.stop,
      onCluster: (cluster) => interrupt.watch(cluster),
    },
    results,
  );
  const outcome = await shrinkPlayed({
    ...request,
    system,
    runner,
    budgetMs: budgetMs - (machine.nowMs() - startMs),
    onBegin: (number, scenario) => say(number, `${describeScenario(scenario)} ...`),
    onEnd: (number, trial) => say(number, describeTrial(trial)),
  }).finally(async () => {
    await runner.close();
    interrupt.release();
  });
  const { simplest, others, obstacle } = outcome;
  for (const { result } of others) {
    for (const line of quoteLines(`  also        ${result.sentence.split('\n')[0]}`)) print(line);
    printLine(`              ${forReader.path(join(results, result.run ?? '', RUN_FILES.report))}`);
  }
  if (simplest !== null) printSimplest(folder, simplest);
  else if (obstacle !== null)
    throw new (obstacle.obstacle === 'mistake' ? UsageError : HarnessError)(obstacle.summary);
  else {
    if (interrupt.stop.stopped) process.exitCode = EXIT_CODES.inconclusive;
    print(
      '  minimal     none found in time. The failure may be rare, or need many faults: raise --budget',
    );
  }
  return outcome;
}

function printSimplest(
  original: string,
  { folder, scenario, shrunk: { faults, repeated, isMinimal } }: ShrunkOutcome,
): void {
  const enough =
    faults.left === 0
      ? 'it fails without any fault'
      : `${plural(faults.left, 'fault')} ${inflect(faults.left, 'is', 'are')} enough`;
  const file = locateShrunkScenario(original);
  const besides = scenario.run?.upgrade === undefined ? '' : ' besides the upgrade';
  print(
    `  ${isMinimal ? 'minimal   ' : 'reproduced'}  ${enough}${besides}, in ${repeated?.failed} of ${repeated?.runs} repetitions`,
  );
  if (!isMinimal)
    print('              A smaller scenario may fail too. To try more of them, raise --budget');
  printLine(`              ${forReader.path(join(folder, RUN_FILES.report))}`);
  printLine(`  scenario    ${forReader.path(file)}`);
  for (const line of readFileSync(file, 'utf8').trimEnd().split('\n')) printLine(`    ${line}`);
  printLine(`  send it     ${forReader.command('share', forReader.path(original))}`);
}

/** Such as `ambush + defragment every 5 s, for 25 s`. */
function describeScenario(scenario: Scenario): string {
  const kinds = faultActions(scenario).map(({ fault }) => getKind(fault));
  const faults =
    kinds.length > MAX_NAMED_FAULTS
      ? plural(kinds.length, 'fault')
      : kinds.join(' + ') || 'no faults';
  const rounds = scenario.everyMs === undefined ? '' : ` every ${scenario.everyMs / 1000} s`;
  const { durationMs = 0, speed } = scenario.run ?? {};
  return `${faults}${rounds}, for ${durationMs / 1000} s${speed ? ` at speed ${speed}` : ''}`;
}

function describeTrial({ outcome, result: { verdict, what, sentence } }: PlayedTrial): string {
  if (outcome === 'same') return 'failed in the same way';
  if (outcome === 'milder') return 'had wrong answers, but the data did not stay wrong';
  if (verdict === 'violation') return `failed in another way: ${what}`;
  return verdict === 'valid' ? 'passed' : (sentence.split('\n')[0] ?? '');
}
