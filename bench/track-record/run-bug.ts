import { execFileSync } from 'node:child_process';
import { checkTransactions, type RecordedEvent } from '../../checker/index.ts';
import { NS_PER_S } from '../../src/base/time.ts';
import type { VerdictFile } from '../../src/run/records/results.ts';
import type { KnownBug } from './bugs.ts';
import { runCommand } from './run-command.ts';

/** One run of a scenario on one release. */
export interface TrackedRun {
  readonly bug: string;
  readonly release: string;
  readonly seed: number;
  readonly verdict: VerdictFile['verdict'];
  readonly sentence: string;
  /** Whether the history or a watch has a violation. Others rest on what the nodes report. */
  readonly isSeenByClients: boolean;
  /** How often the scenario happened. */
  readonly rounds: number;
  /**
   * When the violation was found, in seconds after the start of the run; null if there was none.
   */
  readonly foundS: number | null;
}

/** The command that a user would type. */
export function commandOf(bug: KnownBug, release: string): string {
  return isScript(bug)
    ? `node ${bug.scenario} ${bug.optionsOf(release).join(' ')} | npx splitbrain check - --consistency serializable`
    : `npx splitbrain ${argumentsOf(bug, release).join(' ')}`;
}

function isScript({ scenario }: KnownBug): boolean {
  return scenario.endsWith('.js');
}

function runScript(root: string, bug: KnownBug, release: string) {
  const words = [bug.scenario, ...bug.optionsOf(release)];
  const lines = execFileSync(process.execPath, words, { cwd: root, encoding: 'utf8' });
  const events = lines
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as RecordedEvent);
  const { verdict, counterexample } = checkTransactions(events, { consistency: 'serializable' });
  return {
    verdict,
    isSeenByClients: verdict === 'violation',
    sentence: `${verdict}: ${counterexample?.explanation ?? 'no anomaly'}`,
    foundS: counterexample && Math.round((events.at(-1)?.time ?? 0) / NS_PER_S),
  };
}

function argumentsOf(bug: KnownBug, release: string): readonly string[] {
  const { scenario, controlScenario = scenario } = bug;
  const file = release === bug.brokenRelease ? scenario : controlScenario;
  return ['run', ...bug.optionsOf(release), '--scenario', file];
}

/**
 * Looks for a bug as a user would: with the command line.
 *
 * @throws Error if the command did not print a verdict
 */
export async function runBug(
  root: string,
  results: string,
  bug: KnownBug,
  release: string,
  seed: number,
): Promise<TrackedRun> {
  if (isScript(bug))
    return { bug: bug.id, release, seed, rounds: 1, ...runScript(root, bug, release) };
  const options = ['--seed', `${seed}`, '--stop-on-violation', '--results', results];
  const { verdict, sentence, rounds, stream, check, watches } = await runCommand(root, [
    // The shell would remove the quotes.
    ...argumentsOf(bug, release).map((word) => word.replaceAll("'", '')),
    ...options,
  ]);
  const foundNs =
    stream?.violation?.foundNs ?? check?.counterexamples[0]?.atNs ?? watches?.wrong?.event.time;
  return {
    bug: bug.id,
    release,
    seed,
    verdict,
    sentence,
    isSeenByClients: check?.verdict === 'violation' || Boolean(watches?.wrong),
    rounds: rounds.happened,
    foundS:
      verdict === 'violation' && foundNs !== undefined ? Math.round(foundNs / NS_PER_S) : null,
  };
}
