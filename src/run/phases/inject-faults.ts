import { listNodesWithClients } from '../../base/roles.ts';
import { parseUpgrade } from '../../contract/upgrade.ts';
import type { ChainRun } from '../../nemesis/chains/chain-chooser.ts';
import type { BetweenChains } from '../../nemesis/chains/chain-player.ts';
import { isOneClassic } from '../../nemesis/chains/stored-chains.ts';
import type { ElectionRun } from '../../nemesis/election.ts';
import { type NemesisOptions, runNemesis } from '../../nemesis/nemesis.ts';
import type { ChainPlan } from '../../nemesis/scenario/scenario.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import { makeServiceCheck } from '../clients/probe.ts';
import { Scouts } from '../clients/scouts.ts';
import { findFailoverMs, findTrueElectionMs, fitElectionTimeoutMs } from '../plan/duration.ts';
import { Stop } from '../stop.ts';
import { playBeforeUpgrade } from './before-upgrade.ts';
import type { LiveRun } from './live-run.ts';
import { ReturningNodes } from './returning-nodes.ts';
import { describeForStandstills } from './standstills.ts';
import { KEPT_NUMBERS } from './warm-up.ts';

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
  // These cannot be left half done.
  const mayTakeLonger =
    (options.scenario.majorities ?? config.upgrade) !== undefined ||
    config.faults.includes('replace-node');
  await (mayTakeLonger ? schedule.allowOvertime(play) : play()).finally(() => isOver.set());
  // The length of such a run is only a limit.
  if (isOneClassic(options.scenario) && !run.stop.stopped) run.windDown();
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
  return {
    ...describeForFaults(run, run.faultsStop),
    scenario,
    chains: scenario.chains && describeForChains(run, scenario.chains),
    betweenChains: describeBetweenChains(run, paceMs),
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
    standstillRun: describeForStandstills(run),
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
    onDeadStore: () => run.windDown(),
    recordChain: (chain) => run.recorder.observe({ type: 'chain', chain }),
  };
}

function describeForChains({ orders, recorder }: LiveRun, plan: ChainPlan): ChainRun {
  const { system, scenario, onScenario } = orders;
  const steps = [...scenario.steps];
  return {
    plan,
    system,
    onStep: (step) => {
      steps.push(step);
      onScenario?.({ ...scenario, steps });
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
