import { MIN_RESTING_RATE } from '../../../workloads/keyed-generator.ts';
import type { Random } from '../../base/random.ts';
import type { RuntimeTraits } from '../../contract/runtime.ts';
import { shortestFaultPhaseMs } from '../../nemesis/draw/draw.ts';
import { kindsIn, listDrawnNodes } from '../../nemesis/draw/fault-group.ts';
import type { DrawOptions } from '../../nemesis/draw/options.ts';
import type { Pace } from '../../nemesis/draw/timing.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { FAULT_TYPES } from '../../nemesis/faults/list.ts';

/** How hard clients use the store. */
export interface Load {
  readonly concurrency: number;
  readonly rate: number;
  /** The lowest rate that shows whether the store serves, before and after the faults. */
  readonly quietRate: number;
  readonly keys: number;
}

const CLIENTS_PER_NODE = [1, 2, 2, 3, 4];
/** From here on, each node gets two clients. With fewer, half of the nodes would have none. */
const MANY_NODES = 10;
const RATES = [50, 100, 200, 200, 400];
/** Raft's rules need few operations, and these take most of the time to simulate a program. */
const RAFT_RATES = [20, 20, 20, 20, 20, 20, 20, 50];
const KEYS = [1, 2, 5, 10, 20, 50];
/** Clients must write after the faults. At usual rates, they may first read 150 times in a row. */
const MIN_HEALED_OPERATIONS = { low: 100, usual: 250 };
const FEW_KINDS_PERCENT = 25;
/** Most mistakes in a Raft need one of these, and a program has time for few seeds. */
const RAFT_KINDS: readonly FaultKind[] = ['partition', 'hold', 'power-cut', 'ambush'];
const RAFT_KIND_PERCENT = 80;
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
 * find most for their CPU time, and seven least.
 */
const NODE_COUNTS = { virtual: [3, 3, 3, 3, 3, 4, 5, 5, 5, 5, 5, 7], real: [3, 5, 5, 5] } as const;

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
 * Draws what the user did not choose. Each value has its own random numbers, so choosing one does
 * not change the others for the same seed.
 */
export function drawNodeCount(random: Random, { hasVirtualTime }: RuntimeTraits): number {
  return random.fork('nodes').pick(hasVirtualTime ? NODE_COUNTS.virtual : NODE_COUNTS.real);
}

/** Containers need time to start, so only simulated nodes can be hit in the quickest succession. */
export function drawPace(
  random: Random,
  { hasVirtualTime }: RuntimeTraits,
  {
    faultPhaseMs,
    electionTimeoutMs,
    system,
  }: Pick<DrawOptions, 'faultPhaseMs' | 'electionTimeoutMs' | 'system'>,
): Pace {
  if (!hasVirtualTime) return 'brisk';
  // A program is slow to simulate, and its rules are checked, so its seeds skip the slow paces.
  const paces = system?.evidence.has('raft') === true ? SIM_PACES.slice(3) : SIM_PACES;
  const pace = random.fork('pace').pick(paces);
  const isTooMuch = faultPhaseMs > MAX_RELENTLESS_MS || electionTimeoutMs > RELENTLESS_ELECTION_MS;
  return pace === 'relentless' && isTooMuch ? 'hectic' : pace;
}

/**
 * @param healedMs the time after the faults. If it is short, the rate is not low
 * @param isSimulatedRaft whether the store is a program whose rules are checked in the simulator
 */
export function drawLoad(
  random: Random,
  nodeCount: number,
  healedMs: number,
  isSimulatedRaft = false,
): Load {
  const { low, usual } = MIN_HEALED_OPERATIONS;
  const rates = (isSimulatedRaft ? [...RAFT_RATES, ...RATES] : RATES).filter(
    (rate) => (rate * healedMs) / 1000 >= (rate < MIN_RESTING_RATE ? low : usual),
  );
  const drawn = random.fork('rate').pick(isSimulatedRaft ? RAFT_RATES : RATES);
  const perNode = random.fork('concurrency').pick(CLIENTS_PER_NODE);
  return {
    concurrency: nodeCount * (nodeCount < MANY_NODES ? perNode : 2),
    rate: rates.find((rate) => rate >= drawn) ?? drawn,
    quietRate: rates[0] ?? drawn,
    keys: random.fork('keys').pick(KEYS),
  };
}

/**
 * Chooses about half of the kinds of fault ("swarm testing"). This finds more than a few faults of
 * every kind in each run: faults hide each other's consequences, and each kind gets more time. For
 * the same reason, some seeds get only one or two kinds.
 *
 * @param options with all kinds that the system supports
 */
export function drawKinds(random: Random, options: DrawOptions): readonly FaultKind[] {
  const { system } = options;
  const percent = (kind: FaultKind) =>
    system?.evidence.has('raft') === true && RAFT_KINDS.includes(kind) ? RAFT_KIND_PERCENT : 50;
  const possible = options.kinds.filter(
    (kind) => listDrawnNodes(kind, options).length >= (FAULT_TYPES[kind].drawing.nodesMin ?? 1),
  );
  const needsOthers = (kind: FaultKind) => FAULT_TYPES[kind].drawing.needsOthers === true;
  const [first, ...others] = random.shuffle(possible.filter((kind) => !needsOthers(kind)));
  const chosen =
    first === undefined ? [] : [first, ...others.filter((kind) => random.chance(percent(kind)))];
  chosen.push(
    ...possible.filter((kind) => needsOthers(kind) && random.fork(kind).chance(percent(kind))),
  );
  // Slow links alone would show little of a store.
  const outages = kindsIn('outages', possible);
  if (outages.length > 0) {
    const drawn = chosen.find((kind) => outages.includes(kind));
    chosen.unshift(drawn ?? random.fork('outage').pick(outages));
  }
  const kinds = fewer(random.fork('few'), chosen);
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
