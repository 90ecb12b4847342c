import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { getTraits } from '../../contract/runtime.ts';
import { parseUpgrade } from '../../contract/upgrade.ts';
import type { BetweenChains, ChainRun } from '../../nemesis/chains/chain-player.ts';
import { guessLengthMs } from '../../nemesis/chains/script.ts';
import { endsWithChains } from '../../nemesis/chains/stored-chains.ts';
import { LENGTH_FACTOR } from '../../nemesis/classics/classic-rounds.ts';
import type { ElectionRun } from '../../nemesis/election.ts';
import { type NemesisOptions, runNemesis } from '../../nemesis/nemesis.ts';
import { type ChainPlan, listInner, type Step } from '../../nemesis/scenario/scenario.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import { makeServiceCheck } from '../clients/probe.ts';
import { Scouts } from '../clients/scouts.ts';
import { findRecoveryMs } from '../findings/failure-sites.ts';
import type { RunConfig } from '../plan/config.ts';
import { findFailoverMs, findTrueElectionMs, fitElectionTimeoutMs } from '../plan/duration.ts';
import { shortestDurationMs } from '../plan/phases.ts';
import { Stop } from '../stop.ts';
import { playBeforeUpgrade } from './before-upgrade.ts';
import type { LiveRun } from './live-run.ts';
import { ReturningNodes } from './returning-nodes.ts';
import { describeForStandstills } from './standstills.ts';
import { KEPT_NUMBERS } from './warm-up.ts';

/** The chains of a replay may take longer than they did, and nodes need time to start. */
const REPLAY_SLOWDOWN = 1.2;
const REPLAY_SPARE_MS = 15_000;

/**
 * Plays the scenario or the chains, with any upgrade. Ends when their time is over, and each fault
 * is measured.
 */
export async function injectFaults(run: LiveRun): Promise<void> {
  const { cluster, config, clientPool, schedule } = run;
  if (!run.stop.stopped) run.begin('faults');
  const isOver = new Stop(run.stop);
  run.employ('scouts', new Scouts(clientPool.clients, clientPool.context).run(isOver));
  let options = describeForNemesis(run);
  if (options.scenario.steps.some(({ isBeforeUpgrade }) => isBeforeUpgrade))
    options = await playBeforeUpgrade(run, options);
  const play = () => runNemesis(options);
  // Bare majorities, upgrades and node replacements cannot be left half done.
  const mayTakeLonger =
    (options.scenario.majorities ?? config.upgrade) !== undefined ||
    config.faults.includes('replace-node');
  await (mayTakeLonger ? schedule.allowOvertime(play) : play()).finally(() => isOver.set());
  const hasTimeLeft = !run.stop.stopped && cluster.clock.nowNs() < schedule.faultsEndNs;
  if (endsWithChains(options.scenario) && hasTimeLeft) run.windDown();
  await sleepUntil(cluster.clock, schedule.faultsEndNs, run.faultsStop);
}

function describeForNemesis(run: LiveRun): NemesisOptions {
  const {
    config,
    recorder,
    schedule,
    orders: { scenario },
    clientPool: { context },
  } = run;
  const paceMs =
    scenario.chains?.electionTimeoutMs ??
    fitElectionTimeoutMs(config.durationMs, findFailoverMs(config), ['crash']);
  const betweenChains = describeBetweenChains(run, paceMs);
  const hasKnownOutage = scenario.chains?.orders?.tour?.hasKnownOutage;
  return {
    ...describeForFaults(run, run.faultsStop),
    scenario,
    chains: scenario.chains && describeForChains(run, scenario.chains),
    betweenChains: hasKnownOutage ? shortenWaits(betweenChains, run) : betweenChains,
    startNs: schedule.warmUpEndNs,
    endNs: schedule.faultsEndNs,
    seed: config.seed,
    abort: run.stop,
    ...(config.upgrade !== undefined && {
      releases: parseUpgrade(config.upgrade).releases,
      isServing: makeServiceCheck(context, schedule.startNs),
    }),
    keptValues: KEPT_NUMBERS.map(String),
    steerClients: (orders) => {
      context.steering.steer(orders);
      const homes = listNodesWithClients(config.system, config.nodes);
      run.noteSteering(homes.every((node) => orders.nodes?.includes(node) ?? true));
    },
    measureService: (sinceNs) => run.measureService(sinceNs),
    onRound: (round) => recorder.observe({ type: 'round', ...round }),
    catchUps: run.catchUps,
    standstillRun: hasKnownOutage ? undefined : describeForStandstills(run),
    onMajority: (majority) => recorder.observe({ type: 'majority', ...majority }),
  };
}

