import { TXN } from '../../../checker/core/history/steps.ts';
import { MIN_RESTING_RATE } from '../../../workloads/keyed-generator.ts';
import { findWorkload } from '../../../workloads/own/own.ts';
import { Random } from '../../base/random.ts';
import { isVolatile, listReplicas } from '../../base/roles.ts';
import { listNeededFaults } from '../../contract/node-activity.ts';
import type { RunNeeds } from '../../contract/run-options.ts';
import { RUN_OPTIONS } from '../../contract/run-options.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Latency, NodeId, Settings, System } from '../../contract/system.ts';
import { listStrongest } from '../../nemesis/chains/chain-options.ts';
import { minoritySize } from '../../nemesis/changes/member-operator.ts';
import { drawAging } from '../../nemesis/draw/aging.ts';
import { DIRECTED_KINDS } from '../../nemesis/draw/director.ts';
import { checkNodeCount, drawScenario, shortestFaultPhaseMs } from '../../nemesis/draw/draw.ts';
import { kindsIn, listDrawnNodes } from '../../nemesis/draw/fault-group.ts';
import type { DrawOptions } from '../../nemesis/draw/options.ts';
import type { Pace } from '../../nemesis/draw/timing.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { getFaultType, pickKinds } from '../../nemesis/faults/list.ts';
import { findConflict, listFaultKinds } from '../../nemesis/kinds.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import {
  type ChainPlan,
  DRAWN,
  type Majorities,
  type Scenario,
} from '../../nemesis/scenario/scenario.ts';
import { findClockDriftPpm } from '../../nemesis/targets/clock-profiles.ts';
import type { RunConfig } from './config.ts';
import { findFailoverMs, fitElectionTimeoutMs } from './duration.ts';
import { planPhases } from './phases.ts';
import { addTour, findSkewWay, planClassic, planTourAlone } from './plan-classic.ts';

/** What the user or a scenario has fixed. */
export interface FixedOptions extends RunNeeds {
  readonly seed: number;
  readonly durationMs: number;
  /** False if `durationMs` is only the default. */
  readonly isLengthChosen?: boolean;
  readonly faults?: readonly FaultKind[] | undefined;
  readonly scenario: Scenario | undefined;
  readonly chains?: ChainPlan['orders'];
}

/** All that the seed has decided about a run. */
export interface DrawnRun
  extends Pick<
    RunConfig,
    'nodes' | 'workload' | 'concurrency' | 'rate' | 'keys' | 'latency' | 'faults'
  > {
  readonly scenario: Scenario;
  /** Set if it is not the length that was fixed. */
  readonly durationMs?: number;
  readonly settings: Settings;
}

/** What the seed decides before the faults. */
interface RunShape extends Pick<DrawnRun, 'nodes' | 'workload' | 'keys'> {
  readonly isDirected: boolean;
  readonly faultPhaseMs: number;
  /** The number of nodes for which clients are planned. */
  readonly homes: number;
  /** The number of clients, without scouts. */
  readonly workers: number;
  readonly rates: ReturnType<typeof drawRates>;
}

const CLIENTS_PER_NODE = [1, 2, 2, 3, 4];
/** From here on, each node gets two clients. With fewer, half of the nodes would have none. */
const MANY_NODES = 10;
const RATES = [50, 100, 200, 200, 400];
/** Raft's rules need few operations, and these take most of the time to simulate a program. */
const RAFT_RATES = [20, 20, 20, 20, 20, 30, 60];
const QUIET_RAFT_RATE = 10;
/** The percentages of clients that only read or only write. */
const MIXES = [{}, {}, { readers: 40 }, { writers: 40 }, { writers: 70 }];
const SCOUTS = 3;
const LATENCY_PERCENT = 40;
const MAJORITIES_PERCENT = 60;
const KEYS = [1, 2, 5, 10, 20, 50];
/** A driver may send each key to another shard. With so many, each node gets several. */
const DRIVER_KEYS_PER_NODE = 10;
/** Clients must write after the faults. At usual rates, they may first read 150 times in a row. */
const MIN_HEALED_OPERATIONS = { low: 50, usual: 250 };
const FEW_KINDS_PERCENT = 25;
const RAFT_KIND_PERCENT = 80;
/**
 * Of so many seeds of a simulated Raft in a row, one has mostly acts as its faults (see
 * `drawActs`). It draws no latency and no other kinds of fault, which would upset the timing.
 */
