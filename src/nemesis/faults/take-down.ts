import type { NodeNames } from '../../base/network.ts';
import type { NodeId } from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import type { Changes, Kill } from '../changes/changes.ts';
import { describeTornFiles } from '../changes/torn-files.ts';
import type { ClusterSnapshot } from '../cluster-snapshot.ts';
import { endpointNames } from '../targets/links.ts';
import { type FaultScene, nodesPhrase, resolve, type Target } from '../targets/target.ts';
import type { Effect, FaultSnapshots, Plan, Timed } from './fault-type.ts';

/** How a kind of fault takes nodes down, and the verb that describes it. */
export interface TakeDownMethod {
  readonly how: Kill;
  /** `crashed`, `cut the power to`. */
  readonly verb: string;
}

/**
 * Takes nodes down and restarts them. The fault had an effect if each of them restarted as a new
 * incarnation, or stopped answering and is slow to start. Nodes that another fault had already
 * taken down do not count.
 */
export function planTakeDown(
  fault: Timed & { readonly target: Target },
  scene: FaultScene,
  changes: Changes,
  { how, verb }: TakeDownMethod,
): Plan {
  const nodes = resolve(fault.target, scene);
  const running = nodes.filter((node) => !changes.isDown(node));
  const torn: TornFile[] = [];
  return {
    what: `${verb} ${nodesPhrase(nodes, fault.target, scene)}${how === 'tornPowerCut' ? ', with torn writes' : ''}`,
    nodes,
    unseatsLeader: fault.target === 'leader',
    apply: () => changes.takeDown(fault.id, nodes, how, (files) => torn.push(...files)),
    heal: () => changes.bringUp(fault.id),
    effect: (seen) => {
      if (running.length === 0) {
        const evidence = `another fault had already taken down ${endpointNames(nodes, scene.nodeNames)}`;
        return { hadEffect: false, evidence };
      }
      const { hadEffect, evidence } = measureTakeDown(running, seen, scene.nodeNames);
      const kept = how === 'tornPowerCut' ? `; ${describeTornFiles(torn, scene.nodeNames)}` : '';
      return { hadEffect, evidence: evidence + kept };
    },
    hasShown: (before, now) => areBack(running, before, now, changes),
  };
}

/** As `Plan.hasShown`. */
export function areBack(
  nodes: readonly NodeId[],
  before: ClusterSnapshot,
  now: ClusterSnapshot,
  changes: Changes,
): 'yes' | 'no' | 'held' {
  // If a node did not answer before the fault, we cannot tell whether it restarted, so there is
  // nothing to wait for.
  const isBack = (node: NodeId) => before.status(node) === null || hasRestarted(node, before, now);
  if (nodes.every(isBack)) return 'yes';
  return nodes.some((node) => changes.isDown(node) || changes.isRestarting(node)) ? 'held' : 'no';
}

export function hasRestarted(node: NodeId, before: ClusterSnapshot, now: ClusterSnapshot): boolean {
  const born = before.status(node)?.incarnation;
  const reborn = now.status(node)?.incarnation;
  return born !== undefined && reborn !== undefined && reborn > born;
}

/** Measures whether nodes that were taken down really went down. */
export function measureTakeDown(
  running: readonly NodeId[],
  { before, during, after }: FaultSnapshots,
  names: NodeNames,
): Effect {
  const restarted = running.filter((node) => after !== null && hasRestarted(node, before, after));
  const unknown = running.filter((node) => before.status(node) === null);
  const others = running.filter((node) => !restarted.includes(node) && !unknown.includes(node));
  const isSilent = (node: NodeId) => [during.at(-1), after].every((seen) => !seen?.status(node));
  const starting = others.filter(isSilent);
  const missing = others.filter((node) => !isSilent(node));
  const phrases = [
    { nodes: restarted, phrase: 'went down and started again' },
    { nodes: starting, phrase: 'went down and had not yet answered again' },
    { nodes: missing, phrase: 'did not report a restart in time' },
    { nodes: unknown, phrase: 'did not answer before the fault' },
  ].filter(({ nodes }) => nodes.length > 0);
  const isMeasured = missing.length > 0 || unknown.length === 0;
  return {
    hadEffect: isMeasured ? missing.length === 0 : null,
    evidence: phrases
      .map(({ nodes, phrase }) => `${endpointNames(nodes, names)} ${phrase}`)
      .join(', '),
  };
}
