import type { NodeNames } from '../base/network.ts';
import { Random } from '../base/random.ts';
import type { WithRoles } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import type { Cluster } from '../contract/system.ts';
import type { CatchUps } from './catch-ups.ts';
import { ChainChooser } from './chains/chain-chooser.ts';
import { drawMagnitude } from './chains/chain-options.ts';
import type { ChainRun } from './chains/chain-player.ts';
import { type BetweenChains, type ChainSource, playChains } from './chains/chain-player.ts';
import { hasOnlyChains, isOneClassic, readStoredChains } from './chains/stored-chains.ts';
import { Changes } from './changes/changes.ts';
import type { MaintenanceRun } from './changes/maintenance.ts';
import { ClassicRounds, LENGTH_FACTOR } from './classics/classic-rounds.ts';
import { makeTourSource } from './classics/tour.ts';
import type { FaultContext } from './fault-in-force.ts';
import type { FaultRecord, NemesisNote } from './fault-record.ts';
import { listFaultKinds } from './kinds.ts';
import { type MajorityRecord, tryMajorities } from './majorities.ts';
import type { ClientControl, ClientOrders } from './scenario/clients.ts';
import { rollOut } from './scenario/rollout.ts';
import { Round, type RoundContext, type RoundRecord } from './scenario/round.ts';
import { type Scenario, scaleSteps } from './scenario/scenario.ts';
import { type StandstillRun, withStandstills } from './standstills/standstills.ts';
import { type StopSignal, sleepUntil } from './wait.ts';

export type { ClientOrders, NemesisNote, RoundRecord, StopSignal };

/** What the nemesis needs to run a scenario on a cluster. */
export interface NemesisOptions extends WithRoles, MaintenanceRun, ClientControl {
  readonly cluster: Cluster;
  /** For the descriptions in notes and records. */
  readonly nodeNames?: NodeNames;
  /** Must have passed `checkScenario` for this cluster. */
  readonly scenario: Scenario;
  /** Takes the place of the scenario's steps. */
  readonly chains?: ChainRun | undefined;
  readonly betweenChains: BetweenChains;
  /** The start of the fault phase, on the cluster's clock. */
  readonly startNs: number;
  /** When every fault must be healed, on the cluster's clock. */
  readonly endNs: number;
  readonly electionTimeoutMs: number;
  /** As in `System`. */
  readonly hasOnlyDriver?: boolean | undefined;
  /** Decides which bytes `damage` hits. */
  readonly seed: number;
  /** The digits of numbers that clients have written, and that are never overwritten. */
  readonly keptValues: readonly string[];
  /** The start of the run, on the cluster's clock. Times in records are relative to it. */
  readonly runStartNs: number;
  readonly onApply?: FaultContext['onApply'];
  /** Called when a fault starts, ends or is skipped. */
  readonly note: (note: NemesisNote) => void;
  /**
   * Called each time more is known about a fault: when it starts or is skipped, when it ends, and
   * when its effect has been measured. A fault's last record supersedes the earlier ones.
   */
  readonly record: (fault: FaultRecord) => void;
  /** Gives a bare majority more time while its nodes catch up. */
  readonly catchUps?: CatchUps;
  readonly onMajority?: (majority: MajorityRecord) => void;
  /** Set if a healthy majority is expected to accept writes. */
  readonly standstillRun?: StandstillRun | undefined;
  /** Called after each round of the scenario. */
  readonly onRound?: (round: RoundRecord) => void;
  /**
   * Once `stopped` is set, the nemesis heals the faults in force, records when they really ended,
   * and returns.
   */
  readonly stop: StopSignal;
  /** Set when no final reads will follow. Until then, an unfinished replacement continues. */
  readonly abort: StopSignal;
}

/** The last record of each fault, in the order in which the faults began. */
export function latestRecords(records: readonly FaultRecord[]): readonly FaultRecord[] {
  return [...new Map(records.map((record) => [record.id, record])).values()];
}

/**
 * Runs a scenario, round after round until the fault phase ends. Resolves when all faults are
 * healed and measured. A replacement and an upgrade are finished first, even if that takes longer.
 *
 * @throws HarnessError if the cluster failed. Faults are healed first, as far as that still works.
 */