const SEEDS_PER_DIRECTED_RUN = 3;
/** In a longer time, a relentless pace would have more faults than a report can show. */
const MAX_RELENTLESS_MS = 300_000;
/**
 * At a relentless pace, the last election comes after the faults. With a longer timeout, the run
 * would end before it.
 */
const RELENTLESS_ELECTION_MS = 2000;

/**
 * Containers share the machine's cores, so there are at most five. Three are rare, because they
 * elect no leader while one of them is removed and another one is cut off. In the simulator, three
 * find most for their CPU time, and seven least. Each node of a program costs a thread. Some acts
 * need five nodes.
 */
const NODE_COUNTS = {
  virtual: [3, 3, 3, 3, 3, 4, 5, 5, 5, 5, 5, 6, 7],
  program: [3, 3, 3, 3, 4, 5],
  directed: [3, 3, 3, 5, 4, 5],
  real: [3, 5, 5, 5],
} as const;

/** Most bugs show when a fault begins or ends. Slower paces leave a node behind for longer. */
const SIM_PACES: readonly Pace[] = [
  'calm',
  'brisk',
  'hectic',
  'hectic',
  'relentless',
  'relentless',
  'relentless',
  'relentless',
];

/**
 * Draws all that a seed decides before a run. Each value has its own random numbers, so fixing one
 * does not change the others.
 */
export function drawRun(system: System, fixed: FixedOptions): DrawnRun {
  const random = new Random(fixed.seed).fork('plan');
  const shape = drawShape(random, system, fixed);
  const { isDirected, nodes, workload, keys, workers, rates } = shape;
  const complete = (
    drawn: Pick<DrawnRun, 'scenario' | 'faults' | 'concurrency' | 'rate'>,
    latency = fixed.latency,
  ) => {
    const { settings: chosen = {}, concurrency = drawn.concurrency, rate = drawn.rate } = fixed;
    const settings = system.drawSettings?.(
      chosen,
      random.fork('settings'),
      findClockDriftPpm(drawn.scenario),
    );
    const load = { nodes, workload, keys, concurrency, rate };
    return { ...drawn, ...load, ...(latency && { latency }), settings: { ...settings, ...chosen } };
  };
  const isTourAlone =
    fixed.chains?.tour && !hasChains(system, fixed.faults ?? drawableFaults(system));
  if (fixed.scenario?.isClassic || isTourAlone) {
    const hasKeys = readsKeys(random, system, shape);
    const { clients } = drawClients(random, system, fixed, { ...shape, hasKeys });
    const usual = clients.scouts ? { scouts: clients.scouts } : {};
    const load = { usual, mayChangeRate: fixed.rate === undefined, mayChangeMix: hasKeys };
    const request = { ...fixed, nodes, clients: load };
    const planned = fixed.scenario
      ? planClassic(fixed.scenario, system, request)
      : planTourAlone(system, request);
    return complete({ ...planned, concurrency: workers, rate: rates.busy });
  }
  if (fixed.scenario !== undefined) {
    const { scenario } = fixed;
    return complete({
      scenario,
      faults: listFaultKinds(scenario),
      concurrency: workers,
      rate: rates.busy,
    });
  }

  const drawn = drawFaults(random, system, fixed, shape);
  const latency =
    drawn.faults.length === 0 || isDirected
      ? undefined
      : drawLatency(random.fork('latency'), system);
  return complete(drawn, fixed.latency ?? latency);
}

/** Whether a run with these kinds of fault plays chains. Otherwise it gets timed faults. */
export function hasChains(
  system: Pick<System, 'cluster' | 'faultSources'>,
  faults: readonly FaultKind[],
): boolean {
  const { hasChains = getTraits(system).usesContainers } = system.faultSources ?? {};
  return hasChains && canFormChains(faults);
}

