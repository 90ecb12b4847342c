/** Plans the classics of a run: one with all its rounds, or a tour of many. */
import { UsageError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import type { NodeId, System } from '../../contract/system.ts';
import { CLASSIC_ROUNDS } from '../../contract/tried.ts';
import { ChainOptions } from '../../nemesis/chains/chain-options.ts';
import { RECOVERY } from '../../nemesis/chains/chain-player.ts';
import { ChainScript, guessLengthMs } from '../../nemesis/chains/script.ts';
import { LENGTH_FACTOR } from '../../nemesis/classics/classic-rounds.ts';
import {
  findObstacle,
  fitDrift,
  hasFaults,
  listKinds,
  listTour,
  substitute,
} from '../../nemesis/classics/library.ts';
import { ENDING_KINDS, writeRound } from '../../nemesis/classics/write-round.ts';
import type { SkewWay, SystemTraits } from '../../nemesis/faults/fault-type.ts';
import { type FaultBody, type FaultKind, getKind } from '../../nemesis/faults/list.ts';
import { listFaultKinds } from '../../nemesis/kinds.ts';
import { drawableFaults, possibleFaults } from '../../nemesis/needs.ts';
import {
  type ChainPlan,
  DRAWN,
  faultActions,
  type Scenario,
} from '../../nemesis/scenario/scenario.ts';
import { findFailoverMs } from './duration.ts';
import { shortestDurationMs } from './phases.ts';

/** Nodes and clients take some time to start, whatever the election timeout is. */
const MIN_ROUND_MS = 2000;

/** What is decided about the run before its classic is planned. */
interface ClassicRequest extends Pick<ChainPlan, 'seed' | 'clients'> {
  readonly nodes: readonly NodeId[];
  /** The kinds of fault that it may have. Default: see `listUsualKinds` */
  readonly faults?: readonly FaultKind[] | undefined;
  readonly chains?: ChainPlan['orders'];
  /** Whether a length was asked for. The rounds of one classic then go on for all that time. */
  readonly isLengthChosen?: boolean;
}

/** A scenario without steps, which gets its rounds as the run goes on, and its kinds of fault. */
interface PlannedClassics {
  readonly scenario: Scenario;
  readonly faults: readonly FaultKind[];
}

/** A store cannot play a classic. */
export class ClassicRefusal extends UsageError {
  /** A phrase that begins with `needs`. */
  readonly obstacle: string;

  constructor(name: string, obstacle: string) {
    super(`--scenario: the classic ${name} ${obstacle}, which this run does not have.`);
    this.obstacle = obstacle;
  }
}

/**
 * Plans a run of one classic.
 *
 * @throws ClassicRefusal if the store or the chosen kinds of fault do not allow it
 */
export function planClassic(
  written: Scenario,
  system: System,
  request: ClassicRequest,
): PlannedClassics & { readonly durationMs?: number } {
  const { faults: chosen, isLengthChosen } = request;
  const file = fitDrift(written, system);
  const chainOptions = offerFaults([file], chosen ?? listUsualKinds(file, system), system, request);
  const obstacle = findObstacle(file, chainOptions);
  if (obstacle !== null) throw new ClassicRefusal(file.name, obstacle);
  const isGuessed = chainOptions.kinds.length > 0 && !system.evidence.has('leader');
  const needed = Math.max(CLASSIC_ROUNDS, isGuessed ? chainOptions.replicas.length : 0);
  const { name, about, sources } = file;
  const classic = { file, rounds: isLengthChosen ? Infinity : needed };
  const limitMs = shortestDurationMs(LENGTH_FACTOR * needed * guessRoundMs(file, chainOptions));
  return {
    ...toScenario({ name, about, sources }, { ...chainOptions.plan, classic }),
    ...(!isLengthChosen && { durationMs: limitMs }),
  };
}

/** The same for a run that plays its part of a night's tour, and no other chains. */
export function planTourAlone(system: System, request: ClassicRequest): PlannedClassics {
  const allowed = request.faults ?? drawableFaults(system);
  const files = selectTour(request.chains, system);
  const chainOptions = offerFaults(files, allowed, system, request);
  const tour = { files: files.filter((file) => !findObstacle(file, chainOptions)), isAlone: true };
  return toScenario({ name: DRAWN }, { ...chainOptions.plan, tour });
}

/** Adds the classics with which a run begins its chains: its night's, or all in a lone run. */
export function addTour(plan: ChainPlan, system: SystemTraits): ChainPlan {
  if (plan.orders !== undefined && plan.orders.tour === undefined) return plan;
  const chainOptions = new ChainOptions(plan, system);
  const files = selectTour(plan.orders, system).filter((file) => !findObstacle(file, chainOptions));
  return { ...plan, tour: { files, isAlone: false } };
}

/** The way in which the first classic of a night's tour that skews clocks does so. */
export function findSkewWay(
  orders: ChainPlan['orders'],
  system: SystemTraits,
): SkewWay | undefined {
  const actions = orders?.tour ? selectTour(orders, system).flatMap(faultActions) : [];
  const skews = actions.flatMap(({ fault }) => (fault.kind === 'skew' ? fault : []));
  return skews[0] && (skews[0].rate === undefined ? 'wall' : 'rate');
}

/** About how long one round takes, if it does not miss its situation. */
export function guessRoundMs(file: Scenario, chainOptions: ChainOptions): number {
  const chain = writeRound(file, new ChainScript(1, chainOptions, new Random(1)), { turn: 0 });
  // Most conditions come true long before half of their limit.
  const steps = chain.steps.map((step) => ({ ...step, limitMs: (step.limitMs ?? 0) / 2 }));
  return Math.max(MIN_ROUND_MS, guessLengthMs({ ...chain, steps }) + chainOptions.toMs(RECOVERY));
}

/** A lone run has too little time for a classic without faults. */
function selectTour(orders: ChainPlan['orders'], system: SystemTraits): readonly Scenario[] {
  const all = listTour();
  const chosen = orders?.tour?.classics.flatMap((name) => all.filter((file) => file.name === name));
  return (chosen ?? all.filter(hasFaults)).map((file) => fitDrift(file, system));
}

/** What a run can do that has one fault of each kind that these classics may use. */
function offerFaults(
  files: readonly Scenario[],
  allowed: readonly FaultKind[],
  system: System,
  { seed, nodes, clients, chains: orders }: ClassicRequest,
): ChainOptions {
  const electionTimeoutMs = findFailoverMs(system);
  const plan = { seed, nodes, electionTimeoutMs, areKindsDrawn: true, orders, clients };
  const bodies = listBodies(files).filter((fault) => allowed.includes(getKind(fault)));
  const chainOptions = new ChainOptions({ ...plan, faults: bodies }, system);
  const faults = bodies.filter((fault) => listKinds({ fault }, chainOptions).length > 0);
  return new ChainOptions({ ...plan, faults }, system);
}

function toScenario(
  title: Pick<Scenario, 'name' | 'about' | 'sources'>,
  chains: ChainPlan,
): PlannedClassics {
  const { usual } = chains.clients;
  const steps = usual.scouts ? [{ atMs: 0, action: { type: 'clients', ...usual } } as const] : [];
  const scenario = { ...title, followsCluster: true, expect: [], steps, chains };
  return { scenario, faults: listFaultKinds(scenario) };
}

/** The kinds that seeds draw for this store, and the written kind of each step that none fits. */
function listUsualKinds(file: Scenario, system: System): readonly FaultKind[] {
  const drawable = drawableFaults(system);
  const needed = faultActions(file)
    .filter(({ substitutes = [] }) => !substitutes.some((kind) => drawable.includes(kind)))
    .map(({ fault }) => getKind(fault));
  return [...drawable, ...needed.filter((kind) => possibleFaults(system).includes(kind))];
}

/** One fault of each kind that their rounds may have. The first classic with a kind decides. */
function listBodies(files: readonly Scenario[]): readonly FaultBody[] {
  const written = files
    .toReversed()
    .flatMap(faultActions)
    .flatMap(({ fault, substitutes = [] }) => [
      fault,
      ...substitutes.map((kind) => substitute(fault, kind)),
    ]);
  const endings = ENDING_KINDS.map((kind) => ({ kind, target: 'all' }) as FaultBody);
  const all = written.length === 0 ? [] : [...endings, ...written];
  return [...new Map(all.map((fault) => [getKind(fault), fault])).values()];
}
