import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflect, plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import { HarnessError, UsageError } from '../../base/errors.ts';
import { getMachine } from '../../base/machine.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { Runner, type RunnerRequest } from '../../nightly/runs/runner.ts';
import {
  type GuessedKinds,
  type PlayedOutcome,
  type PlayedRequest,
  type PlayedTrial,
  shrinkPlayed,
} from '../../nightly/runs/shrink-played.ts';
import { fitMachine } from '../../run/plan/fit-machine.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import {
  locateShrunkScenario,
  readShrunk,
  type ShrunkOutcome,
} from '../../run/shrink/shrunk-folder.ts';
import { EXIT_CODES } from '../process/exit-codes.ts';
import { Interrupt } from '../process/interrupt.ts';
import { SHRINK_STOP_TEXTS } from '../run/shrink-failure.ts';
import { print, printLine, tell } from '../terminal/print.ts';
import { formatClock, quoteLines } from '../terminal/text.ts';

const MAX_NAMED_FAULTS = 4;

type ShownRequest = Pick<
  PlayedRequest,
  'folder' | 'system' | 'budgetMs' | 'failure' | 'isOtherBug'
> &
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
    `Replaying the faults most likely to have caused this failure, for at most ${formatClock(budgetMs)}. Ctrl-C ends the search.`,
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
    onBegin: (number, scenario, guesses) => say(number, `${describeRun(scenario, guesses)} ...`),
    onEnd: (number, trial) => say(number, describeTrial(trial)),
  }).finally(async () => {
    await runner.close();
    interrupt.release();
  });
  const { simplest, others, obstacle } = outcome;
  for (const {
    result,
    others: [found],
  } of others) {
    const [sentence] = (found?.reason ?? result.summary).split('\n');
    for (const line of quoteLines(`  also        ${sentence}`)) print(line);
    printLine(`              ${forReader.path(join(results, result.run ?? '', RUN_FILES.report))}`);
  }
  if (simplest !== null) printSimplest(folder, simplest);
  else if (obstacle !== null)
    throw new (obstacle.obstacle === 'mistake' ? UsageError : HarnessError)(obstacle.summary);
  else {
    if (interrupt.stop.stopped) process.exitCode = EXIT_CODES.inconclusive;
    print(
      readShrunk(folder) === null
        ? '  minimal     none found in time. The failure may be rare, or need many faults: raise --budget'
        : `  minimal     the earlier result did not fail again, but is kept: ${forReader.path(locateShrunkScenario(folder))}`,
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
      : faults.left === faults.before && faults.left > 1
        ? `none of the ${faults.left} faults could be removed`
        : `${plural(faults.left, 'fault')} ${inflect(faults.left, 'is', 'are')} enough`;
  const file = locateShrunkScenario(original);
  const besides = scenario.run?.upgrade === undefined ? '' : ' besides the upgrade';
  print(
    `  ${isMinimal ? 'minimal   ' : 'reproduced'}  ${enough}${besides}, in ${repeated?.failed} of ${repeated?.runs} repetitions`,
  );
  if (!isMinimal)
    print('              A smaller scenario may fail too. To continue, run this command again');
  printLine(`              ${forReader.path(join(folder, RUN_FILES.report))}`);
  printLine(`  scenario    ${forReader.path(file)}`);
  for (const line of readFileSync(file, 'utf8').trimEnd().split('\n')) printLine(`    ${line}`);
  printLine(`  send it     ${forReader.command('share', forReader.path(original))}`);
}

/**
 * Such as `ambush + defragment every 5 s, for 25 s`, or
 * `crash, pause and 3 more in turn, for 40 s`.
 */
function describeRun(scenario: Scenario, guesses: readonly GuessedKinds[]): string {
  const names = [...new Set(guesses.map(nameGuess))];
  const more = names.length - MAX_NAMED_FAULTS;
  const listed =
    names.slice(0, MAX_NAMED_FAULTS).join(', ') + (more > 0 ? ` and ${more} more` : '');
  const rounds = scenario.everyMs === undefined ? '' : ` every ${scenario.everyMs / 1000} s`;
  const { durationMs = 0, speed } = scenario.run ?? {};
  const order = guesses.length > 1 ? ' in turn' : rounds;
  return `${listed}${order}, for ${durationMs / 1000} s${speed ? ` at speed ${speed}` : ''}`;
}

function nameGuess(kinds: GuessedKinds): string {
  if (kinds.length > MAX_NAMED_FAULTS) return plural(kinds.length, 'fault');
  return kinds.join(' + ') || 'no faults';
}

function describeTrial({ outcome, blamed, others, result, isWhole }: PlayedTrial): string {
  const { verdict, what, sentence } = result;
  if (verdict === 'valid') return 'passed';
  if (verdict !== 'violation') return sentence.split('\n')[0] ?? '';
  const where = blamed === undefined ? '' : `, after ${nameGuess(blamed)}`;
  const other = `in another way: ${others[0]?.what ?? what}`;
  if (outcome === 'other') return `failed ${other}${where}`;
  const milder = isWhole
    ? 'gave wrong answers, but left no wrong data behind'
    : 'ended at its first wrong answer';
  const own = outcome === 'same' ? 'failed in the same way' : milder;
  return `${own}${where}${others.length > 0 ? `; it also failed ${other}` : ''}`;
}
