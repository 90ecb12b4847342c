import { forFile, forReader } from '../../base/command-line.ts';
import { findPathInRepository } from '../../base/commit.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { getTraits } from '../../contract/runtime.ts';
import { fitClaims } from '../../nightly/claims/claim-runs.ts';
import { selectClaim } from '../../nightly/claims/only-claim.ts';
import type { NightRequest } from '../../nightly/night-request.ts';
import type { NightOutcome } from '../../nightly/pages/live-page.ts';
import type { Shard } from '../../nightly/shards/shard.ts';
import { runNight } from '../../nightly/whole-night.ts';
import { applyChecks, fitMachine } from '../../run/plan/fit-machine.ts';
import { checkSpeed } from '../../run/plan/speed.ts';
import {
  findMissing,
  requireAnswer,
  summarizeCheck,
} from '../../runtimes/containers/machine/survey.ts';
import { bundledSystem } from '../../systems/index.ts';
import { checkPrerequisites } from '../../systems/raft-kv/containers/doctor.ts';
import { seedOf } from '../options.ts';
import { Interrupt } from '../process/interrupt.ts';
import { printJson } from '../terminal/print.ts';
import { RESULTS_OPTION } from '../usage/help.ts';
import { NightView } from './night-view.ts';
import {
  countClusters,
  NIGHT_BUDGET,
  NIGHT_DURATION,
  type NightlyArguments,
  readJobs,
} from './options.ts';
import { type ClaimedStore, isBundled, readStore, readVersion, repeatCommand } from './store.ts';

/** Runs a night or a shard, and prints how it goes. `isStopped` says whether a signal ended it. */
export async function runAndShow(
  args: NightlyArguments,
  shard: Shard | undefined,
): Promise<{ readonly outcome: NightOutcome; readonly isStopped: boolean }> {
  const budgetMs = parseDurationMs(args.budget ?? NIGHT_BUDGET, '--budget');
  const durationMs = parseDurationMs(args.duration ?? NIGHT_DURATION, '--duration');
  const firstSeed = seedOf(args);
  const jobs = readJobs(args);
  const view = new NightView(args.quiet || args.json);
  view.prepare('Preparing the store ...');
  const store = await readStore(args, args.docker === 'always').finally(() => view.clear());
  const isChosen = args.duration !== undefined;
  const selection = selectClaim(store.claims, args.claim);
  const claims = fitClaims(selection.claims, withSpeed([store.system], args.speed)[0], {
    durationMs,
    isChosen,
  });
  view.prepare(`Preparing ${store.name} ...`);
  const { systems, leftOut } = await chooseSystems(store, args.docker, (line) => view.say(line));
  checkSpeed('--speed', args.speed ?? 1, systems.at(-1) ?? store.system);
  const version = await readVersion(store);
  const clusters = await countClusters(args, store.system, store);
  const interrupt = new Interrupt(() => view.clear());
  const outcome = await runNight({
    results: args.results,
    ...selection,
    claims,
    systems: withSpeed(systems, args.speed),
    leftOut,
    ...version,
    findAncestry: store.findAncestry,
    mayNeedEachPeer: store.mayNeedEachPeer,
    startedIn: findPathInRepository('.'),
    source: { definition: store.definition, node: store.node, fingerprint: store.fingerprint },
    knownBugs: store.knownBugs,
    target: store.target,
    formatClassic: store.formatClassic,
    jobs,
    clusters,
    mayStretch: !isChosen,
    command: nightCommand({ ...args, claim: selection.onlyClaim ?? args.claim }),
    budgetMs,
    isExtensible: args.budget === undefined,
    onEstimate: (totalMs) => view.expect(totalMs),
    durationMs,
    firstSeed,
    ...(shard && { shard }),
    stop: interrupt.stop,
    commandOf: (claim, job) => repeatCommand(store, claim, job),
    onCluster: (cluster) => interrupt.watch(cluster),
    onBegin: ({ folder, night }) =>
      view.begin(folder, night, isBundled(store) ? 'the bundled store' : store.name),
    onSearch: (bug) => view.say(`Looking for a minimal scenario of ${bug} ...`),
    onRunning: (runs) => view.noteRunning(runs),
    onRun: (job, claim, result) => view.show(job, claim, result),
  }).finally(() => view.close());
  interrupt.release();
  if (args.json) printJson(outcome);
  else view.end(outcome, interrupt.stop.stopped);
  return { outcome, isStopped: interrupt.stop.stopped };
}

/** Gives the store this speed where it runs in containers. */
function withSpeed(
  [main, ...others]: NightRequest['systems'],
  speed: number | undefined,
): NightRequest['systems'] {
  const apply = (system: typeof main) =>
    speed !== undefined && getTraits(system).usesContainers ? { ...system, speed } : system;
  return [apply(main), ...others.map(apply)];
}

/**
 * The command that starts a night or continues it. It does not depend on how splitbrain was
 * started.
 */
function nightCommand({
  budget,
  system,
  node,
  claim,
  docker,
  duration,
  speed,
  seed,
  shard,
  results,
}: NightlyArguments): string {
  const words = [
    ...(budget === undefined ? [] : ['--budget', budget]),
    ...(system === undefined ? [] : ['--system', forFile.path(system)]),
    ...(node === undefined ? [] : ['--node', node]),
    ...(claim === undefined ? [] : ['--claim', claim]),
    ...(docker === 'auto' ? [] : ['--docker', docker]),
    ...(duration === undefined ? [] : ['--duration', duration]),
    ...(speed === undefined ? [] : ['--speed', String(speed)]),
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
 * @throws HarnessError if Docker does not answer
 */
async function chooseSystems(
  store: ClaimedStore,
  docker: NightlyArguments['docker'],
  say: (line: string) => void,
): Promise<Pick<NightRequest, 'systems' | 'leftOut'>> {
  const { system } = store;
  const onDelay = (reason: string) => say(`${reason} ...`);
  if (system.cluster === 'docker' && docker === 'never') {
    throw new UsageError('--docker never: this store runs only in containers. Leave it out.');
  }
  if (!isBundled(store)) return { systems: [await fitMachine(system, onDelay)] };
  const onlySimulate = (reason: string) =>
    ({ systems: [system], leftOut: { 'runs in containers': reason } }) as const;
  if (docker === 'never') return onlySimulate('the night ran with --docker never');
  const checks = await checkPrerequisites(onDelay);
  const missing = findMissing(checks);
  if (missing === undefined) {
    return { systems: [system, applyChecks(bundledSystem('docker'), checks)] };
  }
  requireAnswer(missing);
  const reason = `${missing.name}: ${summarizeCheck(missing)}. To see how to fix it, run: ${forReader.command('doctor', '--docker')}`;
  if (docker === 'always') throw new UsageError(`--docker always: ${reason}`);
  say(`Using only the simulator: ${reason}`);
  return onlySimulate(summarizeCheck(missing));
}
