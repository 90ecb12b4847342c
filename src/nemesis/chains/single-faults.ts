/** The first source of chains: each kind of fault at each target, alone, while clients write. */

import { nodeName } from '../../base/network.ts';
import { hasDisk, isVolatile } from '../../base/roles.ts';
import { ALL_NODES, type CellPlace } from '../../contract/tried.ts';
import { type FaultBody, type FaultKind, getFaultType, getKind, isKill } from '../faults/list.ts';
import { usesAbility } from '../needs.ts';
import type { Load } from '../scenario/scenario.ts';
import { mayHit } from '../targets/clock-profiles.ts';
import { aimAt, type Target } from '../targets/target.ts';
import type { ChainOptions } from './chain-options.ts';
import { type ChainScript, PATIENCE } from './script.ts';

/** Enough writes that some are under way at any moment. */
export const WRITING: Load = { writers: 70, rate: 200 };
/**
 * In election timeouts: how long clients write before a fault, and how long one lasts that stops no
 * node.
 */
const LEAD_IN = 0.2;
const MILD_LENGTH = 2;

/** One cell of the grid. Its row is its kind. */
export interface SingleFault extends CellPlace {
  readonly row: FaultKind;
  readonly target: Target;
}

/** How single faults are played this time. */
interface SingleOptions {
  /**
   * Whether the seed chooses latencies, tears and points. Otherwise they have the most revealing values.
   */
  readonly isVaried?: boolean;
  readonly limitMs?: number;
  /** The call that nodes make most often. */
  readonly commonPoint: string | undefined;
}

/** All single faults that make sense for a store, ordered by kind. */
export function listSingleFaults(chainOptions: ChainOptions): readonly SingleFault[] {
  const targets = listTargets(chainOptions);
  return chainOptions.plan.faults.flatMap((fault) =>
    targets
      .filter(([, target]) => makesSense(fault, target, chainOptions))
      // A transfer always takes the lead from the leader.
      .slice(0, fault.kind === 'transfer' ? 1 : undefined)
      .map(([column, target]) => ({
        grid: 'single' as const,
        row: getKind(fault),
        column,
        target,
      })),
  );
}

function listTargets({
  system,
  plan: { nodes },
  replicas,
}: ChainOptions): readonly (readonly [column: string, target: Target])[] {
  const roles = Object.entries(system.roles ?? {}).map(
    ([name, role]) => [name, aimAt(role.nodes)] as const,
  );
  const singles =
    system.evidence.has('leader') && replicas.length > 1
      ? (['leader', 'follower'] as const).map((name) => [name, name] as const)
      : replicas.map((node) => [nodeName(node, system.nodeNames), { node }] as const);
  // A role replaces the single node that it names.
  const unique = new Map([...singles, ...roles].map((entry) => [JSON.stringify(entry[1]), entry]));
  const some = [...unique.values()].filter(
    ([, target]) => typeof target === 'string' || mayHit(target, []).length < nodes.length,
  );
  return [...some, [ALL_NODES, 'all']];
}

function makesSense(fault: FaultBody, target: Target, chainOptions: ChainOptions): boolean {
  if (target === 'leader' || target === 'follower') return true;
  const {
    system,
    plan: { nodes },
  } = chainOptions;
  const hit = mayHit(target, nodes);
  const possible = chainOptions.listNodes(getKind(fault));
  if (isKill(fault) && isVolatile(system, nodes, hit)) return false;
  if (usesAbility(fault, 'crash-points') && !hit.some((node) => hasDisk(system, node)))
    return false;
  if (getFaultType(fault).drawing.schedule === 'orders' && hit.length > 1) return false;
  // A cut needs another side.
  if (target === 'all') return fault.kind !== 'partition' && fault.kind !== 'hold';
  return hit.every((node) => possible.includes(node));
}

/**
 * Writes the chain of one single fault. In a run that is short of time, several share a chain, and
 * a disruption comes last.
 */
export function writeSingleFaults(
  script: ChainScript,
  faults: readonly Pick<SingleFault, 'row' | 'target'>[],
  options: SingleOptions,
): void {
  const { chainOptions } = script;
  const toMs = (elections: number) =>
    Math.min(chainOptions.toMs(elections), Math.ceil(options.limitMs ?? Infinity));
  const isAlone = faults.length === 1;
  script.steer(WRITING);
  script.wait(chainOptions.toMs(LEAD_IN));
  for (const { row: kind, target } of faults) {
    // Faults that share a chain must be too mild to hide each other.
    const fault = isAlone
      ? drawSingle(script, kind, target, options)
      : chainOptions.drawPlain(script.random, kind, 'leader');
    const { schedule } = getFaultType(fault).drawing;
    if (schedule === 'disruptions' && !isAlone) script.wait(chainOptions.toMs(MILD_LENGTH));
    if (schedule === 'disruptions' || kind === 'ambush')
      script.begin(fault, { forMs: toMs(PATIENCE), until: 'reaction' });
    else
      script.begin(fault, {
        forMs: toMs(MILD_LENGTH) + ('latency' in fault ? 2 * fault.latency : 0),
      });
  }
}

function drawSingle(
  { chainOptions, random }: ChainScript,
  kind: FaultKind,
  target: Target,
  { isVaried, commonPoint }: SingleOptions,
): FaultBody {
  const possible = chainOptions.listNodes(kind);
  const aim =
    target === 'all' && possible.length < chainOptions.plan.nodes.length ? aimAt(possible) : target;
  const fault = chainOptions.drawFault(random, kind, aim);
  if (isVaried) return fault;
  switch (fault.kind) {
    case 'power-cut':
      return { kind: fault.kind, target: aim };
    case 'ambush':
      return {
        kind: fault.kind,
        target: aim,
        how: chainOptions.hardestKill,
        // Only a trap is sure to meet a write that it can tear. The plain power cuts lose all of
        // it.
        ...(chainOptions.hardestKill === 'power-cut' && { torn: true }),
        ...(commonPoint && { point: commonPoint }),
      };
    case 'slow':
    case 'slow-disk':
      return { kind: fault.kind, target: aim, latency: chainOptions.toMs(0.25) };
    default:
      return fault;
  }
}