function drawShape(random: Random, system: System, fixed: FixedOptions): RunShape {
  const pick = <T>(name: string, values: readonly T[]) => random.fork(name).pick(values);
  const { hasVirtualTime } = getTraits(system);
  const { faultsMs: faultPhaseMs, healedMs } = planPhases(fixed.durationMs);
  const isDirected =
    isSimulatedRaft(system) &&
    system.lateActivity === undefined &&
    faultPhaseMs <= MAX_RELENTLESS_MS &&
    (fixed.faults ?? drawableFaults(system)).includes('hold') &&
    (fixed.seed + 1) % SEEDS_PER_DIRECTED_RUN === 0;
  const usual = system.nameNodes ? 'program' : hasVirtualTime ? 'virtual' : 'real';
  const size = isDirected ? 'directed' : usual;
  const nodes = Array.from(
    { length: fixed.nodes ?? pick('nodes', NODE_COUNTS[size]) },
    (_, i) => i + 1,
  );
  const workload = fixed.workload ?? drawWorkload(random.fork('workload'), system, fixed);
  const { writes } = findWorkload(workload, system.ownOperations);
  const manyKeys = Math.min(DRIVER_KEYS_PER_NODE * nodes.length, RUN_OPTIONS.keys.max);
  const keys = fixed.keys ?? (system.hasDriver ? manyKeys : pick('keys', KEYS));
  // Transactions need others to conflict with, also on a single node.
  const homes = Math.max(nodes.length, writes.includes(TXN) ? 5 : 1);
  const workers = homes * (homes < MANY_NODES ? pick('concurrency', CLIENTS_PER_NODE) : 2);
  const rates = drawRates(random.fork('rate'), system, healedMs);
  return { isDirected, faultPhaseMs, nodes, workload, keys, homes, workers, rates };
}

/** Draws the kinds of fault and their scenario, with the clients that suit them. */
function drawFaults(random: Random, system: System, fixed: FixedOptions, shape: RunShape) {
  const { hasVirtualTime, usesContainers } = getTraits(system);
  const { isDirected, faultPhaseMs, nodes } = shape;
  const context = { nodes, faultPhaseMs, electionTimeoutMs: findFailoverMs(system), system };
  const drawable = drawableFaults(system);
  const offered = { ...context, kinds: drawable, isDirected };
  const chosen = fixed.faults ?? chooseKinds(random.fork('faults'), offered);
  const harmless = chosen.filter((kind) => !fixed.chains?.avoids?.includes(kind));
  // Only chains are stored for a replay. Any other run must follow from its seed.
  const faults = canFormChains(harmless) ? harmless : chosen;
  const hasKeys = faults.length > 0 && readsKeys(random, system, shape);
  const { clients, concurrency, rate } = drawClients(random, system, fixed, { ...shape, hasKeys });
  const isChained = hasChains(system, faults);
  const options: DrawOptions = {
    ...context,
    kinds: faults,
    isDirected,
    mayCutPower: (fixed.faults ?? drawable).includes('power-cut'),
    // Containers need time to start, so only simulated nodes can be hit in the quickest succession.
    pace: hasVirtualTime ? drawPace(random.fork('pace'), { ...context, isDirected }) : 'brisk',
    // If not even one kind fits, the faults are shorter than an election.
    electionTimeoutMs: fitElectionTimeoutMs(
      fixed.durationMs,
      context.electionTimeoutMs,
      listTimedKinds(system, faults),
    ),
  };
  const schedule = isChained
    ? planChains(
        { ...options, system },
        {
          seed: fixed.seed,
          orders: fixed.chains && {
            ...fixed.chains,
            avoids: chosen.filter((kind) => !faults.includes(kind)),
          },
          areKindsDrawn: fixed.faults === undefined,
          clients: {
            usual: clients,
            mayChangeRate: fixed.rate === undefined,
            mayChangeMix: hasKeys,
          },
        },
      )
    : drawScenario(new Random(fixed.seed).fork('schedule'), options);
  const first =
    Object.keys(clients).length === 0
      ? []
      : [{ atMs: 0, action: { type: 'clients', ...clients } } as const];
  const majorities =
    (hasVirtualTime || usesContainers) &&
    hasKeys &&
    system.servesWithMajority &&
    drawMajorities(
      random.fork('majorities'),
      listReplicas(system, nodes),
      isChained && isVolatile(system, nodes) ? faults.filter((kind) => kind !== 'crash') : faults,
    );
  const aging = fixed.upgrade === undefined ? [] : drawAging(fixed.seed, options);
  const scenario = {
    ...schedule,
    steps: [...aging, ...first, ...schedule.steps],
    ...(majorities && { majorities }),
  };
  return { scenario, faults, concurrency, rate };
}

/** Whether a workload reads single keys, so that some clients can only read, or only write. */
export function readsKeys(
  random: Random,
  system: System,
  { workload, keys }: Pick<RunShape, 'workload' | 'keys'>,
): boolean {
  const { generator, guarantee } = findWorkload(workload, system.ownOperations);
  return guarantee === undefined && 'readOf' in generator(random.fork('trial'), { keys });
}