function describeBetweenChains(run: LiveRun, paceMs: number): BetweenChains {
  const nodes = new ReturningNodes(run);
  return {
    recovery: run.recovery,
    paceMs,
    isReadBack: () => run.clientPool.context.readBack?.isDone,
    awaitNodes: (sinceNs, isOver) => nodes.wait(sinceNs, isOver),
    retireKeys: () => run.clientPool.context.generator.retireKeys?.(),
    onDeadStore: () => run.windDown(),
    recordChain: (chain) => run.recorder.observe({ type: 'chain', chain }),
  };
}

/**
 * Hurries the run if its store takes more than a few elections to recover from a chain. The verdict
 * ignores anything that did not happen within such a shortened wait.
 */
function shortenWaits(whole: BetweenChains, run: LiveRun): BetweenChains {
  const { clock } = run.cluster;
  const limitNs = findRecoveryMs(findTrueElectionMs(run.config)) * NS_PER_MS;
  const shorten = async (wait: (untilNs: number) => Promise<boolean>) => {
    const untilNs = clock.nowNs() + limitNs;
    const mayGoOn = await wait(untilNs);
    if (clock.nowNs() >= untilNs) run.hurry({ isForKnownOutage: true });
    return mayGoOn;
  };
  return {
    ...whole,
    recovery: {
      wait: (endNs, stop) =>
        shorten((untilNs) => whole.recovery.wait(Math.min(endNs, untilNs), stop)),
    },
    awaitNodes: (sinceNs, isOver) =>
      shorten((untilNs) => whole.awaitNodes(sinceNs, () => isOver() || clock.nowNs() >= untilNs)),
  };
}

/** The duration of a replay that ends with this chain. A tour's time limit may be far longer. */
function findReplayMs(last: Step, { durationMs }: RunConfig): number {
  const chainMs = guessLengthMs({ load: {}, steps: listInner(last) });
  const faultsMs = REPLAY_SLOWDOWN * (last.atMs ?? 0) + LENGTH_FACTOR * chainMs + REPLAY_SPARE_MS;
  return Math.min(durationMs, shortestDurationMs(faultsMs));
}

function describeForChains({ orders, config, recorder }: LiveRun, plan: ChainPlan): ChainRun {
  const { system, scenario, onScenario } = orders;
  const steps = [...scenario.steps];
  return {
    plan,
    system,
    onStep: (step) => {
      steps.push(step);
      const isLimit = plan.orders?.tour !== undefined && !getTraits(config).hasVirtualTime;
      const run = isLimit && { ...scenario.run, durationMs: findReplayMs(step, config) };
      onScenario?.({ ...scenario, steps, ...(run && { run }) });
    },
    onLearned: (tried) => recorder.observe({ type: 'learned', tried }),
  };
}

/** What every fault needs to know about the run, and where it is recorded. */
export function describeForFaults(run: LiveRun, stop: StopSignal): ElectionRun {
  return {
    cluster: run.cluster,
    nodeNames: run.config.system.nodeNames,
    roles: run.config.system.roles,
    hasOnlyDriver: run.config.system.hasOnlyDriver,
    electionTimeoutMs: findTrueElectionMs(run.config),
    runStartNs: run.schedule.startNs,
    stop,
    onApply: (id, what) => run.faultsInForce.set(id, what),
    note: ({ f, value }) => {
      run.recorder.note(f, value);
      run.catchUps.forget();
      run.clientPool.context.readBack?.noteFault(value);
      run.clientPool.context.patience?.noteFault(value);
      if (value.phase === 'start') run.faultsInForce.set(value.id, value.what);
      else run.faultsInForce.delete(value.id);
    },
    record: (fault) => run.recorder.observe({ type: 'fault', fault }),
  };
}