export async function runNemesis(options: NemesisOptions): Promise<void> {
  const { cluster, scenario, startNs, endNs } = options;
  let failed = false;
  const orFailure = (signal: StopSignal): StopSignal => ({
    get stopped() {
      return failed || signal.stopped;
    },
  });
  const stop = orFailure(options.stop);
  const abort = orFailure(options.abort);
  const background: Promise<void>[] = [];
  const { seed, keptValues: values, electionTimeoutMs, measureService } = options;
  const { runStartNs, releases, isServing } = options;
  const run = {
    seed,
    values,
    electionTimeoutMs,
    measureService,
    runStartNs,
    releases,
    isServing,
    abort,
  };
  const plain: RoundContext = {
    cluster,
    nodeNames: options.nodeNames,
    roles: options.roles,
    hasOnlyDriver: options.hasOnlyDriver,
    changes: new Changes(cluster, { endNs, stop }, options, run),
    endNs,
    electionTimeoutMs,
    runStartNs,
    onApply: options.onApply,
    note: options.note,
    record: options.record,
    stop,
    steerClients: options.steerClients,
    measureService,
    onBackground: (work) => {
      background.push(work);
      work.catch(() => {
        failed = true;
      });
    },
  };
  const { catchUps, standstillRun, onMajority = () => {} } = options;
  const context = standstillRun ? withStandstills({ ...plain, catchUps }, standstillRun) : plain;
  await sleepUntil(cluster.clock, startNs, stop);
  // If the scenario upgrades nodes itself, the rollout makes only the remaining moves, at the end.
  const hasMoves = listFaultKinds(scenario).includes('upgrade-node');
  // Nodes must be upgraded while the classics are still playing, and their rounds usually end long
  // before the time limit.
  const { classic, orders } = options.chains?.plan ?? {};
  const isLimit = Number.isFinite(classic?.rounds) || orders?.tour !== undefined;
  const movedNs = isLimit ? startNs + (endNs - startNs) / LENGTH_FACTOR : endNs;
  const rollout = releases && !hasMoves ? rollOut(startNs, { ...context, endNs: movedNs }) : null;
  if (rollout !== null) context.onBackground(rollout);
  await play(options, context);
  if (releases) await (rollout ?? rollOut(endNs, context));
  if (scenario.majorities !== undefined && !stop.stopped) {
    await tryMajorities(scenario.majorities, { ...plain, catchUps }, onMajority);
  }
  // All faults are healed by now. This rethrows the first failure.
  await Promise.all(background);
}

async function play(options: NemesisOptions, context: RoundContext): Promise<void> {
  const { cluster, scenario, betweenChains, startNs, endNs } = options;
  const { stop } = context;
  const source = findChainSource(options, context);
  const onTourRound = (round: RoundRecord) => {
    options.onRound?.({ ...round, isOfTour: true });
    // The next chain must not overwrite keys whose writes this chain may have lost.
    betweenChains.retireKeys();
  };
  const onRound = isOneClassic(scenario) ? options.onRound : onTourRound;
  if (source) return await playChains(source, { ...context, ...betweenChains, onRound });
  for (let round = 1, nextNs = startNs; nextNs < endNs && !stop.stopped; round++) {
    const timed = varyTiming(scenario, round, options.seed);
    const record = await new Round(timed, round, context).run();
    options.onRound?.(record);
    if (scenario.everyMs === undefined) break;
    nextNs = Math.max(nextNs + scenario.everyMs * NS_PER_MS, cluster.clock.nowNs());
    if (nextNs < endNs) await sleepUntil(cluster.clock, nextNs, stop);
  }
}

/** Null if the scenario is played as it is written. */
function findChainSource(
  { scenario, chains }: NemesisOptions,
  context: RoundContext,
): ChainSource | null {
  if (chains === undefined)
    return hasOnlyChains(scenario) ? readStoredChains(scenario, context) : null;
  const { classic, tour } = chains.plan;
  if (classic) return new ClassicRounds(chains, classic, context);
  return tour?.isAlone ? makeTourSource(chains, context) : new ChainChooser(chains, context);
}

/**
 * Scales the times of even rounds, because fixed times can miss a bug once the store's timeout has
 * changed. Odd rounds keep the original times, which have reproduced the bug before.
 */
function varyTiming(scenario: Scenario, round: number, seed: number): Scenario {
  if (!scenario.variesTiming || round % 2 === 1) return scenario;
  const factor = drawMagnitude(new Random(seed).fork(`round ${round}`), [1 / 2, 2]);
  return { ...scenario, steps: scaleSteps(scenario.steps, factor) };
}