function drawClients(
  random: Random,
  system: System,
  fixed: FixedOptions,
  { nodes, homes, workers, rates, hasKeys }: RunShape & { readonly hasKeys: boolean },
) {
  const { hasVirtualTime } = getTraits(system);
  const canScout =
    system.evidence.has('leader') &&
    !system.hasOnlyDriver &&
    nodes.length > 2 &&
    homes < MANY_NODES;
  const scouts = hasKeys && canScout && fixed.concurrency === undefined ? SCOUTS : 0;
  // Operations take most of the simulator's time, and hardly find anything while there are no
  // faults.
  const rate = hasVirtualTime ? rates.quiet : rates.busy;
  const clients = {
    ...(fixed.rate === undefined && rates.busy > rate && { rate: rates.busy }),
    ...(hasKeys && (fixed.concurrency ?? workers) > 2 && random.fork('mix').pick(MIXES)),
    ...(scouts > 0 && { scouts }),
  };
  return { clients, concurrency: workers + scouts, rate };
}

/**
 * A setting may be about reads, so a run for which one was chosen gets a workload that has some. A
 * classic has few rounds, so it gets the strictest workload.
 */
function drawWorkload(random: Random, system: System, fixed: FixedOptions): string {
  const { settings = {}, scenario, chains } = fixed;
  if ((scenario?.isClassic || chains?.tour) && system.workloads.includes('register'))
    return 'register';
  const drawn = random.pick(system.workloads);
  const withReads = system.workloads.filter(
    (name) => findWorkload(name, system.ownOperations).reads.length > 0,
  );
  const isFit = Object.keys(settings).length === 0 || withReads.includes(drawn);
  return isFit || withReads.length === 0 ? drawn : random.pick(withReads);
}

function isSimulatedRaft(system: System): boolean {
  return getTraits(system).hasVirtualTime && system.evidence.has('raft');
}

/**
 * The rate during the faults, and the lowest one that shows whether the store serves without them.
 *
 * @param healedMs the time after the faults. If it is short, no rate is low
 */
function drawRates(
  random: Random,
  system: System,
  healedMs: number,
): Readonly<Record<'busy' | 'quiet', number>> {
  const { low, usual } = MIN_HEALED_OPERATIONS;
  const isRaft = isSimulatedRaft(system);
  const rates = (isRaft ? [QUIET_RAFT_RATE, ...RAFT_RATES, ...RATES] : RATES).filter(
    (rate) => (rate * healedMs) / 1000 >= (rate < MIN_RESTING_RATE ? low : usual),
  );
  const drawn = random.pick(isRaft ? RAFT_RATES : RATES);
  return { busy: rates.find((rate) => rate >= drawn) ?? drawn, quiet: rates[0] ?? drawn };
}

/** With slow disks and links, more is under way at any moment, so a crash has more to lose. */
function drawLatency(random: Random, { maxLatency }: System): Latency | undefined {
  const draw = (maxMs = 0) =>
    random.chance(LATENCY_PERCENT) && maxMs >= 1 ? random.between(1, maxMs) : 0;
  const latency = { networkMs: draw(maxLatency?.networkMs), diskMs: draw(maxLatency?.diskMs) };
  return latency.networkMs + latency.diskMs > 0 ? latency : undefined;
}

/**
 * Two bare majorities that together have every node. Only a kind of fault of the run makes them.
 */
function drawMajorities(
  random: Random,
  nodes: readonly NodeId[],
  kinds: readonly FaultKind[],
): Majorities | null {
  const ways = pickKinds(kinds, 'crash', 'partition', 'pause');
  const mayLoseVoters = kinds.includes('membership') || kinds.includes('damage');
  const isPossible = nodes.length > 2 && ways.length > 0 && !mayLoseVoters;
  if (!isPossible || !random.chance(MAJORITIES_PERCENT)) return null;
  const order = random.shuffle(nodes);
  const size = minoritySize(nodes.length);
  return {
    by: random.pick(ways),
    without: [order.slice(0, size), order.slice(-size)],
    leaders: random.chance(50),
  };
}

function drawPace(
  random: Random,
  { faultPhaseMs, electionTimeoutMs, system, isDirected }: Omit<DrawOptions, 'kinds'>,
): Pace {
  // A program is slow to simulate, and its rules are checked, so its seeds skip the slow paces.
  const paces = system?.evidence.has('raft') === true ? SIM_PACES.slice(3) : SIM_PACES;
  const pace = isDirected ? 'relentless' : random.pick(paces);
  const isTooMuch = faultPhaseMs > MAX_RELENTLESS_MS || electionTimeoutMs > RELENTLESS_ELECTION_MS;
  return pace === 'relentless' && isTooMuch ? 'hectic' : pace;
}

