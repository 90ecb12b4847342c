import { listReplicas } from '../../base/roles.ts';
import { type FaultBody, getFaultType } from '../faults/list.ts';
import { own } from '../faults/own.ts';
import type { Step } from '../scenario/scenario.ts';
import type { DrawOptions } from './options.ts';

/** How many election timeouts a client's fault lasts, unless it is instant. */
const FAULT_ELECTIONS = 2;
/** How many election timeouts a step waits for the store to recover from the previous step. */
const RECOVERY_ELECTIONS = 6;

/**
 * Draws steps that age a cluster before its upgrade: each node is replaced, and then gets each of
 * the client's own faults in turn. Some upgrades fail only because of what these steps leave on
 * disk, and nodes cannot be replaced while their releases differ. Half of the seeds get no steps.
 */
export function drawAging(
  seed: number,
  { kinds, nodes, system, electionTimeoutMs }: DrawOptions,
): readonly Step[] {
  if (!kinds.includes('replace-node') || !isAged(seed)) return [];
  const targets = listReplicas(system ?? {}, nodes).map((node) => ({ node }));
  const names = kinds.filter((kind) => getFaultType({ kind }) === own);
  const faults = [
    ...targets.map((target): FaultBody => ({ kind: 'replace-node', target })),
    ...names.flatMap((name) => targets.map((target): FaultBody => ({ kind: 'own', name, target }))),
  ];
  return faults.map((fault, i) => ({
    isBeforeUpgrade: true,
    waitUntil: 'a write succeeds',
    limitMs: RECOVERY_ELECTIONS * electionTimeoutMs,
    action: { type: 'fault', id: `old${i + 1}`, fault, forMs: FAULT_ELECTIONS * electionTimeoutMs },
  }));
}

/**
 * True for exactly one of the seeds 2k and 2k + 1. This uses the parity of the set bits, because a
 * claim that alternates with another claim may get only odd seeds.
 */
function isAged(seed: number): boolean {
  return seed.toString(2).replaceAll('0', '').length % 2 === 0;
}
