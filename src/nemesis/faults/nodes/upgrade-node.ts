import { z } from 'zod';
import type { ReleaseChange } from '../../../contract/upgrade.ts';
import { endpointName, endpointNames } from '../../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import type { FaultType, Timed } from '../fault-type.ts';
import { target } from '../fields.ts';

/** Moves nodes to the next release of the run's upgrade, one after the other. @internal */
export interface UpgradeNodeFault extends Timed {
  readonly kind: 'upgrade-node';
  readonly target: Target;
}

/** This kind is never drawn. `rollOut` makes the moves for which a scenario has no steps. */
export const upgradeNode: FaultType<UpgradeNodeFault> = {
  describe:
    'In a run with an upgrade, a node shuts down and restarts on the next release, keeping its data.',
  noun: 'an upgrade',
  group: 'process',
  label: 'release change',
  aftermath: 'had changed its release',
  fields: z.strictObject({ target }),
  abilities: ['upgrade'],
  evidence: [],
  weakensMajority: true,
  isRequest: true,
  // `Maintenance` already runs replacements and upgrades one at a time.
  takes: null,
  restartsNodes: 'once',
  plan: (fault, scene, { maintenance }) => {
    const nodes = resolve(fault.target, scene);
    const releases: ReleaseChange[] = [];
    const phrases: string[] = [];
    return {
      get what() {
        if (releases.length === 0)
          return `tried to upgrade ${nodesPhrase(nodes, fault.target, scene)}`;
        const names = endpointNames(
          releases.map(({ node }) => node),
          scene.nodeNames,
        );
        return `moved ${names} to ${[...new Set(releases.map((release) => release.release))].join(' and ')}`;
      },
      nodes,
      releases,
      unseatsLeader: false,
      apply: async () => {
        for (const node of nodes) {
          const result = await maintenance.upgrade(fault.id, node);
          const name = endpointName(node, scene.nodeNames);
          if (typeof result === 'string') phrases.push(`${name} was left out, because ${result}`);
          else {
            releases.push(result);
            phrases.push(`${name} got a new container with ${result.release}`);
          }
        }
      },
      heal: async () => {},
      isInstant: () => true,
      effect: () => ({ hadEffect: releases.length > 0, evidence: phrases.join('; ') }),
    };
  },
  drawing: { schedule: 'last', begin: () => () => ({ kind: 'upgrade-node', target: 'all' }) },
};