/** Chains need a kind that stops or isolates nodes, and leave no time for one that comes last. */
export function canFormChains(kinds: readonly FaultKind[]): boolean {
  return kindsIn('disruptions', kinds).length > 0 && kindsIn('last', kinds).length === 0;
}

/**
 * The kinds that must fit into a run. Chains go on until the time is over, so one disruption is
 * enough.
 */
export function listTimedKinds(
  system: Pick<System, 'cluster' | 'faultSources'>,
  kinds: readonly FaultKind[],
): readonly FaultKind[] {
  return hasChains(system, kinds) ? ['crash'] : kinds;
}

function planChains(
  options: DrawOptions & { readonly system: System },
  plan: Pick<ChainPlan, 'seed' | 'orders' | 'areKindsDrawn' | 'clients'>,
): Scenario {
  checkNodeCount(options);
  const { kinds, nodes, electionTimeoutMs, system } = options;
  const skew = findSkewWay(plan.orders, system);
  const faults = listStrongest(kinds, plan.seed, { ...options, skew, mayCutPower: false });
  const chains = addTour({ ...plan, nodes, electionTimeoutMs, faults, skew }, system);
  return { name: DRAWN, followsCluster: true, steps: [], expect: [], chains };
}

function listPossible(options: DrawOptions): readonly FaultKind[] {
  return options.kinds.filter(
    (kind) =>
      listDrawnNodes(kind, options).length >= (getFaultType({ kind }).drawing.nodesMin ?? 1),
  );
}

/** A run of chains has all kinds that go together, because each chain takes only a few. */
function chooseKinds(
  random: Random,
  options: DrawOptions & { readonly system: System },
): readonly FaultKind[] {
  const all = listPossible(options);
  const kinds = hasChains(options.system, all) ? all : drawKinds(random, options);
  const conflict = findConflict(kinds);
  const dropped = conflict && random.fork('conflict').pick(conflict.pair);
  return options.kinds.filter((kind) => kinds.includes(kind) && kind !== dropped);
}

/**
 * Chooses about half of the kinds of fault ("swarm testing"). This finds more than a few faults of
 * every kind in each run: faults hide each other's consequences, and each kind gets more time. For
 * the same reason, some seeds get only one or two kinds. A directed run gets those of its acts.
 *
 * @param options with all kinds that the system supports
 */
function drawKinds(random: Random, options: DrawOptions): readonly FaultKind[] {
  const { system } = options;
  const percent = (kind: FaultKind) =>
    system?.evidence.has('raft') === true && getFaultType({ kind }).drawing.suitsRaft
      ? RAFT_KIND_PERCENT
      : 50;
  const possible = listPossible(options);
  const directed = possible.filter((kind) => DIRECTED_KINDS.includes(kind));
  if (options.isDirected && directed.length > 0 && hasTimeFor(directed, options)) return directed;
  const needsOthers = (kind: FaultKind) => getFaultType({ kind }).drawing.needsOthers === true;
  const [first, ...others] = random.shuffle(possible.filter((kind) => !needsOthers(kind)));
  const chosen =
    first === undefined ? [] : [first, ...others.filter((kind) => random.chance(percent(kind)))];
  chosen.push(
    ...possible.filter((kind) => needsOthers(kind) && random.fork(kind).chance(percent(kind))),
  );
  // Slow links alone would show little of a store.
  const disruptions = kindsIn('disruptions', possible);
  if (disruptions.length > 0) {
    const drawn = chosen.find((kind) => disruptions.includes(kind));
    chosen.unshift(drawn ?? random.fork('outage').pick(disruptions));
  }
  const needed = listNeededFaults(system?.lateActivity);
  const kinds = [...needed, ...fewer(random.fork('few'), chosen)];
  while (kinds.length > 1 && !hasTimeFor(kinds, options)) kinds.pop();
  return possible.filter((kind) => kinds.includes(kind));
}

/** Sometimes only the first kind, or that and one more. Otherwise all. */
function fewer(random: Random, kinds: FaultKind[]): FaultKind[] {
  if (!random.chance(FEW_KINDS_PERCENT)) return kinds;
  const [first, ...others] = new Set(kinds);
  if (first === undefined) return [];
  return [first, ...random.shuffle(others).slice(0, random.pick([0, 1, 1]))];
}

function hasTimeFor(kinds: readonly FaultKind[], options: DrawOptions): boolean {
  return shortestFaultPhaseMs({ ...options, kinds }) <= options.faultPhaseMs;
}
