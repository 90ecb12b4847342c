import { z } from 'zod';
import type { NodeId } from '../../contract/system.ts';
import { endpointNames } from '../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../targets/target.ts';
import { drawLeaderOrNode, type FaultType, type Timed } from './fault-type.ts';
import { target } from './fields.ts';
import { areBack, measureTakeDown } from './take-down.ts';

/** Shuts a node down in an orderly way, and starts it again. @internal */
export interface RestartFault extends Timed {
  readonly kind: 'restart';
  readonly target: Target;
}

const ROLLING_PERCENT = 30;

/**
 * Every deployment restarts nodes. This exercises the shutdown code, which a crash never reaches.
 */
export const restart: FaultType<RestartFault> = {
  describe: 'Nodes restart one at a time, each with its stop signal and grace period.',
  noun: 'a restart',
  group: 'process',
  label: 'restarted',
  aftermath: 'had restarted',
  fields: z.strictObject({ target }),
  abilities: ['restart'],
  evidence: [],
  takes: 'node',
  restartsNodes: 'once',
  plan: (fault, scene, changes) => {
    const nodes = resolve(fault.target, scene);
    const stopped: NodeId[] = [];
    const killed: NodeId[] = [];
    let work = Promise.resolve();
    let isDone = false;
    const restartEach = async () => {
      for (const node of nodes) {
        const end = await changes.restartInOrder(fault.id, node);
        if (end !== null) stopped.push(node);
        if (end === 'killed') killed.push(node);
        // A deployment does not go on while a node is missing.
        if (!(await changes.mayGoOnAfter(node))) return;
      }
    };
    return {
      what: `restarted ${nodesPhrase(nodes, fault.target, scene)}${nodes.length > 1 ? ' in turn' : ''}`,
      nodes,
      // The leader may be back before anybody misses it.
      unseatsLeader: false,
      apply: async () => {
        work = restartEach().finally(() => {
          isDone = true;
        });
        // `heal` rethrows any error.
        work.catch(() => {});
      },
      heal: () => work,
      isDone: () => isDone,
      effect: (seen) => {
        const names = (some: readonly NodeId[]) => endpointNames(some, scene.nodeNames);
        if (stopped.length === 0) {
          return { hadEffect: false, evidence: `another fault had stopped ${names(nodes)}` };
        }
        const { hadEffect, evidence } = measureTakeDown(stopped, seen, scene.nodeNames);
        const others = nodes.filter((node) => !stopped.includes(node));
        const phrases = [
          evidence,
          ...(killed.length > 0 ? [`the grace period ran out for ${names(killed)}`] : []),
          ...(others.length > 0 ? [`it left out ${names(others)}`] : []),
        ];
        return { hadEffect, evidence: phrases.join('; ') };
      },
      hasShown: (before, now) => areBack(stopped, before, now, changes),
    };
  },
  drawing: {
    schedule: 'disruptions',
    begin:
      (_, { nodes }) =>
      (random, aim) => {
        const isRolling = aim === 'any' && random.chance(ROLLING_PERCENT);
        return {
          kind: 'restart',
          target: isRolling ? 'all' : drawLeaderOrNode(random, aim, nodes),
        };
      },
  },
};
