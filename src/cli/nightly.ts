import { dirname } from 'node:path';
import type { CommandModule } from 'yargs';
import { forFile, forReader } from '../base/command-line.ts';
import { commitOf } from '../base/commit.ts';
import { parseDurationMs } from '../base/duration.ts';
import { UsageError } from '../base/errors.ts';
import type { System } from '../contract/system.ts';
import { fitClaims } from '../nightly/claims/read-claims.ts';
import { type NightOutcome, runNight } from '../nightly/night.ts';
import { parseShard } from '../nightly/shards/shard.ts';
import { bundledSystem } from '../systems/index.ts';
import { checkPrerequisites } from '../systems/raft-kv/containers/doctor.ts';
import { tellGitHub } from './nightly/github.ts';
import { mergeCommand } from './nightly/merge.ts';
import { NightView } from './nightly/night-view.ts';
import { notifyAfter } from './nightly/on-failure.ts';
import { NIGHT_DURATION, NIGHTLY_OPTIONS, type NightlyArguments } from './nightly/options.ts';
import { type ClaimedStore, readStore, repeatCommand } from './nightly/store.ts';
import { seedOf } from './options.ts';
import { EXIT_CODES } from './process/exit-codes.ts';
import { Interrupt } from './process/interrupt.ts';
import { printJson } from './terminal/print.ts';
import { describeOptions, introduce, listing, onlyHere, RESULTS_OPTION } from './usage/help.ts';

const NIGHT_CODES = [
  ['0', 'valid: every claim has its evidence'],
  ['1', 'violation: a claim does not hold, or the store did not recover from faults'],
  ['2', 'inconclusive: a claim lacks evidence'],
  ['3', 'error: a violation that splitbrain.yaml expects did not occur, or runs kept failing'],
  ['64', 'wrong arguments'],
] as const;

export const nightlyCommand: CommandModule<object, NightlyArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'nightly [options]',
      about:
        'Test what a store promises, as listed under claims in its splitbrain.yaml, until the time is spent. Write a page that shows which claims hold, and what broke since the last night. To continue after an interruption, repeat the command.',
      example: ['nightly', '--budget', '6h'],
    })
      .command(mergeCommand)
      .options(onlyHere(describeOptions(NIGHTLY_OPTIONS)))
      .epilogue(listing('Exit codes', NIGHT_CODES)) as never,
  handler: (args) => notifyAfter(args['on-failure'], () => runAndShow(args)),
};

async function runAndShow(args: NightlyArguments): Promise<NightOutcome> {
  const budgetMs = parseDurationMs(args.budget, '--budget');
  const durationMs = parseDurationMs(args.duration ?? NIGHT_DURATION, '--duration');
  const firstSeed = seedOf(args);
  const shard = args.shard === undefined ? {} : { shard: parseShard(args.shard) };
  const store = await readStore(args.system);
  const isChosen = args.duration !== undefined;
  const claims = fitClaims(store.claims, store.system, { durationMs, isChosen });
  const view = new NightView(args.quiet || args.json);
  const systems = await chooseSystems(store, args.docker, (line) => view.say(line));
  const version = await store.system.version(store.system.chooseSettings({}));
  const commit = commitOf(dirname(store.file));
  const interrupt = new Interrupt(() => view.clear());
  const outcome = await runNight({
    ...{ results: args.results, claims, systems, version, commit },
    definition: store.definition,
    ...{ command: nightCommand(args), budgetMs, durationMs, firstSeed, ...shard },
    stop: interrupt.stop,
    commandOf: (claim, job) => repeatCommand(store, claim, job),
    onCluster: (cluster) => interrupt.watch(cluster),
    onBegin: ({ folder, night }) =>
      view.begin(folder, night, store.definition === null ? 'the bundled store' : store.name),
    onRun: (job, claim, result) => view.show(job, claim, result),
  });
  interrupt.release();
  view.clear();
  if (args.json) printJson(outcome);
  else view.end(outcome, interrupt.stop.stopped);
  process.exitCode = EXIT_CODES[outcome.page.verdict];
  // For shards, this is done when they are merged.
  if (args.shard === undefined) tellGitHub(outcome.page);
  return outcome;
}

/**
 * The command that starts a night or continues it. It does not depend on how splitbrain was
 * started.
 */
function nightCommand({
  budget,
  system,
  docker,
  duration,
  seed,
  shard,
  results,
}: NightlyArguments): string {
  const words = [
    ...['--budget', budget],
    ...(system === undefined ? [] : ['--system', forFile.path(system)]),
    ...(docker === 'auto' ? [] : ['--docker', docker]),
    ...(duration === undefined ? [] : ['--duration', duration]),
    ...(seed === undefined ? [] : ['--seed', String(seed)]),
    ...(shard === undefined ? [] : ['--shard', shard]),
    ...(results === RESULTS_OPTION.default ? [] : ['--results', forFile.path(results)]),
  ];
  return forFile.command('nightly', ...words);
}

/**
 * Where the runs of a night take place.
 *
 * @throws UsageError if the user requires Docker, and it does not work
 */
async function chooseSystems(
  store: ClaimedStore,
  docker: NightlyArguments['docker'],
  say: (line: string) => void,
): Promise<readonly [System, ...System[]]> {
  const { system } = store;
  if (system.cluster === 'docker') {
    if (docker !== 'never') return [system];
    throw new UsageError('--docker never: this store runs only in containers. Leave it out.');
  }
  if (docker === 'never' || store.definition !== null) return [system];
  const missing = (await checkPrerequisites()).find(({ ok }) => !ok);
  if (missing === undefined) return [system, bundledSystem('docker')];
  const reason = `${missing.name}: ${missing.detail}. To see how to fix it, run: ${forReader.command('doctor')}`;
  if (docker === 'always') throw new UsageError(`--docker always: ${reason}`);
  say(`Using only the simulator: ${reason}`);
  return [system];
}
