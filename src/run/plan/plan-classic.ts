/** Plans a run that plays one classic. */
import { UsageError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import type { NodeId, System } from '../../contract/system.ts';
import { CLASSIC_ROUNDS } from '../../contract/tried.ts';
import { ChainOptions } from '../../nemesis/chains/chain-options.ts';
import { RECOVERY } from '../../nemesis/chains/chain-player.ts';
import { ChainScript, guessLengthMs } from '../../nemesis/chains/script.ts';
import { LENGTH_FACTOR } from '../../nemesis/classics/classic-rounds.ts';
import { findObstacle, fitDrift, listKinds, substitute } from '../../nemesis/classics/library.ts';
import { ENDING_KINDS, writeRound } from '../../nemesis/classics/write-round.ts';
import { type FaultBody, type FaultKind, getKind } from '../../nemesis/faults/list.ts';
import { listFaultKinds } from '../../nemesis/kinds.ts';
import { drawableFaults, possibleFaults } from '../../nemesis/needs.ts';
import { type ChainPlan, faultActions, type Scenario } from '../../nemesis/scenario/scenario.ts';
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
  /** Whether a length was asked for. Without a night, its rounds then go on for all that time. */
  readonly isLengthChosen?: boolean;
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
 * A scenario without steps, which gets its rounds as the run goes on.
 *
 * @throws ClassicRefusal if the store or the chosen kinds of fault do not allow it
 */
export function planClassic(
  written: Scenario,
  system: System,
  { seed, nodes, clients, faults: chosen, chains: orders, isLengthChosen }: ClassicRequest,
): { scenario: Scenario; faults: readonly FaultKind[]; durationMs?: number } {
  const file = fitDrift(written, system);
  const allowed = chosen ?? listUsualKinds(file, system);
  const bodies = listBodies(file).filter((fault) => allowed.includes(getKind(fault)));
  const electionTimeoutMs = findFailoverMs(system);
  const offered = { seed, nodes, electionTimeoutMs, areKindsDrawn: true, orders, clients };
  const can = new ChainOptions({ ...offered, faults: bodies }, system);
  const obstacle = findObstacle(file, can);
  if (obstacle !== null) throw new ClassicRefusal(file.name, obstacle);
  const faults = bodies.filter((fault) => listKinds({ fault }, can).length > 0);
  const isGuessed = faults.length > 0 && !system.evidence.has('leader');
  const needed = Math.max(CLASSIC_ROUNDS, isGuessed ? can.replicas.length : 0);
  const classic = { file, rounds: isLengthChosen && !orders ? Infinity : needed };
  const { name, about, sources } = file;
  const { usual } = clients;
  const scenario = {
    name,
    about,
    sources,
    followsCluster: true,
    expect: [],
    steps: usual.scouts ? [{ atMs: 0, action: { type: 'clients', ...usual } } as const] : [],
    chains: { ...offered, faults, classic },
  };
  const limitMs = shortestDurationMs(LENGTH_FACTOR * guessRoundsMs(scenario.chains, system));
  return {
    scenario,
    faults: listFaultKinds(scenario),
    ...(!isLengthChosen && { durationMs: limitMs }),
  };
}

/** About how long the rounds of a run take, if none of them misses its situation. */
export function guessRoundsMs(plan: ChainPlan, system: System): number {
  if (plan.classic === undefined) return 0;
  const can = new ChainOptions(plan, system);
  const chain = writeRound(plan.classic.file, new ChainScript(1, can, new Random(1)), { turn: 0 });
  // Most conditions come true long before half of their limit.
  const steps = chain.steps.map((step) => ({ ...step, limitMs: (step.limitMs ?? 0) / 2 }));
  const roundMs = guessLengthMs({ ...chain, steps }) + can.toMs(RECOVERY);
  const rounds = Number.isFinite(plan.classic.rounds) ? plan.classic.rounds : CLASSIC_ROUNDS;
  return rounds * Math.max(MIN_ROUND_MS, roundMs);
}

/** The kinds that seeds draw for this store, and the written kind of each step that none fits. */
function listUsualKinds(file: Scenario, system: System): readonly FaultKind[] {
  const drawable = drawableFaults(system);
  const needed = faultActions(file)
    .filter(({ substitutes = [] }) => !substitutes.some((kind) => drawable.includes(kind)))
    .map(({ fault }) => getKind(fault));
  return [...drawable, ...needed.filter((kind) => possibleFaults(system).includes(kind))];
}

/** One fault of each kind that a round may have. */
function listBodies(file: Scenario): readonly FaultBody[] {
  const written = faultActions(file).flatMap(({ fault, substitutes = [] }) => [
    fault,
    ...substitutes.map((kind) => substitute(fault, kind)),
  ]);
  const endings = ENDING_KINDS.map((kind) => ({ kind, target: 'all' }) as FaultBody);
  const all = written.length === 0 ? [] : [...endings, ...written];
  return [...new Map(all.map((fault) => [getKind(fault), fault])).values()];
}
